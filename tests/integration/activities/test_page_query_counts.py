"""With 10,000 sign-ups, pages still use indexes and read few documents."""

from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from services.activities.core.sign_ups.store.count_cache import CountCache
from services.activities.core.sign_ups.store.roster_query import RosterQuery
from services.activities.store import Store
from shared.ids import id_from
from shared.storage import cache_version
from shared.storage.mongo import Document, without_snapshots
from tests.integration.activities.browsers import browser_for, organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS
from tests.integration.activities.scenario import ShiftScenario
from tests.support.database_commands import start_profiling

pytestmark = pytest.mark.slow

_MANY = 10_000
_MAX_DOCUMENTS = 60
_MAX_COMMANDS = 16
PAGES = (
    "/",
    "/activities",
    "/calendar",
    "/activities/{activity}",
    "/my/shifts",
    "/my/shifts?past=1",
    "/my/shifts/{sign_up}",
    "/my/shifts/calendar",
    "/c",
    "{code}",
)
ORGANISER_PAGES = (
    "/organise",
    "/organise/{activity}",
    "/organise/{activity}/close",
    "/organise/{activity}/summary",
    "/organise/{activity}/archive",
    "/onsite/{shift}",
    "/onsite/{shift}/now",
    "/onsite/{shift}/screen",
    "/onsite/{shift}/list",
    "/onsite/{shift}?q=n77",
    "/office/rosters?show=1&activity_id={activity}",
    "/office/rosters?show=1&activity_id={activity}&shift_id={shift}",
)
_MAX_KEYS = 150
_SCHEDULE_DATA = (".activities", ".places", ".sign_ups", ".people", ".organisations", ".teams")
_READS = ("query", "getmore", "command")


@pytest.fixture
def crowd(service: ActivitiesService) -> ShiftScenario:
    """An activity with three real sign-ups and 10,000 copies, half of them waitlisted."""
    scenario = ShiftScenario(service)
    row = scenario.row(0)
    del row["_id"]
    copies = []
    for number in range(_MANY):
        volunteer_id = id_from("crowd", str(number))
        own_ids = {"_id": id_from(scenario.shift_id, volunteer_id), "volunteer_id": volunteer_id}
        state = {"status": "waitlisted", "queue": number + 1} if number % 2 else {}
        copies.append({**row, **own_ids, **state, "name_key": f"n{number}", "outbox": []})
    service.store.sign_ups.rows.insert_many(copies, ordered=False)
    return scenario


@pytest.fixture
def take_reads(service: ActivitiesService) -> Iterator[Any]:
    """A function that returns and clears the reads in MongoDB's profiler."""
    database = service.store.database
    start_profiling(database)

    def take() -> list[Document]:
        database.command("profile", 0)
        operations = list(
            without_snapshots(database)["system.profile"].find({"op": {"$in": list(_READS)}})
        )
        database.drop_collection("system.profile")
        start_profiling(database)
        own = f"{database.name}.system.profile"
        return [
            operation
            for operation in operations
            if operation["ns"] != own and "profile" not in operation["command"]
        ]

    yield take
    database.command("profile", 0)
    database.drop_collection("system.profile")


def test_a_crowded_shift_is_read_sparingly(
    crowd: ShiftScenario, take_reads: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The checks share one crowd, as storing and deleting it takes far longer than they do."""
    check_volunteer_pages(crowd, take_reads)
    check_waitlist_is_counted_only_up_to_1000(crowd, take_reads)
    check_large_counts_are_cached_briefly(crowd, take_reads)
    check_organiser_pages(crowd, take_reads, monkeypatch)


def check_volunteer_pages(crowd: ShiftScenario, take_reads: Any) -> None:
    code = crowd.code()["url"].removeprefix("http://kindhours.test")
    browser = browser_for(crowd.service, crowd.people[0])
    for path in PAGES:
        url = path.format(activity=crowd.activity_id, sign_up=crowd.sign_up_ids[0], code=code)
        take_reads()
        browser.get(url)
        done = take_reads()
        assert 0 < len(done) <= _MAX_COMMANDS, (path, [operation["command"] for operation in done])
        for operation in done:
            small = operation["ns"].rpartition(".")[2] in ("organisations", "activities", "places")
            assert small or "COLLSCAN" not in operation.get("planSummary", ""), (
                path,
                operation["command"],
            )
        assert sum(operation.get("docsExamined", 0) for operation in done) <= _MAX_DOCUMENTS, path


def check_organiser_pages(
    crowd: ShiftScenario, take_reads: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The first request fills the count cache, and the second is measured."""
    # These caches expire by the real clock, which would add reads on a slow machine.
    monkeypatch.setattr(
        CountCache, "_clock", property(lambda _: crowd.service.clock), raising=False
    )
    monkeypatch.setattr("shared.web.format_guard.CHECK_SECONDS", 3600)
    browser = organiser_browser(crowd.service)
    for path in ORGANISER_PAGES:
        url = path.format(activity=crowd.activity_id, shift=crowd.shift_id)
        browser.get(url)
        take_reads()
        browser.get(url)
        done = take_reads()
        assert 0 < len(done) <= _MAX_COMMANDS, (path, [operation["command"] for operation in done])
        if "q=" not in url:
            assert sum(operation.get("docsExamined", 0) for operation in done) <= _MAX_KEYS, path
            assert sum(operation.get("keysExamined", 0) for operation in done) <= _MAX_KEYS, path


def test_schedule_of_300_shifts_needs_no_more_reads_than_one(
    service: ActivitiesService, take_reads: Any
) -> None:
    """A long result takes one more round trip, which the profiler lists as "getmore"."""
    scenario, browser = ShiftScenario(service), organiser_browser(service)
    activity = service.store.activities.require(scenario.activity_id)
    [shift] = activity["shifts"]
    query = f"?date={shift['start'].astimezone(service.context.zone).date()}"
    paths = ["", "/day", "/month", "/sheet"]

    def count_reads() -> list[int]:
        cache_version.renew(service.store.database)  # both counts begin with an empty cache
        counts = []
        for path in paths:
            take_reads()
            browser.get(f"/office/schedule{path}{query}&shift={scenario.shift_id}")
            reads = [read for read in take_reads() if read["ns"].endswith(_SCHEDULE_DATA)]
            counts.append(len([read for read in reads if read["op"] != "getmore"]))
        return counts

    few = count_reads()
    for number in range(299):
        key, town = id_from("shift", str(number)), id_from("town", str(number % 20))
        path = f"{PATHS[COUNTY]}{town}/"
        if number < 20:
            service.put_organisation(town, path=path)
        host = {"organisation_id": town, "organisation_path": path, "person_in_charge_id": key}
        service.store.activities.insert(
            {**activity, **host, "_id": key, "shifts": [{**shift, "shift_id": key}]}
        )
    assert count_reads() == few
    assert len(browser.get(f"/office/schedule/day{query}").html.select(".shift")) == 300


def check_waitlist_is_counted_only_up_to_1000(crowd: ShiftScenario, take_reads: Any) -> None:
    last = id_from("crowd", str(_MANY - 1))
    take_reads()
    page = browser_for(crowd.service, last).get("/my/shifts")
    assert "1000 位以后" in page.text
    assert sum(operation.get("docsExamined", 0) for operation in take_reads()) <= 1100


def check_large_counts_are_cached_briefly(crowd: ShiftScenario, take_reads: Any) -> None:
    """Sign-ups are counted once per cache period, however many requests arrive."""
    moment = datetime(2026, 11, 22, tzinfo=UTC)
    store = Store(crowd.service.store.database, lambda: moment)
    by_activity = RosterQuery(activity_id=crowd.activity_id)
    by_shift = RosterQuery(activity_id=crowd.activity_id, shift_id=crowd.shift_id)
    reads: list[tuple[int, Callable[[], Any]]] = [
        (2, lambda: store.on_site.counts(crowd.shift_id)),
        (2, lambda: store.rosters.count_by_status(by_activity)),
        (2, lambda: store.rosters.count_by_status(by_shift)),
        (
            10,
            lambda: store.organiser_queries.attendance_totals(
                crowd.activity_id, crowd.service.clock()
            ),
        ),
    ]
    for seconds, read in reads:
        first = read()
        take_reads()
        moment += timedelta(seconds=seconds, milliseconds=-1)
        assert read() == first
        assert take_reads() == []
        moment += timedelta(milliseconds=1)
        assert read() == first
        assert len(take_reads()) == 1


def test_small_counts_are_not_cached(service: ActivitiesService, take_reads: Any) -> None:
    scenario = ShiftScenario(service)
    for _ in range(2):
        take_reads()
        assert service.store.on_site.counts(scenario.shift_id)["expected"] == len(scenario.people)
        assert len(take_reads()) == 1


@pytest.mark.parametrize("tab", ["message", "archive"])
def test_copies_of_five_messages_need_no_more_reads_than_one(
    service: ActivitiesService, take_reads: Any, tab: str
) -> None:
    scenario, browser = ShiftScenario(service), organiser_browser(service)
    messages_path = f"/activities/{scenario.activity_id}/messages"
    counts = []
    for text in ("王芳带队", "李娟签到", "张敏拍照", "刘洋送水", "赵静收尾"):
        service.request("POST", messages_path, {"text": text}, by=service.organiser_headers())
        browser.get(f"/organise/{scenario.activity_id}/{tab}")
        take_reads()
        page = browser.get(f"/organise/{scenario.activity_id}/{tab}")
        reads = take_reads()
        counts.append(len([read for read in reads if read["ns"].endswith(_SCHEDULE_DATA)]))
    assert len(page.html.select("#sent [data-copy]")) == 5
    assert counts == [counts[0]] * 5
