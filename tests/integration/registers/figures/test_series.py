"""The running counts equal a plain recount of the fact rows, whatever happened to those."""

import random
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from threading import Barrier

import pytest

from services.registers.core.figures.domain.figures import Figure, Period, period_of
from services.registers.core.figures.domain.histories import add_change, with_rows
from services.registers.core.figures.domain.series import count_for
from services.registers.core.figures.store.histories import HISTORIES, Histories, build_documents
from services.registers.core.figures.store.recount import split_histories
from services.registers.core.figures.views.figures import FigureScope
from services.registers.settings import RegistersSettings
from services.registers.store.format import STEPS
from services.registers.workspace.case_catalogue.operations import follow_moves
from services.volunteers.core.organisations.domain.tree import record_move
from shared.contracts.hours_imports import EarlierHoursCredited
from shared.ids import id_from
from shared.office.overview.series import Tally, fields_by_series, month_slots
from shared.office.overview.store import StoredSeries
from shared.security.auth import Grant, Identity
from tests.integration.registers.figures.season import season, stored_statistics
from tests.support.contexts import make_context
from tests.support.database_commands import record_commands
from tests.support.migrations import CutOff, check_migration
from tests.unit.registers.sample_events import event

STAFF = Identity("0" * 24, "V1", (Grant("coordinator", "/"),))
DAYS = ("2025-01-01", "2025-04-01", "2025-04-02", "2025-06-30", "2025-07-01", "2025-12-31")
DAYS += ("2026-01-01", "2026-04-01", "2026-04-30")
PERIODS = [period_of(2025), period_of(2025, 1), period_of(2025, 2), period_of(2026)]
PERIODS += [Period(f"2025-{m}-01", f"2025-04-{day}") for m in ("01", "04") for day in ("01", "30")]
FIGURES = [
    Figure(name, {"what": "presence"}) for name in ("different:who", "sum:minutes", "sum:people")
]
FIGURES += [Figure("sum:minutes", {"what": "presence", "kind": "imported"})]


class County:
    """Two towns, and two villages that move between them or merge."""

    def __init__(self, store, seed=0):
        self.store, self.random = store, random.Random(seed)
        self.context = make_context(store, settings=RegistersSettings())
        self.parents = {"county": None, "east": "county", "west": "county"}
        self.parents |= {"hill": "east", "lake": "west"}
        self.former, self.revision = {key: [] for key in self.parents}, 0
        self.publish_tree()

    def path(self, key):
        return f"{self.path(self.parents[key])}{key}/" if key else "/"

    def publish_tree(self):
        self.revision += 1
        same = {"revision": self.revision, "level": "county"}
        self.store.replicas.kept["organisations"].keep(
            {"organisation_id": key, "path": self.path(key), "former_parents": former, **same}
            for key, former in self.former.items()
        )

    def move(self, year):
        key = self.random.choice(("hill", "lake"))
        self.former[key] = record_move(self.former[key], self.parents[key], year)
        self.parents[key] = self.random.choice(
            sorted({"east", "west", "lake"} - {key, self.parents[key]})
        )
        self.publish_tree()

    def row(self, key, **fields):
        choose, is_imported = self.random.choice, self.random.random() < 0.3
        return {
            "_id": key,
            "what": "presence",
            "kind": "imported" if is_imported else "",
            "day": choose((*DAYS[:3], "2025", "2025-04", "2025-12") if is_imported else DAYS),
            "path": self.path(choose([*self.parents])),
            "who": choose("abcdefgh"),
            "people": choose((0, 1) if is_imported else (1, 2)),
            "minutes": choose((30, 60, 90)),
            **fields,
        }

    def put(self, rows, after_reading=lambda: None):
        def work(session):
            before = self.store.lines.get_many(rows, session)
            after_reading()
            self.store.lines.put(before, rows, session)

        self.store.transaction(work)

    def compare(self):
        follow_moves(context=self.context)
        for organisation in self.store.replicas.within(["/"]):
            for period in PERIODS:
                scope = FigureScope(organisation, period, STAFF, self.context)
                rows = list(self.store.database["lines"].find(scope.sums.row_filter(FIGURES[0])))
                assert all(count_for(figure, period) for figure in FIGURES)
                assert [*map(scope.compute, FIGURES)] == [
                    len({row["who"] for row in rows}),
                    sum(row["minutes"] for row in rows) / 60,
                    sum(row["people"] for row in rows),
                    sum(row["minutes"] for row in rows if row["kind"]) / 60,
                ], (organisation["_id"], period)
        for year in (2025, 2026):
            series = self.store.series.of_subtree(year, "county")
            counts = [series.total(name, month_slots(1, 12)) for name in ("newcomers", "returned")]
            returns = list(self.returns(year))
            assert counts == [len(returns), sum(returns)]

    def returns(self, year):
        """Yield whether each newcomer of the year came back."""
        rows = list(
            self.store.database["lines"].find().sort([("day", 1), ("kind", -1)])
        )  # imports first
        for who in {row["who"] for row in rows}:
            first, *later = (row for row in rows if row["who"] == who)
            if not first["kind"] and first["day"].startswith(str(year)):
                days = {str(date.fromisoformat(first["day"]) + timedelta(n)) for n in range(1, 91)}
                yield any(row["day"] in days for row in later)


@pytest.mark.parametrize("seed", range(4))
def test_series_equal_a_recount_after_any_changes_and_moves(store, seed):
    """Rows are also written between a move and the job that follows it."""
    county = County(store, seed)
    for step in range(1, 31):
        deleted, *written = map(str, county.random.sample(range(30), 4))
        county.put({deleted: None, **{key: county.row(key) for key in written}})
        if step % 4 == 0:
            county.move(2025 if step < 12 else 2026)
        if step % 10 == 0:
            county.compare()
    county.put(dict.fromkeys(map(str, range(30))))
    county.compare()
    assert store.database["service_histories"].find_one() is None


@pytest.mark.parametrize("seed", range(3))
def test_a_change_in_any_of_many_years_gives_what_the_whole_history_does(store, seed):
    """The first day and the return after it move between years, also across New Year."""
    county, rows = County(store, seed), {}
    days = [f"{year}-{day}" for year in range(2020, 2025) for day in ("01-10", "12-20")]
    for _ in range(80):
        key = str(county.random.randrange(5))
        row = county.row(key, who="a", day=county.random.choice(days))
        rows[key] = row if county.random.random() < 0.7 else None
        county.put({key: rows[key]})
        history = with_rows({}, ((1, row) for row in rows.values() if row), str)
        assert list(store.database[HISTORIES].find().sort("_id")) == build_documents("a", history)
        recount = Tally()
        add_change(recount, {}, history)
        for series in store.database["series"].find():
            series_id = series.pop("_id")
            for extent, counts in series.items():
                for name, slots in counts.items():
                    for slot, amount in slots.items():
                        recount[(series_id, extent), name, slot] -= amount
        assert not fields_by_series(recount)


def test_a_shift_transfers_as_many_bytes_in_her_tenth_year_as_in_her_third(store, mongo_uri):
    county = County(store)
    same = {"kind": "", "people": 1, "minutes": 60}

    def measure(who, first_year):
        store.histories.record(
            (),
            [
                county.row("", who=who, day=f"{year}-03-05", path=county.path(host), **same)
                for year in range(first_year, 2027)
                for host in ("hill", "lake")
            ],
        )
        row = county.row("", who=who, day="2026-05-04", path=county.path("east"), **same)
        with record_commands(mongo_uri, store.database.name) as (database, commands):
            Histories(database).record((), [row])
            return commands.count_bytes()

    assert measure("a", 2017) == measure("b", 2024)


def test_two_workers_count_one_volunteer_once(store):
    county, both_have_read = County(store), Barrier(2, timeout=60)

    def write(row):
        waits = [both_have_read.wait]
        county.put({row["_id"]: row}, lambda: waits and waits.pop()())

    for day in DAYS[:2]:  # without a history, and with one
        rows = [
            county.row(day + key, who="a", day=day, path=county.path(key))
            for key in ("hill", "lake")
        ]
        with ThreadPoolExecutor(2) as pool:
            list(pool.map(write, rows))
    county.compare()


def test_two_workers_with_different_years_count_one_newcomer(store):
    county, both_have_read = County(store), Barrier(2, timeout=60)

    def write(day):
        waits = [both_have_read.wait]
        row = county.row(day, who="a", day=day, kind="", path=county.path("hill"))
        county.put({day: row}, lambda: waits and waits.pop()())

    with ThreadPoolExecutor(2) as pool:
        list(pool.map(write, ["2025-12-20", "2026-01-10"]))
    county.compare()


def test_the_upgrade_stores_each_year_of_a_history_apart(make_database):
    first, second = {"2025/a/": {"2025-03-05+": [1, 1, 60]}}, {"2026/a/": {"2026": [1, 0, 90]}}
    whole = {"_id": "li", "places": [*first, *second], "days": first | second}
    [step] = [step for step in STEPS if step.work is split_histories]

    after = check_migration(make_database("registers"), step, {HISTORIES: [whole]})

    assert after[HISTORIES] == [
        {"_id": "li/2025", "who": "li", "year": 2025, "places": ["2025/a/"], "days": first},
        {"_id": "li/2026", "who": "li", "year": 2026, "places": ["2026/a/"], "days": second},
    ]


def test_a_worker_killed_before_the_series_are_written_leaves_nothing(store, monkeypatch):
    def die(*_):
        raise CutOff

    county = County(store)
    rows = {"1": county.row("1")}
    with monkeypatch.context() as patch:
        patch.setattr(StoredSeries, "add", die)
        with pytest.raises(CutOff):
            county.put(rows)
    county.put(rows)
    county.compare()


def test_the_upgrade_builds_the_series_from_the_fact_rows(store, deliver):
    deliver(season())
    expected = stored_statistics(store)
    before = {"lines": expected["lines"], "months": expected["months"], "halves": [{"_id": "old"}]}
    scratch = store.database.client[f"{store.database.name}_old"]
    assert check_migration(scratch, STEPS[6], before) == expected
    scratch.client.drop_database(scratch.name)


def test_the_upgrade_counts_imported_rows_with_a_day_as_attendances(store, deliver, make_database):
    entries = [
        {"journal_id": f"{id_from(str(index))}-000", "date": day, "title": None, "minutes": 60}
        for index, day in enumerate(("2019-03-05", "2019-03-05", "2019-03", "2019", None))
    ]
    deliver([event(EarlierHoursCredited, entries=entries)])
    expected = stored_statistics(store)
    attended = {row["_id"]: row for row in expected["lines"] if row.get("people")}
    assert len(attended) == 2
    released = {key: row | {"people": 0} for key, row in attended.items()}
    store.transaction(lambda session: store.lines.put(attended, released, session))
    [step] = (step for step in STEPS if step.version == 12)
    assert check_migration(make_database("registers"), step, stored_statistics(store)) == expected
