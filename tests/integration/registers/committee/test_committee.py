"""A county's committee. Today is 28 September 2026, and its fifth term began on 1 June 2021."""

from concurrent.futures import ThreadPoolExecutor
from urllib.parse import unquote

import pytest
from webtest import Upload

from services.registers.records.committee.cases.records import follow_profiles
from services.registers.records.committee.store import erase_volunteer
from shared.contracts import volunteers
from tests.integration.registers.committee.committee_helpers import (
    OTHER_VILLAGE,
    SIXTH_TERM,
    form_with,
    office,
)
from tests.integration.registers.desks import COUNTY, TOWN, VILLAGE, add_person
from tests.integration.registers.families.conftest import village
from tests.support.import_reviews import accept_proposals
from tests.unit.registers.sample_events import event

__all__ = ["office", "village"]


def test_roster_of_a_day_follows_co_option_and_leaving(office):
    leaver = office.add("王芳", is_delegate=True)
    office.add("李梅", post="chair", entry="co_opted", joined_on="2024-03-01")
    leave = f"committee-members/{leaver}/leave"
    assert office.refusal(leave, day="2020-01-01", reason="调离").endswith("office")
    office.post(leave, day="2025-01-10", reason="工作调动")
    days = ("2021-05-31", "2024-02-29", "2025-01-09", "2025-01-10")
    assert [office.in_office(day) for day in days] == [[], ["王芳"], ["李梅", "王芳"], ["李梅"]]
    assert [office.counted("member", day) for day in days] == [0, 1, 2, 1]
    assert [office.counted("delegate", day) for day in days] == [0, 1, 1, 0]


def test_wrong_entries_are_refused(office):
    member_id = office.add("王芳")
    member = {"term_id": office.term_id, "name": "李梅", "post": "member"}
    duty = {"member_id": member_id, "kind": "visit", "text": "走访"}
    attempts = [
        ("committee-members", member | {"name": "王芳"}),
        ("committee-members", member | {"post": None}),
        ("committee-members", member | {"entry": "co_opted"}),
        ("committee-members", member | {"village_ids": [TOWN]}),
        ("committee-duties", duty | {"day": "2026-09-29"}),
        ("committee-duties", duty | {"day": "2021-05-31"}),
        ("committee-terms", SIXTH_TERM | {"organisation_id": COUNTY}),
    ]
    assert [office.refusal(path, **body) for path, body in attempts] == [
        *("already-on-roster", "post-missing", "field-missing", "village-not-below"),
        *("in-the-future", "outside-office", "terms-overlap"),
    ]


def test_coordinator_changes_the_term_on_one_page_and_undoes_it(office):
    stays = office.add("王芳", village_ids=[VILLAGE], phone="13800138000")
    office.add("李梅")
    office.record(stays, "2026-03-08")
    browser = office.village.browser(office.village.county)
    form = form_with("newcomers", browser.get(f"/desk/{office.term}/handover"))
    form["starts"], form["ends"], form["continuing"] = "2026-09-01", "2031-08-31", [stays]
    form[f"seat.{stays}"], form["newcomers"] = (
        "主席、代表",
        "赵兰，兼职副主席，小学校长\n钱红，执委，代表",
    )
    form = form_with("newcomers", form.submit(status=422))
    form["newcomers"] = "赵兰，兼职副主席，小学校长\n钱红 代表"
    page = form.submit().follow()
    assert office.in_office() == ["王芳", "赵兰", "钱红"]
    assert office.in_office("2026-08-31") == ["王芳", "李梅"]
    chair = office.get("committee")["items"][0]
    assert (chair["post"], chair["village_ids"]) == ("chair", [VILLAGE])
    year = office.get(f"committee-members/{chair['committee_member_id']}/record")
    assert year["counts"] == {"visit": 1}
    assert "2026年履职" in page.text
    assert "恢复本届" in browser.get(f"/desk/{office.term}").text
    [undo] = {form for form in page.forms.values() if form.action.endswith("/reopen")}
    undo.submit().follow()
    assert office.in_office() == ["王芳", "李梅"]
    assert (office.counted("member", "2026-09-28"), office.counted("delegate", "2026-09-28")) == (
        2,
        0,
    )


def test_each_terms_roster_counts_only_the_duties_of_that_term(office):
    member_id = office.add("王芳")
    office.record(member_id, "2026-03-08")
    office.post(f"{office.term}/handover", **SIXTH_TERM, continuing=[{"member_id": member_id}])
    for day in ("2026-09-10", "2026-09-20"):
        office.record(member_id, day)
    browser = office.village.browser(office.village.county)
    pages = [browser.get(f"/desk/committee{query}") for query in (f"?term_id={office.term_id}", "")]
    assert [page.html.select_one("td[data-label=履职次数]").text for page in pages] == ["1", "2"]


def test_refused_change_of_term_writes_nothing_and_duties_block_its_undo(office):
    continuing = [{"member_id": office.add("王芳")}]
    body = SIXTH_TERM | {"continuing": continuing, "newcomers": [{"name": "赵兰"}]}
    assert office.refusal(f"{office.term}/handover", **body) == "post-missing"
    assert [term["status"] for term in office.get("committee-terms")["items"]] == ["open"]
    office.post(f"{office.term}/handover", **SIXTH_TERM, continuing=continuing)
    office.record(continuing[0]["member_id"], "2026-09-20")
    assert office.refusal(f"{office.term}/reopen") == "term-in-use"


def test_congress_of_400_delegates_changes_term_in_one_transaction(office):
    delegates = [{"name": f"代表{number}", "is_delegate": True} for number in range(400)]
    term = office.post(f"{office.term}/handover", **SIXTH_TERM, newcomers=delegates)
    continuing = [{"member_id": key} for key in office.database.committee_members.distinct("_id")]
    path = f"committee-terms/{term['committee_term_id']}/handover"
    office.post(path, ordinal=7, starts="2026-09-20", ends="2031-09-19", continuing=continuing)
    assert [office.counted("delegate", day) for day in ("2026-09-19", "2026-09-20")] == [400, 400]


def test_two_coordinators_and_a_retry_change_the_term_once(office):
    body = SIXTH_TERM | {"continuing": [{"member_id": office.add("王芳")}]}

    def send(key):
        office.database.idempotency.delete_many({"answer": {"$ne": None}})  # as after a crash
        path, headers = f"{office.term}/handover", {"Idempotency-Key": key * 16}
        return office.village.call("POST", path, office.village.county, headers, json=body)

    with ThreadPoolExecutor() as pool:
        statuses = {
            response.status_code: key
            for key, response in zip("ab", pool.map(send, "ab"), strict=True)
        }
    assert statuses.keys() == {201, 409}
    assert send(statuses[201]).status_code == 201
    assert office.database.committee_members.count_documents({}) == 2


def test_village_sees_its_contacts_also_through_a_merger(office):
    def coverage():
        return {row["name"]: row["is_covered"] for row in office.get("committee/villages")["items"]}

    office.add("王芳", village_ids=[OTHER_VILLAGE], phone="13800138000")
    assert coverage() == {"青禾村妇联": False, "红星村妇联": True}
    term = office.post("committee-terms", organisation_id=OTHER_VILLAGE, **SIXTH_TERM)
    office.change_organisation(OTHER_VILLAGE, status="closed", successor_id=VILLAGE)
    assert coverage() == {"青禾村妇联": True}
    [own] = office.village.get("committee/villages")["items"]
    assert [(row["name"], row["member_id"]) for row in own["contacts"]] == [("王芳", None)]
    assert "13800138000" not in office.village.browser().get("/desk/committee/villages").text
    tasks = office.get("today/registers")["items"]
    assert {task["href"] for task in tasks if task["kind"] == "committee_term"} == {
        f"/desk/{office.term}/handover",
        f"/desk/committee-terms/{term['committee_term_id']}/end",
    }


def test_death_ends_her_office_on_its_date_until_it_is_undone(office, deliver):
    person = office.village.add_volunteer("王芳")
    office.add("王芳", volunteer_id=person.volunteer_id)
    state = {"volunteer_id": person.volunteer_id, "organisation_id": COUNTY}
    death = event(
        volunteers.VolunteerChanged, **state, revision=5, closed="deceased", died_on="2026-05-02"
    )
    deliver([death, death])
    assert (office.in_office("2026-05-01"), office.in_office("2026-05-02")) == (["王芳"], [])
    assert office.counted("member", "2026-05-02") == 0
    deliver(
        [event(volunteers.VolunteerChanged, **state, revision=6, closed=None, died_on=None), death]
    )
    assert office.in_office() == ["王芳"]


def test_member_has_the_hours_of_the_kept_profile_until_a_merge_is_undone(office):
    duplicate, kept = (office.village.add_volunteer(name) for name in ("王芳", "王小芳"))
    path = f"committee-members/{office.add('王芳', volunteer_id=duplicate.volunteer_id)}"
    row = {"what": "presence", "who": kept.volunteer_id, "day": "2026-03-01", "minutes": 90}
    office.database.lines.insert_one(row)
    office.village.replicate(duplicate, merged_into=kept.volunteer_id)
    office.village.replicate(kept, merged_ids=[duplicate.volunteer_id])
    follow_profiles([{"volunteer_id": duplicate.volunteer_id}], office.village.context)
    assert office.get(f"{path}/record")["hours"] == 1.5
    again = {"term_id": office.term_id, "name": "王小芳", "post": "chair"}
    assert (
        office.refusal("committee-members", **again, volunteer_id=kept.volunteer_id)
        == "already-on-roster"
    )
    page = office.village.browser(office.village.county).get(f"/desk/{path}/change")
    form_with("name", page).submit().follow()
    office.village.replicate(duplicate, merged_into=None)
    assert office.get(f"{path}/record")["hours"] == 0


@pytest.mark.parametrize("has_account", [True, False])
def test_erasure_removes_her_details_from_all_terms_and_keeps_the_counts(office, has_account):
    link = office.village.add_volunteer("志愿者").volunteer_id if has_account else None
    member_id = office.add("王芳", phone="13800138000", workplace="青禾小学", volunteer_id=link)
    office.record(member_id, "2026-03-08", "走访五户")
    edit = {"name": "王芳", "post": "chair", "workplace": "青禾中学", "volunteer_id": link}
    path = f"committee-members/{member_id}"
    assert office.village.call("PUT", path, office.village.county, json=edit).status_code == 200
    office.post(f"{office.term}/handover", **SIXTH_TERM, continuing=[{"member_id": member_id}])
    if has_account:
        erase_volunteer(office.database, [link])
    else:
        office.post(f"{path}/erase", request="本人来电")
    dump = office.village.dump()
    assert not [
        text for text in ("王芳", "13800138000", "青禾小学", "青禾中学", "五户") if text in dump
    ]
    assert office.counted("member", "2026-09-28") == 1
    assert office.get(f"{path}/record")["counts"] == {"visit": 1}


def test_lists_of_members_and_of_delegates_give_one_record_per_woman(office):
    members = (
        "县妇联第五届执委名单\n序号,姓名,妇联职务,出生年月,工作单位及职务,联系村,联系电话\n"
        "1,王　芳,副主席（兼）,1980.05,青禾小学校长,青禾村、红星村,13800138000\n2,李梅,执委,,,,\n"
    )
    delegates = "第五次妇女代表大会代表名单\n姓名,民族,单位\n王芳,汉族,\n赵兰,回族,镇卫生院\n"
    assert [office.import_list(table)["accepted"] for table in (members, delegates)] == [2, 2]
    fields = ("name", "post", "is_delegate", "birth_date", "village_ids")
    assert [tuple(map(row.get, fields)) for row in office.get("committee")["items"]] == [
        ("王芳", "part_time_vice_chair", True, "1980-05", [VILLAGE, OTHER_VILLAGE]),
        ("李梅", "member", False, None, []),
        ("赵兰", None, True, None, []),
    ]
    first = office.get("committee")["items"][0]["committee_member_id"]
    office.post(f"committee-members/{first}/erase", request="本人申请")
    assert office.import_list(members)["repeated"] == 2
    job = office.import_list("姓名,职务,单位\n赵兰,执委,县医院\n孙英,校长,\n")
    assert (job["accepted"], job["refused"], len(job["questions"])) == (0, 2, 2)


def test_list_with_a_job_and_a_post_keeps_them_apart_and_stores_no_id_number(office):
    table = "姓名,身份证号,工作单位,职务,妇联职务\n王芳,11010519491231002X,青禾小学,校长,常委\n"
    assert office.import_list(table)["accepted"] == 1
    [member] = office.get("committee")["items"]
    assert (member["workplace"], member["post"]) == ("青禾小学校长", "standing_member")
    assert "11010519491231002X" not in office.village.dump()


def test_work_report_states_members_delegates_and_duties(office):
    office.record(office.add("王芳", is_delegate=True), "2026-03-08")
    office.add("李梅")
    page = office.village.browser(office.village.county).get("/desk/report/2026")
    text = "".join(page.html.get_text().split())
    assert "现有执委2名、妇女代表1名，执委和代表履职1次" in text


def test_the_printed_roster_takes_blanks_from_a_members_profile(office):
    volunteer_id = add_person(office.database, "王芳", VILLAGE).volunteer_id
    background = {"political_status": "party_member", "education": "college"}
    office.database.people.update_one({"_id": volunteer_id}, {"$set": {"background": background}})
    office.add("王芳", volunteer_id=volunteer_id, education="本科")

    page = office.village.browser(office.village.county).get(f"/desk/{office.term}/roster")

    page.mustcontain("中共党员", "本科", no=["大专", "民族"])


@pytest.mark.parametrize("typed", ["", "镇卫生院"], ids=["from her profile", "typed"])
def test_no_paper_has_the_workplace_of_a_member_who_is_left_off(office, typed):
    key = add_person(office.database, "王芳", VILLAGE).volunteer_id
    background = {"workplace": "镇卫生院"}
    office.database.people.update_one({"_id": key}, {"$set": {"background": background}})
    office.database.left_off_names.insert_one({"_id": key, "volunteer_ids": [key]})
    member_id = office.add("王芳", volunteer_id=key, workplace=typed)
    browser = office.village.browser(office.village.county)
    for path in (f"{office.term}/roster", f"committee-members/{member_id}/record"):
        browser.get(f"/desk/{path}").mustcontain("王芳", no="镇卫生院")
    register = f"registers/committee?organisation_id={COUNTY}&year=2026"
    browser.get(f"/desk/{register}").mustcontain("王芳", no="镇卫生院")
    assert [row["workplace"] for row in office.get(register)["items"]] == [""]


def test_papers_have_chinese_names_and_no_phone_number(office):
    member_id = office.add("王芳", phone="13800138000", village_ids=[VILLAGE])
    duty = office.record(member_id, "2026-03-08")
    browser = office.village.browser(office.village.county)
    papers = {f"{office.term}/roster": "第五届执委、代表名册"}
    papers[f"committee-members/{member_id}/record"] = "王芳2026年度履职记录"
    for path, name in papers.items():
        page = browser.get(f"/desk/{path}")
        assert "青禾村" in page.text
        assert "13800138000" not in page.text
        for kind in ("docx", "xlsx"):
            disposition = browser.get(f"/desk/{path}?format={kind}").headers["Content-Disposition"]
            assert f"{name}.{kind}" in unquote(disposition)
    for path in ("committee", "committee-duties", f"committee-duties/{duty['committee_duty_id']}"):
        assert "王芳" in browser.get(f"/desk/{path}").text
    [row] = office.get("registers/committee")["items"]
    assert (row["name"], row["villages"], row["visit"]) == ("王芳", "青禾村妇联", 1)
    assert member_id in str(office.get("search/registers?word=王芳"))


def test_only_coordinators_of_the_organisation_reach_its_committee(office):
    member_id, village = office.add("王芳"), office.village
    duty_id = office.record(member_id, "2026-03-08")["committee_duty_id"]
    ids = {"terms": office.term_id, "members": member_id, "duties": duty_id}
    organiser = add_person(office.database, "组织员", COUNTY, "organiser")
    rules = [rule for rule in village.app.url_map.iter_rules() if "/committee" in rule.rule]
    for rule in (
        rule for rule in rules if rule.rule.startswith("/api/") and "/mine" not in rule.rule
    ):
        key = ids.get(rule.rule.split("/")[3].removeprefix("committee-"), COUNTY)
        path = rule.build(
            dict.fromkeys(rule.arguments, key) | {"sequence": 1, "kind": "csv"}, False
        )[1]
        path = path.removeprefix("/api/v1/")
        for method in rule.methods - {"HEAD", "OPTIONS"}:
            assert village.call(method, path, organiser, json={}).status_code == 403, path
            if key != COUNTY and rule.arguments and method == "GET":
                assert village.call(method, path, village.neighbour).status_code == 403, path
    writes = {
        "committee-members": {"term_id": office.term_id, "name": "王芳", "post": "chair"},
        f"{office.term}/handover": SIXTH_TERM,
        f"committee-members/{member_id}/erase": {"request": "本人申请"},
    }
    for path, body in writes.items():
        assert village.refusal(path, village.neighbour, **body) == "out-of-scope"


def test_sections_state_posts_and_a_cell_may_name_several_members(office):
    table = (
        "第五届执委名单\n序号,姓名\n主席（1人）\n1,王芳\n副主席：\n2,李梅、赵兰\n三、执委\n3,孙英\n"
    )
    [question] = [item for item in office.import_list(table)["questions"] if item["count"]]
    assert office.import_list(table, question["options"][0]["choices"])["accepted"] == 4
    posts = [row["post"] for row in office.get("committee")["items"]]
    assert posts == ["chair", "vice_chair", "vice_chair", "member"]


def test_a_row_against_its_title_is_asked_about(office):
    tables = {
        "执委候选人名单\n姓名,职务\n王芳,执委\n": "其余都已当选",
        "执委名单\n姓名,单位及职务\n王芳,县妇联主席\n李梅,青禾村妇联主席\n": "主席",
        "执委名单\n序号,姓名\n一、主席、副主席\n1,王芳\n": "主席",
        "主席、副主席、执委名单\n姓名,民族\n王芳,汉族\n": "主席",
        "青禾村妇联执委名单\n姓名,职务\n王芳,主席\n": "青禾村妇联",
        "姓名,职务\n王芳,主席\n李梅,主席\n": "主席",
    }
    for table, proposed in tables.items():
        job = office.import_list(table)
        [question] = [item for item in job["questions"] if item["count"]]
        assert (job["refused"], question["options"][0]["zh"]) == (1, proposed), table
    assert office.in_office() == []


def test_a_title_that_names_an_unknown_village_is_asked_about(office):
    for title in ("附件2\n东湖村妇联执委名单", "东湖村执委名单"):
        job = office.import_list(f"{title}\n姓名,职务\n王芳,主席\n")
        assert "东湖村" in job["questions"][0]["zh"]
    assert office.in_office() == []


def test_a_second_file_brings_no_second_chair(office):
    jobs = [office.import_list(f"姓名,职务\n{name},主席\n") for name in ("王芳", "王芳", "李梅")]
    assert [job["refused"] for job in jobs] == [0, 0, 1]


def test_a_title_that_names_only_another_level_is_asked_about(office):
    for level, refused in {"镇": 1, "2025年村": 1, "社区": 1, "村（社区）": 1, "县": 0}.items():
        job = office.import_list(f"{level}妇联执委名单\n姓名,职务\n王芳,主席\n")
        assert job["refused"] == refused, level


def test_a_note_dates_her_own_joining(office):
    table = "姓名,职务,备注\n王芳,执委,2019年增补为人大代表\n李梅,执委,2026年9月增补\n"
    [question] = office.import_list(table)["questions"]
    assert "2026-09-01" in question["options"][0]["zh"]
    for text, refused in (("秋天", 1), ("2020-01-01", 1), ("2026年9月8日", 0)):
        assert office.import_list(table, {"answers": {question["key"]: text}})["refused"] == refused
    assert (office.in_office("2026-09-07"), len(office.in_office())) == (["王芳"], 2)
    assert office.import_list(table)["repeated"] == 2


def test_a_later_date_of_taking_office_is_asked_once_for_all_its_rows(office):
    table = "姓名,职务,任职时间\n王芳,执委,2026-01-15\n李梅,执委,2026-01-15\n"
    [question] = office.import_list(table)["questions"]
    office.import_list(table, {"answers": {question["key"]: "2026-01-15"}})
    assert (office.in_office("2026-01-14"), len(office.in_office())) == ([], 2)


def test_the_empty_list_leads_to_an_import_that_proposes_a_column_of_posts(office):
    page = office.village.browser(office.village.county).get("/desk/committee-members")
    form = form_with("file", page.click("导入名单"))
    table = (
        "执委公示\n岗位,姓名及电话,AB岗\n主 席,王芳 13753360498,李梅\n执委,李梅 13753361488,王芳\n"
    )
    form["organisation_id"], form["file"] = COUNTY, Upload("a.csv", table.encode())
    page = accept_proposals(form.submit().follow())
    page.mustcontain("王芳 · 主席", "导入这 2 行")


def test_ticked_columns_give_the_highest_present_post(office):
    table = (
        "执委名单\n姓名,文化,妇联任职（打√）,,,上届职务\n,,主席,副主席,执委,常委\n"
        "王芳,大专,√,,√,\n李梅,本科,,√,√,\n赵兰,高中,×,,√,√\n"
    )
    assert office.import_list(table + "孙英,初中,,,,\n")["refused"] == 1
    assert (office.import_list(table)["accepted"], office.import_list(table)["repeated"]) == (3, 3)
    members = [(row["post"], row["education"]) for row in office.get("committee")["items"]]
    assert members == [("chair", "大专"), ("vice_chair", "本科"), ("member", "高中")]


def test_a_column_for_each_post_imports_every_woman_once(office):
    table = "主席,联系电话,副主席,执委\n韩梅,13800138000,陶兰,沈菊、顾竹\n"
    assert (office.import_list(table)["accepted"], office.import_list(table)["repeated"]) == (4, 4)
