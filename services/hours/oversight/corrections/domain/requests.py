"""Correction requests: their input, validation and event payload.

A volunteer submits a request, the recording organisation checks it (order 67, articles 12 and 13),
and a second person decides.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import Any, Final, NamedTuple, cast

from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.merges import is_removed, is_withheld, origin_field
from services.hours.core.ledger.domain.times import to_epoch_minute
from services.hours.core.rules.domain.values import Rules
from services.hours.oversight.corrections.domain.records import Step, Submission
from services.hours.oversight.corrections.domain.refusals import (
    NothingToCorrect,
    OvertimeWithoutAttendance,
)

_JOURNAL_FIELDS: Final = (
    "volunteer_id",
    "activity_id",
    "activity_title",
    "activity_kind",
    "organisation_id",
    "organisation_path",
    "shift_id",
    "shift_start",
    "shift_end",
    "role",
)
_EVENT_FIELDS = ("activity_id", "activity_title", "shift_id")


class CorrectionInput(NamedTuple):
    """The correct times for a wrong entry (``journal_id``) or a missing one (``shift_id``)."""

    journal_id: str | None
    shift_id: str | None
    check_in_at: datetime
    check_out_at: datetime
    text: str
    has_overtime: bool = False  # she asks that the times count outside the shift too


class Overtime(NamedTuple):
    """The minutes before and after a shift that count only with a coordinator's approval."""

    before: int
    after: int


class Verdict(NamedTuple):
    """A decision on a request. The times, if set, override the requested ones."""

    accepted: bool
    reason: str
    check_in_at: datetime | None = None
    check_out_at: datetime | None = None


def corrected_fields(journal: Journal, check_in_at: datetime, check_out_at: datetime) -> Submission:
    """Return the journal's attendance fields with new check-in and check-out times."""
    times = {"check_in_at": check_in_at, "check_out_at": check_out_at}
    return cast(Submission, {name: journal[name] for name in _JOURNAL_FIELDS} | times)


def is_on_roster(last: Journal | None) -> bool:
    """Return whether the roster corrects the attendance with this last journal.

    Otherwise an accepted request becomes a back-entry.
    """
    # Only a back-entry has ``evidence``. A check-in that a merge holds still stands on the roster.
    if last is None or "evidence" in last:
        return False
    return last["kind"] == "credit" or is_withheld(last)


def measure_overtime(record: Mapping[str, Any], last: Journal | None, rules: Rules) -> Overtime:
    """Return the record's minutes outside its shift and grace periods.

    ``last`` is the last journal of the attendance that the record corrects, if there is one.
    """
    if not is_on_roster(last):
        rules = rules.for_back_entries()
    opens = to_epoch_minute(record["shift_start"]) - rules.grace_before
    closes = to_epoch_minute(record["shift_end"]) + rules.grace_after
    return Overtime(
        before=max(0, opens - to_epoch_minute(record["check_in_at"])),
        after=max(0, to_epoch_minute(record["check_out_at"]) - closes),
    )


def with_overtime(
    record: Submission, last: Journal | None, rules: Rules, *, is_requested: bool
) -> Submission:
    """Return the record, flagged if it has time outside the shift that is requested or approved.

    A volunteer who has approved overtime thus keeps it when she corrects only her arrival.
    Raises OvertimeWithoutAttendance.
    """
    is_allowed = is_requested or (last is not None and last.get("has_overtime", False))
    flagged = record.copy()
    flagged.pop("has_overtime", None)
    if is_allowed and any(measure_overtime(record, last, rules)):
        if last and is_removed(last):
            raise OvertimeWithoutAttendance
        flagged["has_overtime"] = True
    return flagged


def checker_id_of(request: Submission) -> str | None:
    return request["check"]["by"] if request["check"] else None


def must_differ(record: Mapping[str, Any], last: Journal) -> None:
    """Raise NothingToCorrect if the attendance's ``last`` journal already credits these times."""
    same = all(record[name] == last[name] for name in ("check_in_at", "check_out_at"))
    # She may have checked out late, and now ask that the same times count in full.
    adds_overtime = record.get("has_overtime") and not last.get("has_overtime")
    if same and not adds_overtime and last["kind"] == "credit" and not last["void"]:
        raise NothingToCorrect


def correction_event_data(request: Mapping[str, Any], volunteer_id: str) -> dict[str, Any]:
    """Return the fields common to all correction events."""
    return {
        "correction_id": request["_id"],
        "volunteer_id": volunteer_id,
        **(origin_field(request) if volunteer_id == request["volunteer_id"] else {}),
        **{name: request[name] for name in _EVENT_FIELDS},
        "check_in_at": request["check_in_at"].isoformat(),
        "check_out_at": request["check_out_at"].isoformat(),
    }


def decider_fields(decision: Step) -> dict[str, str | bool]:
    """Return the event fields that name who vouches for a correction."""
    alone = {"decided_alone": True} if decision.get("decided_alone") else {}
    return {"decided_by": decision["by"], **alone}
