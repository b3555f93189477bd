"""The rule that keeps a young child with a guardian.

A child flagged "accompanied" has a place only while a guardian has one on the same shift, and waits
only while a guardian is signed up. The guardians are the accounts linked to the child. A child
without a link comes with an adult whom this service does not know, and is only flagged.

Whatever gives a status calls ``require_guardian`` or ``find_guardian`` first. ``release`` ends the
children's sign-ups with their guardian's, and the eligibility recheck covers all other changes.

``Bookings`` reads people and sign-ups within the caller's transaction.
"""

from collections.abc import Collection

from services.activities.core.sign_ups.domain import families, originals
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import status_unless_cancelled
from services.activities.core.sign_ups.store.bookings import Bookings
from shared.ids import id_from


def require_guardian(
    row: SignUp, status: str, bookings: Bookings, together: Collection[str] = ()
) -> SignUpChanges:
    """Return the result of ``find_guardian``. Raises GuardianNotSignedUp."""
    fields = find_guardian(row, status, bookings, together)
    if fields is None:
        raise families.GuardianNotSignedUp(name=row["name"])
    return fields


def find_guardian(
    row: SignUp, status: str, bookings: Bookings, together: Collection[str] = ()
) -> SignUpChanges | None:
    """Return the fields to save with ``status``, or None if it would leave a child alone.

    An empty result means that the status is allowed and the guardian, if any, stays the same.

    ``together`` are the people who get the same status in this transaction. The guardian is locked,
    so a concurrent cancellation cannot miss the child. The profile that a guardian was merged into
    counts only for the sign-ups that she already accompanies.
    """
    if not families.needs_guardian(row):
        return {}
    current = row.get("guardian_id")
    linked = _linked_ids(row, bookings)
    if not current and not linked:
        return {}
    if linked is None:  # the access token showed the link before its event arrived
        linked = [current] if current else []
    holders = [_holder_id(key, bookings) for key in linked]
    # The present guardian is tried first, but only while she is still linked: herself, or through a
    # merged profile. ``origin_ids`` are the profiles that her sign-up was combined from.
    for key in filter(None, dict.fromkeys([current, *linked])):
        adult = bookings.get_sign_up(id_from(row["shift_id"], key))
        profiles = {key, *(originals.origin_ids(adult) if adult else ())}
        if not profiles & {*linked, *holders}:
            continue
        if key in together or (adult and _can_accompany(adult, status, bookings)):
            bookings.lock_person(key)
            # ``guardian_origin`` was the previous guardian's profile before a merge.
            return {} if key == current else {"guardian_id": key, "guardian_origin": None}
    return None


def _can_accompany(adult: SignUp, status: str, bookings: Bookings) -> bool:
    """Return whether the adult's sign-up lets the child have ``status``.

    An accepted child needs an accepted adult, who may since be a no-show. For a child who waits or
    applies, any active sign-up will do. A merged profile counts although it is no longer active.
    """
    person = bookings.get_person(adult["volunteer_id"])
    if not person or (person["status"] != "active" and not person.get("merged_into")):
        return False
    return status_unless_cancelled(adult) in families.GUARDIAN_STATUSES[status]


def _linked_ids(row: SignUp, bookings: Bookings) -> list[str] | None:
    """Return the guardians of any of the child's merged profiles; None if there never was one."""
    child = bookings.get_person(row["volunteer_id"]) or {}
    keys = [row["volunteer_id"], *child.get("merged_ids", ()), *originals.origin_ids(row)]
    profiles = filter(None, map(bookings.get_person, keys))
    links = [profile["guardian_ids"] for profile in profiles if "guardian_ids" in profile]
    return [key for ids in links for key in ids] if links else None


def _holder_id(volunteer_id: str, bookings: Bookings) -> str:
    """Return the profile that this one is merged into, or else itself."""
    person = bookings.get_person(volunteer_id)
    chain = person.get("merge_chain") if person else None
    return chain[-1] if chain else volunteer_id
