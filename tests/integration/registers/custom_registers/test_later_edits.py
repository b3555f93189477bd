"""Rows that are corrected after their import, or after their register has changed."""

import pytest

from shared.spreadsheets import read_sheets
from tests.integration.registers.custom_registers.conftest import Workshops


@pytest.mark.parametrize("kind", ["organisation", "text"])
def test_a_row_moves_to_the_village_that_its_corrected_column_names(county, kind):
    workshops = Workshops(county, {"name": "所在村", "kind": kind})
    cells = county.ids
    if kind == "text":
        tree = county.database.organisations
        cells = {name: tree.find_one({"_id": key})["name"] for name, key in county.ids.items()}
    row = workshops.add(office="County", c6=cells["Hill"])
    assert county.ok("County", row)["organisation_id"] == county.ids["Hill"]
    workshops.edit(row, c6=cells["River"])
    assert county.ok("County", row)["organisation_id"] == county.ids["River"]


def test_an_older_row_is_corrected_without_a_value_that_is_required_since(county, workshops):
    row = workshops.add()
    assert workshops.change_column("c5", required=True).status_code == 200
    page = county.browser("County").get(f"{workshops.url}/{row.rpartition('/')[2]}/change")
    form = next(form for form in page.forms.values() if "c1" in form.fields)
    form["c1"] = "草编坊"
    form.submit().follow()
    assert workshops.names() == ["草编坊"]
    assert workshops.post("藤编坊").status_code == 422


def test_last_years_list_of_registers_opens_a_register_as_it_was_then(county, workshops):
    ended = workshops.add("竹编坊", c2="2024-03-01")
    workshops.add("草编坊", c2="2026-03-01")
    county.ok("County", f"{ended}/end", {"day": "2026-08-01"})
    index = county.browser("County").get("/desk/registers?year=2025")
    link = index.html.select_one(f"a[href^='{workshops.url}']")
    assert "1 row" in link.find_parent(["li", "tr"]).text
    rows = county.browser("County").get(link["href"]).html.tbody.text
    assert "竹编坊" in rows
    assert "草编坊" not in rows
    assert "Ended" not in rows


def test_the_status_filter_of_a_year_uses_the_status_at_its_end(county, workshops):
    for name, day in (("竹编坊", "2026-08-01"), ("草编坊", "2025-08-01")):
        county.ok("County", f"{workshops.add(name, c2='2024-03-01')}/end", {"day": day})
    for state, listed, other in (("open", "竹编坊", "草编坊"), ("ended", "草编坊", "竹编坊")):
        query = f"period=2025-01-01_2025-12-31&state={state}"
        page = county.browser("County").get(f"{workshops.url}?{query}")
        assert listed in page.html.tbody.text
        assert other not in page.html.tbody.text


def test_last_years_register_counts_the_rows_that_a_moved_village_took_along(county, workshops):
    for name, village, day in (
        ("竹编坊", "Hill", "2025-03-01"),
        ("藤编坊", "Hill", "2025-04-01"),
        ("纸伞坊", "Hill", "2026-03-01"),
        ("草编坊", "River", "2025-03-01"),
    ):
        workshops.add(name, village, c2=day)
    county.place(
        "Hill", "West", former_parents=[{"parent_id": county.ids["East"], "last_year": 2025}]
    )
    last_year = "period=2025-01-01_2025-12-31"
    note = "2 rows of Hill, now under West"
    browser = county.browser("East")
    for query in (last_year, f"{last_year}&organisation_id={county.ids['East']}"):
        page = browser.get(f"{workshops.url}?{query}")
        assert note in page.html.select_one("#moved-away").text
        assert "竹编坊" not in page
        assert county.ok("East", f"{workshops.path}/rows?{query}")["moved_away"] == 2
    assert county.ok("County", f"{workshops.path}/rows?{last_year}")["moved_away"] == 0
    for kind in ("csv", "xlsx"):
        file = browser.get(f"{workshops.url}/export.{kind}?{last_year}").body
        [sheet] = read_sheets(f"rows.{kind}", file)
        _, row, footer = sheet.lines
        assert row.cells[0] == "草编坊"
        assert note in footer.cells[0]
        workshops.import_table(file, f"rows.{kind}")
        assert len(workshops.names()) == 4
    chinese = county.browser("East").get(f"{workshops.url}/export.xlsx?{last_year}&lang=zh").body
    assert "Hill2条（现属West）" in read_sheets("rows.xlsx", chinese)[0].lines[-1].cells[0]
    workshops.import_table(chinese, "rows.xlsx")
    assert len(workshops.names()) == 4
    assert note not in browser.get(f"{workshops.url}?period=2026-01-01_2026-12-31")
    assert note not in county.browser("County").get(f"{workshops.url}?{last_year}")
