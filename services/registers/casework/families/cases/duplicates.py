"""Duplicate family records, which only the organisation's own coordinators may learn of.

If a village's coordinator enters a family that the village already has, she is refused. If the
town's coordinator does so, the record is saved, because a refusal would show her that the family is
listed. It is flagged instead, and the village's coordinators are asked to compare the two.
"""

import json
from collections.abc import Iterator
from typing import TypedDict

from services.registers.casework.families.cases.policy import (
    is_local_coordinator,
    local_coordinators,
    local_organisations,
)
from services.registers.casework.families.domain import is_duplicate, people_of
from services.registers.context import Context
from shared.cases import SYSTEM, CaseChange, CaseRepository, CaseView, Record
from shared.contracts.registers_care import FamilyDuplicated
from shared.refusal import Conflict
from shared.security.auth import Identity

FIRST_VALUES = "_first_values"
"""A keyed hash of a record's author and the values that they entered."""
_FLAGGED_ON = "_duplicate_on"
_DURING_HOLD = "hold"
MAX_PAIRS = 50


class DuplicateFamily(Conflict):
    zh = "此人已在家庭档案{number}中，请修改原档案。如仅为同名，请注明不是同一人。"
    en = (
        "This person is already in family record {number}. Edit that record. If they only share "
        "a name, state that this is another person."
    )


class DuplicatePair(TypedDict):
    """A record that was added without a check for duplicates, and the one that it may repeat."""

    family_id: str
    number: str
    other_id: str
    other_number: str


def find_duplicates(
    families: CaseRepository, family: Record, context: Context, status: str = "open"
) -> Iterator[CaseView]:
    """Yield the unlocked records in this state that have one of this family's people.

    The search covers the family's organisation and those merged into it. It leaves out a merger on
    hold, because a refusal would tell the successor who is listed there.
    """
    numbers = filter(None, (person.get("identity_number") for _, person in people_of(family)))
    lookups = [families.lookup_filter("identity", number) for number in numbers]
    lookups.append(families.lookup_filter("name", family["name"]))
    organisation_ids = context.store.replicas.with_released_predecessors(
        [family["organisation_id"]]
    )
    where = {
        "$or": lookups,
        "_id": {"$ne": family.get("_id")},
        "organisation_id": {"$in": organisation_ids},
        "status": status,
        "locked_at": None,
    }
    for listed in families.iterate(where, by=SYSTEM):
        if is_duplicate(family, other := families.read_unmasked(listed["_id"], by=SYSTEM)):
            yield other


def find_duplicate(families: CaseRepository, family: Record, context: Context) -> CaseView | None:
    return next(find_duplicates(families, family, context), None)


def check_duplicates(families: CaseRepository, change: CaseChange) -> None:
    """Refuse or flag a new duplicate. One that was there before does not block an edit."""
    record = change.record
    before = change.before
    if not before and _awaits_records(record["organisation_id"], change.context):
        # Flagged without a comparison, so that it shows nothing before the hold ends.
        record[_FLAGGED_ON] = _DURING_HOLD
    for other in find_duplicates(families, record, change.context):
        if before.get("status") == "open" and is_duplicate(before, other):
            continue
        if before or is_local_coordinator(record["by"], record["organisation_id"], change.context):
            raise DuplicateFamily(field="name", number=other["number"])
        families.log_match(other, by=change.by)
        _flag(families, change)
        return


def _awaits_records(organisation_id: str, context: Context) -> bool:
    """Return whether a merger on hold may bring the organisation more families."""
    merged = (row for row in context.store.replicas.list_held() if row.get("successor_id"))
    return any(f"/{organisation_id}/" in row["path"] for row in merged)


def _flag(families: CaseRepository, change: CaseChange) -> None:
    """Flag the record as a possible duplicate, and notify the organisation's coordinators.

    No message is sent if another open record was flagged today, as an import may add hundreds.
    """
    record = change.record
    today = str(change.today)
    record[_FLAGGED_ON] = today
    where = {"organisation_id": record["organisation_id"], "status": "open", _FLAGGED_ON: today}
    if families.count(where, by=SYSTEM):
        return
    for volunteer_id in local_coordinators(record["organisation_id"], change.context):
        change.publish(
            FamilyDuplicated,
            volunteer_id=volunteer_id,
            number=record["number"],
            case_url=f"/desk/families/{record['_id']}",
        )


def duplicate_pairs(
    families: CaseRepository, by: Identity, context: Context, family_id: str | None = None
) -> list[DuplicatePair]:
    """List the newest flagged records of the caller's organisations that are still duplicates."""
    where = {
        "organisation_id": {"$in": local_organisations(by, context)},
        "status": "open",
        _FLAGGED_ON: {"$type": "string"},
        **({"_id": family_id} if family_id else {}),
    }
    pairs: list[DuplicatePair] = []
    for flagged in families.iterate(where, by=by):
        family = families.read_unmasked(flagged["_id"], by=SYSTEM)
        if other := find_duplicate(families, family, context):
            pairs.append(
                {
                    "family_id": flagged["_id"],
                    "number": flagged["number"],
                    "other_id": other["_id"],
                    "other_number": other["number"],
                }
            )
        if len(pairs) == MAX_PAIRS:
            break
    return pairs


def first_values_hash(families: CaseRepository, family: Record, author_id: str) -> str:
    """Hash what someone entered, so that their repeated import is known without reading it."""
    values = {field.name: family.get(field.name) for field in families.case_type.input_fields}
    # The stored hashes leave out the members' phones.
    members = [_filled({**member, "phone": None}) for member in values.pop("members") or ()]
    text = json.dumps([author_id, _filled(values), members], sort_keys=True)
    return families.keyed_hash("first values", text)


def _filled(values: Record) -> Record:
    return {name: value for name, value in values.items() if value}
