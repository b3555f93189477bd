"""The pages on which an organiser adds people and moves them.

The organiser types one person a line (name, sex, age, phone) into the form ``people``. The preview
is the form ``rows``, where ``who.N`` says who line N is: a volunteer's id, "new" or "skip".
"""

import pytest

from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_fields
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.system


def test_incomplete_line_can_be_completed_after_the_others_are_added(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    service.put_volunteer(
        name="李春", pinyin=["lichun"], phone="+8613800000003", number="100000000003"
    )
    browser = organiser_browser(service)
    form = browser.get(f"/onsite/{scenario.shift_id}/enter").forms["people"]
    form["people"] = "李春\n王桂花 女 62岁\n陈陌生"
    result_page = form.submit().forms["rows"].submit()
    assert "已登记 2 人" in main_text(result_page)
    assert "身份信息待管理员补全" in main_text(result_page)
    rest = result_page.forms["rows"]
    rest["row.2"] = "陈陌生 男 70岁"
    assert "已登记 1 人" in main_text(rest.submit())
    assert len(service.sign_ups()) == 3


def test_a_wechat_list_is_previewed_then_entered_as_chosen(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    mother = service.put_volunteer(name="李春", phone="+8613800000003")
    form = organiser_browser(service).get(f"/onsite/{scenario.shift_id}/enter").forms["people"]
    form["people"] = (
        "#接龙\n周六包饺子\n\n1. 李春 带擀面杖\n2. 小雨 女 15 13800000003\n"
        "3. 杨梅 33060319670101118X\n4. 孙兰 女 60"
    )
    preview = form.submit()
    assert service.sign_ups() == []
    assert "姓名、年龄不一致" in main_text(preview)
    assert "周六包饺子" in main_text(preview)
    assert "3306031967" not in preview.text
    rows = preview.forms["rows"]
    rows["who.0"], rows["who.1"], rows["who.3"] = mother, "new", "skip"
    for _ in range(2):  # a double click
        assert "已登记 3 人" in main_text(rows.submit())
    assert sorted(row["name"] for row in service.sign_ups()) == ["小雨", "李春", "杨梅"]


def test_empty_list_shows_an_error(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=0, places=1)
    form = organiser_browser(service).get(f"/onsite/{scenario.shift_id}/enter").forms["people"]
    assert "每行一位" in main_text(form.submit(status=422))


def test_organiser_moves_a_volunteer_to_a_full_role_after_confirming(
    service: ActivitiesService,
) -> None:
    roles = [{"name": "引导", "places": 1}, {"name": "打扫", "places": 1}]
    scenario = ShiftScenario(service, people=0, shifts=[shift_fields(service) | {"roles": roles}])
    guide, cleaner = (role["role_id"] for role in scenario.activity["shifts"][0]["roles"])
    first, second = service.put_volunteers(2)
    sign_up_id = service.sign_up(scenario.shift_id, first, guide).json["sign_up_id"]
    service.sign_up(scenario.shift_id, second, cleaner)
    browser = organiser_browser(service)
    form = browser.get(f"/onsite/{scenario.shift_id}/move/{sign_up_id}").forms[0]
    form["to"] = f"{scenario.shift_id}:{cleaner}"
    full = form.submit(status=409)
    assert "已满" in main_text(full)
    again = full.forms[0]
    again["to"] = f"{scenario.shift_id}:{cleaner}"
    assert "已调到打扫" in main_text(again.submit().follow())
    assert service.get_sign_up(sign_up_id)["role"] == "打扫"


def test_list_with_phone_notes_companions_and_duplicates_is_parsed(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=0, places=9)
    mother = service.put_volunteer(name="戴丽萍", phone="+8613805750004")
    form = organiser_browser(service).get(f"/onsite/{scenario.shift_id}/enter").forms["people"]
    form["people"] = "戴丽萍+1\n李朵朵 女 8岁 13805750004（妈妈电话）\n孙兰 女 60\n孙兰 女 60"
    rows = form.submit().forms["rows"]
    assert [option[0] for option in rows["who.0"].options] == [mother, "", "skip"]
    rows["who.0"], rows["who.1"] = mother, "new"
    result = main_text(rows.submit())
    assert "已登记 3 人" in result
    assert "“+1”未登记" in result
    assert result.count("监护人同意") == 1


def test_people_added_over_capacity_are_flagged(service: ActivitiesService) -> None:
    scenario, browser = ShiftScenario(service, people=0, places=1), organiser_browser(service)
    form = browser.get(f"/onsite/{scenario.shift_id}/enter").forms["people"]
    form["people"] = "孙兰 女 60\n王桂花 女 62"
    rows = form.submit().forms["rows"]
    rows["over_places"] = True
    rows.submit()
    assert (
        main_text(browser.get(f"/organise/{scenario.activity['activity_id']}?tab=people")).count(
            "超员"
        )
        == 1
    )
