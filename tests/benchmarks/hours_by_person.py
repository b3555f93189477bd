"""Time a county's table of hours by person: the page, the printout and the downloads.

python -m tests.benchmarks.hours_by_person [--people 10000] [--cpu]
"""

import statistics
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from random import Random

import click
from psutil import Process

from deploy.local.embedded import temporary_mongo
from deploy.local.keys import token_pair
from services.hours import wsgi
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import build_credit, minutes_of
from services.hours.core.ledger.domain.stints import build_stint
from services.hours.core.rules.domain.values import Rules
from services.hours.reporting.person_totals.views.labels import format_hours
from services.hours.reporting.statistics.store.counts import LedgerCounts
from services.hours.store import Store
from shared.garbage_collection import freeze_loaded_objects
from shared.hour_counting import Count
from shared.ids import id_from
from shared.pages import cookies
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.settings import Settings
from shared.spreadsheets import read_sheets
from shared.storage.mongo import Db, connect
from shared.time.clock import system_clock
from tests.benchmarks.features import Row, is_missed, row
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.integration.hours.service import SETTINGS, organisation, person
from tests.unit.hours.attendances import ZONE, at, attendance

FULL_SIZE = 10_000
LIMIT = 3_000
COUNTY = id_from("county")
TOWNS = [f"/{COUNTY}/{id_from('town', str(number))}/" for number in range(12)]
VILLAGES = [f"{TOWNS[number % 12]}{id_from('village', str(number))}/" for number in range(300)]
_TEAMS = 60
_SERVICES = 18
_RUNS = 3
_NEW_YEAR = -122  # days from the sample attendances' 3 May 2026
_DECEMBER = 212
_READS = {
    "The month's page": ("2026-12", "/office/reports?"),
    "The month, to print": ("2026-12", "/office/reports/paper?group_by=village&"),
    "The month in Excel": ("2026-12", "/office/reports/by-person.xlsx?"),
    "All towns in one workbook": ("2026-12", "/office/reports/by-person.xlsx?by_unit=1&"),
    "The whole year's page": ("2026", "/office/reports?"),
    "The whole year in Excel": ("2026", "/office/reports/by-person.xlsx?"),
}


def _id_of(path: str) -> str:
    return path.split("/")[-2]


def plant_people(store: Store, count: int) -> None:
    places = [organisation("县妇联", f"/{COUNTY}/", level="county")]
    places += [organisation(f"第{n}镇妇联", path) for n, path in enumerate(TOWNS)]
    places += [
        organisation(f"第{n}村妇联", path, level="village") for n, path in enumerate(VILLAGES)
    ]
    store.replicas.kept["organisations"].keep(places)
    teams = [
        {"_id": id_from("team", str(n)), "name": f"第{n}队", "organisation_id": COUNTY}
        for n in range(_TEAMS)
    ]
    store.database["teams"].insert_many(teams)
    people = [
        person(id_from("person", str(n)), VILLAGES[n % 300], name=f"志愿{n}", number=f"{n:012}")
        | {"_id": id_from("person", str(n)), "team_ids": [teams[n % _TEAMS]["_id"]]}
        for n in range(count)
    ]
    store.database["people"].insert_many(people)
    store.database["registrations"].insert_many(
        {"_id": own["_id"], "years": {"2026": {"organisation_id": own["organisation_id"]}}}
        for own in people
    )


def list_credits(number: int, chance: Random) -> Iterator[Journal]:
    """Yield one person's year: mostly for her town, and sometimes for her village."""
    days = [_DECEMBER + chance.randrange(31)]
    days += [_NEW_YEAR + chance.randrange(365) for _ in range(_SERVICES - 1)]
    for turn, day in enumerate(days):
        host = VILLAGES[number % 300] if chance.random() < 0.2 else TOWNS[number % 12]
        place = {"organisation_id": _id_of(host), "organisation_path": host}
        volunteer_id = id_from("person", str(number))
        data = attendance(name=f"{number}:{turn}", day=day, volunteer_id=volunteer_id, **place)
        stint = build_stint(data, Rules(), ZONE)
        yield build_credit(stint, Count(chance.randrange(30, 150)), 0, at("12:00", day))


def plant_ledger(database: Db, count: int) -> Counter[str]:
    """Write and count the journals, and return their minutes by month and year."""
    totals = Counter[str]()
    chance = Random(7)
    for start in range(0, count, 500):
        numbers = range(start, min(start + 500, count))
        journals = [journal for number in numbers for journal in list_credits(number, chance)]
        for journal in journals:
            month = journal["lines"][1]["account"].rpartition(":")[2]
            totals[month] += minutes_of(journal)
            totals[month[:4]] += minutes_of(journal)
        database["journals"].insert_many(journals, ordered=False)
    for month in totals:  # the counts are rebuilt for the years that have an account
        database["accounts"].insert_one({"_id": f"issued::{month}", "month": month})
    LedgerCounts(database).rebuild()
    database.client.admin.command("fsync")
    return totals


def cpu_seconds(processes: Sequence[Process]) -> float:
    """Return the CPU time of this process and MongoDB, which a busy machine hardly changes."""
    return sum(sum(process.cpu_times()[:2]) for process in processes)


def median_milliseconds(read: Callable[[], object], clock: Callable[[], float]) -> float:
    times = []
    for _ in range(_RUNS):
        start = clock()
        read()
        times.append((clock() - start) * 1000)
    return statistics.median(times)


def run(uri: str, count: int, clock: Callable[[], float]) -> Iterator[Row]:
    private_key, public_key = token_pair()
    settings = Settings("hours", uri, "by_person", "", public_key, "http://kindhours.test")
    store = Store(connect(settings))
    store.prepare()
    plant_people(store, count)
    totals = plant_ledger(store.database, count)
    client = wsgi.create(settings, own=SETTINGS).test_client()
    freeze_loaded_objects()  # as a web process does
    user = Identity(id_from("person", "0"), "", (Grant("coordinator", f"/{COUNTY}/"),))
    client.set_cookie(cookies.SESSION, sign(user, private_key, at=system_clock(), minutes=60))
    for title, (period, url) in _READS.items():
        read = partial(client.get, f"{url}period={period}")
        if "xlsx" in url:
            lines = read_sheets("table.xlsx", read().data)[0].lines
            total = next(line.cells[-2] for line in lines if line.cells[0] == "合计")
            assert abs(float(total) - totals[period] / 60) < 0.06, title
        else:
            assert format_hours(totals[period]) in read().text, title
        yield row(title, median_milliseconds(read, clock), "ms", LIMIT)


@click.command()
@click.option("--people", "count", default=FULL_SIZE)
@click.option("--cpu", is_flag=True, help="Measure CPU time, on a machine that has other work.")
@publish_option
def main(count: int, cpu: bool, publish: bool) -> None:
    check_publishable(publish, full_size=count == FULL_SIZE and not cpu)
    with temporary_mongo(durable=False) as uri:
        cpu_clock = partial(cpu_seconds, [Process(), *Process().children(recursive=True)])
        rows = list(run(uri, count, cpu_clock if cpu else time.perf_counter))
    report_feature("hours_by_person", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
