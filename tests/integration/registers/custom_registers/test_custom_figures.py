"""A register's count and sums as indicators."""

from decimal import Decimal

import pytest

from tests.integration.registers.custom_registers.conftest import Workshops, problem, recount


def test_amounts_are_exact_and_count_in_the_period_of_their_date(county):
    register = Workshops(county, counting="amount")
    register.add("去年", c2="2025年", c3=7)
    register.add("上半年", c2="2026.6.30", c3=0.1)
    row = register.add("下半年", "Lake", c2="2026年7月", c3="2,000元")
    sums = [register.figure("c3", half=half) for half in (None, 1, 2)]
    assert sums == [*map(Decimal, ("0.3", "0.1", "0.2"))]
    assert register.names("period=2026-01-01_2026-06-30") == ["上半年"]
    assert register.figure(office="West") == 1
    for values in ({"c2": None}, {"c2": "2026-09-29"}, {"c3": "5亩"}, {"c3": "3万多"}, {"c3": -1}):
        assert register.post(**{"c2": "2026", **values}).status_code == 422

    register.edit(row, c2="2026-01-01")
    assert register.figure(half=1) == 2
    county.ok("County", f"{row}/void", {})
    assert register.figure() == 1
    county.ok("County", f"{row}/reopen", {})
    assert register.figure() == 2


def test_an_empty_column_gives_no_figure(workshops):
    workshops.add()
    assert (workshops.figure(), workshops.figure("c3")) == (1, None)


def test_a_stock_counts_until_its_row_ends(workshops, county):
    row = workshops.add(c2="2019", c3=5)
    workshops.add("无日期", c3=1)
    assert county.call("County", f"{row}/end", {"day": "2018-12-31"}).status_code == 422
    county.ok("County", f"{row}/end", {"day": "2026-08-01"})
    assert (workshops.figure("c3", half=1), workshops.figure("c3")) == (5, 1)
    assert workshops.names("period=2026-01-01_2026-12-31") == ["无日期"]


@pytest.mark.parametrize("counting", ["stock", "amount"])
def test_a_return_is_prefilled_and_replaces_only_the_rows_of_its_period(county, counting):
    register = Workshops(county, counting=counting)
    key = register.indicators["rows"]
    for day in ("2026-02-01", "2026-06-15", "2026-06-16"):
        register.add(c2=day)
    county.send(to=["East"], indicators=[key], last="2026-06-15")
    page = county.browser("East").get(f"/desk/{county.return_of('East')}")
    assert page.html.select_one(f"input[name*='{key}']")["value"] == "2"
    county.answer("East", **{key: "5"})
    assert register.figure() == 6


@pytest.mark.parametrize("counting", ["stock", "amount"])
def test_a_merged_village_takes_its_rows_out_of_its_former_towns_total(county, counting):
    register = Workshops(county, counting=counting)
    key, day = register.indicators["rows"], "2020" if counting == "stock" else "2026-03"
    row, _ = (register.add(office=office, c2=day) for office in ("Hill", "River"))
    county.send(to=["East"], indicators=[key])
    county.answer("East", **{key: "2"})
    county.merge("Hill", "Lake")
    assert [register.figure(office=name) for name in ("County", "East", "Lake")] == [2, 1, 1]
    assert register.send("PATCH", row, "West", json={"values": {"c3": 1}}).status_code == 200
    assert county.refusal("East", row) == "out-of-scope"


def test_a_sum_in_use_outlasts_its_column_and_its_register(workshops, county):
    workshops.add(c3=5)
    county.send(indicators=[workshops.indicators["c3"]])
    workshops.change_column("c3", is_hidden=True)
    deletion = workshops.send("DELETE", f"{workshops.path}/columns/c3")
    assert problem(deletion) == "register-column-counted"
    county.ok("County", f"{workshops.path}/retire", {})
    assert problem(workshops.post()) == "register-retired"
    assert workshops.figure("c3") == 5
    county.ok("County", f"{workshops.path}/reopen", {})
    workshops.change_column("c3", name="销售额")
    indicator = county.ok("County", path := f"indicators/{workshops.indicators['c3']}")
    assert (indicator["title"], indicator["status"]) == ("共富工坊销售额", "open")
    edit = {"title": "销售额", "unit": "万元", "kind": "amount"}
    assert problem(workshops.send("PUT", path, json=edit)) == "indicator-of-register"


def test_the_report_states_the_figures_and_opens_their_rows(workshops, county):
    workshops.add(c3="12.5")
    browser = county.browser("County", "zh")
    report = browser.get("/desk/report?year=2026").maybe_follow()
    assert "共富工坊1家" in report.html.text
    assert "共富工坊产值12.5万元" in report.html.text
    link = report.html.select_one(f"a[href*='{workshops.indicators['c3']}']")
    browser.get(link["href"]).follow().mustcontain("竹编坊", "12.5万元")
    browser.get(f"/desk/indicators/{workshops.indicators['c3']}").mustcontain(workshops.url)


def test_verify_notices_a_wrong_sum(workshops, county):
    workshops.add(c3=5)
    county.database.custom_rows.update_one({}, {"$set": {"c3": "6"}})
    assert len(recount(county)) == 1
    county.database.custom_rows.update_one({}, {"$set": {"c3": "5"}})


@pytest.mark.parametrize("language", ["zh", "en"])
def test_a_unit_in_latin_letters_stands_apart_from_its_number(county, language):
    register = Workshops(county, unit="clubs")
    register.add()
    register.add("第二家")
    page = county.browser("County", language).get(register.url)
    assert page.html.select_one("#totals .stat-value").text.strip() == "2 clubs"
