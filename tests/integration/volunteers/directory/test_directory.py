"""The directory's totals, filters, exports, saved searches and group messages.

The directory is the office's list of volunteers. ``county`` is the service with a history of hours.
``search`` runs as the coordinator, who sees the four accounts of her county, and keys its rows by
account name. A journal id is an attendance's id and a sequence number: "b-002" replaces "b-000".

``service`` and ``shared_service`` run the volunteers service (see conftest.py). Its accounts
include "root" (administrator of the whole city 试点市), "administrator" (of the county 东区),
"coordinator" (of the county 东区), "organiser" (of the town 东一镇), "volunteer" (王小芳, in the
town 东一镇) and "stranger" (a volunteer in another county). The third argument of ``call`` is the
account that sends the request.
"""

import random
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import pytest

from services.volunteers.consumers import handlers
from services.volunteers.core.people.domain import search as search_domain
from services.volunteers.core.people.store import date_ranges
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import new_event
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from tests.contracts.examples import AT, EXAMPLES
from tests.integration.volunteers.access_matrix import Factory, erasure, recorded_death, to_merge
from tests.integration.volunteers.browsing import browser_as, field_errors, form_with
from tests.integration.volunteers.claimants import add_listed
from tests.integration.volunteers.conftest import ACCOUNTS
from tests.support.database_commands import count_examined
from tests.support.tables import read_table

HANDLER = "volunteers.replicate_service"
ROLES = {name: role for role, (name, *_) in ACCOUNTS.items()}
MESSAGE = {"title": "复训", "text": "请参加{title}"}


def event(service, role, kind, **data):
    data = {**EXAMPLES[kind], "volunteer_id": service.person(role)["_id"], **data}
    return new_event(CONTRACTS[kind], "s", data, event_id=new_id(), at=AT, request_id="r")


def credit(service, role, journal_id, utc_hour, minutes):
    """Build the event that credits or corrects an attendance that began at ``utc_hour``."""
    kind = "hours.hours_credited" if journal_id.endswith("000") else "hours.hours_corrected"
    data = {"journal_id": journal_id, "attendance_id": journal_id[:-4], "minutes": minutes}
    return event(service, role, kind, check_in_at=f"{utc_hour}:00:00.000+00:00", **data)


def imported(service, role, journal_id, day, minutes):
    """Build the event that imports earlier hours, or reverses them if ``minutes`` is 0."""
    kind = "hours.earlier_hours_credited" if minutes else "hours.earlier_hours_reversed"
    entry = {"journal_id": journal_id, "date": day, "title": None, "minutes": minutes}
    return event(service, role, kind, entries=[entry])


def deliver(service, *events):
    outcomes = process_events(HANDLER, handlers(service.context)[HANDLER], list(events))
    assert outcomes == [Done()] * len(events)


def search(service, query):
    """Return the rows by role, fetched one per page to exercise the cursor and the count."""
    rows, cursor = [], ""
    while True:
        page = service.call("GET", f"/volunteers?limit=1&{query}{cursor}", "coordinator").json
        rows += page["items"]
        if not page["next_cursor"]:
            assert page["total"] == len(rows)
            return {ROLES[row["name"].removeprefix("欧阳")]: row for row in rows}
        cursor = f"&cursor={page['next_cursor']}"


def edit(service, role, by="root", **fields):
    """Edit the profile of the account ``role`` as the account ``by``."""
    return service.call("PATCH", f"/volunteers/{service.person(role)['_id']}", by, json=fields)


@pytest.fixture(scope="module")
def county(shared_service):
    """A history up to 21 November 2026, delivered twice, shuffled and by concurrent workers."""
    service = shared_service
    course = {"qualification": "急救", "void": False, "revision": 1}
    events = [
        credit(service, "volunteer", "a-000", "2026-09-30T16", 120),  # 1 October locally
        credit(service, "volunteer", "b-000", "2026-11-02T01", 200),
        credit(service, "volunteer", "b-002", "2026-10-31T01", 30),  # corrected
        credit(service, "volunteer", "c-000", "2026-11-10T01", 60),
        credit(service, "volunteer", "c-001", "2026-11-10T01", 0),  # reversed
        credit(service, "coordinator", "d-000", "2026-05-20T01", 90),
        credit(service, "organiser", "d-002", "2026-05-20T01", 90),  # moved by a merge
        credit(service, "stranger", "e-000", "2026-10-10T01", 60),
        imported(service, "organiser", "f-000", "2025", 600),
        imported(service, "organiser", "g-000", None, 60),
        imported(service, "organiser", "h-000", "2026-10", 60),
        imported(service, "organiser", "h-001", "2026-10", 0),
        event(
            service,
            "volunteer",
            "activities.course_passed",
            pass_id="p",
            until="2026-11-21",
            **course,
        ),
        event(service, "organiser", "activities.course_passed", pass_id="q", until=None, **course),
        event(service, "organiser", "hours.training_revoked", training_id="q"),
        event(service, "volunteer", "hours.training_revoked", training_id="p"),
        event(service, "volunteer", "hours.training_reinstated", training_id="p"),
    ] * 2
    random.Random(1).shuffle(events)
    with ThreadPoolExecutor(3) as pool:
        list(pool.map(lambda item: deliver(service, item), events))
    expired = {
        "qualifications": ["急救"],
        "qualification_expiry": [{"name": "急救", "until": "2026-11-20"}],
    }
    edit(
        service,
        "volunteer",
        skills=["Sign language", "=1+1"],
        availability=["sat_morning"],
        **expired,
    )
    edit(service, "organiser", skills=["sign painting"], availability=["sat_evening"], **expired)
    edit(service, "coordinator", qualifications=["急救", "$name"])
    for role, fields in {
        "volunteer": {"birth_date": "2008-11-21"},
        "organiser": {"birth_date": "2008-11-22"},
        "administrator": {"created_at": AT - timedelta(days=400)},
    }.items():
        service.store.people.change_silently(service.person(role), fields)
    return service


@pytest.mark.parametrize("sort", search_domain.SORTS)
@pytest.mark.parametrize("max_ids", [0, 10])
def test_date_range_covering_all_of_this_years_service_gives_the_same_rows_as_the_year(
    county, monkeypatch, sort, max_ids
):
    monkeypatch.setattr(date_ranges, "_MAX_IDS_IN_QUERY", max_ids)
    for query in (
        "status=active",
        "served=true",
        "served=false",
        "max_hours=2",
        "min_hours=2&skill=sign",
    ):
        year = search(county, f"{query}&sort={sort}&period=this_year")
        dates = search(county, f"{query}&sort={sort}&period_from=2026-05-20&period_to=2026-10-31")
        assert year
        assert list(dates.items()) == list(year.items()), query


def test_totals_follow_the_ledger(county):
    rows = search(county, "period=this_year")
    assert {
        role: (row["minutes"], row["period_minutes"], row["last_service"])
        for role, row in rows.items()
    } == {
        "volunteer": (150, 150, "2026-10-31"),
        "organiser": (750, 90, "2026-05-20"),
        "coordinator": (0, 0, None),
        "administrator": (0, 0, None),
    }


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("period=last_month&served=true", "volunteer"),
        ("period=this_month&served=true", ""),
        ("period=this_year&served=false", "administrator coordinator"),
        ("period=last_year&min_hours=10", "organiser"),
        ("period_from=2025-01-02&period_to=2026-05-19&served=true", ""),
        (
            "period_from=2026-05-20&period_to=2026-10-01&min_hours=1.5&max_hours=2",
            "organiser volunteer",
        ),
        ("min_hours=两个半小时&max_hours=150分钟", "volunteer"),
        ("period_from=2025-01-01&period_to=2026-01-01&min_hours=10", "organiser"),
        ("period_from=2024-06-01&period_to=2025-12-30&served=true", ""),
        ("inactive_months=6", "administrator organiser"),
        ("inactive_months=7", "administrator"),
        ("last_service_from=2026-05-20&last_service_before=2026-10-31", "organiser"),
        ("qualification=急救", "coordinator volunteer"),
        ("qualification=急救&validity=expired", "organiser"),
        ("validity=expiring", "volunteer"),
        ("qualification=$name", "coordinator"),
        ("skill=SIGN", "organiser volunteer"),
        ("skill=sign，language", "volunteer"),
        ("skill=.*", ""),
        ("skill=急救", "coordinator volunteer"),  # attested, and earned; the organiser's expired
        ("q=急救", "coordinator volunteer"),
        ("q=sign lang", "volunteer"),
        ("q=ang", ""),  # pinyin, not the middle of "language"
        ("available=sat", "organiser volunteer"),
        ("available=sat_morning", "volunteer"),
        ("min_age=18&max_age=18", "volunteer"),
        ("max_age=17", "organiser"),
    ],
)
def test_each_filter_selects_the_matching_volunteers(county, query, expected):
    assert sorted(search(county, query)) == expected.split()


@pytest.mark.parametrize(
    ("descending", "ascending", "first_two"),
    [
        ("most_hours", "fewest_hours", ["organiser", "volunteer"]),
        (
            "most_hours&period=this_year",
            "fewest_hours&period=this_year",
            ["volunteer", "organiser"],
        ),
        ("recent_service", "oldest_service", ["volunteer", "organiser"]),
    ],
)
def test_sorted_pages_include_volunteers_who_never_served(county, descending, ascending, first_two):
    order = list(search(county, f"sort={descending}"))
    assert (order[:2], len(order)) == (first_two, 4)
    assert list(search(county, f"sort={ascending}")) == order[::-1]


@pytest.mark.parametrize("sort", ["most_hours", "fewest_hours", "recent_service", "oldest_service"])
def test_sorted_pages_of_a_name_search_include_those_who_never_served(county, sort):
    everyone = search(county, f"sort={sort}")
    for role in everyone:
        edit(county, role, name=f"欧阳{ACCOUNTS[role][0]}")
    try:
        assert list(search(county, f"sort={sort}&q=欧阳")) == list(everyone)
    finally:
        for role in everyone:
            edit(county, role, name=ACCOUNTS[role][0])


@pytest.mark.parametrize(
    ("query", "field"),
    [
        ("min_age=60&max_age=50", "max_age"),
        ("min_age=六十多", "min_age"),
        ("min_hours=-1", "min_hours"),
        ("period_from=2026-01-01", "period"),
        ("period_from=2026-01-01&period_to=9999-12-31", "period_to"),
    ],
)
def test_a_bad_filter_is_refused_and_never_dropped(county, query, field):
    response = county.call("POST", f"/volunteers/messages?{query}", "coordinator", json=MESSAGE)
    assert response.status_code == 422
    browser = browser_as(county, "coordinator")
    params = dict(pair.split("=") for pair in query.split("&"))
    assert list(field_errors(browser.get("/office/people", params, status=422))) == [field]
    browser.get("/office/people/message", params, status=422)
    assert county.events("office_messages") == []


def test_a_search_is_saved_and_exported(county):
    browser = browser_as(county, "coordinator")
    filters = {"period": "last_month", "min_hours": "两小时", "min_age": "１８岁", "q": "0004"}
    form = form_with(browser.get("/office/people", filters), "name")
    form["name"] = "骨干"
    page = form.submit().follow().click("骨干")
    assert "共1人" in page
    assert county.call("GET", "/volunteers/searches", "root").json["items"] == []
    results = page.forms["results"]
    results.action = "/office/people/export.xlsx"
    [row] = read_table("a.xlsx", results.submit().body).rows
    assert (row.cells["姓名"], row.cells["分钟 2026-10-01 – 2026-10-31"]) == ("王小芳", "150")
    assert "*" in row.cells["电话"]
    assert "导出了包含您的名单" in browser_as(county, "volunteer").get("/me/accesses")


def test_the_last_month_chip_narrows_the_current_search(county):
    browser = browser_as(county, "coordinator")
    assert "共1人" in browser.get("/office/people").click("上月参加服务")
    others = browser.get("/office/people", {"q": "0001"})
    assert "共1人" in others
    assert "没有找到" in others.click("上月参加服务")


def test_coordinator_finds_nobody_in_another_county(county):
    assert search(county, f"organisation_id={county.organisation_id('西区')}") == {}
    assert search(county, f"volunteer_ids={county.person('stranger')['_id']}") == {}
    assert (
        search(
            county,
            f"organisation_id={county.organisation_id('西区')}&period=last_month&served=true",
        )
        == {}
    )
    assert len(search(county, f"organisation_id={county.organisation_id('试点市')}")) == 4


def test_a_message_counts_who_cannot_read_it_and_offers_its_text(service):
    add_listed(service, "李桂英")
    by_email = add_listed(service, "王秀英")
    email = {"email": "wang@example.org", "wants_email": True}
    assert service.call("PATCH", f"/volunteers/{by_email}", "root", json=email).status_code == 200
    page = browser_as(service, "coordinator").get("/office/people/message")
    assert "接收人中有1人没有账号" in page
    draft = form_with(page, "title")
    draft["title"] = "通知"
    draft["text"] = '周六"开会"<b>'

    sent = draft.submit(status=303).follow()

    assert "其中1人没有账号" in sent
    assert sent.html.select_one("#sent [data-copy]")["data-copy"] == '通知\n周六"开会"<b>'
    [message] = service.call("GET", "/volunteers/messages", "coordinator").json["items"]
    assert message["unreachable"] == 1


def test_messages_respect_preferences_and_the_daily_limit(service, monkeypatch):
    page = browser_as(service, "coordinator").get("/office/people/message")
    draft = form_with(page, "title")
    draft["title"], draft["text"] = MESSAGE.values()
    form = form_with(browser_as(service, "volunteer").get("/me/availability"), "availability")
    form["accepts_messages"] = False
    form.submit(status=303)
    service.call("POST", f"/volunteers/{service.person('organiser')['_id']}/leave", "root", json={})
    page = draft.submit(status=409)
    assert "接收人数已变为2人" in page
    assert "消息已发给2人" in form_with(page, "title").submit().follow()

    def send(_=None):
        return service.call("POST", "/volunteers/messages", "coordinator", json=MESSAGE)

    with ThreadPoolExecutor(4) as pool:
        assert sorted(response.status_code for response in pool.map(send, range(4))) == [
            201,
            201,
            409,
            409,
        ]
    recipients = [item["data"]["volunteer_id"] for item in service.events("office_messages")]
    assert sorted(recipients) == sorted(
        [service.person("coordinator")["_id"], service.person("administrator")["_id"]] * 3
    )
    service.clock.now += timedelta(hours=15)  # local midnight
    assert send().json["skipped"] == {"opted_out": 1, "not_active": 1}
    monkeypatch.setattr(search_domain, "MAX_RECIPIENTS", 3)
    assert send().status_code == 409


def test_attested_qualifications_keep_their_expiry_until_removed(service):
    url = f"/office/people/{service.person('volunteer')['_id']}/qualifications"
    form = form_with(browser_as(service, "coordinator").get(url), "until")
    form["name"], form["until"] = "急救", "2027-01-31"
    page = form.submit().follow()
    held = edit(service, "volunteer", qualifications=["急救", "驾照"]).json["all_qualifications"]
    assert [entry["until"] for entry in held] == ["2027-01-31", None]
    form_with(page, "remove").submit(status=303)
    assert service.person("volunteer")["qualifications"] == ["驾照"]
    assert service.person("volunteer")["qualification_expiry"] == []
    expiry = [{"name": "急救", "until": "2030-01-01"}]
    assert edit(service, "volunteer", qualification_expiry=expiry).status_code == 422
    assert edit(service, "coordinator", "coordinator", qualification_expiry=[]).status_code == 403


def test_merged_and_deleted_records_are_neither_listed_nor_counted(service):
    factory = Factory(service)
    for prepare in (erasure, to_merge):
        path, request = prepare(factory)
        assert service.call("POST", path, "root", **request).status_code < 300
    recorded_death(factory)
    dates = "&period_from=2026-01-02&period_to=2026-02-03&served=false"
    for query, expected in (
        ("", 6),
        (dates, 6),
        ("&status=left", 1),
        ("&period=this_year&served=false", 6),
    ):
        for limit in (1, 50):
            page = service.call("GET", f"/volunteers?limit={limit}{query}", "coordinator").json
            assert page["total"] == expected
    body = service.call("POST", "/volunteers/messages", "coordinator", json=MESSAGE).json
    assert (body["recipients"], body["skipped"]) == (5, {"not_active": 1})


def test_a_credit_examines_as_much_after_ten_years_of_credits_as_after_one(service):
    def measure(role, years):
        hours = [f"{year}-{month:02}-05T01" for year in years for month in range(1, 11)]
        deliver(service, *(credit(service, role, f"{role}{at}-000", at, 60) for at in hours))
        latest = credit(service, role, f"{role}-000", "2026-11-10T01", 30)
        return count_examined(service.store.database, lambda: deliver(service, latest))

    after_one_year = measure("organiser", [2026])
    after_ten_years = measure("volunteer", range(2017, 2027))
    assert after_ten_years.documents == after_one_year.documents
    assert after_ten_years.keys <= after_one_year.keys + 1  # a scan may read a key past its range
    assert service.person("volunteer")["service"]["minutes"] == 6_030
