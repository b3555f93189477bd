"""Statistics of help requests: live for their desk, frozen by county for everyone else.

A desk is an organisation's team for confidential cases. In ``office``, ``town`` and
``county`` are desk members, and ``outsider`` is the city's administrator.
``receive(member, count, category)`` records telephone requests, by default answered at
once. ``sentence(user)`` returns the work report's sentence about them: "求助4件，部分数字不公开" is
"4 requests; some figures are withheld". The clock starts in May 2026, and JULY is the first
moment of the second half-year.
"""

import io
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest
from python_calamine import CalamineWorkbook

from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from services.registers.store.migrations import count_mediations
from services.registers.workspace.case_catalogue.cases import enforce_retention
from shared.cases import CaseRepository
from tests.integration.registers.desks import (
    CITY,
    COUNTY,
    KEYS,
    OTHER_TOWN,
    TOWN,
    VILLAGE,
    add_member,
    add_organisations,
    add_person,
)
from tests.support.contexts import make_context

TABLE, REPORT = "/api/v1/figures/cases", "/api/v1/reports/2026"
MAY, JULY = datetime(2026, 5, 4, 2, tzinfo=UTC), datetime(2026, 6, 30, 16, tzinfo=UTC)
NEXT_YEAR = datetime(2027, 1, 2, tzinfo=UTC)


@pytest.fixture
def office(store, app, clock, bearer, visitor, check_openapi):
    clock.now, database = MAY, store.database
    add_organisations(database)
    context = make_context(Store(database, KEYS), clock, RegistersSettings())
    cases = CaseRepository(HELP_REQUESTS, context)

    def credentials(user):
        return user.volunteer_id, [(grant.role, grant.organisation_path) for grant in user.grants]

    def call(user, url, body=None, **query):
        return app.test_client().open(
            url,
            method="GET" if body is None else "POST",
            json=body,
            query_string=query,
            headers=bearer(*credentials(user)),
        )

    def receive(member, count=1, category="divorce", answered=True, **values):
        for _ in range(count):
            case = cases.create({"channel": "phone", "category": category, **values}, by=member)
            if answered:
                cases.apply(case["_id"], "answer_now", by=member)

    def sentence(user, **query):
        sentences = call(user, REPORT, **query).json["sentences"]
        return next((row for row in sentences if row["name"] == "help"), {"text": ""})

    return SimpleNamespace(
        context=context,
        call=call,
        receive=receive,
        sentence=sentence,
        browser=lambda user: visitor(app, *credentials(user), language="en"),
        town=add_member(database, "town desk", TOWN),
        county=add_member(database, "county desk", COUNTY),
        outsider=add_person(database, "administrator", CITY, "administrator"),
    )


def counts(rows):
    return {row["name"]: row["count"] for row in rows}


def test_outsiders_get_the_same_responses_whether_cases_exist_or_not(office, store, clock):
    director = add_person(store.database, "director", TOWN, "coordinator")

    def all_responses(organisations):
        results = []
        for user in (office.outsider, director):
            for key in organisations:
                responses = [office.call(user, REPORT, organisation_id=key)]
                for scope in ("desk", "area"):
                    query = {"organisation_id": key, "year": 2026, "half": 1, "scope": scope}
                    responses.append(office.call(user, TABLE, **query))
                    assert responses[-1].status_code == 403
                figure = {"what": "reported", "kind": "calls", "take": "sum:people"}
                figure |= {"organisation_id": key, "first": "2026-01-01"}
                responses += [
                    office.call(user, "/api/v1/figures", **figure, last=last)
                    for last in ("2026-05-03", "2026-05-04", "2026-06-30")
                ]
                results += [
                    row.json if row.status_code == 200 else row.json["type"] for row in responses
                ]
        return results

    local, areas = all_responses((TOWN, VILLAGE)), all_responses((CITY, COUNTY))
    office.receive(office.town, 6)
    assert (all_responses((TOWN, VILLAGE)), all_responses((CITY, COUNTY))) == (local, areas)
    clock.now = JULY
    assert all_responses((TOWN, VILLAGE)) == local


def test_a_desk_counts_live_without_the_cases_that_exclude_the_caller(office, store):
    accused = add_member(store.database, "accused", TOWN)
    office.receive(office.town, 3)
    office.receive(
        office.town, answered=False, excluded_people=[{"person_id": accused.volunteer_id}]
    )
    assert office.sentence(office.town)["text"] == "求助4件，部分数字不公开。"
    assert office.sentence(accused)["text"] == "求助3件，部分数字不公开。"
    assert counts(office.call(accused, TABLE).json["categories"]) == {"divorce": 3}
    browser = office.browser(office.town)
    url = office.sentence(office.town)["figures"][0]["lines"].replace("/api/v1", "/desk")
    assert "which are not listed: 4" in browser.get(url)
    workbook = browser.get("/desk/statistics").click("Excel").body
    rows = CalamineWorkbook.from_filelike(io.BytesIO(workbook)).get_sheet_by_index(0).to_python()
    # The count and the percentage, then the comparison with the previous year.
    assert ["Handled", 3, 75, 0, ""] in rows


def page_tables(page):
    return [
        [" ".join(row.stripped_strings) for row in table.select("tr")]
        for table in page.html.select("main .statistics table")
    ]


def test_the_page_groups_subjects_channels_and_outcomes_with_one_precision(office):
    assert "Nothing was recorded" in office.browser(office.town).get("/desk/statistics")
    office.receive(office.town, 2)
    office.receive(office.town, category="property", answered=False)
    page = office.browser(office.town).get("/desk/statistics")
    assert [column.text for column in page.html.select("#months svg text")] == ["3"]
    assert len(page.html.select("#months tbody tr")) == 12
    subjects, channels, outcomes = page_tables(page)
    assert sorted(row.split()[-1] for row in subjects[1:]) == ["100.0%", "33.3%", "66.7%"]
    assert channels == ["Channel Cases Share", "By phone 3 100.0%", "Total 3 100.0%"]
    assert outcomes == ["Outcome Cases Share", "Handled 2 66.7%"]


def test_the_page_hides_a_small_category_from_outsiders(office, clock):
    office.receive(office.town, 2)
    clock.now = NEXT_YEAR
    page = office.browser(office.outsider).get("/desk/statistics?year=2026")
    assert not page.html.select("#months"), "a month could single out one case"
    subjects, *_ = page_tables(page)
    assert subjects[1:] == ["Other 2 100.0%", "Total 2 100.0%"]


def test_a_submitted_report_shares_the_desks_total_and_no_later_case(office):
    """``value`` is the submitted total (2 cases + 10 from paper), and ``now`` today's figure."""
    office.receive(office.town, 2)
    manual_figure = {"organisation_id": TOWN, "fact": "calls", "number": 10, "day": "2026-03-31"}
    office.call(office.town, "/api/v1/reported", manual_figure | {"paper": "登记本"})
    assert "nothing counts twice" in office.browser(office.town).get("/desk/report/2026")
    office.call(office.town, f"{REPORT}/send", {})
    office.receive(office.town)
    for reader, now in ((office.town, 13), (office.outsider, 12)):
        figure = office.sentence(reader, organisation_id=TOWN)["figures"][0]
        assert (figure["value"], figure["now"]) == (12, now)


def test_county_totals_are_frozen_when_the_half_year_ends(office, clock):
    office.receive(office.town, 2)
    office.receive(office.county)
    assert office.sentence(office.county)["text"] == "求助1件，部分数字不公开。"
    clock.now = JULY
    enforce_retention(context=office.context)
    office.receive(office.town, received_on="2026-05-04")
    office.receive(office.county)
    table = office.call(office.outsider, TABLE, half=1).json
    assert (counts(table["totals"])["total"], table["categories"]) == (3, None)
    assert office.sentence(office.outsider)["text"] == "求助3件，部分数字不公开。"
    # The county's desk sees its own two calls live, and the town's two that were frozen.
    assert office.sentence(office.county)["text"] == "求助4件，部分数字不公开。"
    browser = office.browser(office.outsider)
    assert "only their desk" in browser.get("/desk/statistics")
    browser.get("/desk/statistics?format=xlsx", status=403)


@pytest.mark.parametrize(("calls", "shown"), [(1, None), (10, 20)])
def test_a_county_total_less_one_towns_report_does_not_give_the_others_call(
    office, store, clock, calls, shown
):
    store.database.organisations.update_one({"_id": OTHER_TOWN}, {"$set": {"level": "town"}})
    office.receive(office.town, 10)
    office.receive(add_member(store.database, "second town", OTHER_TOWN), calls)
    clock.now = JULY
    totals = counts(
        office.call(office.outsider, TABLE, half=1, organisation_id=COUNTY).json["totals"]
    )
    assert (totals["total"], totals["calls"]) == (10 + calls, shown)


def test_a_county_desk_does_not_get_the_single_call_of_a_town(office, clock):
    def calls():
        readings = office.call(office.county, "/api/v1/figures/indicators", year=2026).json["items"]
        return next(row["value"] for row in readings if row["key"] == "calls")

    office.receive(office.county, 2)
    office.receive(office.town)
    assert calls() == 2
    clock.now = JULY
    assert calls() is None
    assert counts(office.call(office.county, TABLE).json["totals"])["calls"] == 2


def test_a_single_call_is_in_no_form_of_a_report_and_in_no_frozen_total(office, clock):
    office.receive(office.town, 3, channel="visit")
    office.receive(office.town)
    office.call(office.town, f"{REPORT}/send", {})
    sentence = office.sentence(office.outsider, organisation_id=TOWN)
    stated = {row["name"]: (row["value"], row["is_withheld"]) for row in sentence["figures"]}
    assert stated == {"help.requests": (4, False)} | dict.fromkeys(
        ("help.visits", "help.calls", "help.handled"), (None, True)
    )
    file = office.call(office.outsider, REPORT, organisation_id=TOWN, format="xlsx").data
    rows = CalamineWorkbook.from_filelike(io.BytesIO(file)).get_sheet_by_index(1).to_python()
    assert [row[1] for row in rows if row[2] in ("件", "人次", "%") and row[1]] == [4]
    clock.now = NEXT_YEAR
    totals = counts(office.call(office.outsider, TABLE, year=2026).json["totals"])
    assert (totals["total"], totals["visits"], totals["calls"]) == (4, None, None)
    readings = office.call(office.outsider, "/api/v1/figures/indicators", year=2026).json["items"]
    assert {row["key"] for row in readings if row["is_suppressed"]} == {"visits", "calls"}


def test_a_report_that_an_earlier_release_submitted_is_read_by_todays_rule(office, store):
    office.receive(office.town, 6)
    office.call(office.town, f"{REPORT}/send", {})
    reports = store.reports._rows
    sent = reports.find_one()["sent"]
    [row] = [row for row in sent["sentences"]["zh"] if row["name"] == "help"]
    words = ("接到妇女求助", "6", "件，为", "1", "人提供法律援助。")
    names = (None, "help.requests", None, "help.legal_aid", None)
    row["pieces"] = [{"text": a, "figure": b} for a, b in zip(words, names, strict=True)]
    row["text"] = "".join(words)
    row["figures"][1:] = [row["figures"][0] | {"name": "help.legal_aid", "value": 1}]
    reports.update_one({}, {"$set": {"sent.sentences.zh": [row]}, "$unset": {"sent.paper": ""}})
    for reader in (office.town, office.outsider):
        sentence = office.sentence(reader, organisation_id=TOWN)
        assert sentence["text"] == "接到妇女求助6件，部分数字不公开。"
        assert [(row["value"], row["now"]) for row in sentence["figures"]] == [(6, 6), (None, None)]


def test_a_years_report_does_not_reveal_the_one_case_since_the_half_years(office, clock):
    clock.now = NEXT_YEAR

    def enter(number, day):
        body = {"organisation_id": TOWN, "fact": "legal_aid", "number": number, "day": day}
        office.call(office.town, "/api/v1/reported", body | {"paper": "登记本"})

    enter(6, "2026-03-31")
    enter(1, "2026-09-30")
    assert office.sentence(office.town)["text"] == "法律援助7人。"
    office.call(office.town, f"{REPORT}/send", {}, half=1)
    assert office.sentence(office.town, half=1)["text"] == "法律援助6人。"
    assert office.sentence(office.town)["text"] == ""


def test_a_city_adds_up_its_counties_merged_tables(office, store, clock):
    """Each county merges a category with fewer than five cases into "other" before the sum."""
    store.database.organisations.update_one({"_id": OTHER_TOWN}, {"$set": {"level": "county"}})
    office.receive(office.town, 5)
    office.receive(office.county, 3, "property")
    office.receive(add_member(store.database, "second county", OTHER_TOWN), 3, "property")
    clock.now = NEXT_YEAR
    table = office.call(office.outsider, TABLE, year=2026).json
    assert counts(table["categories"]) == {"divorce": 5, "other": 6}


@pytest.mark.parametrize(("cases", "shown_as"), [(4, "other"), (5, "divorce")])
def test_an_outsider_sees_a_category_only_from_five_cases(office, clock, cases, shown_as):
    office.receive(office.town, cases)
    clock.now = NEXT_YEAR
    table = office.call(office.outsider, TABLE, year=2026).json
    assert counts(table["categories"]) == {shown_as: cases}


def test_expired_advice_is_listed_and_still_counted(office, clock):
    """Advice given on the spot is locked after three years (June), and destroyed 35 days later."""
    office.receive(office.town)
    for month in (6, 8):
        clock.now = datetime(2029, month, 1, tzinfo=UTC)
        assert enforce_retention(context=office.context) == 1
    assert office.sentence(office.town)["text"] == "求助1件，部分数字不公开。"
    assert "求2026-0001" in office.browser(office.town).get("/desk/retention?stage=destroyed")
    others = office.browser(office.county).get("/desk/retention?stage=destroyed")
    others.mustcontain("No record has been destroyed.", no="求2026")


def test_mediations_are_reported_to_the_desk_alone_also_after_an_upgrade(office, store):
    cases = CaseRepository(HELP_REQUESTS, office.context)
    key = cases.create({"channel": "phone", "category": "divorce"}, by=office.town)["_id"]
    cases.apply(key, "accept", {"category": "divorce"}, by=office.town)
    cases.apply(key, "answer", {"outcome": "mediation", "text": "已调解"}, by=office.town)
    assert "调解" not in office.sentence(office.town)["text"]  # the Excel file has these sentences
    for _ in range(9):
        key = cases.create({"channel": "phone", "category": "divorce"}, by=office.town)["_id"]
        cases.apply(key, "accept", {"category": "divorce"}, by=office.town)
        cases.apply(key, "answer", {"outcome": "mediation", "text": "已调解"}, by=office.town)
    assert "调解纠纷10件" in office.sentence(office.town)["text"]
    assert office.sentence(office.outsider, organisation_id=TOWN)["text"] == ""
    earlier = {"$pull": {"_facts": {"indicator": "mediated"}}, "$unset": {"had_mediation": 1}}
    store.database["help_requests"].update_one({}, earlier)
    for _ in range(2):
        count_mediations(store.database, lambda *_: None)
    assert "调解纠纷10件" in office.sentence(office.town)["text"]


def stated(office, user, **query):
    return {row["name"]: row["value"] for row in office.sentence(user, **query)["figures"]}


def test_a_request_that_is_typed_in_july_is_frozen_with_the_second_half(office, store, clock):
    store.database.organisations.update_one({"_id": OTHER_TOWN}, {"$set": {"level": "town"}})
    office.receive(office.town, 2, answered=False)
    clock.now = JULY
    enforce_retention(context=office.context)
    office.receive(office.town, 10, received_on="2026-06-30")
    office.receive(add_member(store.database, "second town", OTHER_TOWN), 10)
    clock.now = NEXT_YEAR
    tables = [
        office.call(office.outsider, TABLE, year=2026, **half).json
        for half in ({"half": 1}, {"half": 2}, {})
    ]
    assert [counts(table["totals"])["total"] for table in tables] == [2, 20, 22]
    assert counts(tables[2]["categories"]) == {"divorce": 22}
    assert (counts(tables[2]["totals"])["calls"], counts(tables[2]["totals"])["handled"]) == (
        22,
        20,
    )


def test_a_request_that_is_typed_in_january_counts_in_its_year_without_details(office, clock):
    office.receive(office.town, 10)
    clock.now = NEXT_YEAR
    enforce_retention(context=office.context)
    office.receive(office.town, category="property", channel="visit", received_on="2026-12-30")
    table = office.call(office.outsider, TABLE, year=2026).json
    totals = counts(table["totals"])
    assert (totals["total"], totals["handled"], totals.get("visits")) == (11, 11, None)
    assert counts(table["categories"]) == {"divorce": 10, "other": 1}
    assert "after the year" in office.browser(office.outsider).get("/desk/statistics?year=2026")
    sections = office.call(office.outsider, REPORT).json["sections"]
    assert "接到妇女求助11件，均已办结" in str(sections)
    assert stated(office, office.outsider)["help.handled"] == 100
    clock.now = NEXT_YEAR.replace(month=7)
    assert (
        counts(office.call(office.outsider, TABLE, year=2027, half=1).json["totals"])["total"] == 0
    )


@pytest.mark.parametrize(("is_total", "shown"), [(False, None), (True, 20)])
def test_a_report_less_the_typed_figure_does_not_give_one_call(office, is_total, shown):
    office.receive(office.town)
    typed = {"organisation_id": TOWN, "fact": "calls", "number": 20, "day": "2026-12-31"}
    typed |= {"paper": "登记本", "meaning": "running", "is_total": is_total}
    for fact, number in (("calls", 20), ("visits", 0)):
        office.call(office.town, "/api/v1/reported", typed | {"fact": fact, "number": number})
    assert stated(office, office.town)["help.calls"] == shown
    office.call(office.town, f"{REPORT}/send", {})
    assert stated(office, office.outsider, organisation_id=TOWN)["help.calls"] == shown


def test_nor_does_a_report_that_an_earlier_release_submitted(office, store):
    typed = {"organisation_id": TOWN, "fact": "calls", "number": 20, "day": "2026-03-31"}
    office.call(office.town, "/api/v1/reported", typed | {"paper": "登记本"})
    office.call(office.town, f"{REPORT}/send", {})
    sent = store.database.reports.find_one()["sent"]
    [row] = [row for row in sent["sentences"]["zh"] if row["name"] == "help"]
    row["figures"] = [row["figures"][0] | {"value": 21, "from_cases": True}]
    change = {"$set": {"sent.sentences": {"zh": [row]}}, "$unset": {"sent.paper": ""}}
    store.database.reports.update_one({}, change)
    assert stated(office, office.outsider, organisation_id=TOWN) == {"help.calls": None}


def test_a_frozen_total_that_lumps_the_desks_gives_only_its_number_of_requests(
    office, store, clock
):
    office.receive(office.town, 11)
    clock.now = JULY
    enforce_retention(context=office.context)
    assert counts(office.call(office.outsider, TABLE, half=1).json["totals"])["calls"] == 11
    store.database.case_releases.update_many({}, {"$unset": {"totals.$[].desk_id": ""}})
    totals = counts(office.call(office.outsider, TABLE, half=1).json["totals"])
    assert (totals["total"], totals["calls"]) == (11, None)
    clock.now = NEXT_YEAR
    assert counts(office.call(office.outsider, TABLE, year=2026).json["totals"])["total"] == 11
