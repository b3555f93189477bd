"""Late check-ins, failures in the middle, and days that an earlier release back-entered."""

from contextlib import contextmanager
from datetime import timedelta
from unittest.mock import patch

import pytest

from services.activities.past.back_entries.operations import submission
from services.activities.store.duty_migration import note_back_entered_days
from services.hours.oversight.corrections.operations import batch_decisions
from tests.integration.activities.back_entries.town import SHIFT_MINUTES, at
from tests.integration.shared.retries import retry_after_crash
from tests.simulation.county import Refused
from tests.simulation.features.programme import build_shift, publish

ALONE = {"alone_reason": "只有我一名干部"}


class Stopped(BaseException):
    """The end of a process, which no error handler sees."""


@contextmanager
def stopping_at(module, name):
    with patch.object(module, name, side_effect=Stopped), pytest.raises(Stopped):
        yield


def publish_evening(town, *people):
    """Publish a shift from 16:00 to 18:00 today, with these people. Return its activity and id."""
    county = town.county
    host = county.organisation("East Town")
    activity = publish(county, town.cadre, host, shifts=[build_shift(at(31, 16))])
    shift_id = activity["shifts"][0]["shift_id"]
    for person in people:
        town.call(f"POST shifts/{shift_id}/sign-ups", person)
    return activity["activity_id"], shift_id


def test_a_check_in_that_syncs_late_counts_no_minute_twice(town):
    county = town.county
    _, shift_id = publish_evening(town, town.fang)
    county.wait_until(at(31, 15, 50))
    roster = county.post_page(town.cadre, f"/onsite/{shift_id}/prepare").json
    county.wait_until(at(31, 19, 30))
    town.submit({"shift_id": shift_id, "volunteer_id": town.fang.id}, **ALONE)
    assert town.minutes(town.fang) == 120

    taps = [
        {"id": digit * 24, "action": action, "at": moment.isoformat(), "number": town.fang.number}
        for digit, action, moment in (("1", "in", at(31, 16, 5)), ("2", "out", at(31, 18)))
    ]
    clock = {"phone_prepared_at": roster["at"], "phone_sent_at": county.now.isoformat()}
    body = {"prepared": roster["prepared"], "taps": taps, **clock}
    county.post_page(town.cadre, f"/onsite/{shift_id}/sync", json=body)
    town.settle()

    assert town.minutes(town.fang) == 120
    assert county.db.hours["accounts"].find_one(f"volunteer:{town.fang.id}")["attendances"] == 1
    town.verify()

    shift = {"shift_id": shift_id, "end": at(31, 17).isoformat()}
    preview = town.call("POST attendances/corrections/preview", shifts=[shift])
    town.call("POST attendances/corrections", shifts=[shift])

    assert (preview["differences"], town.minutes(town.fang)) == ({town.fang.id: -60}, 60)
    town.verify()


def test_ending_a_shift_that_nobody_recorded_makes_nobody_absent(town):
    activity_id, shift_id = publish_evening(town, town.fang, town.lan)
    town.county.wait_until(at(31, 18, 5))
    messages = town.messages("no_show_marked")

    town.call(f"POST activities/{activity_id}/end")

    rows = town.call(f"GET rosters?shift_id={shift_id}")["items"]
    assert [row["status"] for row in rows] == ["accepted", "accepted"]
    assert town.messages("no_show_marked") == messages
    town.submit({"shift_id": shift_id, "volunteer_id": town.lan.id}, **ALONE)
    assert town.minutes(town.lan) == 120


def test_a_stop_during_the_submission_leaves_nothing(town):
    lines = (town.line(13, town.fang), town.line(16, town.fang))
    with stopping_at(submission, "update_sign_ups"):  # its last write
        town.submit(*lines, **ALONE)
    town.settle()
    assert town.county.db.activities["attendance_marks"].count_documents({}) == 0
    assert town.call("GET back-entries/batches")["items"] == []

    town.submit(*lines, **ALONE)

    assert town.minutes(town.fang) == 2 * SHIFT_MINUTES


def test_a_stop_during_the_approval_credits_nothing(town):
    colleague = town.appoint(town.sun)
    batch = town.submit(town.line(13, town.fang), town.line(16, town.fang))
    with stopping_at(batch_decisions, "refresh_batch"):  # after the credits
        town.approve(batch, colleague)
    assert town.minutes(town.fang) == 0

    town.approve(batch, colleague)

    assert town.minutes(town.fang) == 2 * SHIFT_MINUTES
    with pytest.raises(Refused):
        town.approve(batch, colleague)
    town.verify()


@pytest.mark.parametrize("action", ["approve", "decline", "reverse"])
def test_a_decision_that_is_retried_after_a_crash_is_made_once(town, action):
    colleague = town.appoint(town.sun)
    batch = town.submit(town.line(13, town.fang), town.line(16, town.fang))
    body = {"reason": "与签到表不符"}
    if action == "approve":
        body = {"proof_sha256": town.call(f"GET {batch}")["proof_sha256"]}
    elif action == "reverse":
        town.approve(batch, colleague)
    system = town.county.system
    headers = {"Authorization": f"Bearer {town.county.token(colleague)}"}

    def send(key):
        return system.clients["hours"].post(
            f"/api/v1/{batch}/{action}", json=body, headers=headers | key
        )

    first, again = retry_after_crash(send, system.db.hours, system.clock, noted=["reads"])

    assert again == first


def test_the_upgrade_counts_a_back_entered_duty_day_as_held(town):
    town.submit(town.line(13, town.fang), **ALONE)
    database = town.county.db.activities
    day = {"shifts.shift_id": town.shift_ids[13]}
    database["activities"].update_one(day, {"$unset": {"staffed_shift_ids": ""}})

    for _ in range(2):
        note_back_entered_days(database, print)

    upgraded = database["activities"].find_one(day)
    assert upgraded["staffed_shift_ids"] == [town.shift_ids[13]]
    assert [row["type"] for row in upgraded["outbox"]].count("activities.activity_changed") == 1
    town.county.wait_until(town.county.now + timedelta(minutes=1))
    assert town.sessions() == [11, 13]
