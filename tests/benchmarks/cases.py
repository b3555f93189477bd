"""Time a desk's lists and one confidential case, and count the documents that MongoDB examines.

python -m tests.benchmarks.cases [--cases 100000]
"""

import argparse
import statistics
import sys
import time
from datetime import timedelta
from functools import partial

from deploy.local.embedded import temporary_mongo
from services.registers.store import Store
from shared.auth import Grant, Identity
from shared.cases import SYSTEM, CaseRepository
from shared.cases.storage import CaseStorage
from shared.ids import id_from, new_id
from shared.settings import Settings
from shared.storage.mongo import connect
from tests.contexts import context_of
from tests.integration.registers.consultations import CONSULTATIONS, INDEXES, TEAMS

OFFICES = [id_from("office", str(index)) for index in range(21)]
PATHS = [f"/{OFFICES[0]}/", *(f"/{OFFICES[0]}/{town}/" for town in OFFICES[1:])]
BATCH = 500


def add_office(database, office, path):
    database.organisations.insert_one({"_id": office, "path": path})
    member = Identity(new_id(), "", (Grant("coordinator", path),))
    database.people.insert_one({"_id": member.volunteer_id, "status": "active"})
    database[TEAMS].insert_one({"_id": office, "members": [member.volunteer_id]})
    return member


def add_cases(context, indexes, session):
    storage = CaseStorage(CONSULTATIONS, context, session)
    for index in indexes:
        at, is_open = context.clock() - timedelta(minutes=index), index % 10 == 0
        record = {
            "_id": new_id(),
            "at": at,
            "number": f"咨2026-{index:04}",
            "status": "open" if is_open else "closed",
            "next_due": at + timedelta(days=15) if is_open else None,
            "organisation_id": OFFICES[index % len(OFFICES)],
            "organisation_path": PATHS[index % len(OFFICES)],
            "story": "经过" * 200,
            "name": "李梅",
            "phone": f"+86138{index:08}",
        }
        storage.insert(record, [])


def measure(database, name, read):
    def examined():
        return database.command("serverStatus")["metrics"]["queryExecutor"]["scannedObjects"]

    times = []
    for _ in range(20):
        before, start = examined(), time.perf_counter()
        read()
        times.append((time.perf_counter() - start) * 1000)
    sys.stdout.write(
        f"{name:24} median {statistics.median(times):6.1f} ms, max {max(times):6.1f} ms, "
        f"{examined() - before} documents examined\n"
    )


def run(database, count):
    context = context_of(Store(database, {1: b"k" * 32}))
    context.store.prepare()
    database[CONSULTATIONS.collection].create_indexes(INDEXES)
    county, town, *_ = map(partial(add_office, database), OFFICES, PATHS)
    for start in range(0, count, BATCH):
        context.store.transaction(partial(add_cases, context, range(count)[start : start + BATCH]))
    cases = CaseRepository(CONSULTATIONS, context)
    for level, member in (("town", town), ("county", county)):
        page = partial(cases.page, by=member)
        reads = {
            "list": page,
            "second page": partial(page, cursor=page()["next_cursor"]),
            "open": partial(page, state="open"),
            "by deadline": partial(page, order="due"),
            "by phone": partial(page, where=cases.lookup_filter("phone", "13800000001")),
            "one case": partial(cases.get, page()["items"][-1]["_id"], by=member),
        }
        for name, read in reads.items():
            measure(database, f"{level}: {name}", read)
    overdue = {"next_due": {"$lte": context.clock()}}
    measure(database, "job: overdue", partial(cases.page, by=SYSTEM, where=overdue, order="due"))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cases", type=int, default=100_000)
    arguments = parser.parse_args()
    with temporary_mongo(durable=False) as uri:
        run(connect(Settings("registers", uri, "cases", "", "", "")), arguments.cases)
