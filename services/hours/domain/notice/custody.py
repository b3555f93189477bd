"""Determine a service record's custodian: the organisation that may certify its hours.

Custody starts with the organisation that recorded the hours. It moves when the volunteer transfers,
or when that organisation merges into a successor.
"""

from collections.abc import Iterable, Mapping


def final_successor(organisation_id: str, successors: Mapping[str, str]) -> str:
    """Return the organisation at the end of a line of successors."""
    while organisation_id in successors:
        organisation_id = successors[organisation_id]
    return organisation_id


def find_custodian(
    recorder: str, transfers: Iterable[tuple[str, str]], successors: Mapping[str, str]
) -> str:
    """Replay a volunteer's accepted transfers, given as (from, to) with the oldest first.

    A transfer moves what its source recorded, and whatever the source keeps at that time.
    """
    custodian = recorder
    for source, receiver in transfers:
        if source in (recorder, custodian) or source in _successor_chain(custodian, successors):
            custodian = receiver
    return final_successor(custodian, successors)


def _successor_chain(organisation_id: str, successors: Mapping[str, str]) -> Iterable[str]:
    while organisation_id in successors:
        organisation_id = successors[organisation_id]
        yield organisation_id
