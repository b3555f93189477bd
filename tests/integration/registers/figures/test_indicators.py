"""A town defines indicators, and it and its village report values for them.

``fact`` is an entry's indicator. TOWN_CHAIR and VILLAGE_CHAIR are the coordinators' grants.
"""

from decimal import Decimal
from typing import Any

import pytest

from services.registers.core.figures.domain.figures import period_of
from services.registers.store.shape_migrations import complete_figures
from services.registers.workspace.case_catalogue.operations import count_cases
from tests.integration.registers.figures.offices import DECEMBER, JUNE, TOWN_CHAIR, town, village
from tests.integration.registers.office_records import USER_ID
from tests.integration.registers.work_reports.api_helpers import organisation_tree
from tests.support.contexts import make_context
from tests.support.migrations import run_migration
from tests.unit.registers.sample_events import TOWN, VILLAGE, VILLAGE_PATH

__all__ = ["organisation_tree", "town", "village"]


@pytest.fixture
def browser(app, visitor) -> Any:
    return visitor(app, USER_ID, TOWN_CHAIR)


@pytest.mark.usefixtures("check_openapi")
def test_released_programs_running_totals_are_not_added(town):
    town.enter("screened", 6000)
    assert town.enter("screened", 12257, DECEMBER)["meaning"] == "running"
    assert "两癌普查12257人次" in town.report()
    assert "两癌普查6257人次" in town.report("half=2")


def test_unstated_falling_value_is_added_and_flagged_until_one_click(town, browser):
    for number, day in ((100, "2026-03-31"), (200, JUNE), (150, DECEMBER)):
        entry_id = town.enter("screened", number, day)["reported_id"]
    assert town.read("screened")["value"] == 350
    assert "unclear_figure" in str(town.call("GET", "today/registers"))
    for url in ("/desk/reported", f"/desk/reported/{entry_id}", "/desk/report/2026"):
        page = browser.get(url)
        page.mustcontain("请确认“两癌普查”的口径")
    next(form for form in page.forms.values() if "应相加" in form.text).submit().follow()
    assert town.read("screened")["value"] == 450
    assert "unclear_figure" not in str(town.call("GET", "today/registers"))


def test_entries_of_earlier_releases_count_as_before_until_clarified(town, browser, store):
    for number, day in ((6000, JUNE), (12257, DECEMBER)):
        town.enter("screened", number, day)
    added = ("value", "unit", "meaning", "is_assumed", "is_total", "first", "is_reduced", "clarify")
    store.database.reported.update_many({}, {"$unset": dict.fromkeys(added, "")})
    store.database.lines.update_many({}, {"$unset": dict.fromkeys((*added, "at"), "")})
    run_migration(store.database, complete_figures)
    assert town.read("screened")["value"] == 18257
    count_cases(context=make_context(store))
    assert town.read("screened")["value"] == 18257
    forms = browser.get("/desk/reported").forms.values()
    next(form for form in forms if "是累计数" in form.text).submit().follow()
    assert town.read("screened")["value"] == 12257


def test_a_reported_number_keeps_its_decimals_and_a_whole_one_stays_an_integer(town):
    town.enter("loans", 12.5)
    town.enter("screened", 80)
    entries = town.call("GET", "reported")["items"]
    assert {(repr(entry["number"]), entry["value"]) for entry in entries} == {
        ("12.5", "12.5"),
        ("80", "80"),
    }


def test_form_reads_the_unit_and_queries_a_falling_running_total(town, browser):
    town.enter("loans", 200_000)
    form = browser.get(f"/desk/reported/new?fact=loans&organisation_id={TOWN}").forms[0]
    form["number"], form["day"], form["paper"] = "12.5万元", DECEMBER, "农商银行年报"
    form = form.submit(status=422).forms[0]
    form["includes"] = "no"
    queried = form.submit(status=422)
    queried.mustcontain("累计数不应减少")
    queried.forms[0]["is_reduced"] = True
    queried.forms[0].submit().follow().mustcontain("125,000元")
    assert town.read("loans")["value"] == 125_000


@pytest.mark.usefixtures("check_openapi")
def test_own_indicators_reach_the_report_with_zero_decimals_and_a_ratio_of_sums(
    town, village, browser
):
    signed, homes = town.define("挂牌家庭"), town.define("参评家庭", kind="stock")
    area, flats = town.define("美丽庭院面积", "亩"), town.define("危房改造")
    town.define("无人填报")
    rate = town.define("挂牌率", "%", "ratio", numerator=signed, denominator=homes)
    for office, numbers in ((town, (1, 10, 0.1, 0)), (village, (45, 90, 0.2, 0))):
        for key, number in zip((signed, homes, area, flats), numbers, strict=True):
            office.enter(key, number)
    sentence = "挂牌家庭46户，参评家庭100户，美丽庭院面积0.3亩，危房改造0户，挂牌率46%。"
    assert town.report().endswith(sentence)
    town.enter(rate, 5, status=422)
    town.enter(signed, 1.5, status=422)
    browser.get("/desk/indicators?year=2026").click("46%").mustcontain("挂牌家庭 45户")
    browser.get(f"/desk/indicators/{rate}").mustcontain("参评家庭")


def test_towns_total_replaces_its_villages_entries_returns_and_records(town, village, store, clock):
    gift = {"what": "gift", "kind": "adult", "path": VILLAGE_PATH, "ids": [], "fen": 0}
    gifts = {day: gift | {"_id": day, "day": day} for day in ("2026-02-01", "2026-08-01")}
    answer = {"path": VILLAGE_PATH, "period": period_of(2026, 1), "is_total": False, "at": clock()}

    def write(session):
        store.lines.put({}, gifts, session)
        store.indicators.put_values("answer", {"consoled": Decimal(30)}, **answer, session=session)

    store.transaction(write)
    assert town.read("consoled")["value"] == 32
    town.enter("consoled", 50, is_total=True, status=422)  # a total needs its start
    town.enter("consoled", 50, is_total=True, first="2026-01-01")
    assert (town.read("consoled")["value"], village.read("consoled")["value"]) == (51, 32)
    store.transaction(lambda session: store.indicators.withdraw_values("answer", session))
    assert village.read("consoled")["value"] == 2


def test_a_definition_keeps_its_meaning_and_its_name(town, village):
    key, own = town.define("挂牌家庭"), village.define("村级舞蹈队", "支")
    for office, name in ((village, "挂牌 家庭"), (town, "村级舞蹈队"), (town, "两癌普查")):
        office.define(name, status=409)
    town.enter(own, 1, status=422)  # only the village has it
    edit = {"title": "挂牌户", "unit": "户", "kind": "amount"}
    assert village.call("GET", f"indicators/{key}")["title"] == "挂牌家庭"
    village.call("PUT", f"indicators/{key}", 403, **edit)
    loop = {"kind": "ratio", "numerator": key, "denominator": "units"}
    town.call("PUT", f"indicators/{key}", 422, **edit | loop)
    village.enter(key, 3)
    town.call("PUT", f"indicators/{key}", 409, **edit | {"kind": "stock"})
    town.call("PUT", f"indicators/{key}", 409, **edit | {"unit": "人"})
    town.call("PUT", f"indicators/{key}", **edit)
    town.client.post(f"/api/v1/indicators/{key}/retire", json={}, headers=town.headers)
    village.enter(key, 1, status=422)
    assert "挂牌户3户" in town.report()


def test_town_learns_no_small_number_of_a_confidential_indicator(town, village):
    key, of_village = town.define("家暴告诫", confidential=True), f"&organisation_id={VILLAGE}"
    rate = town.define("告诫率", "%", "ratio", numerator=key, denominator="units")
    entry_id = village.enter(key, 2, "2026-05-04")["reported_id"]
    village.enter("units", 3)
    town.call("GET", f"reported/{entry_id}", 404)
    assert village.read(rate)["value"] == 66.67
    assert [town.read(name, of_village)["value"] for name in (key, rate)] == [None, None]
    may = f"figures?what=reported&kind={key}&first=2026-05-01&last=2026-05-31"
    for take in ("sum:value", "sum:people", "rows"):
        assert town.call("GET", f"{may}&take={take}")["value"] == 0
        town.call("GET", f"{may}&take={take}{of_village}", 403)
    town.enter(key, 0, "2026-05-03", 422, is_total=True, first="2026-01-01")
    for _ in ("before it is submitted", "and after"):
        report = town.report(of_village)
        assert "家暴告诫（不公开）户" in report
        assert "66.67" not in report
        village.client.post("/api/v1/reports/2026/send", headers=village.headers)


def test_a_retried_definition_is_created_once(town):
    town.headers |= {"Idempotency-Key": "define-once-0001"}
    assert town.define("挂牌家庭") == town.define("挂牌家庭")
