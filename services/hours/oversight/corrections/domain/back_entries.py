"""Validate an attendance recorded after the event, and build its stint once it is approved.

Following office practice, the shift must have ended, and the interval must fall within the shift
and its grace periods and be no longer than the shift. A volunteer's request for overtime has wider
limits (shared/overtime.py).

Each journal records the submitter, the approver and the proof's hash, so it can be audited on its
own. People are identified by number, because journals are permanent and names are not.
"""

from collections.abc import Collection, Mapping
from datetime import datetime, timedelta, tzinfo
from typing import Any, NamedTuple

from services.hours.core.ledger.domain.stints import BACK_ENTRY, Stint, build_stint
from services.hours.core.rules.domain.book import Source
from services.hours.core.rules.domain.values import Rules
from services.hours.oversight.corrections.domain import refusals
from services.hours.oversight.corrections.domain.records import Submission
from shared.overtime import MAX_ATTENDANCE_HOURS, is_too_long, overtime_limits

MAX_AGE_DAYS = 366
_ELIGIBLE_STATUSES = ("published", "ended", "closed")

_COPIED_FIELDS = (
    "volunteer_id",
    "activity_id",
    "activity_title",
    "organisation_id",
    "organisation_path",
    "shift_id",
    "role",
)
_TIME_FIELDS = ("shift_start", "shift_end", "check_in_at", "check_out_at")


class Presence(NamedTuple):
    """A volunteer's attendance interval at a shift."""

    shift_id: str
    volunteer_id: str
    check_in_at: datetime
    check_out_at: datetime
    role: str = ""

    @property
    def key(self) -> str:
        """Return a key for detecting duplicates."""
        times = (self.check_in_at.isoformat(), self.check_out_at.isoformat())
        return ":".join((self.volunteer_id, self.shift_id, *times))


def attendance_fields(activity: Mapping[str, Any], presence: Presence) -> Submission:
    """Return the attendance's fields, named as in journals."""
    shift = next(
        candidate for candidate in activity["shifts"] if candidate["shift_id"] == presence.shift_id
    )
    return {
        "volunteer_id": presence.volunteer_id,
        "activity_id": activity["_id"],
        "activity_title": activity["title"],
        "activity_kind": activity["kind"],
        "organisation_id": activity["organisation_id"],
        "organisation_path": activity["organisation_path"],
        "shift_id": presence.shift_id,
        "shift_start": shift["start"],
        "shift_end": shift["end"],
        "role": presence.role or activity["title"],  # printed on certificates as the service
        "check_in_at": presence.check_in_at,
        "check_out_at": presence.check_out_at,
    }


def must_be_past_service(activity: Mapping[str, Any], shift_id: str, now: datetime) -> None:
    """Check that the shift earns hours and took place recently.

    Helping in a lesson earns hours.

    Raises LearningEarnsNone (learners earn no hours), NotTakenPlace, NotEndedYet, TooLongAgo.
    """
    shift = next(candidate for candidate in activity["shifts"] if candidate["shift_id"] == shift_id)
    # ``gives`` lists what the shift's roles earn. If it is absent, only a course earns no hours.
    if "service" not in shift.get("gives", () if activity.get("course") else ("service",)):
        raise refusals.LearningEarnsNone
    if activity["status"] not in _ELIGIBLE_STATUSES:
        raise refusals.NotTakenPlace
    if shift["end"] > now:
        raise refusals.NotEndedYet
    # The age limit runs from the end of the activity's last shift.
    must_be_recent({"shift_end": activity["end"]}, now)


def must_be_recent(record: Mapping[str, Any], now: datetime) -> None:
    """Raise TooLongAgo if the shift is too old for a back-entry or correction."""
    if record["shift_end"] < now - timedelta(days=MAX_AGE_DAYS):
        raise refusals.TooLongAgo(days=MAX_AGE_DAYS)


def must_be_within_shift(
    record: Mapping[str, Any],
    rules: Rules,
    *,
    now: datetime,
    zone: tzinfo,
    original_times: Collection[datetime] = (),
) -> None:
    """Check the record's times against its shift. The ``original_times`` may lie outside it.

    Raises IntervalBackwards, IntervalAhead, IntervalOutside, and as ``_must_be_overtime`` does.

    A correction passes the attendance's present times as ``original_times``. A volunteer who
    checked in too early can then correct her check-out without also moving her check-in.
    """
    check_in = record["check_in_at"]
    check_out = record["check_out_at"]
    if check_out <= check_in:
        raise refusals.IntervalBackwards(field="check_out_at")
    if check_out > now:
        raise refusals.IntervalAhead(field="check_out_at")
    if record.get("has_overtime"):
        _must_be_overtime(record, zone)
        return
    opens = record["shift_start"] - timedelta(minutes=rules.grace_before)
    closes = record["shift_end"] + timedelta(minutes=rules.grace_after)
    for field in ("check_in_at", "check_out_at"):
        if record[field] not in original_times and not opens <= record[field] <= closes:
            times = {"opens": _format_time(opens, zone), "closes": _format_time(closes, zone)}
            raise refusals.IntervalOutside(field=field, **times)


def _must_be_overtime(record: Mapping[str, Any], zone: tzinfo) -> None:
    """Check that the times extend service in the shift, within the limits of overtime.

    Raises OvertimeOutside, OvertimeApart, AttendanceTooLong.
    """
    opens, closes = overtime_limits(record["shift_start"], record["shift_end"])
    for field in ("check_in_at", "check_out_at"):
        if not opens <= record[field] <= closes:
            times = {"opens": _format_time(opens, zone), "closes": _format_time(closes, zone)}
            raise refusals.OvertimeOutside(field=field, **times)
    if record["check_in_at"] >= record["shift_end"]:
        raise refusals.OvertimeApart(field="check_in_at")
    if record["check_out_at"] <= record["shift_start"]:
        raise refusals.OvertimeApart(field="check_out_at")
    if is_too_long(record["check_in_at"], record["check_out_at"]):
        raise refusals.AttendanceTooLong(field="check_out_at", hours=MAX_ATTENDANCE_HOURS)


def must_not_exceed_shift(record: Mapping[str, Any]) -> None:
    """Raise IntervalTooLong if the interval is longer than the shift, and has no overtime."""
    if record.get("has_overtime"):
        return
    shift = record["shift_end"] - record["shift_start"]
    if record["check_out_at"] - record["check_in_at"] > shift:
        minutes = int(shift.total_seconds() // 60)
        raise refusals.IntervalTooLong(field="check_out_at", minutes=minutes)


def _format_time(moment: datetime, zone: tzinfo) -> str:
    return f"{moment.astimezone(zone):%Y-%m-%d %H:%M}"


def build_back_entry_stint(entry: Mapping[str, Any], source: Source, zone: tzinfo) -> Stint:
    """Build the stint for an approved back-entry, using its id as the attendance id.

    Raises Impossible (inconsistent attendance data).
    """
    data = {name: entry[name] for name in _COPIED_FIELDS} | {
        "attendance_id": entry["_id"],
        # A correction replaces a back-entry with a new one, so there is no second revision.
        "revision": 1,
        "kind": entry["activity_kind"],
        **{name: entry[name].isoformat() for name in _TIME_FIELDS},
        "checked_in_by": BACK_ENTRY,
        "checked_out_by": BACK_ENTRY,
        "recorded_by": entry["filed_by"],
        "reason": None,
        "void": False,
        "has_overtime": entry.get("has_overtime", False),
    }
    # The duplicate profile for which it was submitted, to which an undone merge returns the hours.
    if "merged_from" in entry:
        data["merged_from"] = entry["merged_from"]
    stint = build_stint(data, source, zone)
    stint.record["evidence"] = {
        "back_entry_id": entry["_id"],
        "filed_by": entry["filed_by"],
        "filed_number": entry["filed_number"],
        "approved_by": entry["decision"]["by"],
        "approved_number": entry["decision"]["number"],
        "proof_sha256": entry["proof"]["sha256"],
    }
    return stint
