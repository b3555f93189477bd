"""Last year's registers of families that have changed since. They are entered in 2026."""

from datetime import UTC, datetime

import pytest

from tests.integration.registers.desks import VILLAGE

JANUARY = datetime(2027, 1, 8, 2, tzinfo=UTC)
CHILD = {"name": "李小花", "birth_date": "2015-04-02", "schooling": "五年级"}


def edit(village, key, **values):
    response = village.call("PUT", f"families/{key}", json=values)
    assert response.status_code == 200, response.json


def edit_family(village, key, name="李秀兰", types=("illness",), **values):
    edit(village, key, name=name, types=types, consent="self", **values)


def read(village, register, year, *columns, by=None):
    rows = village.get(f"registers/{register}?organisation_id={VILLAGE}&year={year}", by)["items"]
    return sorted(tuple(row[name] for name in columns) for row in rows)


def print_in_full(village, register, year):
    page = village.browser().get(f"/desk/registers/{register}?year={year}")
    form = next(form for form in page.forms.values() if "reason" in form.fields)
    form["reason"] = "报县妇联"
    return form.submit().text


def test_a_later_change_stays_out_of_last_years_register_and_stays_encrypted(village, clock):
    key = village.add_family(address="老街1号", needs="需要轮椅")
    before = read(village, "families", 2026, "types", "address")
    clock.now = JANUARY
    changed = {"address": "新村2号", "needs": "孩子学费", "aid": "春节慰问金"}
    edit_family(village, key, "李秀蓝", ["low_income"], changed_on="2027-01-03", **changed)

    assert read(village, "families", 2026, "types", "address") == before
    assert read(village, "families", 2027, "types", "address") != before
    sheet = print_in_full(village, "families", 2026)
    assert all(text in sheet for text in ("李秀蓝", "重病", "老街1号", "需要轮椅"))
    assert not any(text in sheet for text in changed.values())
    assert not any(text in village.dump() for text in ("老街1号", "illness", "2027-01-03"))
    assert read(village, "families", 2026, "types", "address", by=village.county) == [("", "")]


def test_a_dated_correction_reaches_last_year(village, clock):
    key = village.add_family()
    clock.now = JANUARY
    edit_family(village, key, types=["cancer"], changed_on="2026")
    edit_family(village, key, types=["low_income"])
    assert read(village, "families", 2026, "types") == [("两癌",)]


def test_a_forgotten_date_is_added_on_the_page(village, clock):
    key = village.add_family()
    clock.now = JANUARY
    edit_family(village, key, types=["cancer"])
    assert read(village, "families", 2026, "types") == [("重病",)]

    forms = village.browser().get(f"/desk/families/{key}/change").forms.values()
    form = next(form for form in forms if "changed_on" in form.fields)
    form["changed_on"] = "2027-02"
    assert form.submit(status="*").status_code == 422
    form["changed_on"] = "2026-11"
    assert "2026年11月" in form.submit().follow().text
    assert read(village, "families", 2026, "types") == [("两癌",)]


def test_an_edit_on_the_day_of_entry_corrects_the_entry(village):
    key = village.add_family()
    village.post("visits", family_id=key, day="2025-09-20", outcome="seen")
    edit_family(village, key, types=["cancer"])
    assert read(village, "families", 2025, "types") == [("两癌",)]


@pytest.mark.parametrize("reader", ["director", "county"])
def test_last_years_children_are_those_of_its_end(village, clock, reader):
    grown = village.add_family(members=[{"name": "李大伟", "birth_date": "2009-01-03"}])
    left = village.add_family("张桂芳", members=[CHILD])
    newborn = village.add_family("王秀英")
    clock.now = JANUARY
    edit_family(village, grown, members=[{"name": "李大伟", "birth_date": "2009-01-03"}])
    edit_family(village, left, "张桂芳", members=[])
    baby = {"name": "王小宝", "birth_date": "2027-01-02"}
    edit_family(village, newborn, "王秀英", members=[baby], changed_on="2026")

    by = getattr(village, reader)
    assert len(read(village, "children", 2026, "name", by=by)) == 2
    assert len(read(village, "children", 2027, "name", by=by)) == 1


def test_a_childs_corrected_name_reaches_last_year_without_her_new_school(village, clock):
    key = village.add_family(members=[CHILD])
    clock.now = JANUARY
    edit_family(village, key, members=[{**CHILD, "name": "李晓花", "schooling": "辍学"}])
    sheet = print_in_full(village, "children", 2026)
    assert "李晓花" in sheet
    assert "五年级" in sheet
    assert "辍学" not in sheet


def test_a_reopened_family_was_closed_in_the_years_between(village, clock):
    key = village.add_family()
    village.post(f"families/{key}/close", reason="已迁出")
    clock.now = JANUARY.replace(year=2028)
    village.post(f"families/{key}/reopen", reason="已迁回")
    states = [read(village, "families", year, "state") for year in (2026, 2027, 2028)]
    assert states == [[("已结案",)], [], [("帮扶中",)]]


def test_last_years_pairings_and_gifts_keep_their_helper_and_address(village, clock):
    family_id = village.add_family(address="老街1号")
    key = village.pair(family_id, village.add_volunteer("王秀兰"))
    village.post("gifts", family_id=family_id, kind="gift", cash=200)
    pairings = read(village, "pairings", 2026, "volunteer_id", "every_days")
    gifts = read(village, "gifts", 2026, "family_address")
    clock.now = JANUARY
    body = {"volunteer_id": village.add_volunteer("赵玉梅").volunteer_id, "every_days": 7}
    assert village.call("PUT", f"pairings/{key}", json=body).status_code == 200
    edit_family(village, family_id, address="新村2号")

    assert read(village, "pairings", 2026, "volunteer_id", "every_days") == pairings
    assert read(village, "pairings", 2027, "volunteer_id", "every_days") != pairings
    assert read(village, "gifts", 2026, "family_address") == gifts
