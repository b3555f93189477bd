"""The work report and its drill-down page show where the figures of returns come from."""

from urllib.parse import urlsplit

import pytest

YEAR = {"first": "2026-01-01", "last": "2026-12-31"}


def listed(county, key):
    """Return the API's rows behind the county's figure, and the lines of its page."""
    figures = (
        row for text in county.ok("County", "reports/2026")["sentences"] for row in text["figures"]
    )
    query = urlsplit(next(row["lines"] for row in figures if f"kind={key}" in row["lines"])).query
    page = county.browser("County").get(f"/desk/figures?{query}")
    lines = [" ".join(row.text.split()) for row in page.html.select("main tbody tr")]
    return county.ok("County", f"figures?{query}")["items"], lines


@pytest.mark.parametrize("key", ["job_posts", "screened", "womens_groups"])
def test_rows_that_count_add_up_to_the_figure_and_villages_are_in_brackets(county, key):
    county.send(indicators=[key])
    county.answer("East", **{key: 70})
    county.send(to=["East", "Hill", "Lake"], indicators=[key], **YEAR)
    for name, number in (("Hill", 30), ("Lake", 5), ("East", 100)):
        county.answer(name, **{key: number})
    rows, lines = listed(county, key)
    assert sum(int(row["value"]) for row in rows if not row.get("is_replaced")) == 105
    assert county.figure(key) == 105
    [village] = [line for line in lines if line.startswith("Hill")]
    assert "(30)" in village
    assert "included in East" in village
    assert "lower organisations" not in village
    assert ("Running total" in village) is (key == "screened")


def test_records_under_a_towns_total_are_marked_as_included(county):
    county.record_gifts("Hill", 1)
    county.record_gifts("Lake", 1)
    county.send(indicators=["consoled"])
    county.answer("East", consoled=4)
    rows, _ = listed(county, "consoled")
    included = {row["organisation"]: row.get("included_in") for row in rows}
    assert included == {"East": None, "Hill": county.ids["East"], "Lake": None}


def test_figures_from_returns_are_not_credited_to_other_bodies(county):
    county.send(indicators=["loans"])
    county.answer("East", loans=63100)
    county.browser("County", "zh").get("/desk/report/2026").mustcontain(
        "来自报送数据", no="有关单位"
    )
    county.browser("County").get("/desk/report/2026").mustcontain(
        "From returns", no="Other bodies reported"
    )
    county.browser("County").get("/desk/reported").mustcontain("already recorded or sent")


def test_english_report_gives_the_unit_of_an_offices_own_indicator(county):
    body = {"organisation_id": county.ids["County"], "title": "培训妇女", "unit": "人"}
    key = county.ok("County", "indicators", body | {"kind": "amount"})["indicator_id"]
    county.send(indicators=[key])
    county.answer("East", **{key: 185})
    county.browser("County").get("/desk/report/2026").mustcontain("“培训妇女” 185 people")
