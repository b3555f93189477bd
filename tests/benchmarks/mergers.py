"""Time a village's merger across a kill: ``python -m tests.benchmarks.mergers --people 1500``.

The services run on a temporary MongoDB, without HTTP, and a collection stands in for the broker.
Each has a worker process. All are killed when half the sign-ups have moved, and started again.
"""

import multiprocessing
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta
from importlib import import_module
from itertools import islice

import click
from pymongo.collection import Collection

from deploy.local.embedded import temporary_mongo
from deploy.verify import bus, organisations, registers, series
from services.registers.core.figures.store.histories import (
    Histories,
)
from services.registers.core.figures.store.rollups import rollup_deltas
from services.volunteers.membership.reorganisation.operations import follow_moves
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS
from shared.contracts.envelope import Event
from shared.ids import id_from
from shared.json_types import JsonDict
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done, Hold
from shared.storage import outbox
from shared.storage.mongo import Document, estimate_count
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.parts import CACHE
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.benchmarks.result import percentile
from tests.simulation.cast import Person
from tests.simulation.county import County, Memory
from tests.simulation.features.founding import found_county
from tests.simulation.system import System, open_system

_FULL_SIZE, _YEARS, _SHIFTS_A_YEAR, _ROSTER = 1500, 10, 10, 20
_BATCH, _PATIENCE, _CALL_SECONDS, _VISITS_A_DAY = 500, 600, 2.0, 3
_OUTBOXES = {service: import_module(f"services.{service}.store").OUTBOXES for service in SERVICES}
_OLD, _NEW, _STAFF = "Hill Village", "Lake Village", "County coordinator Zhou"


def start_shift(county: County, people: list[Person]) -> tuple[str, list[str]]:
    """Start a shift in the old village; return its roll call's route and the sign-ups."""
    staff, start = county.person(_STAFF), county.from_now(minutes=30)
    times = {"start": start.isoformat(), "end": (start + timedelta(hours=2)).isoformat()}
    texts = dict.fromkeys(("title", "kind", "description", "risks", "address"), "巡河")
    draft = county.call(
        staff,
        "POST activities",
        organisation_id=county.organisation(_OLD).id,
        shifts=[{**times, "roles": [{"name": "志愿者", "places": _ROSTER}]}],
        **texts,
    )
    [shift] = county.call(staff, f"POST activities/{draft['activity_id']}/publish")["shifts"]
    route = f"POST shifts/{shift['shift_id']}"
    sign_ups = [county.call(person, f"{route}/sign-ups")["sign_up_id"] for person in people]
    county.wait_until(start)
    return f"{route}/roll-call", sign_ups


def call(county: County, route: str, sign_up_id: str, action: str) -> None:
    rows = [{"sign_up_id": sign_up_id, "action": action}]
    [result] = county.call(county.person(_STAFF), route, rows=rows)["rows"]
    if result["outcome"] == "refused":
        raise click.ClickException(f"a check-{action} was refused: {result}")


def copy(rows: Collection[Document], query: Document, changes: Iterator[JsonDict]) -> None:
    """Insert a copy of the matching document for each of the changes."""
    original = rows.find_one(query, {"outbox": 0})
    while batch := [original | change for change in islice(changes, 5_000)]:
        rows.insert_many(batch)


def populate(county: County, size: int) -> None:
    """Let one volunteer serve, then copy her profile, activity, sign-up and fact row in bulk.

    The ledger is left out, because a merger does not touch it.
    """
    mei, databases = county.person("Mei"), county.db
    route, [sign_up_id] = start_shift(county, [mei])
    for action in ("in", "out"):
        call(county, route, sign_up_id, action)
        county.wait_until(county.from_now(minutes=61))

    def profiles(service: str) -> Iterator[JsonDict]:
        identity = county.profile(mei)["identity"]
        for index in range(size):
            key = id_from("person", str(index))
            document = {"identity": identity | {"indexes": [key]}}
            yield {"_id": key, "number": key} | (document if service == "volunteers" else {})

    def attendances() -> Iterator[tuple[str, str, str, timedelta]]:
        for number in range(count):
            person, activity = (
                id_from("person", str(number % size)),
                activity_ids[number // _ROSTER],
            )
            age = timedelta(days=1 + 365 * _YEARS * number // count)
            yield id_from("attendance", str(number)), person, activity, age

    count, now = size * _YEARS * _SHIFTS_A_YEAR, county.now
    activity_ids = [id_from("activity", str(number)) for number in range(count // _ROSTER)]
    for service in SERVICES:
        copy(databases.of(service)["people"], {"_id": mei.id}, profiles(service))
    for service in ("activities", "hours"):
        past = ({"_id": key, "status": "closed"} for key in activity_ids)
        copy(databases.of(service)["activities"], {}, past)
    sign_ups = (
        {"_id": key, "volunteer_id": person, "activity_id": activity, "shift_id": activity}
        | {"number": person, "start": now - age, "end": now - age + timedelta(hours=2)}
        for key, person, activity, age in attendances()
    )
    copy(databases.activities["sign_ups"], {"_id": sign_up_id}, sign_ups)
    facts = (
        {"_id": key, "who": person, "ids": [activity], "day": (now - age).date().isoformat()}
        for key, person, activity, age in attendances()
    )
    counted = databases.registers["lines"].distinct("_id")
    copy(databases.registers["lines"], {"what": "presence"}, facts)
    deltas = rollup_deltas((), databases.registers["lines"].find())
    databases.registers["months"].delete_many({})
    databases.registers["months"].insert_many(
        {"_id": key, **delta["of"], **delta["sums"]} for key, delta in deltas.items()
    )
    copies = databases.registers["lines"].find({"_id": {"$nin": counted}})
    Histories(databases.registers).record((), copies)


def queue_of(system: System, service: str) -> Collection[Document]:
    return system.db.of(service)["benchmark_queue"]


def work(system: System, service: str) -> None:
    """Publish and consume a service's events for ever. Each is removed only after its next step."""
    system.ids_issued += 10**9 * os.getpid()
    database, queue = system.db.of(service), queue_of(system, service)
    while True:
        for collection in _OUTBOXES[service]:
            if records := outbox.pending(database, collection, _BATCH):
                events = outbox.unpack_events(item for row in records for item in row["outbox"])
                publish_events(system, events)
                outbox.clear(database, collection, records)
        for message in queue.find().sort("_id").to_list():
            name, events = message["handler"], message["events"]
            with suppress(Hold):  # a killed worker's transaction holds its locks for some seconds
                outcomes = process_events(name, system.handlers[name], events)
                assert outcomes == [Done()] * len(events), (name, outcomes)
                queue.delete_one({"_id": message["_id"]})
        if service == "volunteers":
            follow_moves(context=system.contexts[service])
        time.sleep(0.5)


def publish_events(system: System, events: list[Event]) -> None:
    for name, contracts in SUBSCRIPTIONS.items():
        types = {contract.type for contract in contracts}
        if batch := [event for event in events if event["type"] in types]:
            queue_of(system, name.partition(".")[0]).insert_one({"handler": name, "events": batch})


def is_idle(system: System) -> bool:
    """Look twice, because an event can pass from a later queue to an earlier one meanwhile."""
    return not any(
        queue_of(system, service).find_one({}, ["_id"])
        or any(outbox.pending(system.db.of(service), name, 1) for name in _OUTBOXES[service])
        for service in SERVICES * 2
    )


@contextmanager
def workers(system: System) -> Iterator[None]:
    """Run a worker for each service, and kill them all at the end."""
    fork = multiprocessing.get_context("fork")
    processes = [fork.Process(target=work, args=(system, name), daemon=True) for name in SERVICES]
    for process in processes:
        process.start()
    try:
        yield
    finally:
        for process in processes:
            process.kill()
            process.join()


def merge(county: County) -> tuple[float, list[float]]:
    """Return the seconds that the merger took, and those of each check-in or check-out."""
    adults = [person for person in county.volunteers if not person.guardian]
    route, sign_ups = start_shift(county, adults)
    calls = [(key, action) for key in sign_ups * _VISITS_A_DAY for action in ("in", "out")]
    rows, old = county.db.activities["sign_ups"], county.organisation(_OLD).id
    middle = rows.find_one({}, ["organisation_path"], skip=estimate_count(rows) // 2)
    started, seconds = time.monotonic(), []
    body = {"from_organisation_id": old, "to_organisation_id": county.organisation(_NEW).id}
    county.call(county.administrator, "POST successions", hands_over=True, reason="并村", **body)
    for is_over in (lambda: not rows.find_one(middle), lambda: is_idle(county.system)):
        with workers(county.system):
            while not is_over():
                if (elapsed := time.monotonic() - started) > _PATIENCE:
                    raise click.ClickException("the merger has stalled")
                if calls and elapsed >= _CALL_SECONDS * len(seconds):
                    call(county, route, *calls.pop(0))
                    seconds.append(time.monotonic() - started - elapsed)
                time.sleep(0.1)
        click.echo(f"killed the workers after {time.monotonic() - started:.1f} s")
    return time.monotonic() - started, seconds


@click.command(help=__doc__)
@click.option("--people", type=click.IntRange(min=20), default=_FULL_SIZE, show_default=True)
@publish_option
def main(people: int, publish: bool) -> None:
    check_publishable(publish, full_size=people == _FULL_SIZE)
    names = {service: f"mergers_{service}" for service in SERVICES}
    with temporary_mongo(cache=CACHE) as mongo_uri, open_system(mongo_uri, names) as system:
        county = County(system, Memory(), set())
        found_county(county)
        county.bus.settle()
        populate(county, people)
        former_path = county.current_organisation(county.organisation(_OLD).id)["path"]
        elapsed, seconds = merge(county)
        checks = (
            *(organisations.check_moves_followed, organisations.check_members_handed_over),
            *(bus.check_replicas, registers.check_rollups),
            *(series.check_histories, series.check_service_series),
        )
        faults = [str(finding) for check in checks for finding in check(system.db)]
        if faults or system.db.registers["lines"].find_one({"path": former_path}):
            raise click.ClickException(f"the merger is incomplete: {faults[:5]}")
    title = f"{people:,} people with {people * _YEARS * _SHIFTS_A_YEAR:,} attendances"
    rows = [
        row(f"{title}, including the restart", elapsed, "s", 60),
        row("Check-in or check-out meanwhile, median", 1000 * percentile(seconds, 0.5), "ms"),
        row(f"The slowest of these {len(seconds)}", 1000 * max(seconds), "ms"),
    ]
    report_feature("mergers", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
