"""Recount the running totals behind the overview, Today, the totals page and the report.

The totals sum everyone's records, so a check of recent changes skips them. Their ids and the
stored ``places`` start with a year, as in "2026|<organisation>" and "2026/<id>/<id>/", so they are
compared one year at a time.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from decimal import Decimal
from functools import partial
from itertools import groupby
from operator import itemgetter
from typing import cast

from pymongo.collection import Collection

from deploy.verify import chain, readers
from deploy.verify.findings import check
from deploy.verify.readers import Databases, Document
from services.activities.core.programme.domain.records import Shift
from services.activities.workspace.turnout import store as turnout_store
from services.activities.workspace.turnout.domain import CountedShift, add_shifts
from services.hours.core.replicas.store.memberships import (
    HEAD_COUNTS,
    REGISTRATIONS,
    count_heads,
)
from services.hours.reporting.statistics.domain.counts import combine, tally_changes
from services.hours.reporting.statistics.store.counts import POSITIONS, SUBJECTS, LedgerCounts
from services.registers.core.figures.domain.held import HELD_FIELDS, sheet_deltas
from services.registers.core.figures.domain.histories import add_change, with_rows
from services.registers.core.figures.store.held import HELD_SUMS, SCHEDULED
from services.registers.core.figures.store.histories import (
    HISTORIES,
    Histories,
    build_documents,
    presences_by_volunteer,
)
from services.registers.core.figures.store.register_sums import SUMS
from services.registers.records.custom_registers.domain.definitions import Register
from services.registers.records.custom_registers.domain.rows import SumKey, sum_changes
from services.registers.records.custom_registers.store.registers import REGISTERS, ROWS
from shared.office.overview.series import Tally, fields_by_series
from shared.office.overview.store import COLLECTION, locator
from shared.storage.mongo import Db

_ATTEMPTS = 3
_BATCH_SIZE = 1_000
_Sums = dict[tuple[SumKey, str], Decimal]
"""A custom register's sums that are not zero, by group of rows and field."""


@check("I6")
def check_histories(databases: Databases) -> Iterator[str]:
    """Check each volunteer's days of service against the fact rows and each year's tree."""
    database = databases.registers
    scope = databases.scope
    locate = locator(database)
    presences = presences_by_volunteer(database["lines"], scope.of_volunteers("who"))
    stored = _by_volunteer(database[HISTORIES], scope.of_volunteers("who"))
    for key, rows, actual in readers.merge_join(presences, stored):
        additions = ((+1, row) for row in rows or ())
        if actual != build_documents(key, with_rows({}, additions, locate)):
            yield f"volunteer {key}: the history of service is not what its rows give"


def _by_volunteer(
    histories: Collection[Document], query: Document
) -> Iterator[tuple[str, list[Document]]]:
    rows = histories.find(query).sort([("who", 1), ("year", 1)])
    return ((who, list(years)) for who, years in groupby(rows, itemgetter("who")))


@check("I6")
def check_service_series(databases: Databases) -> Iterator[str]:
    """Recount hours, distinct volunteers and newcomers from the histories."""
    histories = databases.registers[HISTORIES]

    def recount(tally: Tally, year: str) -> None:
        served_ids = histories.distinct("who", {"places": {"$regex": f"^{year}"}})
        for start in range(0, len(served_ids), _BATCH_SIZE):
            ids = served_ids[start : start + _BATCH_SIZE]
            for history in Histories(databases.registers).of_people(ids).values():
                # The services count changes from an old state to a new one. A recount, here and
                # below, passes an empty old state.
                add_change(tally, {}, history, year)

    if not databases.scope.checkpoint:
        yield from _compare("service", databases.registers, histories.distinct("places"), recount)


@check("I6")
def check_custom_registers(databases: Databases) -> Iterator[str]:
    """Recount each custom register's rows and sums."""
    if databases.scope.checkpoint:  # only the full check recounts them
        return
    database = databases.registers
    for register in list(database[REGISTERS].find()):
        valid = {"register_id": register["_id"], "status": {"$ne": "void"}}
        recounted = _recount_sums(cast(Register, register), database[ROWS].find(valid))
        has_right_sums = _read_sums(database, register) == recounted
        if not has_right_sums or register["row_count"] != database[ROWS].count_documents(valid):
            yield f"custom register {register['_id']}: its count or sums are not what its rows give"


def _recount_sums(register: Register, rows: Iterable[Document]) -> _Sums:
    return {
        (key, field): amount
        for key, amounts in sum_changes(register, (), rows).items()
        for field, amount in amounts.items()
        if amount
    }


def _read_sums(database: Db, register: Document) -> _Sums:
    sums: _Sums = {}
    for row in database[SUMS].find({"register_id": register["_id"]}):
        key = SumKey(*(row[part] for part in SumKey._fields))
        for field, amount in row["amounts"].items():
            if amount.to_decimal() and field not in register["deleted_keys"]:
                sums[key, field] = amount.to_decimal()
    return sums


@check("I6")
def check_held_sums(databases: Databases) -> Iterator[str]:
    """Sum the sessions and courses again, one year at a time."""
    if databases.scope.checkpoint:
        return
    lines = databases.registers["lines"]
    sheets = databases.registers[HELD_SUMS]
    years = {_year_of(day) for day in lines.distinct("day", SCHEDULED)}
    for year in sorted(years | {_year_of(row["_id"]) for row in sheets.find({}, ["_id"])}):
        in_year = {"$regex": f"^{year}"}
        rows = lines.find(SCHEDULED | {"day": in_year}, HELD_FIELDS)
        expected = {sheet.id: fields for sheet, fields in sheet_deltas((), rows).items()}
        wrong = []
        for sheet in sheets.find({"_id": in_year}, ["slots"]):
            stored = _flatten({"slots": sheet["slots"]})
            if Counter(stored) != Counter(expected.pop(sheet["_id"], {})):
                wrong.append(sheet["_id"])
        # Each stored sheet was popped from ``expected``, so those that remain are missing.
        for key in (*wrong, *expected):
            yield f"sessions {key}: the sums are not what its rows give"


@check("I6")
def check_turnout(databases: Databases) -> Iterator[str]:
    """Recount each shift from its sign-ups, and fill rates and no-shows from the shifts."""
    if databases.scope.checkpoint:
        return
    database = databases.activities
    turnout = turnout_store.Turnout(database)
    shifts = database[turnout_store.COLLECTION]
    ids = {row["_id"] for row in database["activities"].find({}, ["_id"])}
    ids |= {row["activity_id"] for row in shifts.find({}, ["activity_id"])}
    for batch in turnout_store.in_batches(sorted(ids)):
        stored = turnout.get_for_activities(batch)
        counted = turnout.count(batch, turnout.recount_holders(batch), partial(_stored_day, stored))
        for key in sorted(stored.keys() | counted.keys()):
            if (actual := stored.get(key)) != (expected := counted.get(key)):
                yield f"shift {key} is counted as {actual}, but its rows give {expected}"

    def recount(tally: Tally, year: str) -> None:
        rows = shifts.find({"place": {"$regex": f"^{year}"}})
        add_shifts(tally, cast(Iterable[CountedShift], rows))

    yield from _compare("turnout", database, shifts.distinct("place"), recount)


@check("I6")
def check_ledger_counts(databases: Databases) -> Iterator[str]:
    """Recount the totals' subjects from the journals, and their series from the subjects."""
    if databases.scope.checkpoint:
        return
    # The positions say how far the worker has counted the ledger. If they move during a comparison,
    # its findings may be false, so it is repeated.
    positions = databases.hours[POSITIONS]
    for _ in range(_ATTEMPTS):  # the worker counts the last journals a few seconds after them
        before = list(positions.find())
        try:
            findings = list(_compare_ledger_counts(databases.hours))
        except (LookupError, TypeError, ValueError) as error:
            findings = [f"totals cannot be recounted: {error!r}"]
        if not findings or before == list(positions.find()):
            break
    # If the ledger itself is damaged, the hash chains' check reports that, and these are left out.
    if findings and not chain.check_hash_chains(databases):
        yield from findings


def _compare_ledger_counts(database: Db) -> Iterator[str]:
    counts = LedgerCounts(database)
    subjects = database[SUBJECTS]
    paths = subjects.distinct("places")
    # The amounts, by subject id, of the journals that the worker has not counted yet. Added to the
    # stored amounts, they must equal the recount. A new subject may exist only here.
    latest = counts.count_latest({})

    def of_year(year: str) -> Iterable[Document]:
        return subjects.find({"_id": {"$regex": f"^{year}"}}, ["amounts"])

    for year in sorted({*counts.list_years(), *(_year_of(path) for path in paths)}):
        expected = counts.recount(year)
        wrong = []
        for row in of_year(year):
            actual = combine([*row["amounts"].items(), *latest.get(row["_id"], {}).items()])
            if actual != expected.pop(row["_id"], {}):
                wrong.append(row["_id"])
        wrong += (key for key, amounts in expected.items() if amounts != latest.get(key))
        yield from (f"totals {key}: the amounts are not what its journals give" for key in wrong)

    def recount(tally: Tally, year: str) -> None:
        tally.update(tally_changes(({}, row["amounts"]) for row in of_year(year)))

    yield from _compare("totals", database, paths, recount)


@check("I6")
def check_head_counts(databases: Databases) -> Iterator[str]:
    """Recount each organisation's registered and new volunteers."""
    if databases.scope.checkpoint:
        return
    # Keys are (organisation id, "new.2026") or (organisation id, "growth.2026"). After the stored
    # counts are subtracted, each must be zero.
    heads = count_heads(databases.hours[REGISTRATIONS].find())
    for row in databases.hours[HEAD_COUNTS].find():
        key = row.pop("_id")
        for name, by_year in row.items():
            heads.subtract({(key, f"{name}.{year}"): count for year, count in by_year.items()})
    for (key, field), missing in sorted(heads.items()):
        if missing:
            yield f"head count {key}: {field} differs from its rows by {-missing:+}"


def _year_of(key: str) -> str:
    return key[:4]


def _stored_day(stored: dict[str, CountedShift], shift: Shift) -> str:
    """Trust the local date, as the time zone is not known here. The start itself is compared."""
    row = stored.get(shift["shift_id"])
    return row["day"] if row else shift["start"].date().isoformat()


def _compare(
    label: str, database: Db, paths: list[str], recount: Callable[[Tally, str], None]
) -> Iterator[str]:
    """Report each series' first wrong count. Only one year is in memory at a time."""
    series = database[COLLECTION]
    for year in sorted({_year_of(key) for key in (*paths, *series.distinct("_id"))}):
        tally = Tally()
        recount(tally, year)
        recounted = sorted(
            (key, counts)
            for key, counts in fields_by_series(tally).items()
            if _year_of(key) == year
        )
        rows = series.find({"_id": {"$regex": f"^{year}"}}).sort("_id")
        stored = ((row.pop("_id"), _flatten(row)) for row in rows)
        for key, recounted_counts, stored_counts in readers.merge_join(iter(recounted), stored):
            expected = Counter(recounted_counts or {})
            actual = Counter(stored_counts or {})
            if wrong := [name for name in {*expected, *actual} if expected[name] != actual[name]]:
                name = min(wrong)
                yield f"{label} {key}: {name} is {actual[name]}, but its rows give {expected[name]}"


def _flatten(series: Document) -> dict[str, int]:
    """Turn {"own": {"minutes": {"0305": 60}}} into {"own.minutes.0305": 60}.

    A series has the extents "subtree" and "own": with and without the organisations below.
    """
    return {
        f"{extent}.{name}.{slot}": amount
        for extent, counts in series.items()
        for name, slots in counts.items()
        for slot, amount in slots.items()
    }
