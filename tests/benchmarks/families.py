"""Time the list of families to visit, as a whole page, and count the documents examined.

python -m tests.benchmarks.families [--families 20000]
"""

from datetime import timedelta
from functools import partial

import click

from deploy.local.embedded import temporary_mongo
from deploy.local.keys import token_pair
from services.registers import wsgi
from services.registers.casework.families.cases.duplicates import find_duplicate
from services.registers.casework.families.cases.families import FAMILIES, families_to_visit
from services.registers.casework.families.cases.fields import update_last_seen
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from shared.cases import CaseRepository
from shared.cases.storage import CaseStorage
from shared.ids import id_from, new_id
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.settings import Settings
from shared.storage.mongo import connect
from tests.benchmarks.cases import measure
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.support.contexts import make_context
from tests.support.pages import open_browser

KEYS, BATCH = {1: b"k" * 32}, 500
FULL_SIZE = 20_000
COUNTY, *VILLAGES = (id_from("office", str(index)) for index in range(301))
PATHS = {COUNTY: f"/{COUNTY}/", **{key: f"/{COUNTY}/{key}/" for key in VILLAGES}}


def add_families(context, indexes, session):
    storage = CaseStorage(FAMILIES, context, session)
    for index in indexes:
        office = COUNTY if index % 2 else VILLAGES[index // 2 % len(VILLAGES)]
        seen = context.clock() - timedelta(days=index * 7 % 90)
        record = {
            "_id": new_id(),
            "at": context.clock() - timedelta(minutes=index),
            "number": f"家2000-{index:04}",
            "status": "open",
            "organisation_id": office,
            "organisation_path": PATHS[office],
            "name": f"李梅{index}",
            "types": ["illness"],
            "needs": "困难" * 100,
            "phone": f"+86138{index:08}",
            "last_visit": seen.date().isoformat(),
            "next_due": seen + timedelta(days=30),
        }
        update_last_seen(record)
        storage.insert(record, [])


def run(uri, count):
    private_key, public_key = token_pair()
    settings = Settings("registers", uri, "families", "", public_key, "http://kindhours.test")
    database = connect(settings)
    context = make_context(Store(database, KEYS))
    context.store.prepare()
    database.organisations.insert_many(
        {"_id": key, "path": path, "name": key, "status": "active"} for key, path in PATHS.items()
    )
    for start in range(0, count, BATCH):
        batch = range(count)[start : start + BATCH]
        context.store.transaction(partial(add_families, context, batch))
    app = wsgi.create(settings, clock=context.clock, own=RegistersSettings(case_keys=KEYS))
    for level, office in (("village", VILLAGES[0]), ("county", COUNTY)):
        user = Identity(new_id(), "", (Grant("coordinator", PATHS[office]),))
        person = {"_id": user.volunteer_id, "status": "active", "organisation_id": office}
        database.people.insert_one(person)
        browser = open_browser(app, sign(user, private_key, at=context.clock(), minutes=60))
        cursor = families_to_visit(user, context, limit=1, order="due")["next_cursor"] or ""
        pages = {
            "due list": "/desk/visits/due",
            "later page": f"/desk/visits/due?cursor={cursor}",
            "all families": "/desk/families",
        }
        for name, url in pages.items():
            browser.get(url).mustcontain("李梅")
            elapsed = measure(database, f"{level}: {name}", partial(browser.get, url))
            if name == "due list":
                yield row(f"A {level}'s due list", elapsed, "ms", 100)
        measure(database, f"{level}: Today", partial(browser.get, "/registers/parts/tasks"))
        family = {"organisation_id": office, "name": "王兰"}
        check = partial(find_duplicate, CaseRepository(FAMILIES, context), family)
        measure(database, f"{level}: duplicates", check)


@click.command()
@click.option("--families", "count", default=FULL_SIZE)
@publish_option
def main(count, publish):
    check_publishable(publish, full_size=count == FULL_SIZE)
    with temporary_mongo(durable=False) as uri:
        rows = list(run(uri, count))
    report_feature("families", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
