"""Rules for keeping a listed woman's volunteer number when her record is merged into an account.

The two records *exchange* their numbers for as long as they are merged. Each number therefore stays
on exactly one record, finds the same woman, and is never issued again. A record's *own* number is
the one that it was created with, and gets back in an undo.

    listed in March as L, registered in May as A    the account bears L, the merged record A
    registered in March as A, listed in May as L    the account keeps A, which she had first
    entered on site as L, never confirmed           the account keeps A: L is on no certificate
    a second listed record is merged in later       the account keeps the first one's number

The *holder* is the profile that was kept, and the *lender* is the merged record whose number it
bears.
"""

from collections.abc import Sequence
from datetime import datetime

from services.volunteers.core.people.domain.volunteers import (
    awaits_confirmation,
    is_from_staff,
    is_unclaimed,
)
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges


def get_own_number(person: Volunteer) -> str:
    exchange = person.get("number_exchange")
    return exchange["own_number"] if exchange else person["number"]


def get_shown_number(person: Volunteer) -> str:
    """Return the number for a profile's page. A merged record goes by the one that it came with."""
    return get_own_number(person) if person.get("merged_into") else person["number"]


def offers_number(duplicate: Volunteer, survivor: Volunteer) -> bool:
    """Return whether a merge brings a record of the office's list into an account.

    An unclaimed survivor was entered by staff and has no password, so it is no account. The merge
    stores the result in the duplicate's ``before_merge``, where ``_has_offered`` reads it.
    """
    is_listed = is_from_staff(duplicate) and not awaits_confirmation(duplicate)
    return is_listed and not is_unclaimed(survivor)


def find_lender(holder: Volunteer, merged: Sequence[Volunteer]) -> Volunteer | None:
    """Return the merged record whose own number the holder is to bear, if any.

    Only a record that is older than the holder and offered its number qualifies. The present lender
    stays. Otherwise the one merged first wins, and then the oldest.
    """
    exchange = holder.get("number_exchange")

    def precedence(record: Volunteer) -> tuple[bool, datetime, datetime]:
        is_present_lender = exchange is not None and exchange["with_id"] == record["_id"]
        return not is_present_lender, record["merge_history"][-1]["at"], record["created_at"]

    older = (record for record in merged if _is_older(record, holder))
    return min(filter(_has_offered, older), key=precedence, default=None)


def predict_number(duplicate: Volunteer, survivor: Volunteer, merged: Sequence[Volunteer]) -> str:
    """Return the survivor's number after a merge. ``merged`` are the records inside either."""
    if lender := find_lender(survivor, merged):
        return get_own_number(lender)
    is_lent = offers_number(duplicate, survivor) and _is_older(duplicate, survivor)
    return get_own_number(duplicate if is_lent else survivor)


def _is_older(record: Volunteer, other: Volunteer) -> bool:
    return record["created_at"] < other["created_at"]


def _has_offered(record: Volunteer) -> bool:
    before = record.get("before_merge")
    return before is not None and before.get("offers_number", False)


def assign_numbers(holder: Volunteer, merged: Sequence[Volunteer]) -> dict[str, VolunteerChanges]:
    """Return, by id, the updates for those of these records that bear the wrong number."""
    partners: dict[str, Volunteer] = {}
    if lender := find_lender(holder, merged):
        partners = {holder["_id"]: lender, lender["_id"]: holder}
    updates = {}
    for record in (holder, *merged):
        changes = _bear_number_of(record, partners.get(record["_id"]))
        if changes["number"] != record["number"]:
            updates[record["_id"]] = changes
    return updates


def _bear_number_of(record: Volunteer, partner: Volunteer | None) -> VolunteerChanges:
    own_number = get_own_number(record)
    if partner is None:
        return {"number": own_number, "number_exchange": None}
    return {
        "number": get_own_number(partner),
        "number_exchange": {"with_id": partner["_id"], "own_number": own_number},
    }
