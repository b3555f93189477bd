"""Queries read only the documents they return, according to MongoDB's profiler.

``start_profiling`` starts the profiler, and ``profiled`` stops it and returns the
operations on one collection. A journal is a ledger entry.
``attendance(check_in, check_out, shift)`` builds an attendance event, by default of 148
creditable minutes on 3 May 2026; ``name`` determines its id. Two tests also cover ``Month``, the
period type of the monthly chart.
"""

from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any

import pytest

from services.hours.core.ledger.domain.stints import build_stint
from services.hours.core.ledger.views import Month, monthly_hours
from services.hours.core.rules.domain.values import Rules
from services.hours.oversight.deadlines.views import list_deadlines
from services.hours.reporting.statements.views import read_statement
from services.hours.reporting.statistics.views import public_figures
from shared.security.auth import Grant, Identity
from shared.storage.mongo import Document, without_snapshots
from tests.integration.hours.service import HoursService
from tests.support.database_commands import start_profiling
from tests.unit.hours.attendances import ORGANISATION, VOLUNTEER, ZONE, attendance

Read = Callable[[HoursService], object]


@pytest.fixture
def large_ledger(service: HoursService) -> HoursService:
    """300 days of one person among 300 journals of others."""
    for day in range(0, 300, 50):
        service.credit(*(attendance(name=f"{n}", day=n) for n in range(day, day + 50)))
    service.credit(*(attendance(name=f"o{n}", volunteer_id=f"v{n}") for n in range(300)))
    start_profiling(service.database)
    return service


def profiled(service: HoursService, collection: str) -> list[Document]:
    service.database.command("profile", 0)
    operations = list(
        without_snapshots(service.database)["system.profile"].find(
            {"ns": f"{service.database.name}.{collection}"}
        )
    )
    service.database["system.profile"].drop()
    return operations


def test_statement_page_reads_only_its_entries(large_ledger: HoursService) -> None:
    cursor: Any = None
    for _ in range(5):
        page = read_statement(VOLUNTEER, cursor, 20, context=large_ledger.context, language="zh")
        cursor = page["next_cursor"]
    reads = profiled(large_ledger, "journals")
    assert len(reads) == 6  # the first page also looks for imported hours
    for read in reads:
        assert read["docsExamined"] <= 22
        assert not read.get("hasSortStage")


def test_a_balance_reads_one_record(large_ledger: HoursService) -> None:
    large_ledger.store.accounts.find_for_volunteer(VOLUNTEER)
    [read] = profiled(large_ledger, "accounts")
    assert (read["planSummary"], read["docsExamined"]) == ("EXPRESS_IXSCAN { _id: 1 }", 1)


def test_totals_read_the_accounts_of_the_organisation_only(large_ledger: HoursService) -> None:
    large_ledger.store.accounts.issued_totals([ORGANISATION], "2026-06", "2026-07", "month")
    [read] = profiled(large_ledger, "accounts")
    assert read["docsExamined"] == 2


def test_crediting_reads_only_nearby_journals(large_ledger: HoursService) -> None:
    new = build_stint(attendance("13:00", "14:00", ("13:00", "14:00"), day=100), Rules(), ZONE)
    with large_ledger.database.client.start_session() as session:
        seen = large_ledger.store.journals.nearby_summaries([new], session)
    assert len(seen) == 3  # of 600 journals, only those around that day
    [read] = profiled(large_ledger, "journals")
    assert read["docsExamined"] <= 4


@pytest.mark.slow
def test_monthly_chart_reads_only_the_volunteers_months(service: HoursService) -> None:
    """400 days of one person among 200 journals of others."""
    service.credit(*(attendance(name=f"{day}", day=day) for day in range(-400, 0)))
    service.credit(*(attendance(name=f"o{n}", volunteer_id=f"v{n}", day=-9) for n in range(200)))
    start_profiling(service.database)
    months = monthly_hours(VOLUNTEER, Month(2026, 4), 12, context=service.context)
    assert [str(item["month"]) for item in months][::11] == ["2025-05", "2026-04"]
    assert {item["minutes"] for item in months} == {148 * days for days in (28, 30, 31)}
    reads = profiled(service, "journals")
    assert len(reads) == 2  # recorded and imported hours
    assert sum(read["docsExamined"] for read in reads) <= 14 * 31
    assert sum(read["keysExamined"] for read in reads) <= 15 * 31 + 30
    start_profiling(service.database)
    [row] = service.store.volunteer_totals.organisations(VOLUNTEER)
    assert row["minutes"] == 400 * 148
    [read] = profiled(service, "journals")
    assert read["docsExamined"] == 400


@pytest.mark.parametrize(
    ("collection", "read"),
    [
        ("objections", lambda service: service.store.objections.objections_to(["x-000"])),
        (
            "corrections",
            lambda service: service.store.corrections.list_for_attendance(VOLUNTEER, "x"),
        ),
        ("organisations", lambda service: service.store.replicas.organisations_named("湖", 20)),
        ("people", lambda service: service.store.figures.count_volunteers()),
        (
            "honours",
            lambda service: service.store.figures.honours(["x"], "2025-01-01", "2026-01-01"),
        ),
    ],
)
def test_no_collection_is_scanned(service: HoursService, collection: str, read: Read) -> None:
    service.database[collection].insert_one({"_id": "one"})
    start_profiling(service.database)
    read(service)
    for operation in profiled(service, collection):
        assert "COLLSCAN" not in operation["planSummary"]


def test_the_public_figures_read_no_journal(service: HoursService) -> None:
    start_profiling(service.database)
    public_figures(datetime(2026, 5, 4, tzinfo=UTC), store=service.store)
    assert profiled(service, "journals") == []


@pytest.mark.parametrize("text", ["", "2026", "2026-00", "2026-13", "1800-01", "²026-01", "x-y"])
def test_invalid_month_is_parsed_as_none(text: str) -> None:
    assert Month.read(text) is None


def test_month_arithmetic_crosses_years() -> None:
    assert str(Month(2026, 1).plus(-1)) == "2025-12"
    assert str(Month(2026, 12).plus(1)) == "2027-01"
    assert Month.read("2026-05") == Month(2026, 5)


def test_empty_id_list_sends_no_query(service: HoursService) -> None:
    start_profiling(service.database)
    assert service.store.replicas.people([]) == {}
    assert service.store.replicas.teams([]) == {}
    assert profiled(service, "people") == []


def test_deadline_list_reads_its_people_in_one_query(service: HoursService) -> None:
    ended = {"organisation_id": "o", "organisation_path": "/o/", "status": "ended"}
    for number in range(5):
        service.database["people"].insert_one({"_id": f"p{number}", "name": f"李{number}"})
        own = {"person_in_charge_id": f"p{number}", "title": "x", "end": service.clock.now}
        service.database["activities"].insert_one({"_id": f"a{number}", **ended, **own})
    caller = Identity("c" * 24, "1", (Grant("coordinator", "/o/"),))
    start_profiling(service.database)
    deadlines = list_deadlines(
        None, by=caller, context=service.context, now=service.clock.now, language="zh"
    )
    assert {item["person"] for item in deadlines["items"]} == {f"李{number}" for number in range(5)}
    assert len(profiled(service, "people")) == 1


def test_deadline_list_reads_no_closed_activity(service: HoursService) -> None:
    past = {"organisation_path": "/o/", "end": service.clock.now}
    service.database["activities"].insert_many(
        {"_id": f"a{number}", "status": "closed" if number else "ended", **past}
        for number in range(50)
    )
    start_profiling(service.database)
    to_close = service.store.pending_tasks.activities(["/o/"], service.clock.now, 200)
    assert [activity["_id"] for activity in to_close] == ["a0"]
    [read] = profiled(service, "activities")
    assert read["docsExamined"] == 1


def test_deadline_list_skips_other_counties_in_its_index(service: HoursService) -> None:
    service.database["activities"].insert_many(
        {"_id": f"{n}{path}", "status": status, "organisation_path": path, "end": service.clock.now}
        for n in range(100)
        for path, status in (("/o/", "closed"), ("/other/", "ended"))
    )
    start_profiling(service.database)
    assert service.store.pending_tasks.activities(["/o/"], service.clock.now, 200) == []
    [read] = profiled(service, "activities")
    assert read["keysExamined"] < 5
