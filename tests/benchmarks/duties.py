"""Time the automatic fill of 150 places from 60 people, and the month's page and sheet.

python -m tests.benchmarks.duties
"""

import time
from datetime import UTC, datetime
from functools import partial
from random import Random

import click

from deploy.local.embedded import temporary_mongo
from deploy.local.keys import token_pair
from services.activities import wsgi
from services.activities.store import Store
from shared.contracts.volunteer_fields import WEEKDAYS
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.settings import Settings
from shared.storage.mongo import connect
from tests.benchmarks.cases import measure
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.publish import publish_option, report_feature
from tests.integration.activities.harness import ACTIVITY_SETTINGS, ActivitiesService
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS, TOWN
from tests.support.pages import open_browser
from tests.support.settable_clock import SettableClock

PLACES, PEOPLE, FILL_LIMIT, PAGE_LIMIT = 150, 60, 3_000, 150
NOW, MONTH = datetime(2026, 10, 20, tzinfo=UTC), "2026-11"
DUTY = {  # 25 days × 2 shifts × 3 places
    "title": "妇女之家值班",
    "address": "妇女之家",
    "risks": "注意安全",
    "organisation_id": TOWN,
    "weekdays": [*WEEKDAYS][:6],
    "times": [{"start": "09:00", "end": "11:30"}, {"start": "14:00", "end": "16:30"}],
    "places": 3,
    "on_holidays": True,
}


def milliseconds(action):
    start = time.perf_counter()
    action()
    return (time.perf_counter() - start) * 1000


def run(uri):
    private_key, public_key = token_pair()
    settings = Settings("activities", uri, "duties", "", public_key, "http://kindhours.test")
    database, chance = connect(settings), Random(1)
    Store(database).prepare()
    clock = SettableClock(NOW)
    app = wsgi.create(settings, clock=clock, own=ACTIVITY_SETTINGS)
    organiser = Identity(ORGANISER, "V1", (Grant("organiser", PATHS[COUNTY]),))
    token = sign(organiser, private_key, at=NOW, minutes=60)
    service = ActivitiesService(settings, clock, dict, app=app)

    def call(method, path, body=None):
        headers = {"Authorization": f"Bearer {token}"}
        response = service.request(method, f"/schedule/duties{path}", body, by=headers)
        assert response.status_code < 300, response.json
        return response.json

    duty, people = f"/{call('POST', '', DUTY)['duty_id']}", service.put_volunteers(PEOPLE)
    call("POST", f"{duty}/people", {"volunteer_ids": people})
    for key in people:
        wishes = {"weekdays": chance.sample(DUTY["weekdays"], chance.randint(2, 6))}
        call("PATCH", f"{duty}/people/{key}", wishes | {"monthly_limit": chance.randint(2, 6)})
    for key in people[::5]:
        first = chance.randint(1, 23)
        days = {"first_day": f"{MONTH}-{first:02}", "last_day": f"{MONTH}-{first + 6:02}"}
        call("POST", f"{duty}/leave", {"volunteer_id": key, **days})

    month, times = f"{duty}/months/{MONTH}", []
    assert sum(shift["places"] for shift in call("GET", month)["shifts"]) == PLACES
    for _ in range(5):
        call("POST", f"{month}/discard", {})
        times.append(milliseconds(partial(call, "POST", f"{month}/fill", {})))
        assert sum(len(shift["people"]) for shift in call("GET", month)["shifts"]) == PLACES
    yield row("Filling 150 places from 60 people", max(times), "ms", FILL_LIMIT)

    browser, url = open_browser(app, token), f"/office/schedule/duties{duty}"
    page = partial(browser.get, f"{url}?month={MONTH}")
    yield row("The month, as a draft", measure(database, "draft", page), "ms", PAGE_LIMIT)
    confirm = partial(call, "POST", f"{month}/confirm", {})
    yield row("Confirming it, once", milliseconds(confirm), "ms")
    yield row("The month, confirmed", measure(database, "confirmed", page), "ms", PAGE_LIMIT)
    draw = partial(browser.get, f"{url}/sheet.png?month={MONTH}")
    yield row("Drawing the duty sheet, once", milliseconds(draw), "ms")


@click.command()
@publish_option
def main(publish):
    with temporary_mongo(durable=False) as uri:
        rows = list(run(uri))
    report_feature("duties", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
