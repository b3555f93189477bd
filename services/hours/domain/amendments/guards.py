"""Separation-of-duties and status checks for back-entries and correction requests.

A back-entry records hours after the event, with proof, for a volunteer who did not check in.
"""

from collections.abc import Mapping
from typing import Any

from services.hours.domain.amendments.refusals import NeedsSecondPerson, NotTheSubmitter, Settled
from services.hours.domain.refusals import OwnHours

Submission = Mapping[str, Any]


def must_be_second_person(
    caller_id: str, record: Submission, *earlier_actor_ids: str | None
) -> None:
    """Check that the caller is not the volunteer and took no earlier step, in any role.

    Raises OwnHours (the hours are the caller's), NeedsSecondPerson.
    """
    if caller_id == record["volunteer_id"]:
        raise OwnHours
    if caller_id in earlier_actor_ids:
        raise NeedsSecondPerson


def must_be_submitter(caller_id: str, record: Submission) -> None:
    """Raise NotTheSubmitter unless the caller submitted the record."""
    if caller_id != record["filed_by"]:
        raise NotTheSubmitter


def must_be_open(record: Submission, *states: str) -> None:
    """Raise Settled unless the record's status is one of ``states``."""
    if record["status"] not in states:
        raise Settled(status=record["status"])
