"""The running sums of sessions equal the rows. It is 10 June 2026, during that day's sessions."""

import random
from datetime import UTC, datetime, timedelta

import pytest

from services.registers.core.figures.domain.figures import Figure, Period, period_of
from services.registers.core.figures.store.recount import build_held_sums
from services.registers.core.figures.views.figures import FigureScope
from services.registers.reporting.work_reports.views import examples
from services.registers.reporting.work_reports.views.report import Report
from services.registers.settings import RegistersSettings
from services.registers.store.format import STEPS
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from tests.integration.registers.office_records import USER_ID, organisation_tree
from tests.support.contexts import make_context
from tests.support.database_commands import count_examined
from tests.support.menu_reads import count_menu_reads
from tests.support.migrations import check_migration
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE_PATH, activity, credit

__all__ = ["organisation_tree"]
NOW = datetime(2026, 6, 10, 4, tzinfo=UTC)
ITEM, SHARE, RARE, TEAM = map(id_from, ("item", "share", "rare", "team"))


@pytest.fixture
def report(store, clock):
    """Return a function that builds the town's report. SHARE is assigned from ITEM."""
    clock.now = NOW
    common = {"organisation_id": TOWN, "year": 2026, "first_month": 1, "last_month": 12, "at": NOW}
    for key in (ITEM, RARE):
        store.database.tasks.insert_one(
            {"_id": key, "title": key, "status": "open", "sessions": 9, **common}
        )
    store.database.tasks.insert_one({"_id": SHARE, "above": [ITEM]})
    by = Identity(USER_ID, "1", (Grant("coordinator", TOWN_PATH),))
    context = make_context(store, clock, RegistersSettings())
    return lambda: Report(store.replicas.known_organisation(TOWN), 2026, None, by, context)


def held(guests, days, links, **fields):
    results = {"guests": guests, "goods": {"1.5升$油": 2}, "fen": guests}
    start = NOW + timedelta(days=days, hours=-1)
    fields = {"title": f"活动{guests}", "organisation_path": VILLAGE_PATH, **fields}
    return activity(
        str(guests), start, belongs_to=links, team_ids=[TEAM], results=results, **fields
    )


def test_sums_equal_the_rows_in_any_period_after_changes(deliver, report):
    chance, whole = random.Random(1), report().scope
    days, links = (-200, -40, -9, -1, 0, 1, 30), ([], [ITEM], [SHARE], [ITEM, SHARE], [RARE, ITEM])
    for revision in (1, 2):
        deliver(
            [
                held(
                    n,
                    chance.choice(days),
                    chance.choice(links),
                    revision=revision,
                    kind=f"a.{n % 2}",
                )
                for n in range(0, 60, revision)
            ]
        )
    filters = ({}, {"kind": "a.1"}, *({"ids": key} for key in (ITEM, SHARE, RARE, TEAM)))
    figures = dict(
        enumerate(
            Figure(aggregate, {"what": "session", **more})
            for aggregate in ("rows", "sum:people", "sum:goods.1.5升$油")
            for more in filters
        )
    )
    spans = (
        ("2025-11-23", "2026-06-09"),
        ("2025-01-01", "2026-05-01"),
        ("2026-06-02", "2027-01-31"),
    )
    for period in (
        period_of(2026),
        period_of(2026, 2).until("2026-06-10"),
        *map(Period._make, spans),
    ):
        scope = FigureScope(whole.organisation, period, whole.by, whole.context)
        assert scope.compute_many(figures) == {key: scope.compute(figures[key]) for key in figures}


def test_the_report_names_the_same_activities_without_reading_all(
    deliver, report, store, monkeypatch
):
    deliver([held(1, -3, [RARE]), held(2, -3, [], kind="罕见")])
    deliver([held(n, -3, [SHARE] * (n % 2)) for n in range(100, 100 + 5 * examples.MAX_ACTIVITIES)])

    def read_examples():
        """Leave out each paragraph's count of further activities, which needs all to be read."""
        paragraphs = (row for part in report().live_sections("zh") for row in part["paragraphs"])
        return [(row["name"], row["text"].partition("还开展")[0]) for row in paragraphs]

    named = read_examples()
    monkeypatch.setattr(examples, "_ROWS_AT_ONCE", 2 * examples.MAX_ACTIVITIES)
    assert read_examples() == named
    few = count_examined(store.database, lambda: report().live_sections("zh")).documents
    deliver([held(n, -3, [SHARE] * (n % 2)) for n in range(10, 90)])
    assert count_examined(store.database, lambda: report().live_sections("zh")).documents == few


def test_the_menu_reads_no_sessions_or_hours_of_another_county(app, visitor, deliver, store, clock):
    clock.now = NOW
    browser = visitor(app, USER_ID, [("coordinator", TOWN_PATH)])
    deliver([held(100, -3, [])])
    alone = count_menu_reads(app, browser, store.database, "/desk/report/2026")
    far = {"organisation_path": f"/{id_from('far')}/"}
    deliver([held(n, -n, [ITEM], **far) for n in range(5)])
    served = credit("1", NOW, "li", 60)
    deliver([served | {"data": served["data"] | far}])
    assert count_menu_reads(app, browser, store.database, "/desk/report/2026") == alone


def test_the_upgrade_sums_existing_sessions(deliver, store, make_database):
    deliver([held(5, -3, [ITEM])])
    rows = list(store.database.lines.find({"what": "session"}, {"other_links": 0}))
    sheets = list(store.database.held_sums.find().sort("_id"))
    [step] = (step for step in STEPS if step.work is build_held_sums)
    before = {"lines": rows, "teams": [{"_id": TEAM}]}
    assert check_migration(make_database("registers"), step, before)["held_sums"] == sheets
