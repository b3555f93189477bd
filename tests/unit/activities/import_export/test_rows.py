"""An imported row becomes a draft or a closed activity, or is refused.

``row()`` is a spreadsheet row for 2026-12-01, 09:00-12:00, and ``more`` overrides its cells.
``shifts`` returns each shift's (start, end) as "day hour:minute". The ``gives`` column is a role's
credit type, and ``past="archive"`` lets past activities be imported as closed.
"""

from datetime import UTC, date, datetime
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from services.activities.core.programme.domain.lifecycle import InThePast
from services.activities.workspace.import_export.domain.rows import (
    DayMissing,
    EndBeforeStart,
    EndWithoutTime,
    HalfPoint,
    PeriodNotShift,
    PlacesMissing,
    RowsDiffer,
    TimeMissing,
    TimesDiffer,
    TooManyShifts,
    activity_from_rows,
)
from services.activities.workspace.import_export.operations.columns import (
    COLUMNS,
    parse_date_cell,
    parse_time_cell,
)
from shared.imports.columns import CellUnreadable
from shared.parsing.times_of_day import TimesUnclear

ZONE = ZoneInfo("Asia/Shanghai")
NOW = datetime(2026, 11, 21, 1, 0, tzinfo=UTC)


MOMENTS = {
    column.name: column.parse
    for column in COLUMNS
    if column.parse in (parse_date_cell, parse_time_cell)
}


def row(**overrides: Any) -> dict[str, Any]:
    """Return a row's values, parsing dates and times as the importer does."""
    usual = {"title": "义诊", "kind": "健康", "date": "2026-12-01", "times": "09:00-12:00"}
    cells = {**dict.fromkeys(column.name for column in COLUMNS), **usual, "places": 5, **overrides}
    return {
        name: MOMENTS[name](str(value), ()) if value and name in MOMENTS else value
        for name, value in cells.items()
    }


def shifts(*rows: dict[str, Any]) -> list[tuple[str, str]]:
    shifts = activity_from_rows(rows, ZONE, NOW)["shifts"]
    return [(f"{s['start']:%d %H:%M}", f"{s['end']:%d %H:%M}") for s in shifts]


def test_a_future_row_becomes_a_draft_in_local_time() -> None:
    activity = activity_from_rows([row(latitude=31.2, longitude=121.4)], ZONE, NOW)
    assert activity["status"] == "draft"
    assert activity["point"] == {"latitude": 31.2, "longitude": 121.4}
    assert activity["shifts"][0]["start"] == datetime(2026, 12, 1, 1, 0, tzinfo=UTC)
    assert activity["shifts"][0]["roles"] == [{"name": "志愿者", "places": 5}]


@pytest.mark.parametrize(
    ("more", "times"),
    [
        ({"times": "22:00-2:00"}, ("01 22:00", "02 02:00")),
        ({"times": "22:00-2:00", "end_date": date(2026, 12, 2)}, ("01 22:00", "02 02:00")),
        ({"times": "22:00-24:00"}, ("01 22:00", "02 00:00")),
        ({"times": "9:00", "hours": 2.5}, ("01 09:00", "01 11:30")),
        ({"date": "2026年12月1日 9:00-11:30", "times": None}, ("01 09:00", "01 11:30")),
        ({"date": None, "times": "2026-12-01 下午2点-4点"}, ("01 14:00", "01 16:00")),
        ({"times": None, "starts": "9:00", "ends": "11:30"}, ("01 09:00", "01 11:30")),
        ({"times": None, "starts": "下午3:00", "ends": "5:00"}, ("01 15:00", "01 17:00")),
        (
            {"date": None, "times": None, "starts": "2026/12/1 22:00", "ends": "2026/12/2 2:00"},
            ("01 22:00", "02 02:00"),
        ),
        (
            {"date": None, "times": None, "starts": "2026/12/1 22:00", "ends": "2026/12/1 24:00"},
            ("01 22:00", "02 00:00"),
        ),
    ],
)
def test_date_and_time_columns_are_combined_into_a_shift(
    more: dict[str, Any], times: tuple[str, str]
) -> None:
    assert shifts(row(**more)) == [times]


def test_row_can_set_the_credit_type_of_its_role() -> None:
    gives = next(column for column in COLUMNS if column.name == "gives")
    roles = activity_from_rows([row(gives=gives.value("培训", ()))], ZONE, NOW)["shifts"][0][
        "roles"
    ]
    assert roles == [{"name": "志愿者", "places": 5, "gives": "training"}]
    with pytest.raises(CellUnreadable):
        gives.value("金钱", ())


def test_time_zone_column_overrides_the_default() -> None:
    shift = activity_from_rows([row(timezone=ZoneInfo("Europe/London"))], ZONE, NOW)["shifts"][0]
    assert shift["start"] == datetime(2026, 12, 1, 9, 0, tzinfo=UTC)
    column = next(column for column in COLUMNS if column.name == "timezone")
    assert column.value("Europe/London", ()) == ZoneInfo("Europe/London")
    for wrong in ("Mars/North", "../../etc/passwd", "/etc/passwd", "America"):
        with pytest.raises(CellUnreadable):
            column.value(wrong, ())


def test_rows_of_one_activity_become_its_shifts_and_roles() -> None:
    rows = [row(role="引导"), row(role="急救", places=1), row(date=date(2026, 12, 2), title=None)]
    shifts = activity_from_rows(rows, ZONE, NOW)["shifts"]
    assert [[r["name"] for r in shift["roles"]] for shift in shifts] == [
        ["引导", "急救"],
        ["志愿者"],
    ]
    days = [row(date=date.fromordinal(date(2027, 1, 1).toordinal() + n)) for n in range(201)]
    assert len(activity_from_rows(days[1:], ZONE, NOW)["shifts"]) == 200
    with pytest.raises(TooManyShifts):
        activity_from_rows(days, ZONE, NOW)
    with pytest.raises(RowsDiffer) as refused:
        activity_from_rows([row(), row(title="讲座")], ZONE, NOW)
    assert refused.value.field == "title"


@pytest.mark.parametrize(
    ("more", "refusal", "field"),
    [
        ({"times": None}, TimeMissing, "times"),
        ({"times": "9:00"}, TimeMissing, "times"),
        ({"date": None}, DayMissing, "date"),
        ({"times": "2026-12-02 9:00-11:00"}, TimesDiffer, "times"),
        ({"starts": "10:00"}, TimesDiffer, "times"),
        ({"times": None, "ends": "10:00"}, TimeMissing, "times"),
        ({"times": None, "starts": "9:00", "ends": "5:00"}, TimesUnclear, "times"),
        ({"times": "22:00", "ends": "2026-12-02"}, EndWithoutTime, "ends"),
        ({"times": "22:00", "ends": "2026/12/2 0:00"}, EndWithoutTime, "ends"),
        ({"end_date": date(2026, 12, 24)}, PeriodNotShift, "end_date"),
        ({"end_date": date(2026, 11, 30)}, EndBeforeStart, "end_date"),
        ({"places": None}, PlacesMissing, "places"),
        ({"places": 0}, PlacesMissing, "places"),
        ({"latitude": 31.2}, HalfPoint, "latitude"),
        ({"latitude": 131.2, "longitude": 31.0}, HalfPoint, "latitude"),
        ({"date": date(2026, 11, 21)}, InThePast, "date"),  # 9:00 in Shanghai is NOW
        ({"date": date(2011, 1, 22)}, InThePast, "date"),
    ],
)
def test_invalid_row_is_refused_with_its_field(
    more: dict[str, Any], refusal: Any, field: str
) -> None:
    with pytest.raises(refusal) as refused:
        activity_from_rows([row(**more)], ZONE, NOW)
    assert refused.value.field == field


def test_archive_import_closes_past_activities_with_or_without_times() -> None:
    timed = activity_from_rows([row(date=date(2026, 11, 20), past="archive")], ZONE, NOW)
    assert timed["status"] == "closed"
    assert timed["ended_at"] == datetime(2026, 11, 20, 4, 0, tzinfo=UTC)
    period = row(date=date(2011, 6, 6), end_date=date(2012, 6, 4), past="archive", times=None)
    period["places"] = None
    activity = activity_from_rows([period], ZONE, NOW)
    assert activity["shifts"] == []
    assert activity["starts_at"] == datetime(2011, 6, 5, 16, 0, tzinfo=UTC)
    assert activity["ends_at"] == datetime(2012, 6, 4, 16, 0, tzinfo=UTC)


def test_archive_import_refuses_running_and_drafts_future_activities() -> None:
    running = row(date=date(2026, 11, 1), end_date=date(2026, 11, 30), times=None, past="archive")
    with pytest.raises(TimeMissing):
        activity_from_rows([running], ZONE, NOW)
    began = row(date=date(2026, 11, 20), past="archive")
    with pytest.raises(InThePast):
        activity_from_rows([began, row()], ZONE, NOW)
    assert activity_from_rows([row(past="archive")], ZONE, NOW)["status"] == "draft"
