"""Publish an activity, sign up, check in and out, receive the credited hours and read the roster.

Run it against a trial installation, because it records a real activity and a minute of service.
It needs ``pip install requests kombu`` and these variables (see docs/api/rabbitmq.md):

    KINDHOURS_URL                                   such as http://127.0.0.1:8080
    ORGANISER_PHONE, ORGANISER_PASSWORD
    VOLUNTEER_PHONE, VOLUNTEER_PASSWORD
    KINDHOURS_EVENTS_URI, KINDHOURS_EVENTS_QUEUE    printed by `kindhours event-readers add`
"""
# ruff: noqa: T201

import json
import os
import sys
import time
import zlib
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from typing import Any

import kombu
import requests

TIMEOUT_SECONDS = 60


class Account:
    """A person who is signed in to the HTTP API."""

    def __init__(self, phone: str, password: str) -> None:
        self.headers: dict[str, str] = {}
        session = self.call("POST", "/sessions", {"phone": phone, "password": password})
        self.headers["Authorization"] = f"Bearer {session['access_token']}"

    def call(self, method: str, path: str, body: object = None) -> Any:
        """Send a request and return its JSON, or exit with the server's explanation."""
        url = f"{os.environ['KINDHOURS_URL']}/api/v1{path}"
        for _ in range(10):
            response = requests.request(
                method, url, json=body, headers=self.headers, timeout=TIMEOUT_SECONDS
            )
            # A service responds with 503 while it waits for another service's event.
            if response.status_code != 503:
                break
            time.sleep(int(response.headers.get("Retry-After", 1)))
        if not response.ok:
            sys.exit(f"{method} {path}: {response.status_code} {response.text}")
        return response.json()


def publish(organiser: Account, start: datetime) -> Any:
    """Publish an activity with one shift, and return it."""
    shift = {
        "start": start.isoformat(),
        # Nobody can sign up for overlapping shifts. A run takes over a minute, so the next run's
        # shift starts after this one ends.
        "end": (start + timedelta(minutes=1)).isoformat(),
        "roles": [{"name": "reader", "places": 5}],
    }
    activity = {
        "title": "Story time",
        "kind": "culture",
        "organisation_id": organiser.call("GET", "/volunteers/me")["organisation_id"],
        "description": "Read picture books aloud.",
        "risks": "None known.",
        "address": "Village library",
        "shifts": [shift],
    }
    draft = organiser.call("POST", "/activities", activity)
    return organiser.call("POST", f"/activities/{draft['activity_id']}/publish")


def read_code(organiser: Account, shift_id: str) -> dict[str, str]:
    """Return the body of a check-in or check-out, with the digits on the organiser's screen."""
    code = organiser.call("GET", f"/shifts/{shift_id}/code")
    return {"shift_id": shift_id, "digits": code["digits"]}


def attend(
    volunteer: Account, organiser: Account, shift_id: str, wait: Callable[[float], None]
) -> Any:
    """Sign up, check in, stay for a minute and check out. Return the attendance."""
    sign_up = volunteer.call("POST", f"/shifts/{shift_id}/sign-ups", {})
    print(f"Signed up: {sign_up['status']}")

    attendance = volunteer.call("POST", "/check-ins", read_code(organiser, shift_id))
    print("Checked in; staying for a minute")
    wait(60)  # only whole minutes count
    volunteer.call("POST", "/check-outs", read_code(organiser, shift_id))
    print("Checked out")
    return attendance


def receive_credit(broker: kombu.Connection, attendance_id: str) -> Any:
    """Consume events until this attendance is credited, and return that event's data."""
    credited = {}  # by attendance, so an event that arrives twice counts once

    def handle(message: kombu.Message) -> None:
        # A message is a compressed JSON array of events.
        for event in json.loads(zlib.decompress(message.body)):
            if event["type"] == "hours.hours_credited":
                credited[event["data"]["attendance_id"]] = event["data"]
        message.ack()  # a real program stores the events first

    # The queue exists already, and a reader has no permission to declare it.
    queue = kombu.Queue(os.environ["KINDHOURS_EVENTS_QUEUE"], no_declare=True)
    with broker.Consumer(queue, on_message=handle, prefetch_count=10):
        while attendance_id not in credited:
            broker.drain_events(timeout=TIMEOUT_SECONDS)
    return credited[attendance_id]


def read_roster(organiser: Account, shift_id: str) -> Any:
    """Return the roster once it shows the credit. It learns of it from the same event."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while time.monotonic() < deadline:
        rows = organiser.call("GET", f"/rosters?shift_id={shift_id}")["items"]
        if any(row.get("minutes_credited") for row in rows):
            return rows
        time.sleep(0.2)
    sys.exit("The roster shows no credited minutes.")


def main(now: datetime, wait: Callable[[float], None] = time.sleep) -> None:
    organiser = Account(os.environ["ORGANISER_PHONE"], os.environ["ORGANISER_PASSWORD"])
    volunteer = Account(os.environ["VOLUNTEER_PHONE"], os.environ["VOLUNTEER_PASSWORD"])

    # A shift must start in the future. Check-in opens before it starts.
    activity = publish(organiser, start=now + timedelta(minutes=5))
    shift_id = activity["shifts"][0]["shift_id"]
    print("Published Story time")

    try:
        attendance = attend(volunteer, organiser, shift_id, wait)
    except (Exception, SystemExit, KeyboardInterrupt):
        # Leave no open activity behind, and no sign-up that the next run would clash with.
        path = f"/activities/{activity['activity_id']}/cancel"
        organiser.call("POST", path, {"reason": "The example was interrupted."})
        raise

    with kombu.Connection(os.environ["KINDHOURS_EVENTS_URI"]) as broker:
        broker.connect()
        credit = receive_credit(broker, attendance["attendance_id"])
    print(f"Received hours.hours_credited: {credit['minutes']} min")

    for row in read_roster(organiser, shift_id):
        print(f"Roster: {row['name']}, {row['minutes_credited']} min")


if __name__ == "__main__":
    main(datetime.now(UTC))
