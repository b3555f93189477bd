"""Time the desk's pages and API for help requests, and count the documents that MongoDB examines.

python -m tests.benchmarks.cases [--cases 100000]
"""

import statistics
import sys
import time
from datetime import timedelta
from functools import partial

import bson
import click

from deploy.local.embedded import temporary_mongo
from deploy.local.keys import token_pair
from services.registers import wsgi
from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS, URL
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from services.registers.workspace.case_catalogue.cases import enforce_retention
from shared.cases import CaseRepository
from shared.cases.storage import CaseStorage
from shared.ids import new_id
from shared.pages import cookies
from shared.security import keyring
from shared.security.tokens import sign
from shared.settings import Settings
from shared.storage.mongo import connect
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.integration.registers import desks
from tests.support.contexts import make_context

API, BATCH, SPAN = "/api/v1/help-requests", 5000, timedelta(days=3650)
FULL_SIZE = 100_000
VALUES = {"channel": "phone", "category": "divorce", "story": "经过" * 200, "name": "李梅"}


def add_desks(database):
    """Return a member of each desk by organisation, the county's first."""
    towns = [new_id() for _ in range(20)]
    desks.PATHS |= {key: f"{desks.PATHS[desks.COUNTY]}{key}/" for key in towns}
    desks.LEVELS |= dict.fromkeys(towns, "town")
    desks.add_organisations(database)
    return {key: desks.add_member(database, key, key) for key in (desks.COUNTY, *towns)}


def work_case(cases, member, *, close):
    case_id = cases.create(VALUES | {"phone": "13800000001"}, by=member)["_id"]
    cases.apply(case_id, "accept", by=member)
    for _ in range(10):
        cases.apply(case_id, "note", {"text": "已联系" * 50}, by=member)
    if close:
        cases.apply(case_id, "answer", {"outcome": "advice", "text": "已答复"}, by=member)
        cases.apply(case_id, "follow_up", {"satisfaction": "satisfied"}, by=member)
    return case_id


def copy_cases(context, open_id, closed_id, offices, count):
    """Insert copies in bulk, each under its own key. The newest 2% are open."""
    database, ring = context.store.database, keyring.KeyRing("CASE_KEYS", desks.KEYS)
    rows, cipher = (
        database[HELP_REQUESTS.collection],
        CaseStorage(HELP_REQUESTS, context, None).cipher,
    )
    models = [rows.find_one({"_id": key}, {"outbox": 0}) for key in (open_id, closed_id)]
    secrets = cipher.decrypt(open_id, "fields", models[0]["_encrypted"])

    def copy(index):
        model, office = models[index > count / 50], offices[index % len(offices)]
        case_id, key, phone = new_id(), keyring.generate_key(), f"+86138{index:08}"
        name, at = f"cases/{rows.name}/{case_id}", model["at"] - SPAN * index / count
        day = at.date().isoformat()
        case = model | {
            "_id": case_id,
            "at": at,
            "received_on": day,
            "number": f"求{at.year}-{index:06}",
            "next_due": model["next_due"] and at + timedelta(days=60),
            "organisation_id": office,
            "organisation_path": desks.PATHS[office],
            "_facts": [fact | {"day": day} for fact in model["_facts"]],
            "_lookups": [cipher.blind_hash("phone", phone)],
            "_encrypted": keyring.encrypt(
                key, bson.encode(secrets | {"phone": phone}), f"{name}/fields"
            ),
        }
        return case, {"_id": name, **ring.wrap(key, name)}

    for start in range(0, count, BATCH):
        cases, keys = zip(*map(copy, range(count)[start : start + BATCH]), strict=True)
        rows.insert_many(cases)
        database.data_keys.insert_many(keys)


def measure(database, name, read):
    def examined():
        return database.command("serverStatus")["metrics"]["queryExecutor"]["scannedObjects"]

    times = []
    read()  # compiles the templates
    for _ in range(20):
        before, start = examined(), time.perf_counter()
        read()
        times.append((time.perf_counter() - start) * 1000)
    sys.stdout.write(
        f"{name:24} median {statistics.median(times):6.1f} ms, max {max(times):6.1f} ms, "
        f"{examined() - before} documents examined\n"
    )
    return statistics.median(times)


def request(client, token, url, body=None):
    headers = {"Authorization": f"Bearer {token}", "Cookie": f"{cookies.SESSION}={token}"}
    response = client.open(url, method="POST" if body else "GET", json=body, headers=headers)
    assert response.status_code == 200, (url, response.status)
    return response


def run(uri, count):
    private_key, public_key = token_pair()
    settings = Settings("registers", uri, "cases", "", public_key, "http://kindhours.test")
    database, own = connect(settings), RegistersSettings(case_keys=desks.KEYS)
    context = make_context(Store(database, desks.KEYS), settings=own)
    context.store.prepare()
    members, cases = add_desks(database), CaseRepository(HELP_REQUESTS, context)
    county, town, *_ = members.values()
    open_id, closed_id = work_case(cases, town, close=False), work_case(cases, county, close=True)
    copy_cases(context, open_id, closed_id, [*members], count)
    client = wsgi.create(settings, clock=context.clock, own=own).test_client(use_cookies=False)
    for level, member, case_id in (("town", town, open_id), ("county", county, closed_id)):
        send = partial(request, client, sign(member, private_key, at=context.clock(), minutes=60))
        reads = {
            "list": [URL],
            "second page": [f"{URL}?cursor={send(API).json['next_cursor'] or ''}"],
            "in progress": [f"{URL}?state=accepted"],
            "by deadline": [f"{URL}?state=by-deadline"],
            "one case": [f"{URL}/{case_id}"],
            "API list": [API],
            "API case": [f"{API}/{case_id}"],
            "API by phone": [f"{API}/search", {"index": "phone", "text": "13800000001"}],
            "statistics": ["/desk/statistics"],
            "retention": ["/desk/retention"],
        }
        times = {
            name: measure(database, f"{level}: {name}", partial(send, *arguments))
            for name, arguments in reads.items()
        }
        lists = ("list", "second page", "in progress", "by deadline")
        yield row(f"A {level} desk's slowest list", max(map(times.get, lists)), "ms", 100)
        yield row(f"One case at a {level} desk", times["one case"], "ms", 100)
    measure(database, "job: retention", partial(enforce_retention, context=context))


@click.command()
@click.option("--cases", "count", default=FULL_SIZE)
@publish_option
def main(count, publish):
    check_publishable(publish, full_size=count == FULL_SIZE)
    with temporary_mongo(durable=False) as uri:
        rows = list(run(uri, count))
    report_feature("cases", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
