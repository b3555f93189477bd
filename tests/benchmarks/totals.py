"""Compare Hours › Totals in two source trees, on the same data and in the same run.

python -m tests.benchmarks.totals [--against FOLDER] [--counties 10] [--publish]

The hours have the shape of the city benchmark's, but are planted in seconds. Pages are requested
from the applications in one process, without nginx, together with the fragments that they gather.
"""

import json
import statistics
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from random import Random

import click
from psutil import Process

from deploy.local.embedded import temporary_mongo
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import build_credit, minutes_of, parse_account_id
from services.hours.core.ledger.domain.stints import build_stint
from services.hours.core.rules.domain.values import Rules
from services.hours.reporting.statistics.store.counts import LedgerCounts
from services.hours.store import Store
from shared.hour_counting import Count
from shared.ids import id_from
from shared.replicas.volunteers import Replicas
from shared.storage.mongo import Db, connect
from tests.benchmarks import totals_pages
from tests.benchmarks.features import Row, row
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.benchmarks.releases import FOLDER
from tests.benchmarks.totals_pages import PAGES, build_settings
from tests.integration.hours.service import organisation, person
from tests.unit.hours.attendances import ZONE, at, attendance

TOWNS, VILLAGES, VOLUNTEERS, PLACES = 10, 29, 1_000, 5
"""In a county, in a town, in a town, and at a shift."""
SHIFTS, DAYS = 288, 67
"""A town's 30 shifts a week, from 1 January to 9 March."""
NEW_YEAR = -122  # days from the sample attendances' 3 May 2026
CITY = f"/{id_from('city')}/"
_ROUNDS = 2
_COMPARED_COMMIT = "40979294"  # release 0.6, against which the target is set
_MAX_RATIO = 0.3


def _id_of(path: str) -> str:
    return path.split("/")[-2]


def _child(parent: str, number: int) -> str:
    return f"{parent}{id_from(parent, str(number))}/"


def plant(uri: str, counties: int) -> None:
    store = Store(connect(build_settings("hours", uri)))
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
    for database in (store.database, connect(build_settings("activities", uri))):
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


def _time_in_tree(root: Path, *arguments: object) -> dict[str, list[float]]:
    """Run ``time_pages`` of this tree with the product's code in ``root``."""
    call = f"runpy.run_path({totals_pages.__file__!r})['time_pages'](*{arguments!r})"
    program = f"import json, runpy; print(json.dumps({call}))"
    command = [sys.executable, "-B", "-c", program]
    result = subprocess.run(command, cwd=root, capture_output=True, text=True, check=False)
    if result.returncode:
        raise click.ClickException(f"{root}: {result.stderr[-1000:]}")
    times: dict[str, list[float]] = json.loads(result.stdout.splitlines()[-1])
    return times


def compare(uri: str, path: str, mongo_pid: int, against: Path) -> Iterator[Row]:
    """Let the two trees take turns, and yield each page's median CPU times and their ratio."""
    roots = (against, Path(__file__).parents[2])
    rounds = [[_time_in_tree(root, uri, path, mongo_pid) for root in roots] for _ in range(_ROUNDS)]
    for title in PAGES:
        before, after = (
            statistics.median(spent for pair in rounds for spent in pair[tree][title])
            for tree in (0, 1)
        )
        yield row(f"{title}, CPU", after, "ms")
        yield row("The same with the earlier release", before, "ms")
        ratio = row(f"{title}, compared with that release", after / before, "times", _MAX_RATIO)
        ratio["value"] = round(after / before, 2)
        yield ratio


@click.command()
@click.option(
    "--against", type=click.Path(exists=True, path_type=Path), default=FOLDER / _COMPARED_COMMIT
)
@click.option("--counties", default=1, help="With more than one, time the city's pages.")
@publish_option
def main(against: Path, counties: int, publish: bool) -> None:
    check_publishable(publish, full_size=counties == 1)
    with temporary_mongo(cache="1", durable=False) as uri:
        plant(uri, counties)
        [mongo] = (
            child for child in Process().children(recursive=True) if child.name() == "mongod"
        )
        rows = list(compare(uri, CITY if counties > 1 else _child(CITY, 0), mongo.pid, against))
    report_feature("totals", rows, publish=publish)


if __name__ == "__main__":
    main()
