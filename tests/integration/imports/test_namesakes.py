"""Qualifications, like honours and training, name people by name. Two are called 王芳."""

import json
from dataclasses import replace

import pytest
from webtest import Upload

from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from services.volunteers.membership.profiles.operations.change import change_details
from shared.security.auth import Grant, Identity
from shared.spreadsheets import write_csv
from tests.integration.imports.conftest import VOLUNTEER_SETTINGS
from tests.integration.imports.lists import HEADER, TOWN, counts, person_row
from tests.integration.volunteers.browsing import form_with
from tests.support.contexts import make_context
from tests.support.pages import open_browser

HEADINGS = "姓名,证书,有效期\n"


@pytest.fixture
def qualifications(volunteers):
    names = {2: "李梅", 4: "王芳", 6: "王芳"}
    volunteers.run_import(
        write_csv(HEADER, [person_row(n, 姓名=name) for n, name in names.items()])
    )
    return replace(volunteers, name="qualifications")


def test_a_unique_name_is_confirmed_on_the_page_but_not_through_the_api(qualifications):
    table = f"{HEADINGS}李梅,急救员,长期"
    assert counts(qualifications.run_import(table, preview=True)) == ("done", 1, 0, 0)
    token = qualifications.headers["Authorization"].removeprefix("Bearer ")
    browser = open_browser(qualifications.client.application, token)
    form = form_with(browser.get("/office/people/import-qualifications"), "file")
    form["organisation_id"], form["file"] = TOWN, Upload("证书.csv", table.encode())
    url = form.submit().location
    qualifications.work()
    assert "“李梅”是哪一位" in browser.get(url).text


@pytest.mark.parametrize(
    "edit",
    [{"qualifications": []}, {"qualification_expiry": [{"name": "急救员", "until": "2029-01-01"}]}],
)
def test_an_old_list_restores_a_withdrawn_qualification_only_on_request(
    qualifications, edit, clock
):
    table = f"{HEADINGS}李梅,急救员,2030-06-30"
    qualifications.run_import(table)
    context = make_context(qualifications.store, clock, VOLUNTEER_SETTINGS)
    people = qualifications.store.database["people"]
    li, wang = (people.find_one({"name": name}) for name in ("李梅", "王芳"))
    actor = Identity(wang["_id"], "", (Grant("coordinator", f"/{TOWN}/"),))
    change_details(li["_id"], edit, actor=actor, context=context)
    [question] = qualifications.run_import(table)["questions"]
    for option, accepted in zip(question["options"], (0, 1), strict=True):
        job = qualifications.run_import(table, json.dumps(option["choices"]))
        assert counts(job) == ("done", accepted, 0, 0)
    assert counts(qualifications.run_import(table)) == ("done", 0, 1, 0)


def test_a_name_that_nobody_shares_needs_no_question_beside_her_village(volunteers, clock):
    names = {2: "李梅", 4: "王芳", 6: "王芳"}
    rows = [f"{name},138000000{n:02},女,1980-01-01,和平村,是" for n, name in names.items()]
    volunteers.run_import("\n".join(["姓名,手机号,性别,出生日期,所在村,同意", *rows]))
    context = make_context(volunteers.store, clock, VOLUNTEER_SETTINGS)
    hours = replace(volunteers, name="hours", work=lambda: import_hours(context=context))
    table = "姓名,村,年份,时长\n李梅,和平村,2019,1\n李梅,东风村,2020,2\n王芳,和平村,2019,4"
    job = hours.run_once(table, source="台账", dry_run=True)
    assert job["accepted"] == 1
    assert [question["rows"] for question in job["questions"]] == ["3", "4"]


def test_a_coordinator_picks_a_namesake_for_each_row(qualifications):
    table, answers = f"{HEADINGS}王芳,急救员,长期\n王芳,社工,长期", {"person: 王芳": "by row"}

    def run():
        return qualifications.run_import(table, json.dumps({"answers": answers}))

    first, second = run()["questions"]
    answers |= first["options"][0]["choices"]["answers"] | {second["key"]: "no such number"}
    assert "has this number" in run()["problems"][0]["en"]
    answers |= second["options"][1]["choices"]["answers"]
    assert counts(run()) == ("done", 2, 0, 0)
    people = qualifications.store.database["people"].find({"name": "王芳"}).sort("number")
    assert [person["qualifications"] for person in people] == [["急救员"], ["社工"]]


@pytest.mark.parametrize("kind", ["qualifications", "hours"])
def test_masked_numbers_are_compared_only_where_the_uploader_sees_them(qualifications, kind, clock):
    client = replace(qualifications, name=kind)
    if kind == "hours":
        context = make_context(client.store, clock, VOLUNTEER_SETTINGS)
        client.work = lambda: import_hours(context=context)
    li = client.store.database["people"].find_one({"name": "李梅"})["number"]
    head, cells = (
        ("服务日期,服务时长", "2019,2") if kind == "hours" else ("证书,有效期", "社工,长期")
    )
    form = {"dry_run": True} | ({"source": "台账"} if kind == "hours" else {})

    def run(person, choices=None):
        table = f"姓名,志愿者编号,手机号,身份证号,{head}\n{person},{cells}"
        return client.run_once(table, choices and json.dumps(choices), **form)

    for masks in ("138****0009,", "139****0002,", ",3101011975********"):
        [question] = run(f"李梅,{li},{masks}")["questions"]
        assert run(f"李梅,{li},{masks}", question["options"][0]["choices"])["accepted"] == 1
    for masks in ("138****0002,", "13899**0002,", ",31010119801231****"):
        assert run(f"李梅,{li},{masks}")["accepted"] == 1
    for ending in ("0004", "0006"):
        [question] = run(f"王芳,,138****{ending},")["questions"]
        assert question["options"][0]["en"].endswith(ending)
        assert question["group"]


def test_a_row_of_hours_with_another_phone_can_be_another_woman(volunteers, clock):
    volunteers.run_import(write_csv(HEADER, [person_row(2, 姓名="李梅")]))
    context = make_context(volunteers.store, clock, VOLUNTEER_SETTINGS)
    hours = replace(volunteers, name="hours", work=lambda: import_hours(context=context))
    table = "姓名,手机号,年份,时长\n李梅,13911110000,2019,1"
    [question] = hours.run_once(table, source="台账", dry_run=True)["questions"]
    [option] = (option for option in question["options"] if "另一人" in option["zh"])

    job = hours.run_import(table, json.dumps(option["choices"]), source="台账", dry_run=True)

    assert counts(job) == ("done", 1, 0, 0)


def test_her_village_tells_her_from_a_namesake_unless_she_has_left(volunteers, clock):
    organisations = volunteers.store.database["organisations"]
    other = {"_id": "d1" * 12, "name": "东风村", "path": f"/{TOWN}/{'d1' * 12}/"}
    organisations.insert_one(organisations.find_one({"name": "和平村"}) | other)
    homes = {2: "李梅,和平村", 4: "王芳,和平村", 6: "王芳,东风村"}
    rows = [f"{home},138000000{n:02},女,1980-01-01,是" for n, home in homes.items()]
    volunteers.run_import("\n".join(["姓名,所在村,手机号,性别,出生日期,同意", *rows]))
    volunteers.store.database["people"].update_one({"name": "李梅"}, {"$set": {"status": "left"}})
    context = make_context(volunteers.store, clock, VOLUNTEER_SETTINGS)
    hours = replace(volunteers, name="hours", work=lambda: import_hours(context=context))

    table = "姓名,村,年份,时长\n李梅,和平村,2019,1\n王芳,东风村,2020,2\n王芳,和平村,2019,4"
    job = hours.run_once(table, source="台账", dry_run=True)

    assert job["accepted"] == 2
    [question] = job["questions"]
    assert question["rows"] == "2"
    former, another, _ = question["options"]
    assert "has left" in former["en"]
    job = hours.run_import(table, json.dumps(another["choices"]), source="台账", dry_run=True)
    assert counts(job) == ("done", 3, 0, 0)


@pytest.mark.parametrize(
    ("table", "questions"),
    [
        ("姓名,所在村,同意\n李梅,和平村,是", 0),
        ("姓名,同意\n李梅,是", 1),
        ("姓名,所在村,同意\n王芳,和平村,是", 1),
        ("姓名,所在村,同意\n李梅,和平村,是\n李梅,和平村,是", 2),
        ("姓名,所在村,手机号,同意\n李梅,和平村,13955550000,是", 1),
    ],
)
def test_a_list_of_people_knows_the_only_woman_of_a_name_in_her_village(
    volunteers, table, questions
):
    names = {2: "李梅", 4: "王芳", 6: "王芳"}
    rows = [f"{name},138000000{n:02},和平村,是" for n, name in names.items()]
    volunteers.run_import("\n".join(["姓名,手机号,所在村,同意", *rows]))

    job = volunteers.run_once(table)

    assert len(job["questions"]) == questions
    people = volunteers.store.database["people"]
    assert people.count_documents({"name": {"$in": ["李梅", "王芳"]}}) == 3
