"""The address at which an organisation without a coordinator gets one."""

from shared.security.auth import Identity

INVITATIONS_URL = "/office/grants/invitations"


def invite_coordinator_url(organisation_id: str, path: str, by: Identity) -> str:
    """Return the prefilled invitation form, or "" if the caller cannot appoint a coordinator."""
    if not by.reaches("administrator", path):
        return ""
    return f"{INVITATIONS_URL}?organisation_id={organisation_id}&role=coordinator"
