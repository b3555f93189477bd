"""A row that needed no answer can be changed to another woman, and namesakes stay two."""

import json
from dataclasses import replace

import pytest
from webtest import Upload

from services.volunteers.core.registration.operations import newcomers
from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from tests.integration.imports.conftest import VOLUNTEER_SETTINGS
from tests.integration.imports.lists import TOWN, counts
from tests.integration.volunteers.browsing import form_with
from tests.support.contexts import make_context
from tests.support.import_reviews import chips, press, words
from tests.support.pages import open_browser

BY_VILLAGE = "姓名,所在村,同意\n李梅,和平村,是"
BY_PHONE = "姓名,所在村,手机号,同意\n李梅,和平村,13800000002,是"
ADD = "Someone else"


@pytest.fixture
def hours(volunteers, clock):
    context = make_context(volunteers.store, clock, VOLUNTEER_SETTINGS)
    return replace(volunteers, name="hours", work=lambda: import_hours(context=context))


def find(client, name="李梅"):
    return list(client.store.database["people"].find({"name": name}).sort("_id"))


def list_settled(client, job, row=0):
    return client.get(f"{job['id']}/review").get_json()["rows"][row].get("settled", [])


def pick(client, table, label, mapping=None, row=0, **form):
    """Return the mapping that changes a row of a preview without questions."""
    job = client.run_import(table, mapping, preview=True, **form)
    assert job["questions"] == []
    [question] = list_settled(client, job, row)
    [option] = [option for option in question["options"] if label in option["en"]]
    earlier = json.loads(mapping)["answers"] if mapping else {}
    return json.dumps({"answers": earlier | option["choices"]["answers"]})


@pytest.mark.parametrize(
    ("first", "second"), [(BY_VILLAGE, BY_VILLAGE), (BY_PHONE, BY_VILLAGE), (BY_PHONE, BY_PHONE)]
)
def test_a_known_row_of_people_becomes_one_other_woman(volunteers, first, second):
    volunteers.run_import(first)

    mapping = pick(volunteers, second, ADD)

    assert counts(volunteers.run_once(second, mapping)) == ("done", 1, 0, 0)
    assert counts(volunteers.run_once(second, mapping)) == ("done", 0, 1, 0)
    assert len(find(volunteers)) == 2
    volunteers.run_once(second, pick(volunteers, second, ADD, mapping))
    assert len(find(volunteers)) == 3


def test_a_long_review_asks_only_under_the_row_that_she_opens(volunteers):
    names = [f"李{chr(0x4E50 + number)}梅" for number in range(120)]
    table = "\n".join(["姓名,所在村,同意", *(f"{name},和平村,是" for name in names)])
    volunteers.run_import(table)
    token = volunteers.headers["Authorization"].removeprefix("Bearer ")
    browser = open_browser(volunteers.client.application, token)
    form = form_with(browser.get("/office/people/import"), "file")
    form["organisation_id"] = TOWN
    form["file"] = Upload("名单.csv", table.encode())
    url = form.submit().location
    volunteers.work()

    page = browser.get(f"{url}?table=0&page=3")
    assert not page.html.select(".row-question")
    page = press(page, "已在名单中 是另一个人？", "#row-110")
    [question] = page.html.select(".row-question")
    assert find(volunteers, names[108])[0]["number"] in words(question)
    page = press(page, "是另一个人", ".row-question")
    volunteers.work()

    page = browser.get(page.request.url)
    assert chips(page) == ["新增 1", "已在名单中 119"]
    assert "是另一个人" in words(page.html.select_one("#choices"))


@pytest.mark.parametrize(
    ("people", "table"),
    [
        (BY_VILLAGE, "姓名,村,年份,时长\n李梅,和平村,2019,1\n李梅,和平村,2020,2"),
        (BY_PHONE, "姓名,村,手机号,年份,时长\n李梅,和平村,13800000002,2019,1"),
    ],
)
def test_hours_go_to_another_woman_once(volunteers, hours, bearer, people, table):
    volunteers.run_import(people)

    mapping = pick(hours, table, ADD, source="台账")
    job = hours.run_import(table, mapping, source="台账")
    colleague = bearer("d" * 24, [("coordinator", f"/{TOWN}/")])
    hours.client.post(f"{hours.path}/{job['id']}/approve", headers=colleague)
    hours.work()
    again = hours.run_import(table, mapping, source="台账", preview=True)

    _, other = find(volunteers)
    assert (again["accepted"], again["questions"]) == (0, [])
    assert other["number"] in list_settled(hours, again)[0]["en"]


def test_one_row_of_hours_changes_without_a_question_about_the_others(volunteers, hours):
    volunteers.run_import(BY_VILLAGE)
    table = "姓名,村,年份,时长\n李梅,和平村,2019,1\n李梅,和平村,2020,2"

    by_row = pick(hours, table, "by row", source="台账")
    mapping = pick(hours, table, ADD, by_row, row=1, source="台账")

    job = hours.run_import(table, mapping, source="台账", preview=True)
    rows = hours.get(f"{job['id']}/review").get_json()["rows"]
    [known] = find(volunteers)
    assert [known["number"] in row["text"]["en"] for row in rows] == [True, False]


def test_a_qualification_goes_to_the_namesake_who_is_chosen(volunteers):
    volunteers.run_import(f"{BY_PHONE}\n李梅,和平村,13800000004,是")
    other = next(person for person in find(volunteers) if person["phone"].endswith("4"))
    client = replace(volunteers, name="qualifications")
    table = "姓名,手机号,证书,有效期\n李梅,13800000002,急救员,长期"

    client.run_import(table, pick(client, table, other["number"]))

    holders = [person["_id"] for person in find(volunteers) if person["qualifications"]]
    assert holders == [other["_id"]]


def test_a_team_gets_another_woman_of_a_known_name_once(volunteers):
    volunteers.run_import("姓名,同意\n李梅,是")
    teams = replace(volunteers, name="teams")
    table = "服务队名称,队员\n助老队,李梅"

    mapping = pick(teams, table, ADD)
    teams.run_import(table, mapping)

    assert counts(teams.run_import(table, mapping)) == ("done", 0, 1, 0)
    assert len(teams.run_once("服务队名称,队员\n护河队,李梅")["questions"]) == 1
    assert [len(person["team_ids"]) for person in find(volunteers)] == [0, 1]


@pytest.mark.parametrize("is_listed", [True, False])
@pytest.mark.parametrize(("label", "women"), [(ADD, 2), ("Leave out", 1)])
def test_a_name_that_stands_twice_in_a_team_is_asked_about(volunteers, is_listed, label, women):
    if is_listed:
        volunteers.run_import("姓名,同意\n李梅,是")
    teams = replace(volunteers, name="teams")
    table = "服务队名称,队员\n助老队,李梅、李梅"
    answers = {newcomers.UNKNOWN_PEOPLE: newcomers.ADD}

    [question] = teams.run_once(table, json.dumps({"answers": answers}))["questions"]
    [option] = [option for option in question["options"] if label in option["en"]]
    mapping = json.dumps({"answers": answers | option["choices"]["answers"]})
    teams.run_once(table, mapping)
    teams.run_once(table, mapping)

    assert [len(person["team_ids"]) for person in find(volunteers)] == [1] * women


@pytest.mark.parametrize(
    ("heading", "cell", "questions"),
    [
        ("手机号", "138****0002", 0),
        ("手机号", "139****1111", 1),
        ("身份证号", "3301061990****0022", 1),
        ("出生日期", "35岁", 1),
        ("邮箱", "other@example.org", 1),
        ("备注", "小", 1),
        ("备注", "会理发", 0),
    ],
)
def test_a_detail_that_may_be_a_namesakes_is_asked_about(volunteers, heading, cell, questions):
    profile = "李梅,和平村,13800000002,1960-01-02,li@example.org,是"
    volunteers.run_import(f"姓名,所在村,手机号,出生日期,邮箱,同意\n{profile}")

    job = volunteers.run_import(f"姓名,所在村,{heading},同意\n李梅,和平村,{cell},是")

    assert len(job["questions"]) == questions


def test_a_row_adds_nothing_to_one_of_two_namesakes_unasked(volunteers):
    volunteers.run_import(BY_VILLAGE)
    volunteers.run_import(BY_VILLAGE, pick(volunteers, BY_VILLAGE, ADD))
    table = "姓名,所在村,邮箱,同意\n李梅,和平村,li@example.org,是"

    assert counts(volunteers.run_once(BY_VILLAGE)) == ("done", 0, 1, 0)
    [question] = volunteers.run_once(table)["questions"]
    first, second = find(volunteers)
    [option] = [option for option in question["options"] if second["number"] in option["en"]]
    volunteers.run_once(table, json.dumps(option["choices"]))

    assert [person.get("email") for person in find(volunteers)] == [None, "li@example.org"]
    assert counts(volunteers.run_once(table)) == ("done", 0, 1, 0)
    assert find(volunteers)[0] == first


LEDGER = "姓名,手机号,活动名称,服务日期,时长\n李梅,13800000002,敬老,2019-10-03,2"
ADDED_ROW = "\n李梅,13800000002,巡河,2019-10-09,1"


def give_ledger_to_other(volunteers, hours, ledger=LEDGER):
    """Import the ledger with its rows changed to 柳含烟, and return her and the job."""
    volunteers.run_import(f"{BY_PHONE}\n柳含烟,和平村,13800000004,是")
    [other] = find(volunteers, "柳含烟")
    preview = hours.run_import(ledger, source="台账", preview=True)
    [question] = list_settled(hours, preview)
    mapping = json.dumps({"answers": {question["key"]: other["number"]}})
    return other, hours.run_import(ledger, mapping, source="台账")


@pytest.mark.parametrize(
    "later",
    [
        LEDGER + ADDED_ROW,
        "姓名,村,活动名称,服务日期,时长\n李梅,和平村,敬老,2019-10-03,2\n李梅,和平村,巡河,2019-10-09,1",
    ],
)
def test_changed_hours_are_asked_about_in_a_longer_ledger(volunteers, hours, bearer, later):
    other, job = give_ledger_to_other(volunteers, hours)
    colleague = bearer("d" * 24, [("coordinator", f"/{TOWN}/")])
    hours.client.post(f"{hours.path}/{job['id']}/approve", headers=colleague)
    hours.work()

    [question] = hours.run_import(later, source="台账", preview=True)["questions"]

    first = question["options"][0]
    assert other["number"] in first["en"]
    again = hours.run_import(later, json.dumps(first["choices"]), source="台账")
    assert again["summary"]["minutes"] == 60


def test_changed_hours_cast_no_doubt_on_other_days(volunteers, hours):
    give_ledger_to_other(volunteers, hours)

    job = hours.run_import(LEDGER.split("\n")[0] + ADDED_ROW, source="台账", preview=True)

    assert (job["accepted"], job["questions"]) == (1, [])


def test_a_changed_qualification_is_asked_about_in_a_longer_list(volunteers):
    volunteers.run_import(f"{BY_PHONE}\n李梅,和平村,13800000004,是")
    other = next(person for person in find(volunteers) if person["phone"].endswith("4"))
    client = replace(volunteers, name="qualifications")
    table = "姓名,手机号,证书,有效期\n李梅,13800000002,急救员,长期"
    client.run_import(table, pick(client, table, other["number"]))
    longer = f"{table}\n李梅,13800000002,育婴师,长期"

    [question] = client.run_once(longer)["questions"]

    first = question["options"][0]
    assert other["number"] in first["en"]
    assert counts(client.run_once(longer, json.dumps(first["choices"]))) == ("done", 1, 1, 0)


def test_a_changed_member_is_asked_about_in_a_longer_list(volunteers):
    volunteers.run_import(f"{BY_PHONE}\n李梅,和平村,13800000004,是")
    other = next(person for person in find(volunteers) if person["phone"].endswith("4"))
    teams = replace(volunteers, name="teams")
    table = "服务队名称,队员\n助老队,李梅 13800000002"
    teams.run_import(table, pick(teams, table, other["number"]))
    longer = f"{table}\n护河队,"

    [question] = teams.run_once(longer)["questions"]

    first = question["options"][0]
    assert other["number"] in first["en"]
    teams.run_once(longer, json.dumps(first["choices"]))
    assert [person["_id"] for person in find(volunteers) if person["team_ids"]] == [other["_id"]]


def test_a_changed_row_of_people_adds_nothing_to_the_first_woman_unasked(volunteers):
    volunteers.run_import(BY_PHONE)
    table = "姓名,所在村,手机号,邮箱,同意\n李梅,和平村,13800000002,li@example.org,是"
    volunteers.run_import(table, pick(volunteers, table, ADD))
    longer = f"{table}\n张兰,和平村,13800000006,,是"

    [question] = volunteers.run_once(longer)["questions"]
    job = volunteers.run_once(longer, json.dumps(question["options"][0]["choices"]))

    assert counts(job) == ("done", 1, 1, 0)
    assert [person.get("email") for person in find(volunteers)] == [None, "li@example.org"]
