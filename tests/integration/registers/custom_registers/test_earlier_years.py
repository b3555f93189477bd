"""An edit of a row that exists leaves earlier years alone. Rows are entered in September 2026."""

import pytest

from services.registers.store import OUTBOXES
from services.registers.store.inventory import INVENTORY
from services.registers.workspace.import_export.cases.jobs import run_imports
from shared.privacy.erasure import ServiceData, erase
from shared.privacy.redaction import Redactor
from tests.integration.registers.custom_registers.conftest import Workshops, problem


def period(year):
    return f"period={year}-01-01_{year}-12-31"


def shown(workshops, year, key="c3"):
    [row] = workshops.county.ok("County", f"{workshops.path}/rows?{period(year)}")["items"]
    return row["values"][key]


def export(workshops, year):
    path = f"{workshops.path}/export?format=csv&{period(year)}"
    return workshops.county.ok("County", path).decode("utf-8-sig")


def outputs(workshops):
    """Return the output of 2025, 2026 and 2027, on which the rows and the sums must agree."""
    values = [shown(workshops, year) for year in (2025, 2026, 2027)]
    browser = workshops.county.browser("County")
    for year, value in zip((2025, 2026, 2027), values, strict=True):
        page = browser.get(f"{workshops.url}?{period(year)}").html
        assert value in page.tbody.text
        assert value in page.select_one("#totals").text
        assert f",{value}," in export(workshops, year)
    assert str(workshops.figure("c3")) == values[1]
    return values


def patch(workshops, row, changed_on, **values):
    return workshops.send("PATCH", row, json={"values": values, "changed_on": changed_on})


def update(workshops, table):
    """Import a table as an update of known rows, and return the job."""
    job = workshops.finish(workshops.upload(table, preview="true"))
    while job["questions"]:
        choices = {"choices": job["questions"][0]["options"][0]["choices"]}
        path = f"imports/{workshops.path}/{job['id']}/choices"
        job = workshops.finish(workshops.county.call("County", path, choices))
    workshops.county.call("County", f"imports/{workshops.path}/{job['id']}/decision", {})
    run_imports(context=workshops.county.context)
    return workshops.county.ok("County", f"imports/{workshops.path}/{job['id']}")


@pytest.fixture
def row(county, workshops):
    """A row whose output is corrected on the day of its entry. It is then January 2027."""
    row = workshops.add(c2="2024-03-01", c3="550", c4="手工")
    workshops.edit(row, c3="55")
    county.context.clock.advance(days=102)
    return row


def test_an_edit_counts_from_today_but_a_name_corrects_every_year(workshops, row):
    workshops.edit(row, c1="草编坊", c3="88", c4="无")
    assert outputs(workshops) == ["55", "55", "88"]
    assert [shown(workshops, 2026, key) for key in ("c1", "c4")] == ["草编坊", "手工"]
    assert workshops.names(f"word=手工&{period(2026)}") == ["草编坊"]
    assert workshops.values(row)["c3"] == "88"


def test_the_form_dates_a_change_and_a_date_alone_dates_the_last_one(county, workshops, row):
    page = county.browser("County").get(f"{workshops.url}/{row[-24:]}/change")
    form = next(form for form in page.forms.values() if "c1" in form.fields)
    form["c3"], form["changed_on"] = "88", "2026"
    form.submit().follow().mustcontain("55 → 88")
    assert outputs(workshops) == ["55", "88", "88"]
    assert patch(workshops, row, "2027-01").status_code == 200
    assert outputs(workshops) == ["55", "55", "88"]
    assert patch(workshops, row, "2020", c3="77").status_code == 200
    assert problem(patch(workshops, row, "2028", c3="66")) == "change-not-in-past"
    assert outputs(workshops) == ["77", "77", "77"]


def test_a_date_alone_reaches_past_another_edit_but_not_into_an_earlier_year(county, workshops):
    row = workshops.add(c2="2024-03-01", c3="44", c4="手工")
    county.context.clock.advance(days=7)
    workshops.edit(row, c3="55")
    county.context.clock.advance(days=95)
    workshops.edit(row, c4="无")
    assert patch(workshops, row, "2025").status_code == 200
    assert outputs(workshops) == ["44", "55", "55"]
    workshops.edit(row, c3="88")
    workshops.edit(row, c4="手工")
    assert patch(workshops, row, "2026").status_code == 200
    assert outputs(workshops) == ["44", "88", "88"]


def test_an_undated_rows_edit_leaves_last_years_sum(county, workshops):
    row = workshops.add(c3="10")
    county.context.clock.advance(days=102)
    workshops.edit(row, c3="25")
    assert (workshops.figure("c3"), shown(workshops, 2026)) == (10, "10")


def test_ending_voiding_and_counting_by_year_keep_the_sums_right(county, workshops, row):
    patch(workshops, row, "2027", c3="88")
    county.ok("County", f"{row}/end", {"day": "2027-01-05"})
    assert workshops.figure("c3") == 55
    county.ok("County", f"{row}/reopen", {})
    county.ok("County", f"{row}/void", {})
    assert not workshops.figure("c3")
    county.ok("County", f"{row}/reopen", {})
    workshops.edit(row, c2="2026-03-01")
    assert workshops.change(counting="amount").status_code == 200
    assert (workshops.figure("c3"), shown(workshops, 2026)) == (88, "88")


def test_a_value_that_was_first_known_this_year_leaves_last_year_unknown(county, workshops):
    row = workshops.add(c2="2024-03-01")
    county.context.clock.advance(days=102)
    before = workshops.figure("c3")
    workshops.edit(row, c3="88")
    assert (workshops.figure("c3"), shown(workshops, 2026)) == (before, None)


def test_a_blank_that_is_filled_in_the_year_of_entry_completes_every_year(county, workshops):
    row = workshops.add(c2="2024-03-01")
    county.context.clock.advance(days=7)
    workshops.edit(row, c3="88")
    assert outputs(workshops) == ["88", "88", "88"]


def test_an_updated_list_counts_from_today_or_from_its_date(workshops, row):
    update(workshops, "名称,产值,所属组织\n竹编坊,88,Hill\n")
    assert outputs(workshops) == ["55", "55", "88"]
    job = update(workshops, "名称,产值,所属组织,变化日期\n竹编坊,77,Hill,2026年\n")
    assert outputs(workshops) == ["55", "77", "77"]
    undo = f"imports/{workshops.path}/{job['id']}/undo"
    preview = workshops.county.ok("County", f"{undo}/preview", {})
    run_imports(context=workshops.county.context)
    workshops.county.ok("County", undo, {"preview_id": preview["id"]})
    run_imports(context=workshops.county.context)
    assert outputs(workshops) == ["55", "55", "88"]


def test_a_dated_line_that_only_ends_a_row_dates_no_earlier_edit(workshops, row):
    workshops.edit(row, c3="88")
    update(workshops, "名称,所属组织,退出日期,变化日期\n竹编坊,Hill,2027-01-08,2026年\n")
    assert workshops.county.ok("County", row)["status"] == "ended"
    assert shown(workshops, 2026) == "55"


def test_importing_last_years_export_does_not_bring_its_values_back(workshops, row):
    workshops.edit(row, c3="88")
    table = export(workshops, 2026)
    assert update(workshops, table)["repeated"] == 1
    update(workshops, table.replace("竹编坊", "草编坊"))
    assert workshops.names() == ["草编坊"]
    assert outputs(workshops) == ["55", "55", "88"]


def test_edits_from_an_earlier_release_keep_todays_figures(county, workshops):
    """Counting by year stores an edit as 0.8 stored every edit: only in the history."""
    workshops.change(counting="amount")
    row = workshops.add(c2="2024-03-01", c3="44")
    county.context.clock.advance(days=102)
    workshops.edit(row, c3="55")
    assert "edits" not in county.database.custom_rows.find_one()
    workshops.change(counting="stock")
    assert outputs(workshops) == ["55", "55", "55"]
    workshops.edit(row, c3="88")
    assert outputs(workshops) == ["55", "55", "88"]


def test_earlier_values_follow_a_merger_and_a_move(county, workshops, row):
    workshops.edit(row, c3="88")
    county.merge("Hill", "River")
    county.place("River", "West")
    assert outputs(workshops) == ["55", "55", "88"]


def test_erasure_reaches_earlier_values(county):
    columns = {"name": "档案", "kind": "volunteer"}, {"name": "年龄", "kind": "plain_number"}
    register = Workshops(county, *columns)
    person = register.add_person("王芳")
    row = register.add(c2="2024-03-01", c3="55", c5="住东街", c6=person, c7="41")
    county.context.clock.advance(days=102)
    register.edit(row, c3="88", c5="住西街", c6=register.add_person("李梅"), c7="42")
    assert shown(register, 2026, "c6") == person
    county.ok("County", f"{row}/erase", {"columns": ["c5"]})
    assert "街" not in str([*county.database.custom_rows.find()])
    erase(
        ServiceData("registers", county.database, INVENTORY, OUTBOXES, ""), Redactor([person], [])
    )
    assert person not in str([*county.database.custom_rows.find()])
    assert shown(register, 2026, "c6") is None
    assert outputs(register) == ["55", "55", "88"]
