"""Build stints, the input of the hours calculation, from attendance events.

Each is clipped to its shift and paired with the hour rules that apply.

With 15 minutes of grace before a shift from 09:00 to 11:00 and none after it, an attendance from
08:30 to 11:20 has the window 08:45 to 11:00. A ``void`` attendance was struck out, and gets an
empty window. One with approved overtime (shared/overtime.py) is not clipped.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime, tzinfo
from typing import Any, NamedTuple

from services.hours.core.ledger.domain.journal_types import AttendanceSnapshot, Window
from services.hours.core.ledger.domain.times import (
    from_epoch_minute,
    parse_timestamp,
    to_epoch_minute,
    to_local_month,
    to_local_time,
    volume_of,
)
from services.hours.core.rules.domain.book import Source
from services.hours.core.rules.domain.values import DAY, Rules
from shared.hour_counting import Count, Terms, session_start

BACK_ENTRY = "back_entry"
"""The check-in method of a back-entered attendance."""
_YEARS = range(2000, 2101)
_FIRST, _LAST = (to_epoch_minute(datetime(year, 1, 2, tzinfo=UTC)) for year in (2000, 2100))


class Impossible(ValueError):
    """Raised when attendance data is impossible, such as a check-out before the check-in."""


ZERO_COUNT = Count(0)


class Session(NamedTuple):
    """A volunteer's attendance (人次) at one shift, regardless of the number of check-ins.

    A long shift has one session per 24 hours, beginning two hours before its start.
    """

    account: str
    """The account debited: the organisation's account for the month the session began in."""
    shift_id: str
    day: int
    """The shift's start in minutes since 1970, plus whole days for a multi-day shift.

    It may be the start that the shift had earlier on that date; see allocation.py.
    """


@dataclass(slots=True)
class Stint:
    """An attendance interval to be credited, with the rules that apply to it.

    ``check_in``, ``start`` and ``end`` are minutes since 1970; ``start == end`` is an empty window.
    ``record`` holds the fields copied into journals. Once credited, ``entry`` is the credit's
    sequence number in the attendance's journal chain and ``count`` is the amount credited.
    """

    attendance_id: str
    volunteer_id: str
    revision: int
    check_in: int
    start: int
    end: int
    void: bool
    session: Session
    needed: int
    """Minimum minutes required in the session; 0 if this stint alone is long enough."""
    terms: Terms
    record: AttendanceSnapshot
    entry: int = -1
    count: Count = ZERO_COUNT


def build_stint(data: Mapping[str, Any], source: Source, zone: tzinfo) -> Stint:
    """Build the stint for an ``attendance_recorded`` event.

    The organisation's rules on the shift's start date in ``zone`` apply. Raises Impossible.
    """
    check_in_at = datetime.fromisoformat(data["check_in_at"])
    check_out_at = datetime.fromisoformat(data["check_out_at"])
    shift_start, begins = parse_timestamp(data["shift_start"])
    shift_end, ends = parse_timestamp(data["shift_end"])
    check_in = to_epoch_minute(check_in_at)
    check_out = to_epoch_minute(check_out_at)
    void = data["void"]
    if not _is_plausible(check_in, check_out, begins, ends):
        _validate_times(check_in_at, check_out_at, shift_start, shift_end, void)
    rules = rules_for_record(data, begins, source, zone)
    start, end = _find_window(data, rules, (check_in, check_out), (begins, ends))
    if void:
        end = start
    day = session_start(check_in, begins)
    account = f"issued:{data['organisation_id']}:{to_local_month(day, zone)}"
    needed = rules.required_minutes(begins, ends) if rules.minimum_share and not void else 0
    # The snapshot's ``needed`` becomes 0 if this window alone is long enough.
    rules_snapshot = rules.to_snapshot(end - start, needed)
    record: AttendanceSnapshot = {
        "attendance_id": data["attendance_id"],
        "attendance_revision": data["revision"],
        "volunteer_id": data["volunteer_id"],
        "activity_id": data["activity_id"],
        "activity_title": data["activity_title"],
        "activity_kind": data["kind"],
        "organisation_id": data["organisation_id"],
        "organisation_path": data["organisation_path"],
        "shift_id": data["shift_id"],
        "role": data["role"],
        "shift_start": shift_start,
        "shift_end": shift_end,
        "check_in_at": check_in_at,
        "check_out_at": check_out_at,
        "checked_in_by": data["checked_in_by"],
        "checked_out_by": data["checked_out_by"],
        "recorded_by": data["recorded_by"],
        "void": data["void"],
        "reason": data["reason"],
        "window": {"start": from_epoch_minute(start), "end": from_epoch_minute(end)},
        "volume": volume_of(check_in),
        "day": day,
        "rules": rules_snapshot,
    }
    if "also_recorded_by" in data:
        record["also_recorded_by"] = data["also_recorded_by"]
    if "witness_ids" in data:
        record["witness_ids"] = data["witness_ids"]
    if "earlier_testimonies" in data:
        record["earlier_testimonies"] = data["earlier_testimonies"]
    if data.get("has_overtime"):
        record["has_overtime"] = True
    if "vouched" in data:
        record["vouched"] = data["vouched"]
    if "api_key" in data:
        record["api_key"] = data["api_key"]
    if "merged_from" in data:
        record["merged_from"] = data["merged_from"]
    return Stint(
        data["attendance_id"],
        data["volunteer_id"],
        data["revision"],
        check_in,
        start,
        end,
        void,
        Session(account, data["shift_id"], day),
        rules_snapshot["needed"],
        rules.terms,
        record,
    )


def rebuild_stint(stint: Stint, source: Source, zone: tzinfo) -> Stint:
    """Rebuild an active credit's stint under the rules of ``source``."""
    record = stint.record
    begins = to_epoch_minute(record["shift_start"])
    ends = to_epoch_minute(record["shift_end"])
    rules = rules_for_record(record, begins, source, zone)
    check_out = to_epoch_minute(record["check_out_at"])
    start, end = _find_window(record, rules, (stint.check_in, check_out), (begins, ends))
    if stint.void:
        end = start
    needed = rules.required_minutes(begins, ends) if rules.minimum_share and not stint.void else 0
    rules_snapshot = rules.to_snapshot(end - start, needed)
    window: Window = {"start": from_epoch_minute(start), "end": from_epoch_minute(end)}
    return replace(
        stint,
        start=start,
        end=end,
        needed=rules_snapshot["needed"],
        terms=rules.terms,
        record={**record, "window": window, "rules": rules_snapshot},
        # The new stint has not been credited yet.
        entry=-1,
        count=ZERO_COUNT,
    )


def _find_window(
    record: Mapping[str, Any], rules: Rules, attended: tuple[int, int], shift: tuple[int, int]
) -> tuple[int, int]:
    """Return the part of an attendance that counts, and that somebody else vouches for."""
    start, end = attended if record.get("has_overtime") else rules.window(*attended, *shift)
    if "vouched" not in record:
        return start, end
    first = min(max(start, to_epoch_minute(record["vouched"]["start"])), end)
    last = max(min(end, to_epoch_minute(record["vouched"]["end"])), first)
    return first, last


def group_stints(stints: Iterable[Stint]) -> dict[str, dict[str, Stint]]:
    """Return the stints by volunteer id and attendance id."""
    groups: dict[str, dict[str, Stint]] = {}
    for stint in stints:
        groups.setdefault(stint.volunteer_id, {})[stint.attendance_id] = stint
    return groups


def rules_for_record(record: Mapping[str, Any], begins: int, source: Source, zone: tzinfo) -> Rules:
    """Return the rules for an attendance or journal whose shift starts at minute ``begins``.

    A back-entry gets no grace periods, travel time or rounding up, so it cannot exceed its shift.
    """
    rules = source.rules_for(record["organisation_path"], to_local_time(begins, zone)[0])
    return rules.for_back_entries() if record["checked_in_by"] == BACK_ENTRY else rules


def _is_plausible(check_in: int, check_out: int, begins: int, ends: int) -> bool:
    """Check the times cheaply; full validation runs only if this fails."""
    return _FIRST < begins < ends < _LAST and _FIRST < check_in < check_out < check_in + DAY < _LAST


def _validate_times(
    check_in_at: datetime,
    check_out_at: datetime,
    shift_start: datetime,
    shift_end: datetime,
    void: bool,
) -> None:
    for moment in (check_in_at, check_out_at, shift_start, shift_end):
        if moment.year not in _YEARS:
            raise Impossible(f"{moment} is outside the years 2000 to 2100")
    if void:
        return
    if check_out_at < check_in_at:
        raise Impossible(f"check-out at {check_out_at}, before the check-in at {check_in_at}")
    if (check_out_at - check_in_at).total_seconds() > DAY * 60:
        raise Impossible(f"present for more than 24 hours: {check_in_at} to {check_out_at}")
    if shift_end <= shift_start:
        raise Impossible(f"the shift ends at {shift_end}, not after its start at {shift_start}")
