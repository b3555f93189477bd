"""Time the status and sums of a notice that 300 villages have answered, and count its queries.

python -m tests.benchmarks.returns [--villages 300]
"""

import time
from functools import partial

import click

from deploy.local.embedded import temporary_mongo
from deploy.local.keys import token_pair
from services.registers import wsgi
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.settings import Settings
from shared.storage.mongo import connect, without_snapshots
from shared.time.clock import system_clock
from tests.benchmarks.cases import measure
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.support.pages import open_browser

FULL_SIZE, TOWNS, LIMIT = 300, 12, 200
INDICATORS = ("screened", "loans", "donations", "womens_groups", "job_posts", "consoled")


def add_office(database, name, level, parent_path):
    """Add an organisation with a coordinator, and return her identity."""
    key, person_id = id_from(name), id_from("coordinator", name)
    path = f"{parent_path}{key}/"
    database.organisations.insert_one(
        {"_id": key, "path": path, "name": name, "level": level, "status": "active"}
    )
    roles = [{"role": "coordinator", "organisation_id": key}]
    database.people.insert_one(
        {"_id": person_id, "name": "李梅", "status": "active", "roles": roles}
    )
    return Identity(person_id, "", (Grant("coordinator", path),))


def run(uri, count):
    private_key, public_key = token_pair()
    settings = Settings("registers", uri, "returns", "", public_key, "http://kindhours.test")
    database, now = connect(settings), system_clock()
    Store(database).prepare()
    app = wsgi.create(settings, own=RegistersSettings())
    token = partial(sign, private_key=private_key, at=now, minutes=60)

    def call(user, path, body=None):
        headers, method = {"Authorization": f"Bearer {token(user)}"}, "POST" if body else "GET"
        response = app.test_client().open(
            f"/api/v1/{path}", method=method, json=body, headers=headers
        )
        assert response.status_code < 300, response.json
        return response.json

    def add_below(parent, name, level):
        return add_office(database, name, level, parent.grants[0].organisation_path)

    county = add_office(database, "县妇联", "county", "/")
    towns = [add_below(county, f"镇{index}", "town") for index in range(TOWNS)]
    names = [f"村{index}" for index in range(count)]
    villages = {
        name: add_below(towns[at % TOWNS], name, "village") for at, name in enumerate(names)
    }
    body = {"title": "全年数据", "due": f"{now.year + 1}-12-31", "audience": "village"}
    body |= {"indicators": INDICATORS, "first": f"{now.year - 1}-01-01"}
    start = time.perf_counter()
    notice = call(county, "office-notices", body | {"last": f"{now.year - 1}-12-31"})
    yield row("Sending the notice, once", (time.perf_counter() - start) * 1000, "ms")
    for line in notice["returns"]:
        figures = {"figures": dict.fromkeys(INDICATORS, 1200)}
        call(villages[line["organisation"]], f"returns/{line['return_id']}/answer", figures)

    path, browser = f"office-notices/{notice['notice_id']}", open_browser(app, token(county))
    assert call(county, path)["totals"] == dict.fromkeys(INDICATORS, 1200 * count)
    browser.get(f"/desk/{path}").mustcontain(f"{1200 * count:,}")
    for title, read, limit in (
        ("Status and sums, as a page", partial(browser.get, f"/desk/{path}"), LIMIT),
        ("Status and sums, by API", partial(call, county, path), LIMIT),
        ("The summary in Excel", partial(browser.get, f"/desk/{path}/summary.xlsx"), None),
    ):
        yield row(title, measure(database, title, read), "ms", limit)
    database.command("profile", 2)
    browser.get(f"/desk/{path}")
    database.command("profile", 0)
    yield row(
        "Database requests for the page",
        without_snapshots(database).system.profile.count_documents({}),
        "requests",
        20,
    )


@click.command()
@click.option("--villages", "count", default=FULL_SIZE)
@publish_option
def main(count, publish):
    check_publishable(publish, full_size=count == FULL_SIZE)
    with temporary_mongo(durable=False) as uri:
        rows = list(run(uri, count))
    report_feature("returns", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
