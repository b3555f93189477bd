"""The rule that nobody is credited for an attendance that she recorded herself.

Pages refuse to record one's own attendance, but they cannot know that two profiles are one woman.
If Li ticks in a new person and later claims that record, she was her own witness.
"""

from collections.abc import Mapping
from typing import Any

Record = Mapping[str, Any]
"""A journal, or the data of an ``attendance_recorded`` event."""


def witness_ids(record: Record) -> set[str]:
    """Return the staff on whose word a record's hours rest. A scan has none."""
    if "evidence" in record:
        approver_id = record["evidence"]["approved_by"]
        # An office of one may approve her own back-entry, as a logged sole decision.
        return set() if approver_id == _origin_id(record) else {approver_id}
    recorders = {record.get("recorded_by"), *record.get("also_recorded_by", ())}
    return {key for key in recorders if key}


def is_own_witness(record: Record, people: Mapping[str, Record]) -> bool:
    """Return whether a witness is the volunteer. ``people`` has the replicas of both, by id."""
    if record["void"]:
        return False

    def profiles_of(key: str) -> set[str]:
        return {key, *people.get(key, {}).get("merge_chain", ())}

    origin_id = _origin_id(record)
    own_ids = profiles_of(origin_id)
    # The attendance can report a merge before the volunteers service does.
    if record["volunteer_id"] not in people.get(origin_id, {}).get("merge_targets", ()):
        own_ids |= profiles_of(record["volunteer_id"])
    return any(own_ids & profiles_of(key) for key in witness_ids(record))


def involved_ids(record: Record) -> set[str]:
    """Return the ids of the people whose replicas ``is_own_witness`` needs."""
    witnesses = witness_ids(record)
    return witnesses | {_origin_id(record), record["volunteer_id"]} if witnesses else set()


def _origin_id(record: Record) -> str:
    return str(record.get("merged_from") or record["volunteer_id"])
