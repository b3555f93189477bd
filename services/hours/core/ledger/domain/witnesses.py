"""Apply the rule that nobody's hours rest on her own word alone (shared/witnesses.py).

If Li ticks in a new person and later merges that profile into hers, she was her own witness. Which
of the two profiles is kept makes no difference.

An attendance names its witnesses. The witness of other hours is their approver, whoever submitted
them: back-entries, imported hours and balances, and extra hours.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime
from functools import partial
from typing import Any, NamedTuple

from services.hours.core.ledger.domain.journal_types import Window
from services.hours.core.ledger.domain.merges import origin_of
from shared.witnesses import OwnWord, Period, Testimony, find_own_word, is_independent

Record = Mapping[str, Any]
"""A journal, or the data of an ``attendance_recorded`` event."""

People = Mapping[str, Record]
"""The replicas of volunteers and staff, by id."""


class Approver(NamedTuple):
    """Somebody who approved hours, or confirmed them after a merge."""

    volunteer_id: str
    decided_alone: bool = False


class ApprovedRecord(NamedTuple):
    """A back-entry, or one volunteer's hours and balance in one import."""

    origin_id: str  # the profile that it was approved for
    record_id: str  # of the back-entry or the import


def are_one_person(first_id: str, second_id: str, people: People) -> bool:
    """Return whether two profiles are the same, or merges have joined them."""

    def profiles_of(key: str) -> set[str]:
        return {key, *people.get(key, {}).get("merge_chain", ())}

    return not profiles_of(first_id).isdisjoint(profiles_of(second_id))


def is_own_approval(volunteer_id: str, approvers: Iterable[Approver], people: People) -> bool:
    """Return whether only the volunteer approved her hours. A logged sole decision is allowed.

    >>> people = {"listed": {"merge_chain": ["li"]}}
    >>> is_own_approval("listed", [Approver("li")], people)
    True
    >>> is_own_approval("listed", [Approver("li"), Approver("wang")], people)
    False
    >>> is_own_approval("listed", [Approver("li", decided_alone=True)], people)
    False
    """
    is_hers = partial(are_one_person, volunteer_id, people=people)
    return not any(
        approver.decided_alone or is_independent([approver.volunteer_id], is_hers)
        for approver in approvers
    )


def witness_ids(record: Record) -> set[str]:
    """Return the witnesses of an attendance's present times. A back-entry has an approver instead.

    Without ``witness_ids``, they are the staff who recorded it.
    """
    if "evidence" in record:
        return set()
    if "witness_ids" in record:
        return set(record["witness_ids"])
    recorders = {record.get("recorded_by"), *record.get("also_recorded_by", ())}
    return {key for key in recorders if key}


def check_attendance(record: Record, people: People) -> OwnWord | None:
    """Return what still counts if only the volunteer vouches for any of her attendance."""
    if record["void"]:
        return None
    origin_id = origin_of(record)
    own_ids = {origin_id}
    # The attendance can report a merge before the volunteers service does.
    if record["volunteer_id"] not in people.get(origin_id, {}).get("merge_targets", ()):
        own_ids.add(record["volunteer_id"])

    def is_hers(witness_id: str) -> bool:
        return any(are_one_person(own_id, witness_id, people) for own_id in own_ids)

    times = _read_period(record["check_in_at"], record["check_out_at"])
    earlier = [
        Testimony(_read_period(row["start"], row["end"]), row["witness_ids"])
        for row in record.get("earlier_testimonies", ())
    ]
    return find_own_word(Testimony(times, witness_ids(record)), earlier, is_hers)


def _read_period(*ends: datetime | str) -> Period:
    """Read a start and an end, which are text in an event."""
    return Period(*(datetime.fromisoformat(end) if isinstance(end, str) else end for end in ends))


def vouched_window(own_word: OwnWord | None) -> Window | None:
    """Return the ``vouched`` field of a credit that is partly held, otherwise None."""
    if own_word is None or own_word.vouched is None:
        return None
    return {"start": own_word.vouched.start, "end": own_word.vouched.end}


def involved_ids(record: Record) -> set[str]:
    """Return the ids of the people whose replicas ``check_attendance`` needs."""
    ids = witness_ids(record)
    if not ids:
        return ids
    for testimony in record.get("earlier_testimonies", ()):
        ids.update(testimony["witness_ids"])
    return ids | {origin_of(record), record["volunteer_id"]}
