"""A file that release 0.7 imported with its struck and hidden text is still a repeat.

``joined`` turns a file into the text that 0.7 read from it, so importing that stores what 0.7 did.
"""

import re
from dataclasses import replace

import pytest

from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from shared.spreadsheets import write_csv
from tests.integration.imports.hours_review_helpers import upload
from tests.integration.imports.lists import HEADER, TOWN, counts, person_row
from tests.support.contexts import make_context
from tests.support.import_reviews import chips
from tests.support.pages import open_browser

LOG = "姓名,手机号,日期,活动,时长"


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
    ],
)
def test_hours_are_not_credited_again(hours, credit, cells):
    file = page(LOG, f"李梅,13800000002,{cells}")
    credit(joined(file))
    assert counts(hours.run_import(file, source="台账")) == ("done", 0, 1, 0)


def test_rows_added_since_are_read_as_they_are_seen(hours, credit):
    old = ["李梅,13800000002,2019-03-02,<s>护河</s>探访,2", "李梅,13800000002,2019-03-02,探访,2"]
    credit(joined(page(LOG, *old)))
    file = page(LOG, *old, "李梅,13800000002,2019-04-02,探访,<s>1</s>3")
    job = hours.run_import(file, source="台账", preview="true")
    rows = hours.get(f"{job['id']}/review").json["rows"]
    assert [row["result"] for row in rows] == ["repeated", "repeated", "new"]
    assert "探访 3 小时" in rows[2]["text"]["zh"]


def test_the_review_page_counts_the_repeat(hours, credit):
    file = page(LOG, "李梅,13800000002,2019-03-02,<s>护河</s>探访,2")
    credit(joined(file))
    token = hours.headers["Authorization"].removeprefix("Bearer ")
    review = upload(open_browser(hours.client.application, token), file)
    assert chips(review) == ["已有或重复 1"]
    assert "护河探访 2 小时" in review.text


def test_hours_that_may_be_from_another_file_are_asked_about(hours, credit):
    header = "姓名,手机号,活动,时长"
    line = "李梅,13800000002,<s>护河</s>探访,2"
    credit(joined(page(header, line, "李梅,13800000002,巡河,5")))
    [question] = hours.run_import(page(header, line), source="台账")["questions"]
    assert "是同一批时长吗" in question["zh"]


def test_a_struck_heading_does_not_credit_its_column_again(hours, credit):
    file = page("姓名,手机号,2019年<s>1</s>2月,2019年3月", "李梅,13800000002,4,5")
    credit(joined(file))
    assert counts(hours.run_import(file, source="台账")) == ("done", 0, 1, 0)


def test_a_time_bank_is_not_credited_again(hours, credit):
    file = page("姓名,手机号,存入时长,支取时长,余额", "李梅,13800000002,<s>1</s>8,2,<s>1</s>6")
    credit(joined(file))
    assert counts(hours.run_import(file, source="台账")) == ("done", 0, 1, 0)


def test_a_person_is_not_registered_again(volunteers):
    file = page("姓名,性别,手机号,本人同意", "<s>李梅</s>王芳,女,13800000002,是")
    assert counts(volunteers.run_import(joined(file))) == ("done", 1, 0, 0)
    assert counts(volunteers.run_import(file)) == ("done", 0, 1, 0)


def test_an_activity_is_not_created_again(activities):
    line = "<s>春季</s>义诊,健康,2027-03-01,09:00-12:00,3"
    file = page("活动名称,活动类别,日期,起止时间,人数", line)
    assert counts(activities.run_import(joined(file))) == ("done", 1, 0, 0)
    assert counts(activities.run_import(file)) == ("done", 0, 1, 0)
