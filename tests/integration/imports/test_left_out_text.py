"""Hours that were imported together with their struck or phonetic text are not credited again.

``joined`` makes that text a part of each cell, which is how releases up to 0.7 read and stored it.
"""

import json
import re
from dataclasses import replace

import pytest

from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from shared.imports.choices import Choices
from shared.imports.mapping import add_choices
from shared.spreadsheets import write_csv
from tests.integration.imports.lists import HEADER, TOWN, counts, person_row
from tests.support.contexts import make_context

LOG = "姓名,手机号,日期,活动,时长"


def import_as_same(hours, file, choices=None, **form):
    """Upload a file, expect one question, and answer that its hours are the same."""
    mapping = json.dumps(choices or {})
    held = hours.run_import(file, mapping, source="台账", **form)
    [question] = held["questions"]
    assert (held["written"], "是同一批时长吗" in question["zh"]) == (0, True)
    mapping = add_choices(mapping.encode(), Choices(**question["options"][0]["choices"])).decode()
    return hours.run_import(file, mapping, source="台账", **form)


def page(*lines):
    rows = "".join(f"<tr><td>{line.replace(',', '<td>')}" for line in lines)
    return f"<table>{rows}</table>"


def joined(file):
    return re.sub("</?(?:s|rt)>", "", file)


@pytest.fixture
def hours(volunteers, clock):
    volunteers.run_import(write_csv(HEADER, [person_row(2, 姓名="李梅")]))
    context = make_context(store=volunteers.store, settings=volunteers.settings, clock=clock)
    return replace(volunteers, name="hours", work=lambda: import_hours(context=context))


@pytest.fixture
def credit(hours, bearer):
    def import_and_approve(file):
        job = hours.run_import(file, source="台账")
        colleague = bearer("d" * 24, [("coordinator", f"/{TOWN}/")])
        response = hours.client.post(f"{hours.path}/{job['id']}/approve", headers=colleague)
        assert response.status_code < 300, job
        hours.work()

    return import_and_approve


@pytest.mark.parametrize(
    "cells",
    [
        "2019-03-02,<s>护河</s>探访,2",
        "2019-03-02,探<rt>tàn</rt>访,2",
        "2019年3月<s>1</s>2日,探访,2",
        "2019-03-02,探访,<s>1</s>2",
        "2019年3月<s>1</s>2日,探访,<s>1</s>2",
    ],
)
def test_hours_are_not_credited_again(hours, credit, cells):
    file = page(LOG, f"李梅,13800000002,{cells}")
    credit(joined(file))
    assert counts(import_as_same(hours, file)) == ("done", 0, 1, 0)


def test_rows_added_since_are_read_as_they_are_seen(hours, credit):
    old = ["李梅,13800000002,2019-03-02,<s>护河</s>探访,2", "李梅,13800000002,2019-03-02,探访,2"]
    credit(joined(page(LOG, *old)))
    file = page(LOG, *old, "李梅,13800000002,2019-04-02,探访,<s>1</s>3")
    job = import_as_same(hours, file, preview="true")
    rows = hours.get(f"{job['id']}/review").json["rows"]
    assert [row["result"] for row in rows] == ["repeated", "repeated", "new"]
    assert "探访 3 小时" in rows[2]["text"]["zh"]


def test_a_corrected_file_is_a_plain_repeat_of_itself(hours, credit):
    file = page(LOG, "李梅,13800000002,2019-03-02,<s>护河</s>探访,2")
    credit(file)
    assert counts(hours.run_import(file, source="台账")) == ("done", 0, 1, 0)


def test_hours_that_may_be_from_another_file_are_asked_about(hours, credit):
    header = "姓名,手机号,活动,时长"
    line = "李梅,13800000002,<s>护河</s>探访,2"
    credit(joined(page(header, line, "李梅,13800000002,巡河,5")))
    [question] = hours.run_import(page(header, line), source="台账")["questions"]
    assert "是同一批时长吗" in question["zh"]


def test_a_struck_heading_does_not_credit_its_column_again(hours, credit):
    file = page("姓名,手机号,2019年<s>1</s>2月,2019年3月", "李梅,13800000002,4,5")
    credit(joined(file))
    assert counts(import_as_same(hours, file)) == ("done", 0, 1, 0)


def test_a_time_bank_is_not_credited_again(hours, credit):
    file = page("姓名,手机号,存入时长,支取时长,余额", "李梅,13800000002,<s>1</s>8,2,<s>1</s>6")
    credit(joined(file))
    [question] = hours.run_import(file, source="台账")["questions"]
    assert question["key"].endswith("balances")
    answers = {"answers": {question["key"]: "leave"}}
    assert counts(import_as_same(hours, file, answers)) == ("done", 0, 1, 0)
