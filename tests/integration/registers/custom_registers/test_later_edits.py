"""Rows that are corrected after their import, or after their register has changed."""

import pytest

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
