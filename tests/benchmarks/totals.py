"""Compare Hours › Totals in two source trees, on the same data and in the same run.

python -m tests.benchmarks.totals --against FOLDER [--counties 10]

The hours have the shape of the city benchmark's, but are planted in seconds. Pages are requested
from the applications in one process, without nginx, together with the fragments that they gather.
"""

import json
import re
import statistics
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Iterator, Mapping
from pathlib import Path
from random import Random

import click
from flask.testing import FlaskClient
from psutil import Process

from deploy.local.embedded import temporary_mongo
from deploy.local.keys import token_pair
from services.activities import wsgi as activities_wsgi
from services.activities.settings import ActivitySettings
from services.hours import wsgi as hours_wsgi
from services.hours.ledger.domain.journal_types import Journal
from services.hours.ledger.domain.journals import build_credit, minutes_of, parse_account_id
from services.hours.ledger.domain.stints import build_stint
from services.hours.rules.domain.values import Rules
from services.hours.statistics.store.counts import LedgerCounts
from services.hours.store import Store
from shared.garbage_collection import freeze_loaded_objects
from shared.hour_counting import Count
from shared.ids import id_from
from shared.pages import cookies
from shared.replicas.volunteers import Replicas
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.settings import Settings
from shared.storage.mongo import Db, connect
from tests.integration.hours.service import SETTINGS, organisation, person
from tests.unit.hours.attendances import ZONE, at, attendance

TOWNS, VILLAGES, VOLUNTEERS, PLACES = 10, 29, 1_000, 5
"""In a county, in a town, in a town, and at a shift."""
SHIFTS, DAYS = 288, 67
"""A town's 30 shifts a week, from 1 January to 9 March."""
NEW_YEAR = -122  # days from the sample attendances' 3 May 2026
NOW = at("14:10", NEW_YEAR + DAYS)
CITY = f"/{id_from('city')}/"
PAGES = {"Totals": "/office/reports", "Totals: by person": "/office/reports?period=2026-02"}
_ROUNDS, _REQUESTS = 2, 5


def _id_of(path: str) -> str:
    return path.split("/")[-2]


def _child(parent: str, number: int) -> str:
    return f"{parent}{id_from(parent, str(number))}/"


def _settings(service: str, uri: str, public_key: str = "") -> Settings:
    return Settings(service, uri, f"totals_{service}", "", public_key, "http://kindhours.test")


def plant(uri: str, counties: int) -> None:
    store = Store(connect(_settings("hours", uri)))
    store.prepare()
    places = [organisation("市妇联", CITY, level="city")]
    for county in (_child(CITY, number) for number in range(counties)):
        places.append(organisation("县妇联", county, level="county"))
        for number in range(TOWNS):
            town = _child(county, number)
            villages = [_child(town, index) for index in range(VILLAGES)]
            places.append(organisation(f"第{number}镇妇联", town))
            places += [organisation("村妇联", path, level="village") for path in villages]
            _plant_town(store.database, town, villages)
    for database in (store.database, connect(_settings("activities", uri))):
        Replicas(database).kept["organisations"].keep(places)
    LedgerCounts(store.database).rebuild()


def _plant_town(database: Db, town: str, villages: list[str]) -> None:
    teams = [
        {"_id": id_from("team", path), "name": "服务队", "organisation_id": _id_of(path)}
        for path in villages
    ]
    database["teams"].insert_many(teams)
    chance = Random(town)
    people = []
    for index in range(VOLUNTEERS):
        key = id_from("person", town, str(index))
        own = {
            "name": f"志愿{chance.randrange(20_000)}",
            "number": f"{chance.randrange(10**12):012}",
            "birth_date": f"{chance.randrange(1950, 2005)}-05-{chance.randrange(10, 29)}",
            "team_ids": [teams[index % VILLAGES]["_id"]],
        }
        people.append({"_id": key, **person(key, villages[index % VILLAGES], **own)})
    database["people"].insert_many(people)
    journals = [*_list_credits(town, villages, [row["_id"] for row in people], chance)]
    database["journals"].insert_many(journals)
    minutes, attendances = Counter[str](), Counter[str]()
    for journal in journals:
        minutes[journal["lines"][1]["account"]] -= minutes_of(journal)
        attendances[journal["lines"][1]["account"]] += 1
    database["accounts"].insert_many(
        {"_id": key, **parse_account_id(key), "minutes": total, "attendances": attendances[key]}
        for key, total in minutes.items()
    )


def _list_credits(
    town: str, villages: list[str], volunteer_ids: list[str], chance: Random
) -> Iterator[Journal]:
    """Yield a town's credits. Everyone serves once before anyone serves again."""
    free: list[str] = []
    for shift in range(SHIFTS):
        host = chance.choice(villages) if chance.random() < 2 / 3 else town
        day = NEW_YEAR + shift * DAYS // SHIFTS
        place = {"organisation_id": _id_of(host), "organisation_path": host}
        place["shift_id"] = id_from("shift", town, str(shift))
        for _ in range(PLACES):
            free = free or chance.sample(volunteer_ids, len(volunteer_ids))
            key = free.pop()
            data = attendance(name=f"{key}:{shift}", day=day, volunteer_id=key, **place)
            stint = build_stint(data, Rules(), ZONE)
            yield build_credit(stint, Count(chance.randrange(100, 140)), 0, at("12:00", day))


def open_clients(uri: str, path: str) -> dict[str, FlaskClient]:
    """Return each service's client, signed in as a coordinator of the organisation at ``path``."""
    private_key, public_key = token_pair()
    hours = hours_wsgi.create(_settings("hours", uri, public_key), clock=lambda: NOW, own=SETTINGS)
    activities = activities_wsgi.create(
        _settings("activities", uri, public_key),
        clock=lambda: NOW,
        own=ActivitySettings(code_secret="a secret of benchmarks"),
    )
    clients = {"hours": hours.test_client(), "activities": activities.test_client()}
    user = Identity(id_from("coordinator"), "", (Grant("coordinator", path),))
    for client in clients.values():
        client.set_cookie(cookies.SESSION, sign(user, private_key, at=NOW, minutes=60))
    freeze_loaded_objects()  # as a web process does
    return clients


def request_page(clients: Mapping[str, FlaskClient], url: str) -> str:
    """Return the page, followed by the fragments that nginx would gather for it."""
    page = clients["hours"].get(url).text
    for topic, state in re.findall(r'/parts/gathered/([\w-]+)\?lang=\w+&page=([^&"]+)', page):
        parts = re.findall(rf'/parts/ask/\w+(/(\w+)/parts/{topic}\?[^"]*)"', page)
        body = {service: clients[service].get(path).text for path, service in parts}
        page += clients["hours"].get(f"/parts/gathered/{topic}", data={"page": state, **body}).text
    assert "total-line" in page or 'id="deferred"' in page, url
    return page


def time_pages(uri: str, path: str, mongo_pid: int) -> dict[str, list[tuple[float, float]]]:
    """Return each request's milliseconds: elapsed, and of CPU in this process and MongoDB."""
    clients = open_clients(uri, path)
    mongo = Process(mongo_pid)

    def read_clocks() -> tuple[float, float]:
        return time.perf_counter(), time.process_time() + sum(mongo.cpu_times()[:2])

    times: dict[str, list[tuple[float, float]]] = {title: [] for title in PAGES}
    for title, url in PAGES.items():
        request_page(clients, url)  # loads the templates
        for _ in range(_REQUESTS):
            start = read_clocks()
            request_page(clients, url)
            end = read_clocks()
            times[title].append((1000 * (end[0] - start[0]), 1000 * (end[1] - start[1])))
    return times


def _time_in_tree(root: Path, *arguments: object) -> dict[str, list[list[float]]]:
    """Run ``time_pages`` of this file with the product's code in ``root``."""
    call = f"runpy.run_path({__file__!r})['time_pages'](*{arguments!r})"
    program = f"import json, runpy; print(json.dumps({call}))"
    command = [sys.executable, "-B", "-c", program]
    result = subprocess.run(command, cwd=root, capture_output=True, text=True, check=False)
    if result.returncode:
        raise click.ClickException(f"{root}: {result.stderr[-1000:]}")
    times: dict[str, list[list[float]]] = json.loads(result.stdout.splitlines()[-1])
    return times


def compare(uri: str, path: str, mongo_pid: int, against: Path) -> None:
    """Let the two trees take turns, and print their medians."""
    roots = (against, Path(__file__).parents[2])
    rounds = [[_time_in_tree(root, uri, path, mongo_pid) for root in roots] for _ in range(_ROUNDS)]
    for title in PAGES:
        for column, clock in enumerate(("elapsed", "CPU")):
            before, after = (
                statistics.median(row[column] for pair in rounds for row in pair[tree][title])
                for tree in (0, 1)
            )
            click.echo(
                f"{title}, {clock}: {before:.0f} ms, now {after:.0f}: {after / before:.2f} ×"
            )


@click.command()
@click.option("--against", type=click.Path(exists=True, path_type=Path), required=True)
@click.option("--counties", default=1, help="With more than one, time the city's pages.")
def main(against: Path, counties: int) -> None:
    with temporary_mongo(cache="1", durable=False) as uri:
        plant(uri, counties)
        [mongo] = (
            child for child in Process().children(recursive=True) if child.name() == "mongod"
        )
        compare(uri, CITY if counties > 1 else _child(CITY, 0), mongo.pid, against)


if __name__ == "__main__":
    main()
