"""One upload brings a list's people, the statement that they are adults, and their hours."""

from dataclasses import replace
from io import BytesIO
from zipfile import ZipFile

import pytest
from webtest import Upload

from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from shared.spreadsheets import read_sheets, write_csv
from tests.integration.imports.hours_review_helpers import upload as upload_hours
from tests.integration.imports.lists import TOWN
from tests.integration.volunteers.browsing import form_posting_to, form_with
from tests.support.contexts import make_context
from tests.support.import_reviews import accept_proposals, chips, save
from tests.support.pages import open_browser
from tests.unit.volunteers.earlier_hours.files import workbook

CONTINUE = "继续导入表中的时长"
TABLE = "姓名,出生年月,本人同意,服务时长\n李梅,,是,12\n王芳,1960年3月,是,5\n王芳,1975年8月,是,7\n"


@pytest.fixture
def browser(volunteers):
    token = volunteers.headers["Authorization"].removeprefix("Bearer ")
    return open_browser(volunteers.client.application, token)


def confirm(page):
    return form_posting_to(page, f"{page.request.path}/decide").submit()


def import_people(volunteers, browser, table, **fields):
    form = form_with(browser.get("/office/people/import"), "file")
    form["organisation_id"], form["file"] = (
        TOWN,
        Upload("2025年台账.csv", table.encode() if isinstance(table, str) else table),
    )
    page = accept_proposals(form.submit().follow())
    for name, value in fields.items():
        page.forms["decide"][name] = value
    started = confirm(page)
    volunteers.work()
    return started.follow()


def stored_people(volunteers):
    return list(volunteers.store.database["people"].find({"from_list": True}))


def test_hours_follow_the_people_without_an_upload_or_confirming_names(volunteers, browser, clock):
    result = import_people(volunteers, browser, TABLE)
    page = result.click(CONTINUE)
    assert chips(page) == ["新增 3"]
    assert "2025年台账" in page.text
    confirm(accept_proposals(page))  # rows without a birth date count
    import_hours(context=make_context(volunteers.store, clock, volunteers.settings))
    people = stored_people(volunteers)
    groups = volunteers.store.earlier_hours.stored_rows(
        {person["_id"]: (person["_id"],) for person in people}, ""
    )
    minutes = {row["birth_date"]: [each.minutes for each in groups[row["_id"]]] for row in people}
    assert minutes == {"": [720], "1960-03": [300], "1975-08": [420]}
    assert CONTINUE not in browser.get(result.request.path).text


def test_uploading_the_same_file_for_its_hours_asks_nothing_but_another_file_does(
    volunteers, browser
):
    import_people(volunteers, browser, TABLE)
    assert chips(upload_hours(browser, TABLE)) == ["新增 3"]
    assert chips(upload_hours(browser, TABLE.replace("12", "13"))) == ["待确认 3"]


def test_hours_on_a_second_sheet_follow_too(volunteers, browser):
    people = [["姓名", "本人同意"], ["李梅", "是"]]
    hours = [["姓名", "本人同意", "1月", "2月"], ["李梅", "是", "2", "3"]]
    result = import_people(volunteers, browser, workbook(("名单", people), ("2025年", hours)))
    page = accept_proposals(save(result.click(CONTINUE), answer_0="0"))  # skips the first sheet
    assert chips(page) == ["新增 1"]
    page.mustcontain("2025-01 2 小时", "2025-02 3 小时")


@pytest.mark.parametrize("column", [("备注", "热心"), ("是否党员", "是")])
def test_a_list_without_hours_is_not_kept(volunteers, browser, column):
    table = "姓名,本人同意,{}\n李梅,是,{}\n".format(*column)
    result = import_people(volunteers, browser, table)
    assert CONTINUE not in result.text
    assert not volunteers.store.database["imports"].find_one({"file": {"$exists": True}})


@pytest.mark.parametrize("is_ticked", [True, False])
def test_the_tick_states_only_those_adult_whose_row_does_not_say_otherwise(
    volunteers, browser, is_ticked
):
    table = "姓名,年龄,出生年月,本人同意\n李梅,,,是\n王小雨,16,,是\n赵兰,,1970年5月,是\n"
    result = import_people(volunteers, browser, table, adults=is_ticked)
    assert bool(result.html.select("#unknown-ages a")) != is_ticked
    people = stored_people(volunteers)
    assert len(people) == 3
    stated = {person["name"]: person["adult"]["by"] for person in people if person.get("adult")}
    assert stated == ({"李梅": people[0]["created_by"]} if is_ticked else {})


def test_the_api_recognises_the_people_of_the_same_file(volunteers, clock):
    volunteers.run_import(TABLE)
    context = make_context(volunteers.store, clock, volunteers.settings)
    hours = replace(volunteers, name="hours", work=lambda: import_hours(context=context))
    job = hours.run_import(TABLE, source="2025年台账")
    assert (job["accepted"], job["refused"]) == (3, 0)


def test_moving_out_and_in_keeps_stated_ages(volunteers):
    volunteers.run_import(TABLE, adults="true")
    volunteers.run_import("姓名,本人同意\n小雨,是\n")
    age = {"stated_age": {"years": 8, "on": "2026-01-05"}}
    volunteers.store.database["people"].update_one({"name": "小雨"}, {"$set": age})
    url = f"/api/v1/exports/volunteers?organisation_id={TOWN}"
    archive = ZipFile(BytesIO(volunteers.client.get(url, headers=volunteers.headers).data))
    volunteers.store.database["people"].delete_many({"name": {"$in": ["李梅", "小雨"]}})
    [sheet] = read_sheets("volunteers.xlsx", archive.read("volunteers.xlsx"))
    headings, *rows = (line.cells for line in sheet.lines)
    volunteers.run_import(write_csv(headings, rows).decode())
    people = {person["name"]: person for person in stored_people(volunteers)}
    assert people["李梅"]["adult"]
    assert (people["小雨"]["stated_age"], people["小雨"].get("adult")) == (age["stated_age"], None)


def test_hours_add_nobody_with_a_relatives_phone_unasked(volunteers, browser, clock):
    table = "姓名,手机号,服务时长\n余小妹,13757521443（儿子）,2\n余小妹,13757521480（儿子）,3\n"
    page = save(upload_hours(browser, table), answer_0="0")
    assert "注有“儿子”" in page.text
    page = save(page, answer_0="0")
    assert chips(page) == ["新增 1", "需修改 1"]
    confirm(page)
    import_hours(context=make_context(volunteers.store, clock, volunteers.settings))
    assert [person["phone"] for person in stored_people(volunteers)] == [None]


def test_the_same_file_again_lists_its_earlier_answers_in_words(volunteers, browser, clock):
    table = "姓名,手机号,服务时长\n余小妹,13757521443（白天打）,2\n余小妹,13757521443,多\n"
    confirm(save(save(upload_hours(browser, table), answer_0="0"), answer_0="1"))
    import_hours(context=make_context(volunteers.store, clock, volunteers.settings))
    text = upload_hours(browser, table).html.get_text()
    assert ("→ 是本人的" in text, "phone note" in text) == (True, False)
