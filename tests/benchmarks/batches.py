"""Time the attendance page of a month with 300 places, and the crediting of its batch.

.venv/bin/python -m tests.benchmarks.batches
"""

import statistics
import time

import click
import requests
from rich.console import Console

from deploy.county.waiting import LONG_TIMEOUT_SECONDS, wait_for
from deploy.demo.temporary_stack import open_demo_stack
from shared.pages import cookies
from tests.benchmarks.duties import DUTY, milliseconds
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.publish import publish_option, report_feature
from tests.browser.sample_office import SampleOffice
from tests.support.moments import START

PLACES, PEOPLE, ROUNDS = 300, 60, 20
PAGE_LIMIT, CREDIT_LIMIT = 150, 5_000
MONTH = "2026-04"
PATTERN = {"places": 6, "starts_on": f"{MONTH}-01", "ends_on": f"{MONTH}-29"}  # 25 days


def plan_month(office):
    """Fill and confirm the month, let it pass unrecorded, and return the duty's id."""
    organiser = office.organiser
    body = DUTY | PATTERN | {"organisation_id": organiser.organisation_id}
    duty_id = office.post("schedule/duties", body, organiser)["duty_id"]
    path = f"schedule/duties/{duty_id}"
    ids = [office.register_volunteer().volunteer_id for _ in range(PEOPLE)]
    office.post(f"{path}/people", {"volunteer_ids": ids}, organiser)
    for step in ("fill", "confirm"):
        office.post(f"{path}/months/{MONTH}/{step}", {}, organiser)
    office.advance_clock(days=(START.replace(month=4, day=30) - START).days)
    sign_ups = office.live_system.county.databases.activities["sign_ups"]
    wait_for(
        lambda: sign_ups.count_documents({"unrecorded": "waiting"}) == PLACES,
        "the month to wait for its record",
        seconds=LONG_TIMEOUT_SECONDS,
    )
    office.settle()
    return duty_id


def time_page(office, path, person):
    """Return the median time for the whole page, after a request that compiles its templates."""
    session = {cookies.SESSION: person.token}

    def read():
        url = office.url + path
        response = requests.get(url, cookies=session, allow_redirects=False, timeout=60)
        assert response.status_code == 200, response.status_code

    read()
    return statistics.median(milliseconds(read) for _ in range(ROUNDS))


def measure(office):
    duty_id = plan_month(office)
    organiser = office.organiser
    coordinator = office.coordinator
    databases = office.live_system.county.databases
    page = f"/office/schedule/duties/{duty_id}/attendance?month={MONTH}"
    yield row("The month's page", time_page(office, page, organiser), "ms", PAGE_LIMIT)

    sheet = office.get(f"schedule/duties/{duty_id}/months/{MONTH}/attendance", organiser)
    lines = [
        {"shift_id": shift["shift_id"], "volunteer_id": place["volunteer_id"]}
        for shift in sheet["shifts"]
        for place in shift["places"]
    ]
    start = time.perf_counter()
    batch = office.post("attendances/batches", {"lines": lines, "reason": "签到表遗失"}, organiser)
    yield row("Submitting it, once", 1000 * (time.perf_counter() - start), "ms")
    office.settle()
    path = f"back-entries/batches/{batch['batch_id']}"
    yield row("The approver's page", time_page(office, f"/office/{path}", coordinator), "ms")

    approval = {"proof_sha256": office.get(path, coordinator)["proof_sha256"]}
    start = time.perf_counter()
    office.post(f"{path}/approve", approval, coordinator)
    elapsed = 1000 * (time.perf_counter() - start)
    assert databases.hours["journals"].count_documents({"kind": "credit"}) == PLACES
    yield row("From approving until all is credited, once", elapsed, "ms", CREDIT_LIMIT)
    attended = {"first_in_at": {"$ne": None}}
    wait_for(
        lambda: databases.activities["sign_ups"].count_documents(attended) == PLACES, "the roster"
    )
    yield row("Until all is on the roster", 1000 * (time.perf_counter() - start), "ms")


@click.command(help=__doc__)
@publish_option
def main(publish):
    with open_demo_stack(1, Console(quiet=True), begins=START) as system:
        rows = list(measure(SampleOffice(system)))
    report_feature("batches", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
