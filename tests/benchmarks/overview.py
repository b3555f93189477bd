"""The table of the work in a county of 10,000 volunteers, after ten years.

    .venv/bin/python -m tests.benchmarks.overview

Each year has 4,600 sessions, 180,000 attendances and 1,000 gifts. The attendances are stored only
as histories and series, because the table reads nothing else of them. Each request to the page is
timed by the clock and in CPU, here and in MongoDB. The limits apply to CPU, as others may use the
machine.
"""

import random
import time
from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from statistics import quantiles

import click
from flask.testing import FlaskClient
from psutil import Process

from deploy.local.embedded import temporary_mongo
from deploy.local.keys import token_pair
from services.registers import wsgi
from services.registers.core.figures.domain.classes import class_rows, mark_training
from services.registers.core.figures.domain.figures import SUPPORT_VISITS
from services.registers.core.figures.domain.rows import Line
from services.registers.core.figures.store.rows import COLLECTION
from services.registers.store import Store
from shared.contracts.activity_fields import CLASS, NATURES, SUPPORT_VISIT
from shared.garbage_collection import freeze_loaded_objects
from shared.ids import id_from
from shared.pages import cookies
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.settings import Settings
from shared.storage.mongo import connect
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.figures import COUNTY, KINDS, VILLAGES, VOLUNTEERS
from tests.benchmarks.publish import check_publishable, publish_option, report_feature

NOW = datetime(2027, 1, 6, 4, tzinfo=UTC)
YEARS = range(2017, 2027)
_SESSIONS, _GIFTS, _DAYS_SERVED = 4_600, 1_000, 18
_REQUESTS = 20
_PAGES = {
    "A year": (COUNTY, "2026", 200),
    "A quarter": (COUNTY, "2026-Q4", 1_000),
    "Two dates in two years": (COUNTY, "2025-11-26_2026-11-20", 1_000),
    "Two dates ten years apart": (COUNTY, "2017-01-15_2026-12-20", 1_000),
    "A town's year, by village": (VILLAGES[0][0], "2026", 200),
    "A town's ten years, by village": (VILLAGES[0][0], "2017-01-15_2026-12-20", 1_000),
}
"""The organisation, the period and the limit in milliseconds."""


def _place(chance: random.Random, year: int, village_number: int) -> Line:
    """Return a day, and the village's path or, one time in five, its town's."""
    town, village = VILLAGES[village_number % len(VILLAGES)]
    below = "" if chance.random() < 0.2 else f"{village}/"
    day = date(year, 1, 1) + timedelta(chance.randrange(365))
    return {"day": day.isoformat(), "path": f"/{COUNTY}/{town}/{below}"}


def _work_rows(chance: random.Random, year: int, natures: dict[str, str]) -> Iterator[Line]:
    """Yield a year's activities and gifts, and add each activity to ``natures``."""
    for number in range(_SESSIONS):
        key = id_from("activity", str(year), str(number))
        nature = natures[key] = chance.choices([*NATURES], (60, 20, 4, 4, 6, 6))[0]
        place = _place(chance, year, number)
        session = {"_id": key, "what": "session", "kind": chance.choice(KINDS), **place}
        session |= {"ends": f"{place['day']}T04:00:00Z", "goods": {}, "fen": 100_00}
        session["people"] = 0 if chance.random() < 0.1 else 60
        session["ids"] = [key, SUPPORT_VISITS] if nature == SUPPORT_VISIT else [key]
        rows = [session, *class_rows(nature, [session])]
        yield from mark_training(rows) if nature == CLASS else rows
    for number in range(_GIFTS):
        key = id_from("gift", str(year), str(number))
        gift = {"_id": key, "what": "gift", "kind": "adult", "ids": [], "who": key, "fen": 500_00}
        yield gift | _place(chance, year, number)


def _attendances(chance: random.Random, number: int) -> Iterator[Line]:
    common = {"what": "presence", "kind": KINDS[0], "who": id_from("who", str(number)), "people": 1}
    for year in YEARS:
        for _ in range(_DAYS_SERVED):
            yield common | _place(chance, year, number) | {"minutes": chance.randrange(30, 240)}


def plant(store: Store, volunteers: int) -> None:
    store.prepare()
    chance = random.Random(7)
    places = {COUNTY: (f"/{COUNTY}/", "county")}
    for town, village in VILLAGES:
        places[town] = (f"/{COUNTY}/{town}/", "town")
        places[village] = (f"/{COUNTY}/{town}/{village}/", "village")
    common = {"revision": 1, "status": "active"}
    store.replicas.kept["organisations"].keep(
        {"organisation_id": key, "path": path, "name": key, "level": level, **common}
        for key, (path, level) in places.items()
    )
    homes = {number: VILLAGES[number % len(VILLAGES)] for number in range(volunteers)}
    store.replicas.kept["people"].rows.insert_many(
        {"_id": id_from("who", str(number)), "organisation_id": village}
        for number, (_, village) in homes.items()
    )
    for year in YEARS:
        natures: dict[str, str] = {}
        rows = [*_work_rows(chance, year, natures)]
        store.database[COLLECTION].insert_many(rows)
        store.lines.held.record((), rows)
        store.database["activities"].insert_many(
            {"_id": key, "nature": nature} for key, nature in natures.items()
        )
    for town in dict.fromkeys(town for town, _ in homes.values()):
        numbers = [number for number, home in homes.items() if home[0] == town]
        store.histories.record((), (row for each in numbers for row in _attendances(chance, each)))
    store.database.client.admin.command("fsync")  # a later checkpoint would count as a query's CPU


def time_page(client: FlaskClient, url: str) -> tuple[float, float]:
    """Return the 95th percentile of the milliseconds, by the clock and in CPU."""
    servers = Process().children(recursive=True)

    def read_cpu_seconds() -> float:
        return time.process_time() + sum(sum(server.cpu_times()[:2]) for server in servers)

    assert "total-line" in client.get(url).text  # this also loads the templates
    elapsed = []
    spent = []
    for _ in range(_REQUESTS):
        cpu_before = read_cpu_seconds()
        start = time.perf_counter()
        client.get(url)
        elapsed.append(1000 * (time.perf_counter() - start))
        spent.append(1000 * (read_cpu_seconds() - cpu_before))
    by_clock, in_cpu = (quantiles(each, n=20, method="inclusive")[-1] for each in (elapsed, spent))
    return by_clock, in_cpu


def open_client(settings: Settings, private_key: str) -> FlaskClient:
    """Return a client that is signed in as the county's coordinator."""
    client = wsgi.create(settings, clock=lambda: NOW).test_client()
    user = Identity(id_from("coordinator"), "", (Grant("coordinator", f"/{COUNTY}/"),))
    client.set_cookie(cookies.SESSION, sign(user, private_key, at=NOW, minutes=60))
    freeze_loaded_objects()  # as a web process does
    return client


@click.command()
@click.option("--volunteers", default=VOLUNTEERS, show_default=True)
@publish_option
def main(volunteers: int, publish: bool) -> None:
    check_publishable(publish, full_size=volunteers == VOLUNTEERS)
    private_key, public_key = token_pair()
    rows = []
    with temporary_mongo(durable=False) as uri:
        settings = Settings("registers", uri, "overview", "", public_key, "http://kindhours.test")
        plant(Store(connect(settings)), volunteers)
        client = open_client(settings, private_key)
        for title, (key, period, limit) in _PAGES.items():
            url = f"/office/overview?organisation_id={key}&period={period}"
            by_clock, in_cpu = time_page(client, url)
            rows.append(row(f"{title}, p95 of CPU", in_cpu, "ms", limit))
            rows.append(row(f"{title}, p95 by the clock", by_clock, "ms"))
    report_feature("overview", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
