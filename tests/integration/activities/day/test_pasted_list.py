"""The box that adds a person or takes a pasted 接龙.

The preview is the form ``rows``, where ``who.N`` is a volunteer's id, "new" or "skip" for entry N.
"""

from typing import Any

import pytest

from tests.integration.activities.attendance.on_site_pages_helpers import staff_browser
from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, OTHER, PATHS, TOWN, shift_fields
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.slow


def paste(scenario: ShiftScenario, text: str, path: str = PATHS[COUNTY], status: int = 200) -> Any:
    box = staff_browser(scenario.service, path).get(f"/onsite/{scenario.shift_id}").forms["box"]
    box["text"] = text
    return box.submit(status=status)


def check_in(scenario: ShiftScenario, text: str) -> None:
    form = paste(scenario, text).forms["rows"]
    form["here"] = True
    form.submit()


def badges(preview: Any) -> list[str]:
    """Return each line's badge, in the order of the pasted text."""
    rows = preview.html.select("#rows .item")
    rows.sort(key=lambda row: int(row["id"].removeprefix("row-")))
    return [badge.text if (badge := row.select_one(".badge")) else "?" for row in rows]


def by_name(service: ActivitiesService) -> dict[str, Any]:
    return {row["name"]: row for row in service.sign_ups()}


def test_role_village_phone_and_remark_are_read_as_such(service: ActivitiesService) -> None:
    roles = [{"name": "理发", "places": 2}, {"name": "后勤", "places": 5}]
    scenario = ShiftScenario(service, people=0, shifts=[shift_fields(service) | {"roles": roles}])
    village = service.store.replicas.organisations([TOWN])[TOWN]["name"]
    for name in ("王秀英", "刘建国"):
        service.put_volunteer(name=name)
    wanted = service.put_volunteer(name="陈美娟")
    service.put_volunteer(name="陈美娟", organisation_id=OTHER, organisation_path=PATHS[OTHER])
    granny = service.put_volunteer(name="孙爱珍")
    preview = paste(
        scenario,
        f"#接龙\n便民服务\n\n1. 王秀英 理发\n2. 陈美娟-{village}\n3. 刘建国 后勤 晚到半小时\n"
        "4. 赵小红 13900001234\n5. 孙阿婆",
    )
    assert badges(preview) == ["已找到", "已找到", "已找到", "新志愿者", "?"]
    assert "读到5人；标题和说明共2行" in main_text(preview)
    assert service.sign_ups() == []
    form = preview.forms["rows"]
    form["who.4"] = granny
    for _ in range(2):  # a double click
        page = form.submit().follow()
    rows = by_name(service)
    assert {name: row["role"] for name, row in rows.items()} == {
        "王秀英": "理发", "陈美娟": "后勤", "刘建国": "后勤", "赵小红": "后勤", "孙爱珍": "后勤",
    }  # fmt: skip
    assert (rows["陈美娟"]["volunteer_id"], rows["赵小红"]["phone"]) == (wanted, "+8613900001234")
    assert "晚到半小时" in main_text(page)
    assert not any(row["open"] for row in rows.values())


def test_namesakes_and_unstated_ages_are_asked_again(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    _, second = (service.put_volunteer(name="王芳") for _ in range(2))
    preview = paste(scenario, "1. 王芳\n2. 赵小红\n3. 孙兰 女 60")
    statement = preview.html.find(id="adults").text
    assert ("赵小红" in statement, "孙兰" in statement) == (True, False)
    assert "确认成年并加入" in preview.html.select_one("#rows .action-bar").text
    unstated = [field for field in preview.forms["rows"].submit_fields() if field[0] != "adults"]
    again = preview.test_app.post(preview.forms["rows"].action, unstated)
    assert (list(by_name(service)), badges(again)) == (["孙兰"], ["?", "新志愿者"])
    form = again.forms["rows"]
    form["who.0"] = second
    assert "已加入2人" in main_text(form.submit().follow())
    assert by_name(service)["王芳"]["volunteer_id"] == second
    assert len(service.sign_ups()) == 3


def test_two_organisers_who_are_asked_about_one_nickname_add_one_woman(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=0, places=9)

    def answer_new() -> Any:
        form = paste(scenario, "1. 孙阿婆 女 70").forms["rows"]
        form["who.0"] = "new"
        return form

    first, second = answer_new(), answer_new()
    first.submit(status=303)
    again = second.submit(status=200).forms["rows"]
    assert again["who.0"].options[0][0] == service.sign_ups()[0]["volunteer_id"]
    assert len(service.sign_ups()) == 1

    for count in (2, 3):  # she is offered now, so "new" means another woman
        answer_new().submit()
        assert len(service.sign_ups()) == count


def test_children_companions_repeats_and_id_numbers(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    service.put_volunteer(name="戴丽萍", phone="+8613805750004")
    preview = paste(
        scenario,
        "戴丽萍+1\n李朵朵 女 8岁\n孙兰 女 60\n孙兰 女 60\n杨梅 33060319670101118X\n何莲 请假",
    )
    assert badges(preview) == ["已找到", "新志愿者", "新志愿者", "?", "新志愿者", "?"]
    assert "同行的1人未登记" in main_text(preview)
    assert main_text(preview).count("监护人同意") == 1
    assert "3306031967" not in preview.text
    form = preview.forms["rows"]
    form["who.3"] = form["who.5"] = "skip"
    assert "已加入4人" in main_text(form.submit().follow())


def test_a_listed_woman_who_is_checked_in_is_not_added(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    for name in ("王秀英", "陈美娟", "孙爱珍"):
        service.put_volunteer(name=name)
    paste(scenario, "王秀英\n陈美娟").forms["rows"].submit()
    scenario.advance(hours=49)
    form = paste(scenario, "王秀英\n陈美娟\n孙爱珍").forms["rows"]
    form["here"] = True
    preview = form.response.test_app.post(f"{form.action}?preview=1", form.submit_fields())

    assert "加入1人，为已在名单中的2人签到" in main_text(preview)
    assert "已加入1人。已在名单中的2人已签到。" in main_text(form.submit().follow())


def test_typed_person_is_checked_in_and_the_excess_is_flagged(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    kept = service.put_volunteer(name="赵来了", number="KHKEPT")
    merge = {"merged_into": kept, "merge_chain": [kept], "merge_targets": [kept]}
    service.put_volunteer(name="赵莱", number="KHOLD", status="left", **merge)
    preview = paste(scenario, "khold")
    assert "超员1人" in main_text(preview)
    assert "13800138000" not in preview.text
    assert not preview.forms["rows"]["here"].checked
    preview.forms["rows"]["here"] = True
    preview.forms["rows"].submit()
    row = by_name(service)["赵来了"]
    assert (row["open"]["by"], "over_places" in row["marks"]) == ("roll_call", True)


def test_a_list_is_not_checked_in_by_default(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    text = "1. 赵小红\n2. 孙兰"
    scenario.advance(hours=49, minutes=-1)
    assert not paste(scenario, text).forms["rows"]["here"].checked
    scenario.advance(minutes=1)
    form = paste(scenario, text).forms["rows"]
    assert not form["here"].checked
    form["here"] = True
    form["text"] = "1. 孙兰\n2. 赵小红"
    form["who.0"] = "skip"
    edited = form.submit_fields()
    form = form.response.goto(f"{form.action}?preview=edited", "post", params=edited).forms["rows"]
    assert form["here"].checked
    assert form["text"].value.startswith("1. 孙兰")
    form["here"] = False
    form.submit()
    assert [row["open"] for row in service.sign_ups()] == [None, None]


def test_adding_after_an_edit_shows_the_new_text_first(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    form = paste(scenario, "1. 赵小红\n2. 孙兰").forms["rows"]
    form["who.0"] = "skip"
    form["text"] = "1. 李梅\n2. 赵小红\n3. 孙兰"

    review = form.submit(status=200)

    assert service.sign_ups() == []
    assert "已加入3人" in main_text(review.forms["rows"].submit().follow())


def test_a_list_pasted_again_does_not_check_in_somebody_who_has_left(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    left = service.put_volunteer(name="黄小燕")
    service.put_volunteer(name="李秀兰")
    scenario.advance(hours=49)
    check_in(scenario, "黄小燕\n李秀兰")
    scenario.advance(minutes=30)
    scenario.roll_call({"volunteer_id": left, "action": "out"})

    check_in(scenario, "黄小燕\n李秀兰")

    assert [row["name"] for row in service.sign_ups() if row["open"]] == ["李秀兰"]


def test_a_misspelt_name_is_asked_once_and_the_answer_can_be_changed(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    first = service.put_volunteer(name="黄小燕")
    preview = paste(scenario, "黄晓燕")
    assert "是黄小燕吗？" in main_text(preview)
    form = preview.forms["rows"]
    assert [option[0] for option in form["who.0"].options] == [first, "new", "skip"]
    assert form["who.0"].value is None
    form["who.0"] = first
    form.submit()

    second = service.put_volunteer(name="黄筱艳")
    later = ShiftScenario(service, people=0, hours=73, places=9)
    preview = paste(later, "黄晓燕")
    assert (badges(preview), "按您上次的选择" in main_text(preview)) == (["已找到"], True)
    form = preview.forms["rows"]
    assert [option[0] for option in form["who.0"].options] == ["", second, "new", "skip"]
    form["who.0"] = second
    form.submit()
    preview = paste(later, "黄晓燕")
    assert badges(preview) == ["已在名单中"]
    assert first in [option[0] for option in preview.forms["rows"]["who.0"].options]


def test_sign_in_sheet_asks_about_a_misspelt_name_and_remembers(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0)
    listed = service.put_volunteer(name="黄小燕")
    browser = staff_browser(service)
    browser.get(f"/onsite/{scenario.shift_id}/sheet")  # only a printed sheet can be entered
    scenario.advance(hours=51.5)

    def preview() -> Any:
        form = browser.get(f"/onsite/{scenario.shift_id}/paper").forms["sheet"]
        form["more"] = "黄晓燕 女 46"
        return form.submit()

    form = preview().forms["sheet"]
    assert [option[0] for option in form["who.0"].options] == [listed, "new", "skip"]
    form["who.0"] = listed
    form.submit()
    assert list(by_name(service)) == ["黄小燕"]
    assert "按您上次的选择" in main_text(preview())


def test_names_and_phones_are_found_only_within_the_organisers_scope(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    far = service.put_volunteer(
        name="赵远方", number="KHFAR", phone="+8613900139000",
        organisation_id=OTHER, organisation_path=PATHS[OTHER],
    )  # fmt: skip
    near = service.put_volunteer(name="赵来了", pinyin=["zhaolaile"])
    for text in ("赵远方", "13900139000"):
        preview = paste(scenario, text, PATHS[TOWN])
        assert (far in preview.text, "已找到" in badges(preview)) == (False, False)
    assert badges(paste(scenario, "KHFAR", PATHS[TOWN])) == ["已找到"]
    assert near in paste(scenario, "zhaolai", PATHS[TOWN]).text
    assert service.store.database["looks"].count_documents({"form": "walk_in"}) == 2


def test_unusable_text_is_refused_and_stays_in_the_box(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    for text, reason in (("#接龙\n时间：周六", "每行一位"), ("王芳\n" * 501, "500")):
        page = paste(scenario, text, status=422)
        assert reason in page.html.find(id="trouble").text
        assert page.forms["box"]["text"].value.split() == text.split()
    assert "<b>" not in paste(scenario, "1. 王芳 <b>x</b>\n2. <b>").text


def test_api_previews_then_adds_with_choices(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    first, _ = (service.put_volunteer(name="王芳") for _ in range(2))

    def send(**fields: Any) -> list[Any]:
        body = {"text": "1. 王芳 晚到\n2. 赵小红\n3. 李梅", "word": "接龙", **fields}
        path = f"/api/v1/shifts/{scenario.shift_id}/pasted-list"
        response = service.client.post(path, json=body, headers=scenario.organiser_headers())
        return [(row["outcome"], row["remark"]) for row in response.get_json()["rows"]]

    assert send(dry_run=True) == [("choose", "晚到"), ("unknown", None), ("unknown", None)]
    choices = [{"row": 0, "volunteer_id": first}, {"row": 2, "skip": True}]
    assert send(choices=choices, adults=True) == [
        ("done", "晚到"), ("done", None), ("skipped", None)
    ]  # fmt: skip
    assert sorted(by_name(service)) == ["王芳", "赵小红"]


def test_coordinator_confirms_adults_and_keeps_her_list(service: ActivitiesService) -> None:
    scenario, link = ShiftScenario(service, people=0), "a[href='/office/people/adults'][target]"
    listed = service.put_volunteer(name="王芳", birth_date="")
    assert not paste(scenario, "1. 王芳\n2. 赵小红").html.select(link)  # an organiser cannot
    browser = browser_for(service, service.put_volunteer(), [("coordinator", PATHS[COUNTY])])
    box = browser.get(f"/onsite/{scenario.shift_id}").forms["box"]
    box["text"] = "1. 王芳\n2. 赵小红"
    preview = box.submit()
    assert preview.html.select(link)
    chosen = {"csrf": box["csrf"].value, "volunteer_ids": listed}
    assert browser.post(f"/organise/shifts/{scenario.shift_id}/invite", chosen).html.select(link)

    service.put_volunteer(listed, name="王芳", birth_date="", adult=True, revision=2)
    url = preview.html.select_one("#unknown-ages button")["formaction"]
    again = browser.post(url, preview.forms["rows"].submit_fields())
    assert (badges(again), again.html.select(link)) == (["已找到", "新志愿者"], [])
    assert service.sign_ups() == []


def test_sign_in_sheet_also_leads_to_the_adult_statement(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0)
    service.put_volunteer(name="王芳", birth_date="")
    browser = browser_for(service, service.put_volunteer(), [("coordinator", PATHS[COUNTY])])
    browser.get(f"/onsite/{scenario.shift_id}/sheet")  # only a printed sheet can be entered
    service.clock.now = service.from_now(hours=51.5)
    form = browser.get(f"/onsite/{scenario.shift_id}/paper").forms["sheet"]
    form["more"] = "王芳"
    preview = form.submit()
    url = preview.html.select_one("#unknown-ages button")["formaction"]
    again = browser.post(url, preview.forms["sheet"].submit_fields())
    assert again.forms["sheet"]["row.0"].value == "王芳"


def test_a_listed_volunteer_who_is_checked_in_takes_no_further_place(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=0, places=1)
    service.put_volunteer(name="王秀英")
    paste(scenario, "1. 王秀英\n").forms["rows"].submit()
    scenario.advance(hours=49)
    form = paste(scenario, "1. 王秀英\n2. 赵小红 女 40岁").forms["rows"]
    form["here"] = True
    form.action += "?preview=1"

    preview = form.submit()

    assert badges(preview) == ["将签到", "新志愿者"]
    assert "超员1人" in main_text(preview)
