"""Answers add up on the notice and in the work report, and nothing counts at two levels."""

from io import BytesIO
from urllib.parse import unquote

import pytest
from python_calamine import CalamineWorkbook

YEAR = {"first": "2026-01-01", "last": "2026-12-31"}


def rows_of(xlsx, sheet=0):
    return CalamineWorkbook.from_filelike(BytesIO(xlsx)).get_sheet_by_index(sheet).to_python()


def test_county_towns_and_villages_complete_a_return(county):
    notice = county.send(indicators=["screened"])
    assert county.tasks("East") == ["Answer: Half-year figures"]
    east, _ = county.pass_on("East"), county.pass_on("West")
    assert county.messages("Hill") == ["office_notice_sent"]
    county.answer("Hill", screened="1,200")
    county.answer("River", screened=0)
    county.answer("Lake", screened="1.2万人次")
    assert county.answer("Reed", by="West", screened="３０")["is_on_behalf"]
    assert county.ok("East", east)["totals"] == {"screened": 1200}
    county.answer("East", screened=50)
    assert county.states(notice) == {"East": "answered", "West": "unread"}
    county.answer("West", screened=0)

    tally = county.ok("County", notice)
    assert (tally["totals"], tally["missing"]) == ({"screened": 13280}, 0)
    assert county.tasks("East") == county.tasks("Hill") == []
    report = county.ok("County", "reports/2026")
    assert 13280 in [figure["value"] for row in report["sentences"] for figure in row["figures"]]


def test_village_correction_is_shown_to_the_town_and_changes_no_total_until_it_resends(county):
    notice = county.send(indicators=["job_posts"])
    county.pass_on("East")
    county.answer("Hill", job_posts=10)
    county.answer("East", job_posts=1)
    assert county.answer("Hill", job_posts=30)["is_corrected"]

    assert county.ok("County", notice)["totals"]["job_posts"] == county.figure("job_posts") == 11
    assert county.tasks("East") == ["An answer below has changed: Half-year figures"]
    assert county.messages("East").count("return_changed") == 1
    versions = county.answer("East", job_posts=1)["versions"]
    assert [version["figures"]["job_posts"] for version in versions] == [31, 11]
    assert (county.figure("job_posts"), county.tasks("East")) == (31, [])


def test_town_total_replaces_its_villages_when_both_are_asked(county):
    notice = county.send(to=["East", "Hill", "Lake"], indicators=["job_posts"])
    for name, number in (("Hill", 30), ("Lake", 5), ("East", 100)):
        county.answer(name, job_posts=number)
    tally = county.ok("County", notice)
    assert tally["totals"]["job_posts"] == county.figure("job_posts") == 105
    included = {row["organisation"]: row["included_in"] for row in tally["returns"]}
    assert included == {"East": None, "Hill": county.ids["East"], "Lake": None}


def test_town_passing_on_skips_a_village_that_was_asked_and_collects_its_answer(county):
    notice = county.send(to=["East", "Hill"], indicators=["job_posts"])
    county.answer("Hill", job_posts=30)
    assert county.states(county.pass_on("East"), "East") == {"River": "unread"}
    county.answer("River", job_posts=4)
    county.answer("East", job_posts=1)
    assert county.ok("County", notice)["totals"]["job_posts"] == county.figure("job_posts") == 35


@pytest.mark.parametrize("key", ["job_posts", "screened", "womens_groups"])
def test_notices_for_the_same_and_overlapping_periods_count_once(county, key):
    for period, number in (({}, 6000), (YEAR, 12000), (YEAR, 12257)):
        county.send(indicators=[key], **period)
        county.answer("East", **{key: number})
    assert (county.figure(key, half=1), county.figure(key)) == (6000, 12257)


def test_counted_figure_is_filled_in_and_not_added_to_the_records_again(county):
    county.record_gifts("Hill", 3)
    county.record_gifts("East", 2)
    county.send(indicators=["consoled"])
    county.pass_on("East")

    def suggestion(name):
        [question] = county.ok(name, county.return_of(name))["questions"]
        return question["suggested"], question["source"]

    assert (suggestion("Hill"), suggestion("East")) == ((3, "records"), (5, "records"))
    county.answer("Hill", consoled=4)
    assert suggestion("East") == (2, "records")
    county.answer("East", consoled=2)
    assert county.figure("consoled") == 6
    page = county.browser("East").get(f"/desk/{county.return_of('Hill')}")
    page.mustcontain("Changed; the records give 3")


def test_ratio_comes_from_the_sums_of_its_parts(county):
    ratio = {
        "title": "筛查率",
        "unit": "%",
        "kind": "ratio",
        "organisation_id": county.ids["County"],
    }
    ratio |= {"numerator": "proposals", "denominator": "job_posts"}
    key = county.ok("County", "indicators", ratio)["indicator_id"]
    notice = county.send(indicators=[key])
    county.answer("East", proposals=1, job_posts=1)
    county.answer("West", proposals=0, job_posts=9)
    assert county.ok("County", notice)["totals"] == {"proposals": 1, "job_posts": 10, key: 10}


def test_answer_stops_counting_while_sent_back_and_after_withdrawal(county):
    notice = county.send(indicators=["job_posts"])
    east = county.pass_on("East")
    county.answer("Hill", job_posts=2)
    county.answer("West", job_posts=900)
    county.ok("County", f"{county.return_of('West')}/send-back", {"reason": "One zero too many"})
    assert county.figure("job_posts") == 2
    assert county.tasks("West") == ["Sent back: Half-year figures"]
    versions = county.answer("West", job_posts=90)["versions"]
    assert [version["sent_back_for"] for version in versions] == [None, "One zero too many"]
    assert county.figure("job_posts") == 92

    county.ok("County", f"{notice}/withdraw", {})
    assert county.figure("job_posts") is None
    assert set(county.states(east, "East").values()) == {"withdrawn"}
    assert county.tasks("River") == []
    assert county.refusal("River", f"{county.return_of('River')}/answer", {}) == "notice-withdrawn"


def test_table_rows_travel_up_and_excel_keeps_text_as_text(county):
    columns = [{"name": "Donor", "kind": "text"}, {"name": "金额（元）", "kind": "number"}]
    notice = county.send(title="捐赠情况", columns=columns, has_many_rows=True)
    county.pass_on("East")
    for name, body in (
        ("Hill", {"rows": [["=1+1", "0.1"], ["", ""], ["007", "0.2元"]]}),
        ("East", {}),
        ("West", {"has_no_rows": True}),
    ):
        county.ok(name, f"{county.return_of(name)}/answer", body)
    assert county.ok("County", notice)["column_totals"] == [None, 0.3]

    download = county.browser("County", "zh").get(f"/desk/{notice}/rows.xlsx")
    assert "捐赠情况（明细表）.xlsx" in unquote(download.headers["Content-Disposition"])
    rows = [["Hill", "=1+1", 0.1], ["Hill", "007", 0.2], ["合计", "", 0.3]]
    assert [row[:3] for row in rows_of(download.body)[1:4]] == rows


@pytest.mark.parametrize("has_many_rows", [False, True])
def test_county_sees_each_amount_beside_the_text_of_whoever_entered_it(county, has_many_rows):
    columns = [{"name": "Project", "kind": "text"}, {"name": "Amount", "kind": "number"}]
    notice = county.send(columns=columns, has_many_rows=has_many_rows)
    county.pass_on("East")
    entered = [["Hill", "Visits", 1200], ["River", "Grants", 300], ["East", "Fair", 50]]
    for name, *cells in entered:
        county.ok(name, f"{county.return_of(name)}/answer", {"rows": [cells]})

    xlsx = county.ok("County", f"{notice}/summary.xlsx")
    [east] = [row for row in rows_of(xlsx) if row[0] == "East"]
    assert 1550 in east
    assert "Fair" not in east
    listed = [row[:3] for row in rows_of(xlsx, sheet=1)[1:5]]
    assert sorted(listed) == sorted([*entered, ["Total", "", 1550]])
    county.browser("County").get(f"/desk/{notice}").mustcontain("Visits", "Grants", "Fair")


def test_new_town_is_asked_to_add_a_village_that_moved_in_after_both_answered(county):
    notice = county.send(indicators=["job_posts"], **YEAR)
    county.pass_on("East")
    county.answer("Hill", job_posts=30)
    county.answer("West", job_posts=5)
    county.place("Hill", "West")
    assert county.tasks("West") == ["An answer below has changed: Half-year figures"]

    county.answer("West", job_posts=5)
    assert county.figure("job_posts") == 35
    county.answer("East", job_posts=1)
    county.place("Lake", "West")
    assert county.ok("County", notice)["totals"]["job_posts"] == county.figure("job_posts") == 36
    assert county.tasks("West") == []


def test_moved_village_stays_in_the_total_that_its_old_town_has_sent(county):
    county.send(indicators=["job_posts"])
    county.pass_on("East")
    for name, number in (("Hill", 30), ("East", 1), ("West", 5)):
        county.answer(name, job_posts=number)
    county.place("Hill", "West")
    assert (county.figure("job_posts"), county.tasks("West")) == (36, [])


@pytest.mark.parametrize("key", ["job_posts", "womens_groups"])
@pytest.mark.parametrize(
    "steps",
    [
        "West move East West",
        "East move West East West",
        "East West move East West",
        "West merge East West",
        "East merge West East",
        "East West merge Lake West",
    ],
)
def test_report_counts_a_village_once_at_every_step_of_its_move_or_merger(county, key, steps):
    """Hill answers 30 for East, then moves to West or merges into West's Lake. A name answers."""
    county.send(indicators=[key], **YEAR)
    county.pass_on("East")
    county.pass_on("West")
    county.answer("Hill", **{key: 30})
    own, answered = {"East": 1, "West": 5, "Lake": 200}, set()
    for step in steps.split():
        if step == "move":
            county.place("Hill", "West")
        elif step == "merge":
            county.merge("Hill", "Lake")
        elif step == "Lake":  # for both villages; West's total follows when it is sent again
            county.answer("Lake", **{key: own["Lake"] + 30})
            assert county.figure(key) == 36
            answered.add(step)
            continue
        else:
            county.answer(step, **{key: own[step]})
            answered.add(step)
        assert county.figure(key) == 30 + sum(own[name] for name in answered), step


def test_moved_villages_correction_counts_for_its_new_town_until_it_is_sent_back(county):
    county.send(indicators=["job_posts"], **YEAR)
    county.pass_on("East")
    for name, number in (("Hill", 30), ("East", 1), ("West", 5)):
        county.answer(name, job_posts=number)
    county.place("Hill", "West")
    county.answer("Hill", job_posts=40)
    assert [county.figure("job_posts", name) for name in ("East", "West", "County")] == [1, 45, 46]

    county.ok("East", f"{county.return_of('Hill')}/send-back", {"reason": "Please check"})
    assert county.figure("job_posts") == 36  # the totals as the towns sent them


def test_english_page_states_the_unit_of_an_own_indicator(county):
    own = {"title": "美丽庭院", "unit": "户", "kind": "amount"}
    created = county.ok("County", "indicators", own | {"organisation_id": county.ids["County"]})
    notice = county.send(indicators=[created["indicator_id"]])
    assert "美丽庭院 (households)" in county.browser("County").get(f"/desk/{notice}")


def test_excel_summary_keeps_an_included_village_out_of_the_sum(county):
    columns = [{"name": "Contact", "kind": "text"}, {"name": "Rooms", "kind": "number"}]
    notice = county.send(to=["East", "Hill", "West"], columns=columns)
    county.ok("Hill", f"{county.return_of('Hill')}/answer", {"rows": [["Sun", 2]]})
    county.pass_on("East")
    county.ok("East", f"{county.return_of('East')}/answer", {"rows": [["Zheng", 1]]})
    rows = rows_of(county.ok("County", f"{notice}/summary.xlsx"))
    rooms = {row[0]: row[4] for row in rows[1:5]}
    assert rooms == {"East": 3, "Hill": "(2)", "West": "", "Total": 3}


def test_villages_are_never_asked_for_figures_about_help_seekers(county):
    """Otherwise a town could subtract the other parts from its total to find a village's."""
    only_villages = county.notice_body(indicators=["calls"], audience="village")
    assert county.refusal("County", "office-notices", only_villages) == "area-too-small"
    one_month = county.notice_body(indicators=["calls"], last="2026-01-31")
    assert county.refusal("County", "office-notices", one_month) == "period-too-short"

    notice = county.send(indicators=["calls", "job_posts"])
    east, hill = county.pass_on("East"), county.return_of("Hill")
    assert [row["key"] for row in county.ok("Hill", hill)["questions"]] == ["job_posts"]
    both = {"figures": {"calls": 2, "job_posts": 1}}
    assert county.call("Hill", f"{hill}/answer", both).status_code == 422
    county.answer("Hill", job_posts=1)
    assert county.ok("East", east)["totals"] == {"job_posts": 1}
    county.answer("East", calls=9, job_posts=0)
    assert county.ok("County", notice)["totals"] == {"calls": 9, "job_posts": 1}


@pytest.mark.parametrize("key", ["job_posts", "womens_groups"])
def test_villages_that_answered_before_merging_both_count_until_the_successor_corrects(county, key):
    notice = county.send(audience="village", indicators=[key])
    county.answer("Hill", **{key: 30})
    county.answer("River", **{key: 4})
    county.merge("River", "Hill")
    assert county.ok("County", notice)["totals"][key] == county.figure(key) == 34
    county.answer("Hill", **{key: 35})
    assert county.ok("County", notice)["totals"][key] == county.figure(key) == 35


def test_successor_inherits_an_unanswered_return_until_its_own_answer_covers_it(county):
    notice = county.send(audience="village", indicators=["job_posts"])
    county.merge("River", "Hill")
    assert len(county.tasks("Hill")) == 2
    county.answer("Hill", job_posts=34)
    assert (county.states(notice)["River"], county.tasks("Hill")) == ("ended", [])


def test_closed_village_keeps_its_answer_and_is_not_missing_without_one(county):
    notice = county.send(to=["Hill", "River"], indicators=["job_posts"])
    county.answer("Hill", job_posts=30)
    county.close("Hill")
    county.close("River")
    tally = county.ok("County", notice)
    assert (tally["missing"], tally["totals"]["job_posts"], county.figure("job_posts")) == (
        0,
        30,
        30,
    )
