"""The figures of a county's year report, over 550,000 lines of three years.

    .venv/bin/python -m tests.benchmarks.figures

Times are of CPU, as others may use the machine.
"""

import random
import time
from collections.abc import Callable, Iterator
from datetime import UTC, date, datetime, timedelta

import click
import pymongo
from psutil import Process

from deploy.local.embedded import temporary_mongo
from services.registers.core.figures.domain.figures import Figure
from services.registers.core.figures.domain.rows import Line
from services.registers.core.figures.store.rollups import MONTHS, rollup_deltas
from services.registers.core.figures.store.rows import COLLECTION, INDEXES
from services.registers.core.figures.views.figure_rows import read_figure_rows
from services.registers.planning.plans.views.progress import plan_of
from services.registers.reporting.work_reports.views.exports import FILE_FORMATS
from services.registers.reporting.work_reports.views.report import Report
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from shared.settings import Settings
from shared.storage.mongo import connect
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.support.contexts import make_context

COUNTY, YEAR, VOLUNTEERS, BATCH = id_from("county"), 2026, 10_000, 5_000
VILLAGES = [(id_from("town", str(n % 12)), id_from("village", str(n))) for n in range(300)]
_TIMES, _ITEMS = 5, 41
KINDS = ("敬老", "环保", "助学", "宣讲", "文体")


def lines(count: int) -> Iterator[Line]:
    """A session for each forty presences, a third of them in each year."""
    chance = random.Random(7)
    for number in range(count):
        day = date(YEAR - number % 3, 1, 1) + timedelta(chance.randrange(365))
        volunteer = chance.randrange(VOLUNTEERS)
        town, village = VILLAGES[volunteer % 300]
        away = chance.random() < 0.2  # most help at home
        activity = id_from("activity", str(number // 40))
        where = f"/{COUNTY}/{town}/" if away else f"/{COUNTY}/{town}/{village}/"
        line = {
            "_id": id_from("line", str(number)),
            "kind": KINDS[number // 40 % 5],
            "day": day.isoformat(),
            "path": where,
            "ids": [activity],
        }
        if number % 40 == 0:
            yield {
                **line,
                "what": "session",
                "ends": f"{day}T04:00:00Z",
                "people": 60,
                "goods": {"宣传册": 50},
                "fen": 100_00,
            }
        else:
            who = id_from("who", str(volunteer))
            minutes = chance.randrange(30, 240)
            yield {**line, "what": "presence", "who": who, "people": 1, "minutes": minutes}


def plan(store: Store, planted: list[Line]) -> None:
    """A plan to which each activity of the year belongs."""
    items = [id_from("item", str(number)) for number in range(_ITEMS)]
    common = {"organisation_id": COUNTY, "year": YEAR, "first_month": 1, "last_month": 12}
    common["at"] = datetime(YEAR, 1, 1, tzinfo=UTC)
    _insert(
        store,
        "tasks",
        [
            {"_id": key, "title": key, "status": "open", **common, "sessions": 100, "people": 5_000}
            for key in items
        ],
    )
    held = [line for line in planted if line["what"] == "session" and line["day"] > str(YEAR)]
    rows = []
    for number, line in enumerate(held):
        item = items[number % _ITEMS]
        rows.append({"_id": line["ids"][0], "title": f"活动{number}", "belongings": [item]})
        line["ids"].append(item)
    _insert(store, "activities", rows)


def plant(store: Store, count: int) -> None:
    store.prepare()
    organisations = store.replicas.kept["organisations"]
    paths = {COUNTY: f"/{COUNTY}/"}
    for town, village in VILLAGES:
        paths |= {town: f"/{COUNTY}/{town}/", village: f"/{COUNTY}/{town}/{village}/"}
    organisations.keep(
        {"organisation_id": key, "path": path, "name": key, "revision": 1, "level": "county"}
        for key, path in paths.items()
    )
    store.database[COLLECTION].drop_indexes()  # building them afterwards is quicker
    planted = list(lines(count))
    plan(store, planted)
    _insert(store, COLLECTION, planted)
    with pymongo.timeout(600):
        store.database[COLLECTION].create_indexes(INDEXES[COLLECTION])
    for name, rows in build_rollups(planted).items():
        _insert(store, name, rows)
    store.histories.record((), planted)
    store.lines.held.record((), planted)
    store.database.client.admin.command("fsync")  # a later checkpoint would count as a query's CPU


def build_rollups(lines: list[Line]) -> dict[str, list[Line]]:
    """Return the stored sums of these lines, by collection."""
    deltas = rollup_deltas((), lines)
    return {MONTHS: [{"_id": key, **one["of"], **one["sums"]} for key, one in deltas.items()]}


def _insert(store: Store, name: str, rows: list[Line]) -> None:
    for start in range(0, len(rows), BATCH):
        store.database[name].insert_many(rows[start : start + BATCH], ordered=False)


@click.command()
@click.option("--lines", "count", default=550_000, show_default=True)
@publish_option
def main(count: int, publish: bool) -> None:
    check_publishable(publish, full_size=count == 550_000)
    with temporary_mongo(durable=False) as uri:
        store = Store(connect(Settings("registers", uri, "figures", "", "", "")))
        begun = time.perf_counter()
        plant(store, count)
        click.echo(f"{count:,} lines written in {time.perf_counter() - begun:.0f} s")
        context = make_context(store, settings=RegistersSettings())
        by = Identity("0" * 24, "V1", (Grant("coordinator", f"/{COUNTY}/"),))
        county = store.replicas.known_organisation(COUNTY)

        def report() -> Report:
            return Report(county, YEAR, None, by, context)

        worst: dict[str, float] = {}
        for name, clause in report().figures.clauses.items():
            figure = clause.figure
            worst[name] = _milliseconds(lambda one=figure: report().scope.compute(one))
        of_kind = Figure("different:who", {"what": "presence", "kind": KINDS[0]})
        worst["people of a kind"] = _milliseconds(lambda: report().scope.compute(of_kind))
        listed = Figure(filters={"what": "presence"})
        worst["a page of its list"] = _milliseconds(
            lambda: read_figure_rows(report().scope, listed, None, 50)
        )
        for name, took in sorted(worst.items(), key=lambda one: -one[1])[:5]:
            click.echo(f"{took:7.0f} ms  {name}")
        rows = [row(f"Slowest of {len(worst)} figures", max(worst.values()), "ms", 100)]
        took = _milliseconds(lambda: plan_of(county, YEAR, by=by, context=context))
        rows.append(row(f"A plan of {_ITEMS} items", took, "ms"))
        for kind in FILE_FORMATS:
            took = _milliseconds(lambda kind=kind: FILE_FORMATS[kind].write(report(), "zh"))
            rows.append(row(f"The whole report as {kind}", took, "ms", 3_000))
    report_feature("figures", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


def _milliseconds(work: Callable[[], object]) -> float:
    """CPU time of a call, here and in mongod: what it takes on a machine that does nothing else."""
    processes = [Process(), *Process().children(recursive=True)]

    def spent() -> float:
        return sum(sum(one.cpu_times()[:2]) for one in processes)

    work()
    begun = spent()
    for _ in range(_TIMES):
        work()
    return 1_000 * (spent() - begun) / _TIMES


if __name__ == "__main__":
    main()
