"""Concurrent sign-ups through a real gunicorn never oversell a shift.

``base_url`` is a server on loopback that shares its database with ``service``. A response's
"status" is the sign-up's status, or the HTTP status of a refusal. By default a shift has one place.
``shift_fields(service, 49, 2, 3)`` is a shift that starts in 49 hours, lasts 2 and has 3 places.
"""

import json
import os
import socket
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime
from itertools import pairwise
from pathlib import Path

import pytest
import requests

from shared.storage.mongo import Document
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    shift_and_role_ids,
    shift_fields,
    shift_id_of,
)

pytestmark = [pytest.mark.system, pytest.mark.release]

CLAIMS = 200


@pytest.fixture
def base_url(
    service: ActivitiesService, token_keys: tuple[str, str], tmp_path: Path
) -> Iterator[str]:
    """The service under gunicorn: two processes of 16 threads."""
    with closing(socket.socket()) as free:
        free.bind(("127.0.0.1", 0))
        port = free.getsockname()[1]
    offset = (service.clock.now - datetime.now(UTC)).total_seconds()
    (tmp_path / "clock.json").write_text(json.dumps({"offset_seconds": offset}))
    environment = os.environ | {
        "MONGO_URI": service.settings.mongo_uri,
        "MONGO_DATABASE": service.settings.mongo_database,
        "TOKEN_PUBLIC_KEY": token_keys[1],
        "CODE_SECRET": "a secret of tests",
        "KINDHOURS_CLOCK_FILE": str(tmp_path / "clock.json"),
    }
    command = [sys.executable, "-m", "gunicorn", "--workers", "2", "--threads", "16"]
    command += ["--worker-class", "gthread", "--no-control-socket", "--log-level", "error"]
    command += ["--preload", "--bind", f"127.0.0.1:{port}", "services.activities.wsgi:app"]
    server = subprocess.Popen(command, env=environment, stderr=subprocess.DEVNULL)
    try:
        yield wait_for(f"http://127.0.0.1:{port}")
    finally:
        server.terminate()
        server.wait(timeout=30)


def wait_for(base_url: str) -> str:
    """Return ``base_url`` once the service is healthy; fail after 60 s."""
    until = time.monotonic() + 60
    while time.monotonic() < until:
        try:
            if requests.get(f"{base_url}/activities/healthz", timeout=10).ok:
                return base_url
        except requests.RequestException:
            time.sleep(0.1)
    pytest.fail("gunicorn does not answer")


def send_concurrently(
    service: ActivitiesService, base_url: str, claims: list[tuple[str, str, str]]
) -> list[Document]:
    """Send all (volunteer, method, path) requests at once, retrying a 429 for up to a minute."""

    def claim(request: tuple[str, str, str]) -> Document:
        person, method, path = request
        until = time.monotonic() + 60
        while True:
            response = requests.request(
                method,
                f"{base_url}/api/v1{path}",
                json={} if path.endswith("sign-ups") else None,
                headers=service.bearer(person),
                timeout=60,
            )
            if response.status_code != 429 or time.monotonic() > until:
                return {"status": response.status_code, **response.json(), "by": person}
            time.sleep(float(response.headers["Retry-After"]))

    with ThreadPoolExecutor(len(claims)) as everybody:
        return list(everybody.map(claim, claims))


def check_counters(service: ActivitiesService) -> None:
    """Assert that counters match the sign-ups, and no place is oversold or left unused."""
    rows = Counter(
        (f"{r['shift_id']}:{r['role_id']}", r["status"]) for r in service.store.sign_ups.rows.find()
    )
    for counter in service.store.places.rows.find():
        assert counter["taken"] == rows[counter["_id"], "accepted"] <= counter["places"]
        assert counter["waiting"] == rows[counter["_id"], "waitlisted"]
        assert counter["waiting"] == 0 or counter["taken"] == counter["places"]


def test_one_of_200_concurrent_sign_ups_gets_the_last_place(
    service: ActivitiesService, base_url: str
) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    people = service.put_volunteers(CLAIMS)
    path = f"/shifts/{shift_id}/sign-ups"
    responses = send_concurrently(service, base_url, [(person, "POST", path) for person in people])
    assert {a["status"] for a in responses} <= {"accepted", "waitlisted"}, responses
    assert Counter(a["status"] for a in responses) == {"accepted": 1, "waitlisted": CLAIMS - 1}
    queue = [r["queue"] for r in service.store.sign_ups.rows.find({"status": "waitlisted"})]
    assert sorted(queue) == list(range(1, CLAIMS))
    check_counters(service)


def test_concurrent_sign_ups_of_one_volunteer_never_overlap(
    service: ActivitiesService, base_url: str
) -> None:
    shifts = [shift_fields(service, 49 + n / 2, 1, places=5) for n in range(40)]
    activity = service.publish_activity(shifts=shifts)
    person = service.put_volunteer()
    paths = [f"/shifts/{shift_id_of(activity, n)}/sign-ups" for n in range(40)]
    responses = send_concurrently(service, base_url, [(person, "POST", path) for path in paths * 3])
    assert {a["status"] for a in responses} <= {"accepted", 409}, responses
    periods = sorted(
        (r["start"], r["end"]) for r in service.store.sign_ups.rows.find({"status": "accepted"})
    )
    assert len(periods) >= 13
    assert all(earlier[1] <= later[0] for earlier, later in pairwise(periods))
    busy = service.store.people.require(person)["busy"]
    assert sorted((entry["start"], entry["end"]) for entry in busy) == periods
    check_counters(service)


def test_concurrent_sign_ups_and_withdrawals_leave_no_place_unused(
    service: ActivitiesService, base_url: str
) -> None:
    shift_id, _ = shift_and_role_ids(
        service.publish_activity(shifts=[shift_fields(service, places=10)])
    )
    path = f"/shifts/{shift_id}/sign-ups"
    early, late = service.put_volunteers(60)[:30], service.put_volunteers(60)[30:]
    rows = [service.sign_up(shift_id, person).json["sign_up_id"] for person in early]
    leaving = [(p, "POST", f"/sign-ups/{row}/withdraw") for p, row in zip(early, rows, strict=True)]
    coming = [(person, "POST", path) for person in late]
    responses = send_concurrently(service, base_url, leaving + coming)
    assert {a["status"] for a in responses} <= {"withdrawn", "accepted", "waitlisted"}, responses
    statuses = Counter(r["status"] for r in service.store.sign_ups.rows.find())
    assert statuses == {"withdrawn": 30, "accepted": 10, "waitlisted": 20}
    check_counters(service)
    order = [r["queue"] for r in service.store.sign_ups.rows.find({"status": "waitlisted"})]
    assert len(set(order)) == 20
