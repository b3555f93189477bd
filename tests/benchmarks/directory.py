"""Time directory queries for a county's coordinator: a page of 50 rows and the exact total.

    .venv/bin/python -m tests.benchmarks.directory --people 10000 --people 100000

The goal is 100 ms up to 10,000 people and 300 ms above; the exit status is 1 if a query misses it.
A query includes validation, the access log and serialisation, but not HTTP.
"""

import random
import time
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import islice
from statistics import median
from timeit import repeat
from urllib.parse import parse_qsl

import click
import pymongo
from psutil import Process

from deploy.local.embedded import temporary_mongo
from services.volunteers.context import Context
from services.volunteers.core.directory.operations.results import search_directory
from services.volunteers.core.directory.schemas import DirectoryArgs
from services.volunteers.core.directory.views import build_search
from services.volunteers.core.people.domain.attributes import add_credits
from services.volunteers.core.people.store.indexes import INDEXES
from services.volunteers.core.records.store.spelling import name_search_fields
from services.volunteers.membership.profiles.api import VolunteersAnswer
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from services.volunteers.workspace.site.operations import (
    BootstrapRecords,
    InitialAccount,
    bootstrap_installation,
)
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from shared.settings import Settings
from shared.storage.mongo import Document, connect
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.parts import CACHE
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.support.contexts import make_context
from tests.unit.volunteers.samples import registration_body

NOW = datetime(2026, 11, 21, 1, tzinfo=UTC)
RUNS, SIZES = 5, (10_000, 100_000)
ARGS, RESPONSE = DirectoryArgs(), VolunteersAnswer()
SKILLS = ("急救", "手语", "驾驶", "摄影", "理发", "法律", "护理", "心理咨询", "烹饪", "英语")
QUALIFICATIONS = ("急救员", "社工证", "驾照", "教师资格")
QUERIES = (
    "sort=name",
    "q=wang",
    "sort=most_hours",
    "sort=oldest_service",
    "team_id={team}",
    "skill=手语",
    "qualification=急救员",
    "status=active&validity=expiring",
    "min_age=60&max_age=70",
    "available=sat_morning",
    "min_hours=100",
    "organisation_id={town}&period=last_month&served=true&sort=most_hours",
    "organisation_id={town}&status=active&inactive_months=6",
    "period=last_month&served=true&sort=most_hours",
    "status=active&inactive_months=6",
    "period=this_year&min_hours=20",
    "period=this_year&sort=most_hours",
    "period=this_year&served=false",
    "period_from=2026-03-08&period_to=2026-06-15&min_hours=5",
    "period_from=2026-01-01&period_to=2026-06-30&served=true",
    "period_from=2025-09-15&period_to=2026-07-10&sort=most_hours",
    "period_from=2026-10-01&period_to=2026-10-07&served=false",
    "qualification=急救员&available=sat&max_age=55&period=this_year&served=true",
)


def generate_people(
    count: int, template: Document, towns: list[Document], now: datetime = NOW
) -> Iterator[Document]:
    """Vary a real record. Seven in ten have served, ten times on average, within three years."""
    rng = random.Random(7)
    names = [a + b + c for a in "王李张刘陈杨黄赵吴周" for b in "秀桂小玉春" for c in "英兰芳梅华"]
    spellings = [{"name": name, **name_search_fields(name)} for name in names]

    def day(first: int, last: int) -> str:
        return (now.date() + timedelta(rng.randint(first, last))).isoformat()

    for index in range(count):
        town = rng.choice(towns)
        person = (
            template
            | rng.choice(spellings)
            | {
                "_id": id_from(str(index)),
                "number": f"{index:012}",
                "identity": template["identity"] | {"indexes": [id_from("document", str(index))]},
                "birth_date": day(-80 * 365, -16 * 365),
                "created_at": now - timedelta(rng.randrange(2000)),
                "status": rng.choices(("active", "left", "suspended"), (94, 5, 1))[0],
                "organisation_id": town["_id"],
                "organisation_path": town["path"],
                "ancestors": town["path"].strip("/").split("/"),
                "grants": [],
                "role_history": [],
                "team_ids": [id_from("team", str(index // 50))],
                "skills": rng.sample(SKILLS, rng.choice((0, 0, 1, 2))),
                "qualifications": rng.sample(QUALIFICATIONS, rng.random() < 0.1),
                "availability": rng.sample(list(WEEKLY_SLOTS), rng.choice((0, 0, 4))),
            }
        )
        if rng.random() < 0.1:
            person["earned"] = [{"name": rng.choice(QUALIFICATIONS), "until": day(-200, 700)}]
        if rng.random() < 0.7:
            attendances = range(1 + int(rng.expovariate(0.1)))
            entries = [(day(-1095, 0), rng.randint(60, 240)) for _ in attendances]
            person |= add_credits(None, "", entries)
        yield person


def build_county(mongo_uri: str, size: int) -> tuple[Context, Identity, str]:
    """Return the context, the coordinator and the id of one of twelve towns."""
    settings = VolunteerSettings("", identity_keys={1: b"a" * 32}, blind_index_keys={1: b"b" * 32})
    store = Store(
        connect(Settings("volunteers", mongo_uri, f"directory_{size}", "", "", "")), settings
    )
    store.prepare()
    context = make_context(store, lambda: NOW, settings)
    children = [
        {"name": f"第{number}镇", "level": "town", "code": f"330106{number:03}"}
        for number in range(1, 13)
    ]
    tree = {"name": "东区", "level": "county", "code": "330106", "children": children}
    fields = registration_body("")
    del fields["organisation_id"], fields["consent_version"]
    account = InitialAccount(fields, "东区", [("administrator", "东区")])
    result = bootstrap_installation(BootstrapRecords(tree, [account]), context=context)
    owner = store.people.get(result.people[0]["_id"])
    towns = [result.organisations[child["name"]] for child in children]
    people = generate_people(size - 1, owner, towns)
    store.people.collection.drop_indexes()  # building them afterwards is quicker
    while batch := list(islice(people, 2_000)):
        store.people.collection.insert_many(batch)
    with pymongo.timeout(600):
        store.people.collection.create_indexes(INDEXES)
        store.database.client.admin.command("fsync")
    grant = Grant("coordinator", owner["organisation_path"])
    return context, Identity(owner["_id"], owner["number"], (grant,)), towns[0]["_id"]


def run_query(query: str, actor: Identity, context: Context) -> int:
    filters = build_search(ARGS.load(dict(parse_qsl(query))), actor, context)
    return RESPONSE.dump(search_directory(filters, actor=actor, context=context))["total"]


def documents_examined(context: Context) -> int:
    status = context.store.database.command("serverStatus")
    return status["metrics"]["queryExecutor"]["scannedObjects"]


def cpu_seconds() -> float:
    """Return the CPU time of this process and of MongoDB."""
    servers = Process().children(recursive=True)
    return time.process_time() + sum(sum(server.cpu_times()[:2]) for server in servers)


@click.command(help=__doc__)
@click.option("--people", "sizes", type=click.IntRange(100), multiple=True, default=SIZES)
@publish_option
def main(sizes: tuple[int, ...], publish: bool) -> None:
    check_publishable(publish, full_size=sizes == SIZES)
    rows = []
    with temporary_mongo(cache=CACHE) as mongo_uri:
        for size in sizes:
            context, actor, town_id = build_county(mongo_uri, size)
            goal = 100 if size <= 10_000 else 300
            click.echo(f"{size:,} people\nmedian ms  CPU ms  examined   matches  query")
            times = {}
            for query in QUERIES:
                run = partial(
                    run_query, query.format(town=town_id, team=id_from("team", "0")), actor, context
                )
                total = run()
                examined, cpu = documents_examined(context), cpu_seconds()
                elapsed = 1000 * median(repeat(run, number=1, repeat=RUNS))
                cpu = 1000 * (cpu_seconds() - cpu) / RUNS
                examined = (documents_examined(context) - examined) // RUNS
                times[query] = elapsed
                verdict = "  MISSED" if elapsed > goal else ""
                click.echo(f"{elapsed:9.0f}{cpu:8.0f}{examined:10,}{total:10,}  {query}{verdict}")
            ranges = [times.pop(query) for query in QUERIES if "period_from" in query]
            summary = {
                f"median of {len(QUERIES)} queries": median([*ranges, *times.values()]),
                f"slowest of {len(ranges)} with a custom date range": max(ranges),
                f"slowest of the other {len(times)}": max(times.values()),
            }
            rows += [
                row(f"{size:,} people, {title}", ms, "ms", goal) for title, ms in summary.items()
            ]
    report_feature("directory", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
