"""The rule that nobody's hours rest on her own word alone.

Pages refuse to record or approve one's own hours, but they cannot know that two profiles are one
woman. If Li ticks in a new person and later stints that record, she was her own witness. Which of
the two profiles is kept makes no difference.

An attendance rests on everyone who recorded its arrival or departure. Other hours rest on their
approval, whoever submitted them: back-entries, imported hours and balances, and extra hours.
"""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from services.hours.ledger.domain.merges import origin_of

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
    return all(
        are_one_person(volunteer_id, approver.volunteer_id, people) and not approver.decided_alone
        for approver in approvers
    )


def witness_ids(record: Record) -> set[str]:
    """Return the staff who recorded an attendance. A scan has none, and nor has a back-entry."""
    if "evidence" in record:
        return set()
    recorders = {record.get("recorded_by"), *record.get("also_recorded_by", ())}
    return {key for key in recorders if key}


def is_own_witness(record: Record, people: People) -> bool:
    """Return whether the volunteer recorded a part of her attendance."""
    if record["void"]:
        return False
    origin_id = origin_of(record)
    own_ids = {origin_id}
    # The attendance can report a merge before the volunteers service does.
    if record["volunteer_id"] not in people.get(origin_id, {}).get("merge_targets", ()):
        own_ids.add(record["volunteer_id"])
    return any(
        are_one_person(own_id, witness_id, people)
        for own_id in own_ids
        for witness_id in witness_ids(record)
    )


def involved_ids(record: Record) -> set[str]:
    """Return the ids of the people whose replicas ``is_own_witness`` needs."""
    witnesses = witness_ids(record)
    return witnesses | {origin_of(record), record["volunteer_id"]} if witnesses else set()
