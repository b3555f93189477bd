"""The pages on which an organiser adds people and moves them."""

from tests.integration.activities.browsers import organiser, words
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import shift_fields
from tests.integration.activities.scenario import Site


def test_incomplete_line_can_be_completed_after_the_others_are_added(office: Office) -> None:
    site = Site(office, people=0, places=9)
    office.volunteer(name="李春", pinyin=["lichun"], phone="+8613800000003", number="100000000003")
    browser = organiser(office)
    form = browser.get(f"/onsite/{site.shift_id}/enter").forms["people"]
    form["people"] = "李春\n王桂花 女 62岁\n陈陌生"
    told = form.submit().forms["rows"].submit()
    assert "已登记 2 人" in words(told)
    assert "身份信息待管理员补全" in words(told)
    rest = told.forms["rows"]
    rest["row.2"] = "陈陌生 男 70岁"
    assert "已登记 1 人" in words(rest.submit())
    assert len(office.rows()) == 3


def test_a_wechat_list_is_previewed_then_entered_as_chosen(office: Office) -> None:
    site = Site(office, people=0, places=9)
    mother = office.volunteer(name="李春", phone="+8613800000003")
    form = organiser(office).get(f"/onsite/{site.shift_id}/enter").forms["people"]
    form["people"] = (
        "#接龙\n周六包饺子\n\n1. 李春 带擀面杖\n2. 小雨 女 15 13800000003\n"
        "3. 杨梅 33060319670101118X\n4. 孙兰 女 60"
    )
    preview = form.submit()
    assert office.rows() == []
    assert "姓名、年龄不一致" in words(preview)
    assert "周六包饺子" in words(preview)
    assert "3306031967" not in preview.text
    rows = preview.forms["rows"]
    rows["who.0"], rows["who.1"], rows["who.3"] = mother, "new", "skip"
    for _ in range(2):  # a double click
        assert "已登记 3 人" in words(rows.submit())
    assert sorted(row["name"] for row in office.rows()) == ["小雨", "李春", "杨梅"]


def test_empty_list_shows_an_error(office: Office) -> None:
    site = Site(office, people=0, places=1)
    form = organiser(office).get(f"/onsite/{site.shift_id}/enter").forms["people"]
    assert "每行一位" in words(form.submit(status=422))


def test_organiser_moves_a_volunteer_to_a_full_role_after_confirming(office: Office) -> None:
    roles = [{"name": "引导", "places": 1}, {"name": "打扫", "places": 1}]
    site = Site(office, people=0, shifts=[shift_fields(office) | {"roles": roles}])
    guide, cleaner = (role["role_id"] for role in site.activity["shifts"][0]["roles"])
    first, second = office.volunteers(2)
    row = office.sign_up(site.shift_id, first, guide).json["sign_up_id"]
    office.sign_up(site.shift_id, second, cleaner)
    browser = organiser(office)
    form = browser.get(f"/onsite/{site.shift_id}/move/{row}").forms[0]
    form["to"] = f"{site.shift_id}:{cleaner}"
    full = form.submit(status=409)
    assert "已满" in words(full)
    again = full.forms[0]
    again["to"] = f"{site.shift_id}:{cleaner}"
    assert "已调到打扫" in words(again.submit().follow())
    assert office.row(row)["role"] == "打扫"


def test_list_with_phone_notes_companions_and_duplicates_is_parsed(office: Office) -> None:
    site = Site(office, people=0, places=9)
    mother = office.volunteer(name="戴丽萍", phone="+8613805750004")
    form = organiser(office).get(f"/onsite/{site.shift_id}/enter").forms["people"]
    form["people"] = "戴丽萍+1\n李朵朵 女 8岁 13805750004（妈妈电话）\n孙兰 女 60\n孙兰 女 60"
    rows = form.submit().forms["rows"]
    assert [option[0] for option in rows["who.0"].options] == [mother, "", "skip"]
    rows["who.0"], rows["who.1"] = mother, "new"
    result = words(rows.submit())
    assert "已登记 3 人" in result
    assert "“+1”未登记" in result
    assert result.count("监护人同意") == 1


def test_people_added_over_capacity_are_flagged(office: Office) -> None:
    site, browser = Site(office, people=0, places=1), organiser(office)
    form = browser.get(f"/onsite/{site.shift_id}/enter").forms["people"]
    form["people"] = "孙兰 女 60\n王桂花 女 62"
    rows = form.submit().forms["rows"]
    rows["over_places"] = True
    rows.submit()
    assert words(browser.get(f"/organise/{site.activity['activity_id']}")).count("超员") == 1
