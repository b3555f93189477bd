"""From registration to credited hours, a roster row and a message, on the whole system.

``live_system`` is the running installation. A ``Walkthrough`` makes the API calls of one new
volunteer and the organiser; its ``volunteer`` and ``organiser`` are their access tokens, and its
shift lasts ``MINUTES``. ``verify_when_idle`` checks the ledger once the queues are empty;
``Evidence`` names the attendances that it must contain.
"""

import time
from collections.abc import Callable
from datetime import timedelta
from functools import partial

import pytest

from deploy.county.waiting import wait_for
from deploy.demo.temporary_stack import DemoStack
from deploy.verify.idle import verify_when_idle
from deploy.verify.verifier import Evidence
from tests.journeys.api_walkthrough import MINUTES, Walkthrough

LONGEST_SECONDS = 10  # a busy machine; the aim is one second, and the time is reported


@pytest.fixture
def walkthrough(live_system: DemoStack, request: pytest.FixtureRequest) -> Walkthrough:
    walkthrough = Walkthrough(live_system, number=sum(map(ord, request.node.name)))
    walkthrough.register()
    return walkthrough


def attend_shift(walkthrough: Walkthrough) -> tuple[str, str]:
    """Publish a shift, sign up, check in and wait for its end. Return (shift_id, sign_up_id)."""
    shift_id = walkthrough.publish()["shifts"][0]["shift_id"]
    sign_up = walkthrough.sign_up(shift_id)
    assert sign_up["status"] == "accepted"
    walkthrough.clock.move_to(walkthrough.clock.now() + timedelta(hours=1))
    walkthrough.check_in(shift_id)
    walkthrough.clock.move_to(walkthrough.clock.now() + timedelta(minutes=MINUTES))
    return shift_id, sign_up["sign_up_id"]


def test_a_check_out_produces_hours_a_roster_row_and_a_message(
    walkthrough: Walkthrough, live_system: DemoStack, record_property: Callable[[str, object], None]
) -> None:
    shift_id, sign_up_id = attend_shift(walkthrough)
    check_out = walkthrough.check_out(shift_id)
    checked_out_at = time.monotonic()
    token = walkthrough.volunteer

    def has_hours() -> bool:
        return bool(walkthrough.client.get("/api/v1/hours/me", token)["minutes"])

    def has_message() -> bool:
        messages = walkthrough.client.get("/api/v1/messages", token)["items"]
        return "hours_credited" in [message["kind"] for message in messages]

    wait_for(has_hours, "hours", seconds=LONGEST_SECONDS)
    hours_after = time.monotonic() - checked_out_at
    wait_for(has_message, "the message", seconds=LONGEST_SECONDS)
    message_after = time.monotonic() - checked_out_at
    record_property("seconds_to_hours", round(hours_after, 3))
    record_property("seconds_to_message", round(message_after, 3))
    print(f"hours after {hours_after:.3f} s, message after {message_after:.3f} s")  # noqa: T201

    assert walkthrough.client.get("/api/v1/hours/me", token)["minutes"] in (MINUTES, MINUTES - 1)
    roster = walkthrough.client.get(f"/api/v1/rosters?shift_id={shift_id}", walkthrough.organiser)
    [row] = roster["items"]
    assert (row["sign_up_id"], row["present"]) == (sign_up_id, False)
    assert row["attendances"][0]["attendance_id"] == check_out["attendance_id"]
    evidence = Evidence([check_out["attendance_id"]])
    amqp_uri = live_system.stack.run.amqp_uri
    verdict, _ = verify_when_idle(live_system.county.databases, amqp_uri, evidence)
    assert verdict.findings == []


def test_a_check_outs_request_id_reaches_the_last_consumer(
    walkthrough: Walkthrough, live_system: DemoStack
) -> None:
    shift_id, _ = attend_shift(walkthrough)
    request_id = f"journey-{walkthrough.number}"
    walkthrough.check_out(shift_id, request_id)
    for name in ("activities.web", "hours.worker", "notifications.worker"):
        wait_for(partial(_mentions, live_system, name, request_id), f"{request_id} in {name}")


def test_signing_out_everywhere_reaches_every_service_within_seconds(
    walkthrough: Walkthrough,
) -> None:
    personal_paths = [
        f"/api/v1/{path}" for path in ("volunteers/me", "sign-ups/mine", "hours/me", "messages")
    ]
    for path in personal_paths:
        walkthrough.client.get(path, walkthrough.volunteer)
    ended = walkthrough.client.send("DELETE", "/api/v1/sessions", token=walkthrough.volunteer)
    assert ended.status == 204

    def is_signed_out_everywhere() -> bool:
        statuses = [
            walkthrough.client.send("GET", path, token=walkthrough.volunteer).status
            for path in personal_paths
        ]
        return statuses == [401] * len(personal_paths)

    wait_for(is_signed_out_everywhere, "the end of the volunteer's access", seconds=LONGEST_SECONDS)


def _mentions(live_system: DemoStack, name: str, word: str) -> bool:
    return word in live_system.stack.process(name).log.read_text()
