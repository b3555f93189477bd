"""Convert imported spreadsheet rows into an activity.

Each row is one role in one shift, and an activity's rows are consecutive. A past activity is
accepted only if marked for archiving, and becomes a closed record flagged ``imported``.

A row (``Values``) has the parsed cells by column name, with None for a blank. The MOMENT_COLUMNS
each hold a ``Moment``. ``places`` is the number of people wanted, ``fewest_places`` the minimum,
and ``volunteers`` the number who came. ``gives`` is what a role earns: service, training or
nothing. ``map`` names the coordinate system. ``parallel_shift`` numbers separate shifts with equal
times.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime, time, timedelta, tzinfo
from typing import Any, NamedTuple

from services.activities.core.programme.domain import role_credits
from services.activities.core.programme.domain.lifecycle import InThePast
from shared.parsing.times_of_day import is_single_time, parse_times
from shared.refusal import Invalid
from shared.time.periods import first_day, is_day, last_day, overlaps

Values = Mapping[str, Any]
Times = tuple[datetime, datetime]
_START_COLUMNS = ("date", "times", "starts")
_END_COLUMNS = ("ends", "end_date")
MOMENT_COLUMNS = (*_START_COLUMNS, *_END_COLUMNS)
ARCHIVE = "archive"
MAX_SHIFTS = 200
_ROUNDING_HOURS = 0.06  # 1:20 is often written as 1.3
_DEFAULT_ROLE = "志愿者"
_SHIFT_COLUMNS = ("hours", "role", "places", "fewest_places", "gives")
TEXT_COLUMNS = ("title", "kind", "nature", "description", "risks", "address", "contact")
"""The columns that hold the activity's field of the same name."""
_SHARED_COLUMNS = (*TEXT_COLUMNS, "latitude", "longitude", "map")


class Moment(NamedTuple):
    """The date and time that one cell states. Each part may be empty.

    ``first`` is a *period*: a day, month or year, such as "2024-03-08", "2024-03" or "2024".
    ``last`` is the period that ends a range. ``clock`` is unparsed text such as "9:00-11:30", and
    ``day_part`` is a word such as "morning".
    """

    first: str = ""
    last: str = ""
    clock: str = ""
    day_part: str = ""


class DayNeeded(Invalid):
    zh = "{period}缺少具体日期：有起止时间或尚未举办的活动，日期须写到日。"
    en = "{period} lacks the day, which an activity needs if it has times or is still to come."


class DayMissing(Invalid):
    zh = "缺少日期。"
    en = "The date is missing."


class TimesDiffer(Invalid):
    zh = "这一行各列填写的日期或时间互相矛盾，请核对。"
    en = "The columns in this row have conflicting dates or times."


class NotArchived(InThePast):
    zh = (
        "只能发布将来的活动。如需导入历史档案，"
        "请在导入预览中选择归档，或增加一列“已结束的活动”并填“归档”。"
    )
    en = (
        "Only future activities can be published. "
        "To import past ones, choose the archive on "
        "the review page, or add a column “Past activities” with “archive”."
    )


class DurationDiffers(Invalid):
    zh = "起止时间相隔{hours:g}小时，与时长不符。请更正或清空时长；中间休息的请分两行填写。"
    en = (
        "Start and end are {hours:g} hours apart, which is not the duration given. "
        "Correct or clear the duration; for a break, use two rows."
    )


class TimeMissing(Invalid):
    zh = "缺少时间：请填写起止时间，如 09:00-12:00，或开始时间和时长。"
    en = "The time is missing. Enter a range such as 09:00-12:00, or a start time and duration."


class EndWithoutTime(Invalid):
    """Raised when the end has a date but no time, which is how spreadsheets show midnight."""

    zh = "结束时间只有日期：若在午夜结束，请在开始的日期后写24:00；否则请补上时间。"
    en = (
        "The end has a date but no time. Add the time, or for midnight enter the start date "
        "followed by 24:00."
    )


class PeriodNotShift(Invalid):
    zh = "从{first:date}到{last:date}是一段时期而不是一个场次：每个场次请单独写一行。"
    en = "{first:date} to {last:date} is a date range, not a shift. Use one row for each shift."


class EndBeforeStart(Invalid):
    zh = "结束日期早于开始日期。"
    en = "The end date is before the start date."


class PlacesMissing(Invalid):
    zh = "请填写所需人数，至少1人。"
    en = "Enter the number of people needed (at least 1)."


class RowsDiffer(Invalid):
    zh = "同一活动占多行时，这一列的内容须相同，请核对。"
    en = "This column must have the same value in every row of the activity."


class TooManyShifts(Invalid):
    zh = "一个活动最多{most}个场次。"
    en = "An activity can have at most {most} shifts."


class HalfPoint(Invalid):
    zh = "经度和纬度须同时填写，且在有效范围内。"
    en = "Enter both a valid latitude and a valid longitude."


def activity_from_rows(rows: Sequence[Values], zone: tzinfo, now: datetime) -> dict[str, Any]:
    """Return the fields of a draft, or of a closed record for a past activity.

    ``zone`` applies unless the rows specify a time zone. Raises the errors defined above, and
    InThePast for an activity that has started and is not being archived.
    """
    rows = [{**row, **_parse_schedule(row)} for row in rows]
    fields: dict[str, Any] = {name: common_value(rows, name) for name in _SHARED_COLUMNS}
    zone = rows[0]["timezone"] or zone
    fields["point"] = _parse_point(fields.pop("latitude"), fields.pop("longitude"))
    first, last = _date_range(rows, zone)
    is_over = _is_over(rows, last, zone, now)
    # An activity of today can be archived too, once all its shifts have ended.
    archived = rows[0]["past"] == ARCHIVE and (is_over or _have_ended(rows, zone, now))
    if is_over and not archived:
        raise NotArchived(field="date")
    # Only an archived row may lack times. It then makes no shift.
    shift_rows = [row for row in rows if row["times"] or not archived]
    fields["shifts"] = _build_shifts(shift_rows, zone, archived)
    if len(fields["shifts"]) > MAX_SHIFTS:
        raise TooManyShifts(field="times", most=MAX_SHIFTS)
    starts = min((shift["start"] for shift in fields["shifts"]), default=first)
    if not archived and starts <= now:
        raise InThePast(field="date")
    fields = {name: value for name, value in fields.items() if value is not None}
    if not archived:
        return fields | {"status": "draft"}

    ends = max((shift["end"] for shift in fields["shifts"]), default=min(last, now))
    if not fields["shifts"]:
        fields |= _describe_untimed(rows)
    if counts := _list_head_counts(rows, starts, zone):
        fields["head_counts"] = counts
    return fields | {"status": "closed", "starts_at": starts, "ends_at": ends, "ended_at": ends}


def _is_over(rows: Sequence[Values], last_midnight: datetime, zone: tzinfo, now: datetime) -> bool:
    """Return whether the rows' dates are past. A bare month or year is past once it has begun.

    So is a day in our own activity register (``is_held``), which lists only what took place.
    """
    periods = [period for row in rows for period in row["periods"]]
    if all(map(is_day, periods)) and not rows[0].get("is_held"):
        return last_midnight <= now
    return first_day(max(periods)) <= now.astimezone(zone).date()


def _describe_untimed(rows: Sequence[Values]) -> dict[str, Any]:
    """Return the fields that say roughly when an activity without shifts was held.

    >>> _describe_untimed([{"periods": ["2024-03", "2024-05"], "day_part": ""}])
    {'held_in': ['2024-03', '2024-05']}
    >>> _describe_untimed([{"periods": ["2024-03-08"], "day_part": "morning"}])
    {'day_part': 'morning'}
    """
    fields: dict[str, Any] = {}
    periods = [period for row in rows for period in row["periods"]]
    if not all(map(is_day, periods)):
        # Pages and reports show these months or years instead of an invented day.
        fields["held_in"] = [min(periods), max(periods, key=last_day)]
    day_parts = {row["day_part"] for row in rows}
    if len(day_parts) == 1 and all(day_parts):
        fields["day_part"] = day_parts.pop()
    return fields


def _list_head_counts(
    rows: Sequence[Values], activity_start: datetime, zone: tzinfo
) -> list[dict[str, Any]]:
    """Return the number of volunteers that each row states, with the start that it belongs to."""
    counts = []
    for row in rows:
        if row.get("volunteers"):
            start = _shift_times(row, zone)[0] if row["times"] else activity_start
            counts.append({"start": start, "count": row["volunteers"]})
    return counts


def list_unused_columns(rows: Sequence[Values]) -> list[str]:
    """List the filled columns that only a shift could store, in rows without times."""
    untimed = [row for row in rows if not _parse_schedule(row)["times"]]
    return [name for name in _SHIFT_COLUMNS if any(row[name] for row in untimed)]


def _have_ended(rows: Sequence[Values], zone: tzinfo, now: datetime) -> bool:
    return all(row["times"] and _shift_times(row, zone)[1] <= now for row in rows)


def _parse_schedule(row: Values) -> dict[str, Any]:
    """Extract a row's date, end date and times from whichever columns hold them.

    The result replaces the row's cells of the same names. From then on, ``date`` and ``end_date``
    are dates, and ``times`` is [start], [start, end] or None. ``periods`` keeps the one or two
    dates as precise as they were written, such as ["2024-03"].
    """
    begins = [row[name] or Moment() for name in _START_COLUMNS]
    ends = [row[name] or Moment() for name in _END_COLUMNS]
    first = _agreed_period([moment.first for moment in begins])
    # The last date is the end of a range in a start column, or the date in an end column.
    range_ends = [moment.last for moment in begins]
    end_dates = [moment.last or moment.first for moment in ends]
    last = _agreed_period(range_ends + end_dates)
    if not first:
        raise DayMissing(field="date")
    start_clocks = [moment.clock for moment in begins if moment.clock]
    end_clocks = [moment.clock for moment in ends if moment.clock]
    try:
        times = _agreed_times(start_clocks, end_clocks)
    except Invalid as error:
        error.field = "times"
        raise
    end_date = None
    if last:
        end_date = last_day(last)
    elif not is_day(first):  # "2024-03" lasts until 31 March
        end_date = last_day(first)
    return {
        "periods": [first, last] if last else [first],
        "date": first_day(first),
        "end_date": end_date,
        "times": times,
        "day_part": next((moment.day_part for moment in begins if moment.day_part), ""),
    }


def _agreed_period(periods: Sequence[str]) -> str:
    """Return the most precise of the columns' dates, or "" if none has one. Raises TimesDiffer.

    >>> _agreed_period(["2024-03", "2024-03-08", ""])
    '2024-03-08'
    """
    fullest = max(periods, key=len)
    if not all(overlaps(period, fullest) for period in periods):
        raise TimesDiffer(field="times")
    return fullest


def _agreed_times(starts: Sequence[str], ends: Sequence[str]) -> list[time] | None:
    """Return the start and end on which all columns agree. Raises TimesDiffer.

    >>> _agreed_times(["9:00-11:30", "9:00"], ["11:30"])
    [datetime.time(9, 0), datetime.time(11, 30)]
    """
    readings = []
    for text in starts:
        start = text
        # A single start is parsed only together with its end: "2:00" alone is unclear, but not in
        # "2:00-下午4点".
        if not ends or not is_single_time(text):
            readings.append(parse_times(text))
            start = f"{readings[-1][0]:%H:%M}"
        readings += [parse_times(f"{start}-{end}") for end in ends]
    fullest = max(readings, key=len, default=[])
    if any(reading != fullest[: len(reading)] for reading in readings):
        raise TimesDiffer
    return fullest or None


def common_value(rows: Sequence[Values], name: str) -> Any:
    """Return the value of a column that describes the whole activity. Raises RowsDiffer."""
    values = [row[name] for row in rows if row[name] is not None]
    if any(value != values[0] for value in values):
        raise RowsDiffer(field=name)
    return next(iter(values), None)


def _parse_point(latitude: float | None, longitude: float | None) -> dict[str, float] | None:
    if latitude is None and longitude is None:
        return None
    if latitude is None or longitude is None or abs(latitude) > 90 or abs(longitude) > 180:
        raise HalfPoint(field="latitude")
    return {"latitude": latitude, "longitude": longitude}


def _date_range(rows: Sequence[Values], zone: tzinfo) -> Times:
    """Return the start of the first day and the end of the last."""
    for row in rows:
        if row["end_date"] is not None and row["end_date"] < row["date"]:
            raise EndBeforeStart(field="end_date")
    first = min(row["date"] for row in rows)
    last = max(row["end_date"] or row["date"] for row in rows)
    start = datetime.combine(first, time(), zone)
    return start, datetime.combine(last + timedelta(days=1), time(), zone)


def _build_shifts(rows: Sequence[Values], zone: tzinfo, archived: bool) -> list[dict[str, Any]]:
    shifts: dict[tuple[datetime, datetime, int], dict[str, Any]] = {}
    for row in rows:
        start, end = _shift_times(row, zone)
        places = row["places"] or row.get("volunteers") or 0
        if not places and not archived:
            raise PlacesMissing(field="places")
        key = start, end, row["parallel_shift"] or 1
        shift = shifts.setdefault(key, {"start": start, "end": end, "roles": []})
        role = {"name": row["role"] or _DEFAULT_ROLE, "places": places}
        if row["fewest_places"]:
            role["minimum"] = row["fewest_places"]
        shift["roles"].append(role | role_credits.credit_type_field(row))
    return list(shifts.values())


def _shift_times(row: Values, zone: tzinfo) -> Times:
    """Return a shift's start and end. An end at or before the start falls on the next day."""
    times = row["times"] or ()
    hours = row["hours"]
    for period in row["periods"]:
        if not is_day(period):
            raise DayNeeded(field="date", period=period)
    if len(times) == 1 and not hours and row["ends"]:
        raise EndWithoutTime(field="ends")
    if not times or (len(times) == 1 and not hours) or len(times) > 2:
        raise TimeMissing(field="times")
    start = datetime.combine(row["date"], times[0], zone)
    if len(times) == 1:
        end = start + timedelta(minutes=round(hours * 60))
    else:
        end = datetime.combine(row["date"], times[1], zone)
        if end <= start:
            end += timedelta(days=1)
    span = (end - start) / timedelta(hours=1)
    if hours and abs(span - hours) > _ROUNDING_HOURS:
        raise DurationDiffers(field="hours", hours=round(span, 2))
    last = row["end_date"]
    if last is not None and last not in (row["date"], end.date()):
        raise PeriodNotShift(field="end_date", first=row["date"], last=last)
    return start, end
