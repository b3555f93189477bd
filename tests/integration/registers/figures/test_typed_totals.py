"""A figure that is typed on a page is added to those below it only if its author says so."""

import pytest

from tests.integration.registers.figures.offices import DECEMBER, TOWN_CHAIR, town, village
from tests.integration.registers.office_records import USER_ID
from tests.integration.registers.work_reports.api_helpers import organisation_tree
from tests.unit.registers.sample_events import TOWN, VILLAGE

__all__ = ["organisation_tree", "town", "village"]
SHEET = f"/desk/reported/sheet?organisation_id={TOWN}&year=2026"


@pytest.fixture
def browser(app, visitor):
    return visitor(app, USER_ID, TOWN_CHAIR)


def fill(page, fields):
    form = next(form for form in page.forms.values() if "paper" in form.fields)
    for name, value in {"paper": "年终汇总表", **fields}.items():
        form[name] = value
    return form


@pytest.mark.parametrize("fact", ["screened", "job_posts", "womens_groups"])
@pytest.mark.parametrize(("answer", "total"), [("yes", 2150), ("no", 2790)])
def test_the_form_shows_the_villages_figure_and_asks(town, village, browser, fact, answer, total):
    village.enter(fact, 640)
    entry = {"organisation_id": TOWN, "fact": fact, "number": "2150", "day": DECEMBER}
    asked = fill(browser.get("/desk/reported/new"), entry).submit(status=422)
    asked.mustcontain("已有640")
    assert town.read(fact)["value"] == 640
    fill(asked, {"includes": answer}).submit().follow()
    assert town.read(fact)["value"] == total


def test_one_sheet_saves_all_figures_or_none(town, village, browser):
    village.enter("screened", 640)
    page = browser.get(SHEET)
    page.mustcontain("已有640人次")
    numbers = {"number-screened": "2150", "number-loans": "12.5万元", "number-job_posts": "0"}
    asked = fill(page, numbers).submit(status=422)
    assert town.read("loans")["value"] is None
    fill(asked, {"includes-screened": "yes"}).submit().follow().mustcontain("已保存3项")
    values = [town.read(key)["value"] for key in ("screened", "loans", "job_posts", "parcels")]
    assert values == [2150, 125_000, 0, None]


def test_a_total_also_includes_what_a_village_enters_afterwards(town, village, browser):
    fill(browser.get(SHEET), {"number-job_posts": "300"}).submit().follow()
    village.enter("job_posts", 40)
    assert town.read("job_posts")["value"] == 300


def test_a_figure_that_is_typed_again_replaces_the_first(town, village, browser):
    village.enter("job_posts", 40)
    for number, answer, total in (("300", "yes", 300), ("30", "no", 70), ("35", "no", 75)):
        form = fill(browser.get(SHEET), {"number-job_posts": number, "includes-job_posts": answer})
        for _ in ("pressed", "twice"):
            form.submit().follow()
        assert town.read("job_posts")["value"] == total


def test_a_year_below_its_first_half_is_refused_on_its_row(town, browser):
    town.enter("loans", 900)
    numbers = {"number-screened": "70", "number-loans": "500"}
    refused = fill(browser.get(SHEET), numbers).submit(status=422)
    assert "不应减少" in refused.html.find(id="e-number-loans").text
    assert town.read("screened")["value"] is None
    fill(refused, {"reduced-loans": True}).submit().follow()
    assert town.read("loans")["value"] == 500


@pytest.mark.parametrize("has_total", [False, True])
def test_the_sheet_does_not_show_a_villages_small_number(town, village, browser, has_total):
    if has_total:
        town.enter("legal_aid", 20, DECEMBER, is_total=True, first="2026-01-01")
    urls = (SHEET, SHEET.replace(TOWN, VILLAGE))
    before = [browser.get(url).html.main.get_text() for url in urls]
    village.enter("legal_aid", 1)
    assert [browser.get(url).html.main.get_text() for url in urls] == before


def test_the_sheet_asks_about_a_figure_whose_parts_may_be_withheld(town, village, browser):
    village.enter("legal_aid", 1)
    asked = fill(browser.get(SHEET), {"number-legal_aid": "20"}).submit(status=422)
    fill(asked, {"includes": "no"}).submit().follow().mustcontain("已保存1项")


@pytest.mark.parametrize("is_sheet", [True, False])
def test_a_total_below_its_part_needs_confirming(town, village, browser, is_sheet):
    village.enter("screened", 640)
    entry = {"number-screened": "64", "includes-screened": "yes"}
    page = browser.get(SHEET if is_sheet else "/desk/reported/new")
    if not is_sheet:
        entry = {"organisation_id": TOWN, "fact": "screened", "number": "64", "day": DECEMBER}
        page = fill(page, entry).submit(status=422)
        entry = {"includes": "yes"}
    refused = fill(page, entry).submit(status=422)
    refused.mustcontain("比它所包含的640人次还少")
    assert town.read("screened")["value"] == 640
    fill(refused, {"reduced-screened" if is_sheet else "is_reduced": True}).submit().follow()
    assert town.read("screened")["value"] == 64
