"""The times of day beside a column of hours are shown as used, and stand in for a blank."""

import json
from dataclasses import replace

import pytest

from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from tests.integration.imports.conftest import VOLUNTEER_SETTINGS
from tests.support.contexts import make_context

HEADER = "姓名,手机号,服务日期,开始时间,结束时间,服务时长"
TABLE = f"{HEADER}\n李梅,13800000002,2019-10-03,09:00,12:00,2"


@pytest.fixture
def hours(volunteers, clock):
    volunteers.run_import("姓名,手机号,同意\n李梅,13800000002,是")
    context = make_context(volunteers.store, clock, VOLUNTEER_SETTINGS)
    return replace(volunteers, name="hours", work=lambda: import_hours(context=context))


def test_the_times_are_not_called_unused(hours):
    job = hours.run_import(TABLE, source="台账", preview=True)

    assert job["ignored"] == []
    [table] = hours.get(f"{job['id']}/review").get_json()["tables"]
    assert [column["field"] for column in table["columns"][3:]] == ["start", "end", "hours"]
    assert job["summary"]["minutes"] == 120


def test_times_that_the_user_leaves_out_are_unused(hours):
    mapping = json.dumps({"headings": {"开始时间": "", "结束时间": ""}})

    job = hours.run_import(TABLE, mapping, source="台账", preview=True)

    assert job["ignored"] == ["开始时间", "结束时间"]


@pytest.mark.parametrize(
    ("cells", "rows", "minutes"),
    [
        ("09:00,10:30,", 2, 210),
        ("09:00,,", 1, 120),
        ("待定,待定,", 1, 120),
        ("待定,待定,1", 2, 180),
    ],
)
def test_a_blank_duration_is_worked_out_from_complete_times(hours, cells, rows, minutes):
    table = f"{TABLE}\n李梅,13800000002,2019-10-04,{cells}"

    job = hours.run_import(table, source="台账", preview=True)

    assert (job["accepted"], job["summary"]["minutes"]) == (rows, minutes)
