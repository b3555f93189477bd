"""The rule by which a lone administrator may make herself her office's coordinator.

An administrator reads no family record, and nobody gives herself a role. In an office of one,
nobody else could give it to her, so she may take it as a sole decision.
"""

from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Office, Waiver, waive

OWN_ROLE_URL = "/office/grants/new?own=1"


def find_path_without_role(by: Identity) -> str | None:
    """Return the path of the caller's office if she administers it and is nowhere a coordinator."""
    if any(grant.role == "coordinator" for grant in by.grants):
        return None
    return min(by.paths("administrator"), key=len, default=None)


def waive_own_role(refusal: Refusal, by: Identity, path: str, office: Office) -> Waiver:
    """Return a waiver if the caller administers exactly ``path``, and has no colleague at all.

    Otherwise raise ``refusal``. The role opens family records, so a coordinator of a lower level
    counts too. She cannot take it in a village, whose records are for its own future coordinator.
    """
    if path != min(by.paths("administrator"), key=len, default=None):
        raise refusal
    return waive(refusal, by, path, office, counting_below=True)


def can_take_own_role(by: Identity, office: Office) -> bool:
    """Return whether pages should offer the caller the coordinator's role."""
    path = find_path_without_role(by)
    if path is None:
        return False
    try:
        waive_own_role(Refusal(), by, path, office)
    except Refusal:
        return False
    return True
