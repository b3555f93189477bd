"""Mergers lose no figure and count none twice, on a notice and in the work report.

In a story, "Hill=10" answers or enters a value, "Hill>Lake" merges, "Hill<East" puts Hill under
East (which revokes its merger), "East!" passes the notice on, and "Lake" sends its prefilled form.
"""

import pytest

YEAR = {"first": "2026-01-01", "last": "2026-12-31"}
KEYS = ("job_posts", "screened", "womens_groups")
"""An amount, a running total and a stock."""
TOWN_MERGER = "East>West,Hill<West,River<West"


def play(county, step):
    for part in step.split(","):
        if ">" in part:
            county.merge(*part.split(">"))
        elif "<" in part:
            county.place(*part.split("<"))
        elif "!" in part:
            county.pass_on(part[:-1])
        elif "=" in part:
            name, value = part.split("=")
            county.answer(name, **dict.fromkeys(KEYS, value))
        else:
            questions = county.ok(part, county.return_of(part))["questions"]
            county.answer(part, **{row["key"]: row["suggested"] for row in questions})


def entry(county, name, key, number, **values):
    body = {"organisation_id": county.ids[name], "fact": key, "number": number, "paper": "Ledger"}
    meaning = "stock" if key == "womens_groups" else "running"
    return "County", "reported", body | {"day": "2026-09-28", "meaning": meaning} | values


@pytest.mark.parametrize(
    ("audience", "answers", "story"),
    [
        ("village", "Hill=10,River=20", "Hill>River River River Hill<East River"),
        ("village", "Hill=30", "Hill>River River"),
        ("village", "River=30", "Hill>River River"),
        ("village", "Hill=10,River=15,Lake=5", "Hill>River River>Lake Lake"),
        ("village", "Hill=10,River=15,Lake=5", "Hill>River River River>Lake Lake"),
        ("village", "Hill=10,River=20", "Hill>River River Hill<East River>Hill Hill"),
        ("town", "East!,Hill=10,River=15,East=5", "Hill>River East River East"),
        ("town", "East!,Hill=10,East=20", "Hill>East East"),
        ("town", "East!,West!,Hill=10,Lake=15,East=1,West=4", "Hill>Lake West Lake West East"),
        ("town", "East!,West!,Hill=10,Reed=15,East=1,West=4", "Hill>Lake Lake>Reed Reed West"),
        ("town", "East!,Hill=10,East=1,West=19", f"{TOWN_MERGER} West West"),
        ("town", "East!,Hill=10,East=20", f"{TOWN_MERGER} West"),
        ("town", "East!,West!,Hill=10,Lake=15,East=1,West=4", f"{TOWN_MERGER} West"),
    ],
)
def test_mergers_and_prefilled_answers_change_no_total(county, audience, answers, story):
    notice = county.send(audience=audience, indicators=KEYS, **YEAR)
    play(county, answers)
    for step in story.split():
        play(county, step)
        assert county.ok("County", notice)["totals"] == dict.fromkeys(KEYS, 30), step
        assert [county.figure(key) for key in KEYS] == [30] * 3, step


def test_town_keeps_its_own_part_when_a_merger_gives_it_villages_to_collect(county):
    county.send(indicators=KEYS, **YEAR)
    play(county, f"East!,Hill=10,West=20,{TOWN_MERGER},West")
    assert county.figure("job_posts") == 30


def test_last_years_return_keeps_its_total_and_each_village_its_figure(county):
    notice = county.send(audience="village", indicators=KEYS, **YEAR)
    play(county, "Hill=10,Lake=20")
    county.context.clock.advance(days=100)
    county.merge(
        "Hill", "Lake", former_parents=[{"parent_id": county.ids["East"], "last_year": 2026}]
    )
    play(county, "Lake")
    assert county.ok("County", notice)["totals"] == dict.fromkeys(KEYS, 30)
    assert [county.figure(key, name) for key in KEYS for name in ("East", "West")] == [10, 20] * 3


@pytest.mark.parametrize(("own", "merged", "total"), [(2, 10, 12), (20, None, 23), (2, None, 5)])
def test_merged_villages_records_count_unless_its_answer_replaces_them(county, own, merged, total):
    county.record_gifts("Hill", 3)
    county.record_gifts("River", 2)
    county.send(audience="village", indicators=["consoled"])
    county.answer("River", consoled=own)
    county.answer("Hill", consoled=merged or 999)
    if not merged:
        county.ok("County", f"{county.return_of('Hill')}/send-back", {"reason": "Too many"})
    for step in ("Hill>River", "River", "River"):
        play(county, step)
        assert county.figure("consoled") == total


@pytest.mark.parametrize("has_many_rows", [False, True])
def test_form_names_what_it_includes_and_is_refused_if_opened_before_the_merger(
    county, has_many_rows
):
    rate = {"title": "Rate", "unit": "%", "kind": "ratio", "organisation_id": county.ids["County"]}
    rate |= {"numerator": "proposals", "denominator": "job_posts"}
    key = county.ok("County", "indicators", rate)["indicator_id"]
    columns = [{"name": "Project", "kind": "text"}, {"name": "Amount", "kind": "number"}]
    notice = county.send(
        audience="village", indicators=[key], columns=columns, has_many_rows=has_many_rows
    )
    for name, number in (("Hill", 10), ("River", 20)):
        body = {"figures": {"proposals": 3, "job_posts": number}, "rows": [[name, number]]}
        county.ok(name, f"{county.return_of(name)}/answer", body)
    browser, url = county.browser("River"), f"/desk/{county.return_of('River')}?correct=1"

    def send(page, **options):
        return next(form for form in page.forms.values() if "basis" in form.fields).submit(
            **options
        )

    stale = browser.get(url)
    county.merge("Hill", "River")
    refused = send(stale, status=409)
    refused.mustcontain("Include 10 from Hill.", no="The table includes")
    page = browser.get(url)
    page.mustcontain("Includes 10 from Hill.", "The table includes what Hill sent.")
    send(page, status=303)
    tally = county.ok("County", notice)
    assert (tally["totals"][key], tally["column_totals"]) == (20, [None, 30])


@pytest.mark.parametrize(
    ("totals", "story"),
    [
        ("", "Hill=10 River=20 | Hill>River River=30 Hill<East River=20"),
        ("", "Hill=10 River=15 Lake=5 | Hill>River River=25 River>Lake Lake=30"),
        ("East", "Hill=10 East=30 | Hill>East"),
        ("East", "Hill=10 East=30 | Hill>Lake Lake=10 East=20"),
        ("West", "Hill=10 West=20 | Hill>Lake Lake=12 West=30 Hill<East"),
        ("East", f"Hill=10 East=30 | {TOWN_MERGER}"),
        ("East West", f"Hill=10 East=25 West=5 | {TOWN_MERGER} West=30"),
    ],
)
def test_typed_running_totals_and_stocks_follow_the_same_rule(county, totals, story):
    before, after = (part.split() for part in story.split("|"))
    for index, step in enumerate([*before, *after]):
        name, _, value = step.partition("=")
        for key in KEYS[1:] if value else ():
            county.ok(*entry(county, name, key, int(value), is_total=name in totals))
        if not value:
            play(county, step)
        if index >= len(before):
            assert [county.figure(key) for key in KEYS[1:]] == [30, 30], step


def test_successors_running_total_cannot_drop_the_merged_village_unnoticed(county):
    county.ok(*entry(county, "Hill", "screened", 10, day="2026-06-30"))
    county.merge(
        "Hill", "River", former_parents=[{"parent_id": county.ids["East"], "last_year": 2025}]
    )
    county.browser("River").get("/desk/reported/new").mustcontain("Hill into River")
    county.ok(*entry(county, "River", "screened", 20, day="2026-06-30"))
    assert county.refusal(*entry(county, "River", "screened", 25)) == "merged-total-falls"
    county.ok(*entry(county, "River", "screened", 35))
    assert [county.figure("screened", half=half) for half in (1, 2, None)] == [30, 5, 35]


def test_old_town_answers_for_a_village_that_merged_after_the_year_asked_about(county):
    county.record_gifts("Hill", 3)
    county.record_gifts("River", 2)
    notice = county.send(indicators=["consoled"], **YEAR)
    county.pass_on("East")
    county.context.clock.advance(days=100)
    county.merge(
        "Hill", "River", former_parents=[{"parent_id": county.ids["East"], "last_year": 2026}]
    )
    page = county.browser("River").get(f"/desk/{county.return_of('River')}")
    page.mustcontain("The figures of Hill are counted separately")
    play(county, "River,East")
    assert county.ok("County", notice)["totals"]["consoled"] == county.figure("consoled") == 5


def test_records_of_a_village_that_never_answered_pass_between_the_towns_totals(county):
    county.record_gifts("Hill", 3)
    notice = county.send(indicators=["consoled"], **YEAR)
    county.pass_on("East")
    county.answer("East", consoled=10)
    county.answer("West", consoled=20)
    for step in ("Hill>Lake", "West", "East"):
        play(county, step)
        assert [county.figure("consoled", name) for name in ("East", "West")] == [7, 23], step
    assert county.ok("County", notice)["totals"]["consoled"] == 30
