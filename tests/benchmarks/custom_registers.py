"""Time the list of a full custom register, as a whole page, and count the documents examined.

python -m tests.benchmarks.custom_registers [--rows 50000]
"""

from datetime import timedelta
from functools import partial

import click

from deploy.local.embedded import temporary_mongo
from deploy.local.keys import token_pair
from services.registers import wsgi
from services.registers.records.custom_registers.cases.definitions import DEFINITIONS
from services.registers.records.custom_registers.domain.definitions import MAX_COLUMNS, MAX_ROWS
from services.registers.records.custom_registers.domain.rows import derive
from services.registers.records.custom_registers.schemas import NewCustomRegister
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from shared.cases import SYSTEM, CaseRepository
from shared.ids import new_id
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.settings import Settings
from shared.storage.mongo import connect
from tests.benchmarks.cases import measure
from tests.benchmarks.families import BATCH, COUNTY, PATHS, VILLAGES
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.support.contexts import make_context
from tests.support.pages import open_browser

TARGET_MS, DAYS = 150, 1_095
COLUMNS = [
    {"name": "名称"},
    {"name": "日期", "kind": "counting_date"},
    {"name": "产值", "kind": "number", "unit": "万元"},
    *({"name": f"说明{number}"} for number in range(MAX_COLUMNS - 3)),
]


def add_rows(context, register, indexes, session):
    rows, today, now = [], context.today, context.clock()
    for index in indexes:
        office = VILLAGES[index * len(VILLAGES) // MAX_ROWS]
        values = {column["key"]: f"工坊{index}" for column in register["columns"]}
        values |= {"c2": str(today - timedelta(days=index * 7 % DAYS)), "c3": f"{index % 90}.25"}
        values |= derive(register, values, {}, {}, today)
        values |= {"_id": new_id(), "register_id": register["_id"], "status": "open"}
        values |= {"organisation_id": office, "organisation_path": PATHS[office]}
        rows.append(values | {"at": now - timedelta(minutes=index * 7_919 % MAX_ROWS)})
    context.store.custom_registers.insert_rows(register, rows, session)


def run(uri, count):
    private_key, public_key = token_pair()
    settings = Settings("registers", uri, "registers", "", public_key, "http://kindhours.test")
    database = connect(settings)
    context = make_context(Store(database))
    context.store.prepare()
    database.organisations.insert_many(
        {"_id": key, "path": path, "name": key, "status": "active"}
        | {"level": "county" if key == COUNTY else "village"}
        for key, path in PATHS.items()
    )
    body = {"title": "共富工坊", "unit": "家", "counting": "stock", "names_people": True}
    values = NewCustomRegister().load(body | {"organisation_id": COUNTY, "columns": COLUMNS})
    register = CaseRepository(DEFINITIONS, context).create(values, by=SYSTEM)
    for start in range(0, count, BATCH):
        batch = range(count)[start : start + BATCH]
        context.store.transaction(partial(add_rows, context, register, batch))
    app = wsgi.create(settings, clock=context.clock, own=RegistersSettings())
    url = f"/desk/registers/custom/{register['_id']}"
    for title, office, page, limit in (
        ("A county's list", COUNTY, url, TARGET_MS),
        ("A village's list", VILLAGES[0], url, TARGET_MS),
        ("The county's indicators", COUNTY, "/desk/indicators", None),
        ("Searching all columns for one row", COUNTY, f"{url}?word={count - 1}", None),
    ):
        user = Identity(new_id(), "", (Grant("coordinator", PATHS[office]),))
        browser = open_browser(app, sign(user, private_key, at=context.clock(), minutes=60))
        browser.get(page).mustcontain("工坊", ".25" if page.startswith(url) else f"{count:,}")
        yield row(title, measure(database, title, partial(browser.get, page)), "ms", limit)


@click.command()
@click.option("--rows", "count", default=MAX_ROWS, type=click.IntRange(1, MAX_ROWS))
@publish_option
def main(count, publish):
    check_publishable(publish, full_size=count == MAX_ROWS)
    with temporary_mongo(durable=False) as uri:
        rows = list(run(uri, count))
    report_feature("custom_registers", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
