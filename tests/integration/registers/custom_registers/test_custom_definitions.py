"""Defining a register and changing it once it has values."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from services.registers.records.custom_registers.cases import definitions
from services.registers.records.custom_registers.cases.row_type import STATES
from services.registers.records.custom_registers.cases.rows import RegisterRows
from services.registers.records.custom_registers.store import registers
from services.registers.records.custom_registers.store.erasure import erase_deleted_columns
from shared.refusal import Changed
from tests.integration.registers.custom_registers.conftest import (
    COLUMNS,
    SETTINGS,
    Workshops,
    problem,
)


def form_with(page, field):
    return next(form for form in page.forms.values() if field in form.fields)


@pytest.mark.parametrize("language", ["zh", "en"])
def test_every_preset_can_be_saved_as_it_stands(county, language):
    browser = county.browser("County", language)
    links = browser.get("/desk/registers/custom/new").html.select("a[href^='?preset']")
    for link in links:
        page = browser.get(f"/desk/registers/custom/new{link['href']}")
        form = form_with(page, "title")
        headings = page.html.select("#preview th[data-slot]:not([hidden])")
        assert headings[0].text == form["columns.0.name"].value
        page = form.submit().follow()
        browser.get(f"{page.request.path}/new")
    saved = county.ok("County", "custom-registers")["items"]
    assert sorted(row["names_people"] for row in saved) == [False] * 3 + [True] * 2
    assert len(county.ok("County", "custom-registers/presets")["items"]) == len(saved)


def test_a_blank_register_previews_its_columns_after_a_refusal(county):
    page = county.browser("County").get("/desk/registers/custom/new").click("Blank register")
    form = form_with(page, "title")
    form["columns.0.name"] = "Area"
    form["columns.0.kind"] = "number"
    form["columns.0.unit"] = "acres"
    headings = form.submit(status=422).html.select("#preview th:not([hidden])")
    assert [heading.text for heading in headings] == ["No.", "Area (acres)", "Belongs to"]


def test_the_list_of_registers_counts_only_the_rows_in_reach(workshops, county):
    workshops.add(office="Hill")
    workshops.add("茶坊", office="County")
    for user, count in (("County", "2 rows"), ("East", "1 row")):
        page = county.browser(user).get("/desk/registers")
        assert page.html.find("a", href=workshops.url).find_parent("li").strong.text == count


def test_a_removed_column_keeps_its_values_until_it_is_deleted(workshops, county):
    row = workshops.add(c5="first-marker")
    workshops.edit(row, c5="second-marker")
    assert workshops.change_column("c5", name="$说明.<b>").status_code == 200
    assert workshops.values(row)["c5"] == "second-marker"
    column = f"{workshops.path}/columns/c5"
    assert problem(workshops.send("DELETE", column)) == "register-column-shown"

    workshops.change_column("c5", is_hidden=True)
    for path in (row, f"{row}/history", f"{workshops.path}/export?format=csv"):
        assert "marker" not in county.call("County", path).text
    assert workshops.names("word=marker") == []
    page = county.browser("County").get(f"{workshops.url}/settings")
    next(form for form in page.forms.values() if form.action.endswith("restore")).submit()
    assert workshops.names("word=marker") == ["竹编坊"]

    workshops.change_column("c5", is_hidden=True)
    assert workshops.send("DELETE", column).status_code == 200
    assert workshops.change(columns=[{"name": "备注"}]).json["columns"][-1]["key"] == "c6"
    erase_deleted_columns(county.database)
    stored = [*county.database.custom_rows.find(), *county.database.case_history.find()]
    assert "marker" not in str(stored)


def test_a_change_that_would_misread_values_is_refused(workshops):
    assert workshops.change_column("c5", kind="date").status_code == 200
    row = workshops.add(c2="2020", c3=1, c4="手工", c5="2031年5月")
    for key, changes, error in (
        ("c3", {"unit": "元"}, "register-column-in-use"),
        ("c5", {"kind": "file"}, "register-column-in-use"),
        ("c2", {"kind": "date"}, "register-column-in-use"),
        ("c2", {"is_hidden": True}, "register-column-needed"),
        ("c1", {"is_hidden": True}, "register-column-needed"),
        ("c5", {"name": "名 称"}, "register-name-taken"),
        ("c5", {"name": "身份证号"}, "register-takes-no-id-numbers"),
    ):
        assert problem(workshops.change_column(key, **changes)) == error
    workshops.change_column("c4", choices=["甲", "乙"])
    workshops.edit(row, c3=2, c4="手工")
    assert problem(workshops.post(c4="手工")) == "not-a-register-choice"
    workshops.add()
    assert problem(workshops.change(counting="amount")) == "counting-date-needed"


def test_a_second_editor_overwrites_nothing_unseen(workshops, county):
    first, second = (
        form_with(county.browser("County").get(f"{workshops.url}/settings"), "title")
        for _ in range(2)
    )
    first["columns.5.name"], second["title"] = "地址", "工坊"
    first.submit().follow()
    second.submit(status=303)
    saved = county.ok("County", workshops.path)
    assert (saved["title"], [row["name"] for row in saved["columns"][5:]]) == ("工坊", ["地址"])
    stale = workshops.send("PUT", workshops.path, headers={"If-Match": '"1"'}, json=SETTINGS)
    assert stale.status_code == 412


def test_a_row_is_not_written_under_an_outdated_definition(workshops, county):
    rows = RegisterRows(county.context.store.custom_registers.get(workshops.id), county.context)
    workshops.change_column("c3", unit="元")
    values = {"organisation_id": county.ids["Hill"], "c1": "甲", "c3": "5"}
    with pytest.raises(Changed):
        rows.create(values, by=county.identity("County"))


def test_an_open_row_form_keeps_a_newer_column_and_a_dropped_choice(workshops, county):
    row = workshops.add(c4="手工")
    workshops.change_column("c4", choices=["甲", "乙"])
    form = form_with(county.browser("County").get(f"{workshops.url}/{row[-24:]}/change"), "c1")
    workshops.change(columns=[{"name": "地址"}])
    workshops.edit(row, c6="东街")
    form["c3"] = "3.5万"
    form.submit().follow()
    assert workshops.values(row).items() >= {"c3": "3.5", "c4": "手工", "c6": "东街"}.items()


def test_limits_hold_for_requests_at_once(workshops, county, monkeypatch):
    monkeypatch.setattr(definitions, "MAX_REGISTERS", 2)
    monkeypatch.setattr(registers, "MAX_ROWS", 2)

    def define(title):
        body = {"organisation_id": county.ids["County"], "title": title * 2, "columns": COLUMNS}
        return county.call("County", "custom-registers", SETTINGS | body)

    with ThreadPoolExecutor(3) as pool:
        assert sorted(row.status_code for row in pool.map(define, "abc")) == [201, 409, 409]
        assert sorted(row.status_code for row in pool.map(workshops.post, "abc")) == [201, 201, 409]
    Workshops(county, office="East", title="镇级工坊")
    columns = [{"name": f"列{number}"} for number in range(36)]
    assert problem(workshops.change(columns=columns)) == "too-many-register-columns"
    assert workshops.change(columns=columns[1:]).status_code == 200


def test_offices_see_and_enter_only_their_own(workshops, county):
    row = workshops.add(by="East")
    assert (workshops.names(by="Hill"), workshops.names(by="West")) == (["竹编坊"], [])
    assert problem(workshops.post(by="Hill")) == "register-level-barred"
    assert problem(workshops.post(by="West")) == county.refusal("West", row) == "out-of-scope"
    move = {"organisation_id": county.ids["Lake"], "values": {}}
    assert problem(workshops.send("PATCH", row, "East", json=move)) == "out-of-scope"
    assert problem(workshops.send("PUT", workshops.path, "East", json=SETTINGS)) == "out-of-scope"
    for office, is_found in (("East", True), ("West", False)):
        assert ("竹编坊" in str(county.ok(office, "search/registers?word=竹编"))) is is_found

    east, _ = (Workshops(county, office=name, title="妇女小组") for name in ("East", "West"))
    assert county.call("West", east.path).status_code == 404
    assert len(county.ok("West", "custom-registers")["items"]) == 2
    assert problem(east.post(office="Lake")) == "outside-register"
    assert county.call("County", f"{east.path}/rows/{row[-24:]}").status_code == 404


def test_a_repeated_command_writes_once(workshops, county):
    body = {"organisation_id": county.ids["Hill"], "values": {"c1": "甲"}}
    first, second = (county.ok("East", f"{workshops.path}/rows", body, "k" * 24) for _ in range(2))
    assert first["custom_row_id"] == second["custom_row_id"]
    assert workshops.figure() == 1


def test_two_peoples_settings_are_merged_by_column(workshops, county):
    url = f"{workshops.url}/settings"
    first, second = (form_with(county.browser("County").get(url), "title") for _ in range(2))
    first["columns.c2.name"], first["columns.c3.is_hidden"] = "开办日期", True
    first["columns.5.name"], second["columns.5.name"] = "地址", "品牌"
    second["columns.c5.name"] = "名称"
    first.submit(status=303)
    refused = form_with(second.submit(status=412), "title").submit(status=422)
    assert refused.html.select_one("[aria-invalid=true]")["name"] == "columns.c5.name"
    second = form_with(refused, "title")
    second["columns.c5.name"] = "说明"
    second.submit(status=303)
    columns = county.ok("County", workshops.path)["columns"]
    shown = [column["name"] for column in columns if not column["is_hidden"]]
    assert shown == ["名称", "开办日期", "类别", "说明", "地址", "品牌"]


@pytest.mark.parametrize("label", [("有效", "Valid"), ("生效中", "In force")])
def test_a_valid_row_has_no_badge_whatever_its_state_is_called(
    workshops, county, monkeypatch, label
):
    monkeypatch.setitem(STATES, "open", label)
    page = county.browser("County").get(f"{workshops.url}/{workshops.add()[-24:]}")
    assert {badge.text.strip() for badge in page.html.select(".badge")}.isdisjoint(label)
