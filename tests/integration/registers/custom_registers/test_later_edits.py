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
