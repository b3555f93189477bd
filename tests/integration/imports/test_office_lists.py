"""Importing an office's own lists of people, teams and organisations, in any order.

``volunteers`` is an ``ImportClient``: a coordinator of the town ``TOWN`` (幸福镇), which has the
village ``VILLAGE`` (和平村). ``load`` imports a table. It answers each question with the first
option whose Chinese label contains one of the given texts, and returns the last job.
``counts(job)`` is (state, accepted rows, duplicate rows, refused rows).
"""

import json
from dataclasses import replace
from typing import Any

import pytest

from services.volunteers.core.organisations.operations import move_changes
from shared.imports.choices import Choices
from shared.people.team_periods import list_periods
from shared.spreadsheets import write_xlsx
from shared.storage.mongo import Document
from shared.storage.outbox import unpack_events
from tests.integration.imports.conftest import ImportClient
from tests.integration.imports.lists import TOWN, VILLAGE, card, counts
from tests.support.contexts import make_context

CONSENT, CREATE, SAME, OTHER = "我确认", "新建", "就是", "另一个人"
HEAD = "序号,姓名,性别,出生年月,联系电话,所在村,服务队,备注\n"
ROWS = [
    "王 芳,女,1970年5月,13800000001/13900000001,和平村委会,助老队、护河队,",
    "王芳,女,1982.03,0575-84123456,和平,助老队,党员",
    "李梅,,1965,,和平村,,",
    "赵兰,,,,和平村,,",
]


def numbered(rows: list[str]) -> str:
    return HEAD + "".join(f"{number},{row}\n" for number, row in enumerate(rows, 1))


def load(
    client: ImportClient, table: str | bytes, *labels: str, kind: str = "volunteers", **form: str
) -> Document:
    client, choices = replace(client, name=kind), Choices()
    for _ in range(4):
        job = client.run_import(table, json.dumps(choices.to_json()), **form)
        picked = [
            next((row for label in labels for row in question["options"] if label in row["zh"]), {})
            for question in job["questions"]
        ]
        if not any(picked):
            break
        for option in filter(None, picked):
            choices |= Choices.from_json(option["choices"])
    return job


def people(client: ImportClient) -> list[Document]:
    return list(client.store.people.collection.find({"name": {"$exists": True}}).sort("_id"))


def teams(client: ImportClient) -> dict[str, Document]:
    return {team["name"]: team for team in client.store.teams.collection.find()}


@pytest.fixture
def administrator(volunteers: ImportClient) -> ImportClient:
    """The same client, whose user may also add organisations."""
    grant = {"role": "administrator", "organisation_id": TOWN, "organisation_path": f"/{TOWN}/"}
    volunteers.store.people.collection.insert_one(
        {"_id": "c" * 24, "number": "1", "status": "active", "grants": [grant]}
    )
    return volunteers


def test_a_plain_list_passes_after_consent_and_new_teams_are_confirmed(
    volunteers: ImportClient,
) -> None:
    job = load(volunteers, numbered(ROWS))
    assert {question["key"] for question in job["questions"]} == {"consent", "new teams"}
    assert (people(volunteers), teams(volunteers)) == ([], {})

    assert counts(load(volunteers, numbered(ROWS), CONSENT, CREATE)) == ("done", 4, 0, 0)
    stored = people(volunteers)
    assert [(row["name"], row["sex"], row["birth_date"], row["phone"]) for row in stored] == [
        ("王芳", "female", "1970-05", "+8613800000001"),
        ("王芳", "female", "1982-03", "+8657584123456"),
        ("李梅", "", "1965", None),
        ("赵兰", "", "", None),
    ]
    assert [len(row["team_ids"]) for row in stored] == [2, 1, 0, 0]
    assert {team["organisation_id"] for team in teams(volunteers).values()} == {VILLAGE}
    for row in stored:
        assert (row["by_name_only"], row["organisation_id"]) == (True, VILLAGE)
        assert row["consents"][0]["entered_by"] == "c" * 24


def test_a_resorted_and_extended_list_adds_only_the_newcomer_even_after_edits(
    volunteers: ImportClient,
) -> None:
    load(volunteers, numbered(ROWS), CONSENT, CREATE)
    edit = {"$set": {"phone": "+8613700000009"}}
    volunteers.store.people.collection.update_one({"birth_date": "1970-05"}, edit)
    longer = numbered(["王芳,女,1990年1月,13600000001,和平村,助老队,", *reversed(ROWS)])
    assert counts(load(volunteers, longer, CONSENT)) == ("done", 1, 4, 0)


@pytest.mark.parametrize(("label", "count"), [(SAME, 1), (OTHER, 2)])
def test_two_rows_that_nothing_tells_apart_are_a_question(
    volunteers: ImportClient, label: str, count: int
) -> None:
    table = "姓名,所在村\n王芳,和平村\n王芳,和平村\n"
    assert load(volunteers, table, CONSENT)["state"] == "refused"
    for _ in range(2):
        assert load(volunteers, table, CONSENT, label)["state"] == "done"
        assert len(people(volunteers)) == count


def test_an_age_and_a_local_landline_are_left_out_only_after_a_question(
    volunteers: ImportClient,
) -> None:
    table = "姓名,出生年月,电话\n王芳,56岁,84123456\n"
    assert load(volunteers, table, CONSENT)["state"] == "refused"
    load(volunteers, table, CONSENT, "暂不填写", "不填")
    assert [(row["birth_date"], row["phone"]) for row in people(volunteers)] == [("", None)]
    [problem] = load(volunteers, "姓名,年龄\n李小雨,9\n", CONSENT)["problems"]
    assert "监护人" in problem["zh"]


def test_later_lists_complete_the_people_of_a_team_list(volunteers: ImportClient) -> None:
    team_list = "队名,队长,队员\n助老队,王芳,李梅、赵兰\n护河队,李梅,\n"
    assert counts(load(volunteers, team_list, "添加为", kind="teams")) == ("done", 2, 0, 0)
    details = "姓名,电话,身份证号,所在村,服务队\n"
    details += f"王芳,13800000001,,和平村,助老队\n李梅,,{card(2)},和平村,\n"
    assert counts(load(volunteers, details, CONSENT)) == ("refused", 1, 0, 1)
    assert counts(load(volunteers, details, CONSENT, SAME)) == ("done", 2, 0, 0)

    wang, li, zhao = people(volunteers)
    assert (wang["phone"], wang["organisation_id"]) == ("+8613800000001", VILLAGE)
    assert (li["birth_date"], li["by_name_only"], len(li["team_ids"])) == ("1980-02-01", False, 2)
    assert volunteers.store.vault.decrypt(li["identity"], li["_id"]).number == card(2)
    assert teams(volunteers)["助老队"]["leader_ids"] == [wang["_id"]]
    assert zhao["by_name_only"]
    assert counts(load(volunteers, team_list, kind="teams")) == ("done", 0, 2, 0)
    assert counts(load(volunteers, details, CONSENT)) == ("done", 0, 2, 0)


def test_every_list_notifies_its_new_team_members_once(volunteers: ImportClient) -> None:
    load(volunteers, numbered(ROWS), CONSENT, CREATE, OTHER)
    for _ in range(2):
        load(volunteers, "队名,队长,队员\n巡逻队,李梅,赵兰、孙红\n", "添加为", kind="teams")
        load(volunteers, numbered(["李梅,,1965,,和平村,助老队,"]), CONSENT, SAME)
    events = unpack_events(entry for team in teams(volunteers).values() for entry in team["outbox"])
    notified = [
        (event["data"]["volunteer_id"], event["data"]["team_id"])
        for event in events
        if event["type"] == "volunteers.team_member_added"
    ]
    members = [(row["_id"], key) for row in people(volunteers) for key in row["team_ids"]]
    assert (sorted(notified), len(members)) == (sorted(members), 7)


def test_a_team_list_can_leave_its_unknown_people_out(volunteers: ImportClient) -> None:
    load(volunteers, "队名,队长\n助老队,王芳\n", "不添加", kind="teams")
    assert (people(volunteers), [*teams(volunteers)]) == ([], ["助老队"])


def test_an_old_list_does_not_bring_back_an_erased_person(volunteers: ImportClient) -> None:
    table, store = "姓名,所在村\n王芳,和平村\n", volunteers.store
    load(volunteers, table, CONSENT)
    [person] = people(volunteers)
    erased = {"closed": "erased", "erased_at": person["created_at"], "identity.indexes": ["gone"]}
    erased["former_identities"] = store.former_identities.after_deletion(person)
    store.people.collection.update_one({}, {"$set": erased, "$unset": {"imported": ""}})
    for later in (table, "姓名,所在村,电话\n王芳,和平村,13800000001\n"):
        [problem] = load(volunteers, later, CONSENT)["problems"]
        assert "注销" in problem["zh"]


def test_two_checked_lists_create_their_common_team_and_village_once(
    administrator: ImportClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    answers = {"consent": "declared", "new teams": "create", "new place: 新民村": TOWN}
    with monkeypatch.context() as patch:  # both are checked before either is written
        patch.setattr("shared.imports.processing._import_staged", lambda *_: 1 / 0)
        for name in ("王芳", "李梅"):
            table = f"姓名,所在村,服务队,职务\n{name},新民村,助老队,队长\n"
            job_id = administrator.upload(table, json.dumps({"answers": answers})).json["id"]
            with pytest.raises(ZeroDivisionError):
                administrator.work()
            administrator.store.database["imports"].update_one(
                {"_id": job_id}, {"$set": {"state": "paused"}}
            )
    administrator.store.database["imports"].update_many({}, {"$set": {"state": "writing"}})
    administrator.work()
    [village] = administrator.store.organisations.collection.find({"name": "新民村"})
    [team] = administrator.store.teams.collection.find()
    assert (team["organisation_id"], len(team["leader_ids"])) == (village["_id"], 2)
    assert [row["team_ids"] for row in people(administrator)] == [[team["_id"]]] * 2


def test_a_coordinator_can_map_an_unknown_village_but_not_create_it(
    volunteers: ImportClient,
) -> None:
    table = "姓名,所在村\n王芳,合平村\n李梅,合平村\n"
    assert load(volunteers, table, CONSENT, CREATE)["state"] == "refused"
    assert counts(load(volunteers, table, CONSENT, "和平村")) == ("done", 2, 0, 0)
    assert {row["organisation_id"] for row in people(volunteers)} == {VILLAGE}


def test_a_town_column_tells_apart_villages_of_one_name(administrator: ImportClient) -> None:
    county = {"$set": {"level": "county"}}
    administrator.store.organisations.collection.update_one({"_id": TOWN}, county)
    load(administrator, "名称,上级\n东镇,本级\n西镇,本级\n南村,东镇\n", kind="organisations")
    table = "姓名,乡镇,村（社区）,出生年月\n王芳,东镇,南村,70年5月\n王芳,西镇,南村,70年5月\n"
    assert counts(load(administrator, table, CONSENT, CREATE)) == ("done", 2, 0, 0)
    assert len({row["organisation_id"] for row in people(administrator)}) == 2
    assert counts(load(administrator, table)) == ("done", 0, 2, 0)


def test_a_new_village_can_be_created_in_any_of_many_towns(administrator: ImportClient) -> None:
    county = {"$set": {"level": "county"}}
    administrator.store.organisations.collection.update_one({"_id": TOWN}, county)
    towns = [f"第{number}镇" for number in range(1, 46)]
    rows = "".join(f"{town},本级\n" for town in towns)
    assert counts(load(administrator, f"名称,上级\n{rows}", kind="organisations"))[1] == 45
    [question] = load(administrator, "姓名,所在村\n王芳,杨柳村\n", CONSENT)["questions"]
    offered = json.dumps(question["options"], ensure_ascii=False)
    assert [town for town in towns if f"在{town}下新建" not in offered] == []


def test_a_section_title_or_a_confirmed_sheet_name_gives_the_village(
    volunteers: ImportClient,
) -> None:
    load(volunteers, "序号,姓名,性别\n一、和平村,,\n1,王芳,女\n", CONSENT)
    load(volunteers, write_xlsx(("姓名", "性别"), [("李梅", "女")], "和平村"), CONSENT)
    assert [row["organisation_id"] for row in people(volunteers)] == [VILLAGE, VILLAGE]


def test_organisations_may_precede_their_parents_and_lack_a_level(
    administrator: ImportClient,
) -> None:
    table = "名称,上级\n第一网格,新民村\n新民村妇联,\n镇卫生院,\n杨家,\n和平村妇联,\n"
    job = load(administrator, table, kind="organisations")
    keys = {question["key"] for question in job["questions"]}
    assert keys == {"level of 杨家", f"same as {VILLAGE}: 和平村妇联"}
    job = load(administrator, table, "村社区", "是", kind="organisations")
    assert counts(job) == ("done", 4, 1, 0)
    nodes = {row["name"]: row for row in administrator.store.organisations.collection.find()}
    assert nodes["第一网格"]["parent_id"] == nodes["新民村妇联"]["_id"]
    assert [nodes[name]["level"] for name in ("第一网格", "镇卫生院", "杨家")] == [
        "grid",
        "unit",
        "village",
    ]


@pytest.mark.parametrize("new_parent", ["西镇", "别的镇"], ids=["in the county", "outside it"])
def test_an_old_list_does_not_found_a_village_again_that_has_moved(
    administrator: ImportClient, clock: Any, new_parent: str
) -> None:
    nodes = administrator.store.organisations.collection
    nodes.update_one({"_id": TOWN}, {"$set": {"level": "county"}})
    table = "名称,上级\n东镇,本级\n西镇,本级\n中镇,本级\n南村,东镇\n"
    load(administrator, table, kind="organisations")
    for parent in ("中镇", new_parent):
        move(administrator, clock, "南村", parent)
    for old_list in (table, "名称,上级\n南村妇联,中镇\n"):
        [question] = load(administrator, old_list, kind="organisations")["questions"]
        assert "has since moved" in question["en"]
        job = load(administrator, old_list, "是", kind="organisations")
        assert (job["state"], job["accepted"]) == ("done", 0)
    load(administrator, "姓名,所在村\n王芳,东镇南村\n", CONSENT, CREATE)
    assert nodes.count_documents({"name": {"$regex": "南村"}}) == 1
    assert load(administrator, table, CREATE, kind="organisations")["accepted"] == 1


def test_an_old_list_does_not_found_a_village_again_that_moved_and_then_merged(
    administrator: ImportClient, clock: Any
) -> None:
    nodes = administrator.store.organisations.collection
    nodes.update_one({"_id": TOWN}, {"$set": {"level": "county"}})
    table = "名称,上级\n东镇,本级\n西镇,本级\n南村,东镇\n北村,西镇\n"
    load(administrator, table, kind="organisations")
    move(administrator, clock, "南村", "西镇")
    successor = nodes.find_one({"name": "北村"})
    merger = {"successor_id": successor["_id"], "parent_id": successor["parent_id"]}
    move(administrator, clock, "南村", "北村", status="closed", merger=merger)
    assert counts(load(administrator, table, kind="organisations")) == ("done", 0, 4, 0)


def move(client: ImportClient, clock: Any, name: str, parent_name: str, **more: object) -> None:
    nodes = client.store.organisations.collection
    node, parent = (nodes.find_one({"name": text}) for text in (name, parent_name))
    context = make_context(store=client.store, settings=client.settings, clock=clock)
    nodes.update_one({"_id": node["_id"]}, {"$set": move_changes(node, parent, context) | more})


def test_a_team_goes_to_the_village_in_the_title_despite_a_namesake(
    volunteers: ImportClient,
) -> None:
    client, table = replace(volunteers, name="teams"), "队名,成立日期\n助老队,2020-01-01\n"
    client.run_import(table)
    [proposal] = client.run_once(table := f"和平村服务队名单\n{table}")["proposals"]
    job = client.run_import(table, json.dumps(proposal["ticks"][0]["on"]))
    assert (job["accepted"], teams(volunteers)["助老队"]["organisation_id"]) == (1, VILLAGE)


def test_an_office_without_an_area_code_imports_id_numbers_and_no_residence(
    volunteers: ImportClient,
) -> None:
    volunteers.store.database["organisations"].update_many({}, {"$set": {"code": None}})
    job = volunteers.run_import(f"姓名,身份证号,同意\n王芳,{card(2)},是\n")
    [person] = people(volunteers)
    assert (job["accepted"], person["residence_code"]) == (1, None)
    assert person["identity"]["kind"] == "resident_card"


def test_a_phone_with_a_note_is_asked_about(volunteers: ImportClient) -> None:
    table = "姓名,手机号,本人同意\n王芳,13800000001（白天打）,是\n"
    assert load(volunteers, table)["state"] == "refused"
    load(volunteers, table, "是本人的")
    assert [row["phone"] for row in people(volunteers)] == ["+8613800000001"]


def test_a_team_list_asks_about_a_relatives_phone(volunteers: ImportClient) -> None:
    table = "队名,队长,队员\n助老队,王芳 13800000001（儿子电话）,李梅 女 13800000002\n"
    assert load(volunteers, table, "添加为", kind="teams")["state"] == "refused"
    load(volunteers, table, "添加为", "不填", kind="teams")
    assert {row["phone"] for row in people(volunteers)} == {None, "+8613800000002"}


@pytest.mark.parametrize(
    ("kind", "table", "is_transfer"),
    [
        ("volunteers", "姓名,联系电话,服务队\n王芳,13800000001,护河队\n", True),
        ("teams", "服务队,队员\n护河队,王芳 13800000001\n", True),
        ("volunteers", "姓名,联系电话,服务队\n王芳,13800000001,护河队、助老队\n", False),
    ],
    ids=["people", "teams", "both in one row"],
)
def test_a_list_that_may_be_a_transfer_leaves_her_earlier_days_to_her_old_team(
    volunteers: ImportClient, clock: Any, kind: str, table: str, is_transfer: bool
) -> None:
    load(volunteers, "姓名,联系电话,服务队\n王芳,13800000001,助老队\n", CONSENT, CREATE)
    load(volunteers, table, CONSENT, CREATE, SAME, kind=kind)

    [person] = people(volunteers)
    starts = {period.team_id: period.since for period in list_periods(person)}
    today = clock().date()
    new_year = f"{today.year}-01-01"
    assert starts == {
        teams(volunteers)["助老队"]["_id"]: new_year,
        teams(volunteers)["护河队"]["_id"]: today.isoformat() if is_transfer else new_year,
    }


@pytest.mark.parametrize("is_known", [False, True])
def test_one_file_puts_her_into_two_teams_from_new_year(
    volunteers: ImportClient, is_known: bool
) -> None:
    if is_known:
        load(volunteers, "姓名,联系电话\n王芳,13800000001\n", CONSENT)
    table = "服务队,队员\n助老队,王芳 13800000001\n护河队,王芳 13800000001\n"
    load(volunteers, table, CONSENT, CREATE, "新增", kind="teams")

    [person] = people(volunteers)
    assert [period.since[4:] for period in list_periods(person)] == ["-01-01", "-01-01"]


def test_a_list_says_that_a_new_person_belongs_to_her_teams_only_this_year(
    volunteers: ImportClient,
) -> None:
    load(volunteers, numbered(ROWS[:1]), CONSENT, CREATE)

    person = volunteers.store.people.collection.find_one({"name": "王芳"})
    assert person
    new_year = f"{person['created_at'].year}-01-01"
    assert [period.since for period in list_periods(person)] == [new_year, new_year]
