"""The ledger, hour totals, public page, report, overview, plan and registers all agree.

``office`` drives both services. The towns EAST and WEST are under COUNTY; the villages HILL and
LAKE start under EAST and WEST, and move between them. A session is a two-hour activity that
belongs to the annual plan's item ITEM. NEW_YEAR is the start of 2027 in Shanghai.

``office.figures`` returns [minutes, attendances, sessions, registered volunteers, new
volunteers]. ``office.findings`` returns the faults that ``kindhours verify`` finds in the
registers. The registers store a fact row ("lines") of kind "presence" for attendance, and sums
of those rows in "months" and "series".
"""

import random
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest

from deploy.verify import ledger, series
from deploy.verify import registers as checks
from deploy.verify.readers import open_databases
from services.hours import consumers as hours_consumers
from services.hours.core.earlier_hours.operations import move_imported_hours
from services.hours.core.ledger.operations.reversal import reverse_journal
from services.hours.core.ledger.views import get_balance
from services.hours.oversight.corrections.domain.back_entries import Presence
from services.hours.oversight.corrections.operations.single_entries import (
    approve_back_entry,
    file_back_entry,
)
from services.hours.oversight.corrections.operations.submissions import attach_proof
from services.hours.reporting.statistics.domain.periods import Period as Months
from services.hours.reporting.statistics.views import (
    annual_statistics,
    public_figures,
    totals_by_organisation,
)
from services.hours.settings import HoursSettings
from services.hours.store import Store as HoursStore
from services.hours.store.format import STEPS as HOURS_STEPS
from services.registers import consumers as registers_consumers
from services.registers.core.figures.domain.figures import Figure, Period, period_of
from services.registers.core.figures.views.figures import FigureScope
from services.registers.planning.plans.views.progress import progress_of
from services.registers.reporting.logbooks.cases.catalogue import REGISTERS
from services.registers.reporting.overview.views.measures import OverviewFigures
from services.registers.reporting.work_reports.views.report import Report
from services.registers.settings import RegistersSettings
from services.registers.store import Store as RegistersStore
from services.registers.workspace.case_catalogue.operations import follow_moves
from services.volunteers.core.organisations.domain.tree import record_move
from shared.contracts import volunteers
from shared.contracts.catalogue import SERVICES
from shared.contracts.envelope import format_instant
from shared.contracts.hours_imports import EarlierHoursCredited
from shared.contracts.volunteers_imports import EarlierHoursDecided
from shared.ids import id_from, new_id
from shared.security.auth import Grant, Identity
from shared.storage import outbox
from tests.integration.hours.office_api import PDF
from tests.integration.hours.service import SETTINGS as HOURS_SETTINGS
from tests.integration.verify.figures_agree_helpers import deliver
from tests.support.contexts import make_context
from tests.support.database_commands import count_examined
from tests.support.migrations import check_migration
from tests.support.recount import recount
from tests.support.shared_apps import clear_database
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import HOUR, event

COUNTY, EAST, WEST, HILL, LAKE = map(id_from, ("county", "east", "west", "hill", "lake"))
ITEM, PEOPLE = id_from("plan item"), ("li", "wang", "zhao", "sun")
STAFF = Identity("0" * 24, "V1", (Grant("coordinator", f"/{COUNTY}/"),))
COLLEAGUE = Identity("1" * 24, "V2", STAFF.grants)
NEW_YEAR = datetime(2026, 12, 31, 16, tzinfo=UTC)


class Office:
    """The hours and registers services. Registers gets its events late, twice and shuffled."""

    def __init__(self, databases, clock):
        self.databases, self.clock, self.random = databases, clock, random.Random(0)
        hours_store = HoursStore(databases.hours, HOURS_SETTINGS.master_keys)
        self.hours = make_context(hours_store, clock, HoursSettings())
        self.registers = make_context(
            RegistersStore(databases.registers), clock, RegistersSettings()
        )
        self.parents = {COUNTY: None, EAST: COUNTY, WEST: COUNTY, HILL: EAST, LAKE: WEST}
        self.history = {key: [] for key in self.parents}
        self.backlog, self.attendances, self.sessions, self.revision = [], [], {}, 0
        clock.now = NEW_YEAR - 72 * HOUR
        for key in self.parents:
            self.publish_organisation(key)
        for name in PEOPLE:
            self.publish_person(volunteers.VolunteerRegistered, name, HILL, "active")

    def path(self, key):
        return f"{self.path(self.parents[key])}{key}/" if key else "/"

    def at(self, key):
        self.revision += 1
        place = {"organisation_id": key, "organisation_path": self.path(key)}
        return {**place, "revision": self.revision, "at": self.clock()}

    def publish(self, *events):
        deliver(hours_consumers.handlers(self.hours), events)
        self.backlog += events

    def publish_organisation(self, key):
        tree = {"path": self.path(key), "former_parents": self.history[key], "status": "active"}
        self.publish(event(volunteers.OrganisationChanged, **self.at(key), **tree))

    def publish_person(self, contract, name, key, status):
        self.publish(event(contract, volunteer_id=id_from(name), status=status, **self.at(key)))

    def deliver_backlog(self):
        records = outbox.pending(self.databases.hours, "journals", 1_000)
        if records:
            outbox.clear(self.databases.hours, "journals", records)
        self.backlog += outbox.unpack_events([entry for row in records for entry in row["outbox"]])
        events, self.backlog = self.backlog * 2, []
        self.random.shuffle(events)
        for half in (events[::2], events[1::2]):
            deliver(registers_consumers.handlers(self.registers), half)
        follow_moves(context=self.registers)

    def schedule(self, start=None):
        name, start = f"session {self.revision}", start or self.clock() + 3 * HOUR
        self.sessions[name] = start, self.random.choice((HILL, LAKE))
        self.publish(
            sample_events.activity(
                name, start, belongs_to=[ITEM], **self.at(self.sessions[name][1])
            )
        )
        return name

    def cancel(self):
        for name, (start, key) in [*self.sessions.items()]:
            if start > self.clock():
                del self.sessions[name]
                self.publish(
                    sample_events.activity(name, start, status="cancelled", **self.at(key))
                )

    def serve(self):
        """Hold a session. It overlaps the last one unless time has passed."""
        name = self.schedule(self.clock() - 2 * HOUR)
        for person in self.random.sample(PEOPLE, 2):
            self.attendances.append((name, person))
            self.record(name, person)

    def record(self, name, person, **changes):
        start, key = self.sessions[name]
        self.publish(sample_events.attendance(name, start, person, **self.at(key), **changes))

    def correct(self):
        name, person = self.random.choice(self.attendances)
        left = self.sessions[name][0] + timedelta(minutes=self.random.choice((0, 45, 90)))
        self.record(name, person, check_out_at=format_instant(left))

    def void(self):
        self.record(*self.random.choice(self.attendances), void=True)

    def reverse(self):
        chain = self.hours.store.journals.chains([id_from(*self.random.choice(self.attendances))])
        last = max(chain, key=lambda journal: journal["_id"])
        if last["kind"] == "credit" and not last["void"]:
            reverse_journal(last["_id"], "Did not attend", by=STAFF, context=self.hours)

    def import_hours(self, person, *rows, reason=None):
        """Approve rows of (date, activity, is honorary), an hour each, or reverse them."""
        decision = {
            "import_id": id_from("import"),
            "volunteer_id": id_from(person),
            "rows": [imported_row(*row) for row in rows],
            "reason": reason,
        }
        self.publish(event(EarlierHoursDecided, **decision, **self.at(HILL)))

    def set_merge_chain(self, duplicate, *survivors):
        """Merge a profile as far as its imported hours go. Without a survivor, undo that."""
        chain = {"merge_chain": [*map(id_from, survivors)]}
        self.databases.hours["people"].update_one({"_id": id_from(duplicate)}, {"$set": chain})
        ids = [*map(id_from, PEOPLE)]
        self.hours.store.transaction(partial(move_imported_hours, ids, self.hours))

    def move_village(self, key=None):
        key = key or self.random.choice((HILL, LAKE))
        self.history[key] = record_move(self.history[key], self.parents[key], self.hours.today.year)
        self.parents[key] = EAST if self.parents[key] == WEST else WEST
        self.publish_organisation(key)

    def move_or_leave(self):
        choices = PEOPLE, (HILL, LAKE), ("active", "left")
        self.publish_person(volunteers.VolunteerChanged, *map(self.random.choice, choices))

    def wait(self):
        self.clock.advance(hours=4)

    def new_year(self):
        self.clock.now = max(self.clock(), NEW_YEAR + HOUR)

    def scope(self, key, period):
        organisation = self.registers.store.replicas.known_organisation(key)
        return FigureScope(organisation, period, STAFF, self.registers)

    def figures(self, key, year):
        """Return an organisation's figures, after checking that every view agrees on them."""
        annual = annual_statistics(key, year, STAFF, context=self.hours)
        scope = self.scope(key, period_of(year))
        numbers = Report(scope.organisation, year, None, STAFF, self.registers).figures.numbers
        reported = [numbers[f"volunteers.{name}"].value for name in ("people", "times", "hours")]
        assert reported == [
            annual["active"],
            annual["attendances"],
            (annual["minutes"] + 3) // 6 / 10,
        ]
        sessions = numbers["held.sessions"].value
        for rows in (
            self.by_organisation(key, year),
            annual["by_kind"],
        ):
            assert totals(rows) == totals([annual])
        if year <= self.registers.today.year:
            self.check_overview(key, year, reported)
        register = REGISTERS["activities"].rows(scope)
        assert totals(register, "sessions", "volunteers") == [sessions, annual["attendances"]]
        item = {"_id": ITEM, "organisation_id": key, "year": year, "status": "done"}
        targets = progress_of(
            item | {"sessions": 9, "volunteers": 9}, by=STAFF, context=self.registers
        )
        assert [target.reached for target in targets] == [sessions, annual["active"]]
        return [*totals([annual]), sessions, annual["registered"], annual["new"]]

    def attendances_of(self, *people):
        """Return these volunteers' attendances, all of 2026, after checking every view's sum."""
        self.deliver_backlog()
        store = self.hours.store
        assert self.findings() + ledger.check_balances(self.databases) == []
        assert recount(store.database).exact
        balances = [get_balance(id_from(name), self.hours.today, store=store) for name in people]
        scope = self.scope(EAST, period_of(2026))
        report = Report(scope.organisation, 2026, None, STAFF, self.registers)
        annual = annual_statistics(EAST, 2026, STAFF, context=self.hours)
        months = public_figures(self.clock().astimezone(self.hours.zone), store=store)["months"]
        sums = [
            totals(rows, "attendances")[0]
            for rows in ([annual], annual["by_month"], self.by_organisation(EAST, 2026), months)
        ]
        sums.append(report.figures.numbers["volunteers.times"].value)
        attendances = Figure("sum:people", {"what": "presence"})
        without_series = Period("2026-01-02", "2026-12-31")  # so the fact rows are read
        sums.append(self.scope(EAST, without_series).compute(attendances))
        assert sums == totals(balances, "attendances") * len(sums)
        return [balance["attendances"] for balance in balances]

    def by_organisation(self, key, year):
        months = Months(f"{year}-01", f"{year}-12")
        return totals_by_organisation(key, months, STAFF, store=self.hours.store)["items"]

    def check_overview(self, key, year, reported):
        """Compare with the hour totals and the report's [volunteers, attendances, hours]."""
        hours, people, _ = OverviewFigures(self.registers).overview(key, year, STAFF)["measures"]
        assert [row["total"]["current"]["value"] for row in (people, hours)] == reported[::2]
        ledger = annual_statistics(key, year, STAFF, context=self.hours)
        assert {
            f"{year}-{row['month']:02}": value
            for row in hours["months"]
            if (value := row["current"]["value"])
        } == hours_by(ledger["by_month"], "month")
        assert {
            row["organisation_id"]: value
            for row in hours["organisations"]
            if (value := row["current"]["value"])
        } == hours_by(self.by_organisation(key, year), "organisation_id")

    def findings(self):
        return [
            *checks.check_attendance_rows(self.databases),
            *checks.check_imported_hours(self.databases),
            *checks.check_rollups(self.databases),
            *series.check_histories(self.databases),
            *series.check_service_series(self.databases),
            *series.check_ledger_counts(self.databases),
            *series.check_held_sums(self.databases),
            *series.check_head_counts(self.databases),
        ]

    def compare(self):
        self.deliver_backlog()
        assert self.findings() == []
        local_now = self.clock().astimezone(self.hours.zone)
        months = public_figures(local_now, store=self.hours.store)["months"]
        ended = [start for start, _ in self.sessions.values() if start + 2 * HOUR <= self.clock()]
        for year in (2026, 2027):
            county, east, west = (self.figures(key, year) for key in (COUNTY, EAST, WEST))
            assert county == [*map(sum, zip(east, west, strict=True))]
            assert county[:2] == totals([row for row in months if row["month"][:4] == str(year)])
            assert county[2] == sum((start < NEW_YEAR) == (year == 2026) for start in ended)


def totals(rows, *names):
    return [sum(row[name] or 0 for row in rows) for name in names or ("minutes", "attendances")]


def imported_row(date, title, is_honorary=False):
    key = id_from(str(date), title, str(is_honorary))
    row = {"key": key, "date": date, "title": title, "source": "台账"}
    return row | {"minutes": 60, "honorary": is_honorary}


def hours_by(rows, name):
    return {row[name]: (row["minutes"] + 3) // 6 / 10 for row in rows if row["minutes"]}


@pytest.fixture(scope="module")
def databases(mongo_uri):
    names = {service: f"test_{service}_{new_id()}" for service in SERVICES}
    opened = open_databases(mongo_uri, names)
    HoursStore(opened.hours).prepare()
    RegistersStore(opened.registers).prepare()
    yield opened
    for name in names.values():
        opened.hours.client.drop_database(name)


@pytest.fixture
def office(databases, clock):
    clear_database(databases.hours)
    clear_database(databases.registers)
    return Office(databases, clock)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_all_views_agree_after_changes_in_random_order(office, seed):
    office.random.seed(seed)
    office.serve()
    steps = [office.serve, office.correct, office.reverse, office.schedule, office.wait] * 5
    steps += [office.void, office.cancel, office.move_village, office.move_or_leave] * 3
    steps.append(office.new_year)
    office.random.shuffle(steps)
    for number, step in enumerate(steps, 1):
        step()
        if number % 5 == 0:
            office.hours.store.counts.catch_up()
        if number % 13 == 0:
            office.compare()
    office.compare()
    last_year = [office.figures(key, 2026) for key in (EAST, WEST, HILL)]
    # It is 2027 by now, and moves and departures must not change an earlier year.
    for step in (office.move_village, *[office.move_or_leave] * 4, office.deliver_backlog):
        step()
    assert [office.figures(key, 2026) for key in (EAST, WEST, HILL)] == last_year


def test_overview_agrees_with_the_work_report_and_the_hour_totals(office):
    """HILL moves in the new year, so the two years have different trees."""
    for step in (office.serve, office.wait, office.serve, office.correct, office.new_year):
        step()
    office.hours.store.counts.catch_up()
    office.move_village(HILL)
    office.wait()
    office.serve()
    office.compare()


def test_shift_over_new_year_counts_each_day_for_that_years_parent_organisation(office):
    """Li serves 2 hours on 31 December, when HILL is under EAST, and 1 hour on 1 January.

    HILL moves to WEST in 2027, and a move takes the whole current year with it.
    """
    office.clock.now = NEW_YEAR + 48 * HOUR
    start = NEW_YEAR - 15 * HOUR
    office.sessions["watch"] = start, HILL
    shift = {"shift_end": format_instant(start + 48 * HOUR)}
    second_day = {
        "attendance_id": id_from("second day"),
        "check_in_at": format_instant(start + 24 * HOUR),
        "check_out_at": format_instant(start + 25 * HOUR),
    }
    office.record("watch", "li", **shift)
    office.record("watch", "li", **shift, **second_day)
    office.move_village(HILL)
    office.deliver_backlog()
    hours, winter = Figure("sum:minutes", {"what": "presence"}), Period("2026-12-01", "2027-01-31")
    assert [office.scope(key, winter).compute(hours) for key in (EAST, WEST, HILL)] == [2, 1, 3]
    assert office.findings() == []
    office.record("watch", "li", **shift, **second_day, void=True)
    office.deliver_backlog()
    assert office.scope(HILL, winter).compute(hours) == 2
    assert office.findings() == []


def test_reopening_a_team_leaves_the_year_it_was_dissolved_unchanged(office):
    """The four states are those of 2026 to 2029. A team always counts where it was founded."""
    for status, key in (
        ("active", HILL),
        ("dissolved", HILL),
        ("dissolved", LAKE),
        ("active", LAKE),
    ):
        office.publish(event(volunteers.TeamChanged, status=status, **office.at(key)))
        office.clock.advance(days=365)
    office.deliver_backlog()
    teams = Figure(filters={"what": "team"}, timing="standing")
    counts = [office.scope(EAST, period_of(year)).compute(teams) for year in range(2026, 2030)]
    assert counts == [1, 0, 0, 1]


@pytest.mark.parametrize(
    ("collection", "change", "message"),
    [
        ("lines", {"$inc": {"minutes": 1}}, "the ledger"),
        ("lines", {"$inc": {"people": 1}}, "the ledger"),
        ("lines", {"$set": {"day": "2025-12-01"}}, "the ledger"),
        ("lines", {"$unset": {"what": ""}}, "the ledger"),
        ("months", {"$inc": {"minutes": 1}}, "its rows give"),
    ],
)
def test_verify_finds_a_wrong_figure(office, collection, change, message):
    office.serve()
    office.deliver_backlog()
    office.databases.registers[collection].update_one({"what": "presence"}, change)
    assert message in office.findings()[0].what


@pytest.mark.parametrize(
    ("collection", "change"),
    [
        ("series", {"$inc": {"subtree.year.0101": 1}}),
        ("series", {"$unset": {"subtree.newcomers": ""}}),
        ("series", None),
        ("held_sums", {"$set": {"slots": {}}}),
        ("held_sums", None),
        ("service_histories", {"$set": {"days": {}}}),
        ("service_histories", {"$set": {"places": ["2026/"]}}),
        ("service_histories", None),
    ],
)
def test_verify_finds_a_wrong_or_missing_running_count(office, collection, change):
    office.serve()
    office.deliver_backlog()
    if change:
        office.databases.registers[collection].update_one({}, change)
    else:
        office.databases.registers[collection].delete_one({})
    assert "its rows give" in office.findings()[0].what


def test_totals_are_the_same_before_and_after_counting_and_then_read_no_journals(office):
    def read():
        return annual_statistics(COUNTY, 2026, STAFF, context=office.hours)

    office.random.choice = lambda options: options[-1]  # always the same village
    counts, examined = office.hours.store.counts, []
    for last_step in (office.void, office.reverse):
        for step in (*[office.serve, office.wait] * 3, office.correct, last_step):
            step()
        before = read()
        assert counts.catch_up()
        assert not counts.catch_up()
        assert read() == before
        examined.append(count_examined(office.databases.hours, read).documents)
    assert examined[0] == examined[1]
    counts.rebuild()
    office.hours.store.memberships.rebuild(office.hours.zone)
    assert read() == before


def test_two_workers_count_a_block_once(office, monkeypatch):
    office.serve()
    slow, quick = office.hours.store.counts, HoursStore(office.databases.hours).counts
    count = slow._count
    monkeypatch.setattr(slow, "_count", lambda rows: quick.catch_up() and count(rows))
    slow.catch_up()
    assert series.check_ledger_counts(office.databases) == []


@pytest.mark.parametrize("name", ["series", "counted_subjects", "counted_blocks", "head_counts"])
def test_verify_finds_a_missing_total_of_the_ledger(office, name):
    office.serve()
    office.deliver_backlog()
    office.hours.store.counts.catch_up()
    assert office.findings() == []
    office.databases.hours[name].delete_one({})
    assert office.findings()


def test_imported_hours_count_in_the_periods_that_contain_their_whole_date(office):
    """``amounts`` are minutes by date; ``expected`` is [hours, volunteers, attendances]."""
    amounts = {"2019": 60, "2019-03": 120, "2019-03-05": 240, None: 480}
    entries = [
        {"journal_id": f"{new_id()}-000", "date": date, "title": None, "minutes": minutes}
        for date, minutes in amounts.items()
    ]
    office.backlog.append(event(EarlierHoursCredited, entries=entries, **office.at(HILL)))
    office.deliver_backlog()
    expected = {
        period_of(2019): [7, 1, 1],
        period_of(2019, 1): [6, 1, 1],
        period_of(2019, 2): [0, 0, 0],
        period_of(2018): [0, 0, 0],
        Period("2018-06-01", "2019-03-30"): [4, 1, 1],
        Period("2019-03-02", "2020-12-31"): [4, 1, 1],
    }
    figures = [
        Figure(name, {"what": "presence"})
        for name in ("sum:minutes", "different:who", "sum:people")
    ]
    for period, values in expected.items():
        assert [*map(office.scope(EAST, period).compute, figures)] == values, period
    # The ledger never recorded this import.
    assert ["imported minutes" in finding.what for finding in office.findings()] == [True, True]


def test_imported_rows_with_a_day_are_attendances_until_they_are_reversed(office):
    """Li has two activities on 5 March, honorary hours for one of them, and more on 6 March."""
    rows = [("2026-03-05", "值班"), ("2026-03-05", "探访"), ("2026-03-05", "探访", True)]
    rows += [("2026-03-06", "探访", True), ("2026-03", "值班"), ("2026", "值班"), (None, "值班")]
    office.import_hours("li", *rows)
    assert office.attendances_of("li") == [3]
    office.hours.store.counts.catch_up()
    office.import_hours("li", *rows, reason="表格有误")
    assert office.attendances_of("li") == [0]


def test_a_row_that_merged_profiles_share_is_one_attendance_until_the_undo(office):
    shared_row = ("2026-03-05", "值班")
    office.import_hours("li", shared_row)
    office.import_hours("wang", shared_row, ("2026-03-06", "值班"))
    office.set_merge_chain("wang", "li")
    assert office.attendances_of("li", "wang") == [2, 0]
    office.set_merge_chain("wang")
    assert office.attendances_of("li", "wang") == [1, 2]


def test_verify_finds_an_imported_attendance_that_the_registers_lack(office):
    office.import_hours("li", ("2026-03-05", "值班"))
    office.deliver_backlog()
    office.databases.registers["lines"].update_one({"kind": "imported"}, {"$set": {"people": 0}})
    [finding] = checks.check_imported_hours(office.databases)
    assert finding.what.endswith("registers count 0 imported attendances, not 1")


def test_the_upgrade_adds_imported_attendances_to_accounts_and_totals(office, make_database):
    """Each account has one attendance too few. A wrong count of journals must stay for verify."""
    office.import_hours("li", ("2026-03-05", "值班"), ("2026-03", "值班"))
    office.hours.store.counts.catch_up()
    database = office.databases.hours
    database["accounts"].update_one({"month": "2026-03"}, {"$inc": {"journals": 1}})
    names = ("journals", "accounts", "series", "counted_subjects", "counted_blocks")
    expected = {name: list(database[name].find().sort("_id")) for name in names}
    database["accounts"].update_many({"attendances": 1}, {"$set": {"attendances": 0}})
    database["series"].update_many({}, {"$unset": {"own.attendances": 1, "subtree.attendances": 1}})
    before = {name: list(database[name].find()) for name in names}
    [step] = (step for step in HOURS_STEPS if step.version == 10)
    assert check_migration(make_database("hours"), step, before) == expected


def test_a_back_entry_is_an_attendance_until_it_is_reversed(office):
    start, context = office.clock() - 4 * HOUR, office.hours
    office.publish(sample_events.activity("duty", start, belongs_to=[ITEM], **office.at(HILL)))
    presence = Presence(sample_events.shift("duty", start), id_from("li"), start, start + HOUR)
    key = file_back_entry(presence, "手机没电", by=COLLEAGUE, context=context)["_id"]
    proof = PDF
    attach_proof(key, proof, by=COLLEAGUE, repository=context.store.back_entries, context=context)
    approve_back_entry(key, by=STAFF, context=context)
    assert office.attendances_of("li") == [1]
    assert office.figures(EAST, 2026)[:2] == [60, 1]
    reverse_journal(f"{key}-000", "不在场", by=STAFF, context=context)
    assert office.attendances_of("li") == [0]
    assert office.figures(EAST, 2026)[:2] == [0, 0]
