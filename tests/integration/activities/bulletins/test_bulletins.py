"""A bulletin from the records to its Word file, its number and its news item."""

import io
from datetime import datetime, timedelta

import pytest
from docx import Document

from shared.contracts.activity_fields import WITHHELD_ADDRESS
from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.bulletins.commands import (
    BULLETINS,
    add_photo,
    cadre,
    log_activity,
    start,
)
from tests.integration.activities.duties.office import DECEMBER, DutyOffice
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    PATHS,
    TOWN,
    problem_type,
    shift_fields,
)
from tests.integration.activities.scenario import ShiftScenario, in_parallel
from tests.support.left_off import left_off_list

VENUE = "d7" * 12


@pytest.fixture(autouse=True)
def _named_organisations(service):
    service.put_organisation(COUNTY, name="文溪区妇联", level="county", revision=2)
    service.put_organisation(TOWN, name="青山镇妇联", parent_id=COUNTY, revision=2)


def call(service, method, bulletin, end="", body=None, **headers):
    path = f"{BULLETINS}/{bulletin['bulletin_id']}{end}"
    return service.request(method, path, body, by=cadre(service), **headers)


def issue(service, bulletin):
    return call(service, "POST", bulletin, "/issue").json["number"]


def cadres_browser(service, language="zh"):
    return browser_for(service, ORGANISER, [("coordinator", PATHS[TOWN])], language)


def hold_activity(service, **fields):
    """Return an activity that two volunteers attended, and that is over but not closed."""
    scenario = ShiftScenario(service, 2, organisation_id=TOWN, **fields)
    scenario.roll_call(*({"sign_up_id": key, "action": "in"} for key in scenario.sign_up_ids))
    scenario.advance(hours=2)
    scenario.roll_call(*({"sign_up_id": key, "action": "out"} for key in scenario.sign_up_ids))
    scenario.advance(minutes=1)
    return scenario


def publish(form, **options):
    """Press the form's button for the news, whose ``formaction`` WebTest would ignore."""
    form.action = form.html.select_one("button[formaction]")["formaction"]
    return form.submit(**options)


def open_page(service, bulletin):
    return cadres_browser(service).get(f"/organise/bulletins/{bulletin['bulletin_id']}")


def codes(bulletin):
    return {note["code"] for note in bulletin["notes"]}


def test_ended_activity_gives_its_word_file_in_two_steps(service):
    scenario = hold_activity(service, title="包饺子", address="敬老院", co_hosts=["团委；工会"])
    service.store.sign_ups.rows.update_many({}, {"$set": {"intervals.0.credited": 105}})
    path = f"/activities/{scenario.activity_id}"
    summary = "　　分组和面。\r\n\r\n<b>=1+1</b> & 𠮷😀"
    service.request("PUT", f"{path}/summary", {"summary": summary}, by=cadre(service))
    add_photo(service, scenario.activity_id, "和面,调馅")
    browser = cadres_browser(service)

    activity_page = browser.get(f"/organise/{scenario.activity_id}")
    page = form_posting_to(activity_page, "/organise/bulletins").submit().follow()
    assert "没有填写服务群众人数" in main_text(page)
    downloading = page.forms["bulletin"].submit("do", value="download").follow()

    document = Document(io.BytesIO(browser.get(downloading.headers["Refresh"][7:]).body))
    masthead, number, issuer, headline, lead, *rest = (row.text for row in document.paragraphs)
    assert (masthead, number, headline) == ("妇联工作简报", "第1期", "青山镇妇联开展包饺子活动")
    assert issuer.startswith("青山镇妇女联合会\t")
    assert lead.endswith(
        "青山镇妇联联合团委、工会在敬老院开展包饺子活动。2名巾帼志愿者参加，累计服务3.5小时。"
    )
    assert rest == ["分组和面。", "<b>=1+1</b> & 𠮷😀", "报：文溪区妇联\t供稿：王组织", ""]
    assert (len(document.inline_shapes), document.tables[0].cell(1, 0).text) == (1, "和面，调馅")
    [stored] = service.store.database["bulletins"].find()
    assert stored["choices"].keys() == {"number", "issued_on"}


def test_hours_that_are_not_credited_are_left_out_and_explained(service):
    bulletin = start(service, hold_activity(service).activity_id)
    assert bulletin["sections"][0]["paragraphs"][0].endswith("。2名巾帼志愿者参加。")
    assert codes(bulletin) == {"uncredited", "no_results", "no_summary", "no_photos"}


def test_what_she_types_completes_a_closed_activity(service):
    activity_id = log_activity(service, closed=False)
    photo_id = add_photo(service, activity_id)
    service.request("POST", f"/activities/{activity_id}/close", by=cadre(service))
    browser = cadres_browser(service)
    form = form_posting_to(browser.get(f"/organise/{activity_id}/summary"), "/co-hosts")
    form["co_hosts"] = "司法所、卫生和健康办\n派出所（东区、西区）"
    form.submit().follow()
    names = ["司法所", "卫生和健康办", "派出所（东区、西区）"]
    assert service.publish_events()[-1]["data"]["co_hosts"] == names

    url = f"/organise/bulletins/{start(service, activity_id)['bulletin_id']}"
    form = browser.get(url).forms["bulletin"]
    form[f"summaries-{activity_id}"] = "律师讲解了民法典。"
    form[f"captions-{photo_id}"] = "讲座现场"
    form["number"] = "第12期"
    paper = form.submit().follow().html.select_one("#paper").get_text()
    for text in ("联合" + "、".join(names), "律师讲解了民法典。", "讲座现场", "第12期"):
        assert text in paper


def test_number_is_taken_once_and_follows_what_she_issued_on_paper(service):
    first, second, third = (start(service, log_activity(service)) for _ in range(3))
    assert problem_type(call(service, "GET", first, "/bulletin.docx")) == "bulletin-not-issued"
    call(service, "PATCH", first, body={"number": 12, "masthead": "青山巾帼"})
    assert call(service, "GET", second).json["number"] == 1
    assert [issue(service, row) for row in (first, first, second)] == [12, 12, 13]
    assert start(service, *second["activity_ids"])["masthead"] == "青山巾帼"

    refused = call(service, "PATCH", second, body={"number": 12, "headline": "改"})
    assert (refused.status_code, problem_type(refused)) == (409, "bulletin-number-taken")
    assert call(service, "GET", second).json["headline"] == second["headline"]
    call(service, "DELETE", second)
    assert call(service, "GET", third).json["number"] == 13
    service.clock.now += timedelta(days=366)
    assert issue(service, third) == 1


def test_bulletins_issued_at_once_get_different_numbers(service):
    drafts = [start(service, log_activity(service)) for _ in range(4)]
    numbers = in_parallel(lambda index: issue(service, drafts[index // 2]), 8)
    assert sorted(numbers) == [1, 1, 2, 2, 3, 3, 4, 4]


def test_page_reports_a_number_that_a_colleague_took_meanwhile(service):
    mine, hers = (start(service, log_activity(service)) for _ in range(2))
    form = (
        cadres_browser(service).get(f"/organise/bulletins/{mine['bulletin_id']}").forms["bulletin"]
    )
    issue(service, hers)
    again = form.submit("do", value="download", status=412).forms["bulletin"]
    assert "已编为第2期" in again.submit("do", value="download").follow().text


def test_month_is_one_bulletin_without_what_did_not_take_place(service):
    held = hold_activity(service, title="河道清洁")
    talk = log_activity(service)
    voided = log_activity(service, title="义诊")
    coming = service.publish_activity(title="明年的活动", shifts=[shift_fields(service)])
    body = {"activity_ids": [talk, coming["activity_id"]]}
    refused = service.request("POST", BULLETINS, body, by=cadre(service))
    assert problem_type(refused) == "nothing-to-report"

    month = f"{held.row()['start'].astimezone(service.context.zone):%Y-%m}"
    listed = main_text(cadres_browser(service).get(f"/organise/bulletins?month={month}"))
    assert "河道清洁" in listed
    assert "明年的活动" not in listed
    bulletin = start(service, held.activity_id, talk, voided)
    service.request("POST", f"/activities/{voided}/void", {"reason": "重复"}, by=cadre(service))
    bulletin = call(service, "GET", bulletin).json
    assert [row["heading"] for row in bulletin["sections"]] == ["一、普法讲座", "二、河道清洁"]
    assert bulletin["introduction"].endswith("开展普法讲座、河道清洁共2项活动。")
    assert "青山镇妇联" not in str(bulletin["sections"])
    assert "dropped" in codes(bulletin)
    english = cadres_browser(service, "en").get(f"/organise/bulletins/{bulletin['bulletin_id']}")
    assert "held 2 activities: " in main_text(english)


def attend(service, shift, volunteer_id):
    path = f"/shifts/{shift['shift_id']}/roll-call"
    for action, moment in (("in", "start"), ("out", "end")):
        service.clock.now = datetime.fromisoformat(shift[moment])
        rows = [{"volunteer_id": volunteer_id, "action": action}]
        assert service.request("POST", path, {"rows": rows}, by=cadre(service)).status_code == 200
    service.consume(service.publish_events())


def test_month_has_a_duty_once_and_only_its_part_of_a_course(service):
    role = {"name": "学员", "places": 5, "gives": "training"}
    lessons = [
        {
            "start": f"2026-{day}T14:00:00+08:00",
            "end": f"2026-{day}T16:00:00+08:00",
            "roles": [role],
        }
        for day in ("11-28", "12-12", "12-19")
    ]
    course = service.publish_activity(title="急救培训", address="卫生院", shifts=lessons)
    duty = DutyOffice(service)
    helper = duty.staff(2)
    days = duty.shifts()
    early, late = service.put_volunteers(2)
    for person in (early, late):
        service.sign_up(course["shifts"][0]["shift_id"], person)
    attend(service, course["shifts"][0], early)
    for day in (2, 9):
        attend(service, days[day], helper)
    attend(service, course["shifts"][1], late)
    service.clock.advance(days=12)

    page = cadres_browser(service).get(f"/organise/bulletins?month={DECEMBER}")
    text = page.forms["choice"].submit().follow().html.select_one("[data-copy]")["data-copy"]
    assert text.split("\n\n") == [
        "青山镇妇联举办急救培训",
        "12月12日、19日，青山镇妇联在卫生院举办急救培训，共2次课，1名学员参训。",
        "此外，12月安排妇女之家值班2天，1名志愿者参加。",
    ]


def test_venue_that_becomes_a_shelter_leaves_no_trace_in_the_bulletin(service):
    service.put_case(VENUE, "place", address="柳巷7号")
    fields = {
        "place_id": VENUE,
        "address": "柳巷7号",
        "summary": "在柳巷。",
        "co_hosts": ["柳巷社区"],
    }
    activity_id = log_activity(service, closed=False, **fields)
    photo_id = add_photo(service, activity_id, "柳巷门口")
    bulletin = start(service, activity_id)
    typed = {"headline": "柳巷的讲座", "summaries": {activity_id: "柳巷"}, "photo_ids": [photo_id]}
    assert "柳巷" in call(service, "PATCH", bulletin, body=typed).json["text"]

    service.put_case(VENUE, "place", address=WITHHELD_ADDRESS, revision=2)
    after = call(service, "GET", bulletin).json
    assert "柳巷" not in str(after)
    assert not any(word in after["text"] for word in ("保密", "庇护"))
    refused = call(service, "PATCH", bulletin, body={"photo_ids": [photo_id]})
    assert problem_type(refused) == "not-in-bulletin"
    checked = call(service, "PATCH", bulletin, body={"summaries": {activity_id: "讲了法律。"}})
    assert checked.json["text"].endswith("讲了法律。")


def test_venue_that_becomes_a_shelter_takes_its_news_item_off_the_site(service):
    service.put_case(VENUE, "place", address="柳巷7号")
    activity_id = log_activity(service, closed=False, place_id=VENUE, address="柳巷7号")
    photo_id = add_photo(service, activity_id)
    bulletin = start(service, activity_id)
    news_id = call(service, "PUT", bulletin, "/news", {"photo_id": photo_id}).json["news_id"]
    page = browser_for(service).get(f"/news/{news_id}")
    assert "柳巷7号" in page.text

    service.put_case(VENUE, "place", address=WITHHELD_ADDRESS, revision=2)

    browser_for(service).get(f"/news/{news_id}", status=404)
    browser_for(service).get(page.html.select_one("article img")["src"], status=404)
    call(service, "PUT", bulletin, "/news", {})
    service.put_case(VENUE, "place", address=WITHHELD_ADDRESS, revision=3)
    assert "柳巷" not in browser_for(service).get(f"/news/{news_id}").text


@pytest.mark.parametrize("reason", ["minor", "left off"])
def test_protected_person_is_neither_named_nor_shown_unasked(service, reason):
    scenario = hold_activity(service, title="河道清洁", description="捡垃圾。", kind="环保")
    if reason == "minor":
        born = f"{service.clock.now.year - 12}-01-01"
        service.put_volunteer(scenario.people[0], name="李000", birth_date=born, revision=2)
    else:
        service.store.left_off_names.keep([left_off_list(scenario.people[0])])
    path = f"/activities/{scenario.activity_id}/summary"
    service.request("PUT", path, {"summary": "志愿者李000和李001来了。"}, by=cadre(service))
    photo_id = add_photo(service, scenario.activity_id, "李000在河边")
    bulletin = start(service, scenario.activity_id)
    assert bulletin["text"].endswith("一名志愿者和李001来了。")
    assert not bulletin["sections"][0]["photos"][0]["chosen"]
    assert {"names", "protected_person"} <= codes(bulletin)
    changed = call(service, "PATCH", bulletin, body={"photo_ids": [photo_id]}).json
    [photo] = changed["sections"][0]["photos"]
    assert (photo["chosen"], photo["caption"]) == (True, "一名志愿者在河边")


def test_photo_of_childrens_activity_reaches_the_news_only_when_chosen_twice(service):
    activity_id = log_activity(service, title="亲子阅读", closed=False)
    photo_id = add_photo(service, activity_id)
    bulletin = start(service, activity_id)
    assert "children" in codes(bulletin)
    refused = call(service, "PUT", bulletin, "/news", {"photo_id": photo_id})
    assert (problem_type(refused), service.store.news.page_all(None, 9)[0]) == (
        "not-in-bulletin",
        [],
    )

    call(service, "PATCH", bulletin, body={"photo_ids": [photo_id]})
    news_id = call(service, "PUT", bulletin, "/news", {"photo_id": photo_id}).json["news_id"]
    assert browser_for(service).get(f"/news/{news_id}").html.select("article img:not(.picture)")
    page = cadres_browser(service).get(f"/organise/bulletins/{bulletin['bulletin_id']}")
    publish(page.forms["bulletin"]).follow()
    [item] = service.store.news.page_all(None, 9)[0]
    assert f"{item['title']}\n\n{item['text']}" == page.html.select_one("[data-copy]")["data-copy"]
    assert not browser_for(service).get(f"/news/{news_id}").html.select("article img:not(.picture)")
    assert not call(service, "GET", bulletin).json["issued"]


def test_news_has_what_she_typed_and_takes_no_number(service):
    activity_id = log_activity(service)
    bulletin = start(service, activity_id)
    form = open_page(service, bulletin).forms["bulletin"]
    form["headline"] = "新标题"
    form[f"summaries-{activity_id}"] = "请拨13800138000。"
    page = publish(form).follow()
    [item] = service.store.news.page_all(None, 9)[0]
    assert (item["title"], item["text"].splitlines()[-1]) == ("新标题", "请拨***。")
    assert call(service, "GET", bulletin).json["text"] == f"新标题\n\n{item['text']}"
    assert "草稿" in main_text(page)
    public = browser_for(service).get(f"/news/{item['_id']}")
    assert public.html.select_one("main a[href='/activities']").get_text(strip=True) == "找活动"


@pytest.mark.parametrize(
    ("field", "value", "status"), [("headline", "长" * 150, 422), ("number", "1", 409)]
)
def test_refused_news_writes_nothing_and_keeps_her_typing(service, field, value, status):
    other, bulletin = (start(service, log_activity(service)) for _ in range(2))
    assert [issue(service, other), issue(service, bulletin)] == [1, 2]
    before = call(service, "GET", bulletin).json
    form = open_page(service, bulletin).forms["bulletin"]
    form[field] = value
    page = publish(form, status=status)
    assert page.forms["bulletin"][field].value == value
    assert page.html.select("#save-to-copy[data-unsaved]")
    assert call(service, "GET", bulletin).json == before
    assert service.store.news.page_all(None, 9)[0] == []


def test_copying_an_edited_text_saves_it_and_says_that_it_is_not_copied_yet(service):
    form = open_page(service, start(service, log_activity(service))).forms["bulletin"]
    form["headline"] = "新标题"
    page = form.submit("do", value="copy").follow()
    assert "还没有复制" in page.text
    assert page.html.select_one("[data-copy]")["data-copy"].startswith("新标题")
    assert not page.html.select("#save-to-copy[data-unsaved]")


def test_remarks_introduce_and_link_the_activities_that_they_concern(service):
    ids = [log_activity(service, title=title, summary="") for title in ("义诊", "理发")]
    page = open_page(service, start(service, *ids)).html
    lists = page.select("#missing li p")
    sentences = {row.get_text().strip() for row in lists}
    assert sentences in ({"涉及的活动：义诊、理发。"}, {"涉及的活动：理发、义诊。"})
    assert {len(row.select("a")) for row in lists} == {2}
    targets = [page.select_one(link["href"]) for link in page.select("#missing a[href^='#']")]
    assert {target["name"] for target in targets} == {f"summaries-{key}" for key in ids}


def test_list_opens_on_last_month_only_if_that_has_activities(service):
    def open_list():
        return cadres_browser(service).get("/organise/bulletins")

    today = service.context.today
    assert f"{today.year}年{today.month}月没有已结束的活动。" in main_text(open_list())
    held = hold_activity(service, title="河道清洁").row()["start"]
    service.clock.now = held.astimezone(service.context.zone).replace(day=15) + timedelta(days=30)
    assert "河道清洁" in main_text(open_list())


@pytest.mark.parametrize(
    "body", [{"number": 0}, {"issued_on": "0026-01-01"}, {"headline": " "}, {"masthead": "a\x00"}]
)
def test_bad_value_is_refused(service, body):
    bulletin = start(service, log_activity(service))
    assert call(service, "PATCH", bulletin, body=body).status_code == 422
    assert call(service, "GET", bulletin).json == bulletin


def test_several_activities_state_each_figure_once_with_the_verb_that_fits(service):
    records = (
        ("女性专场招聘会", 260, "12家企业提供岗位135个"),
        ("家政技能培训班", 46, "老师讲了收纳和保洁。9名学员签约"),
        ("“六一”关爱活动", 32, "为32名留守儿童送去书包"),
    )
    ids = [
        log_activity(service, title=title, results={"guests": guests}, summary=summary)
        for title, guests, summary in records
    ]
    bulletin = start(service, *ids)
    text = "".join(line for row in bulletin["sections"] for line in row["paragraphs"])
    assert bulletin["introduction"].endswith("共2项活动，并举办家政技能培训班，共服务群众292人次。")
    assert "举办女性专场招聘会，12家企业提供岗位135个，260人次参加。" in text
    assert "举办家政技能培训班，46人次参训。老师讲了收纳和保洁。9名学员签约。" in text
    assert text.count("32") == 1
