"""A volunteer who gets a place or a new time after the deadline can still withdraw briefly."""

from collections.abc import Callable
from typing import Any

import pytest

from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, kept, problem, shift_fields

Lately = Callable[[Office, str], tuple[str, list[Any]]]
"""Puts a person into a shift that begins in three hours: her sign-up's id, and what was told."""


def signed_up(office: Office, her: str) -> tuple[str, list[Any]]:
    shift_id, _ = ids(office.published(shifts=[shift_fields(office, 3)]))
    return office.sign_up(shift_id, her).json["sign_up_id"], office.publish_events()


def moved_up(office: Office, her: str) -> tuple[str, list[Any]]:
    shift_id, _ = ids(office.published(shifts=[shift_fields(office, 30)]))
    first = office.sign_up(shift_id, office.volunteer()).json["sign_up_id"]
    row = office.sign_up(shift_id, her).json["sign_up_id"]
    office.clock.advance(hours=27)
    office.ask("POST", f"/sign-ups/{first}/decline", {}, by=office.organiser())
    return row, office.publish_events()


def chosen(office: Office, her: str) -> tuple[str, list[Any]]:
    activity = office.published(shifts=[shift_fields(office, 30)], mode="organiser_chooses")
    row = office.sign_up(ids(activity)[0], her).json["sign_up_id"]
    office.clock.advance(hours=27)
    office.ask("POST", f"/sign-ups/{row}/accept", by=office.organiser())
    return row, office.publish_events()


def moved_to_today(office: Office, her: str) -> tuple[str, list[Any]]:
    activity = office.published(shifts=[shift_fields(office, 72)])
    row = office.sign_up(ids(activity)[0], her).json["sign_up_id"]
    times = {"start": office.at(hours=3).isoformat(), "end": office.at(hours=5).isoformat()}
    office.change(activity, shifts=[kept(activity["shifts"][0]) | times])
    return row, office.hear()


def bound_earlier(office: Office, her: str) -> tuple[str, list[Any]]:
    """The deadline itself came nearer."""
    activity = office.published(shifts=[shift_fields(office, 3)], withdrawal_minutes=0)
    row = office.sign_up(ids(activity)[0], her).json["sign_up_id"]
    office.clock.advance(minutes=-5)
    office.change(activity, withdrawal_minutes=1440)
    return row, office.hear()


LATELY = [signed_up, moved_up, chosen, moved_to_today, bound_earlier]


@pytest.mark.parametrize("lately", LATELY, ids=[one.__name__ for one in LATELY])
def test_volunteer_has_30_minutes_to_withdraw_and_is_notified_of_it(office: Office, lately: Lately) -> None:
    her = office.volunteer()
    office.publish_events()
    row, events = lately(office, her)
    told = [event["data"] for event in events if event["data"].get("volunteer_id") == her]
    until = office.at(minutes=30).isoformat(timespec="milliseconds")
    assert told[-1]["withdraw_until"] == until
    office.clock.advance(minutes=30)
    mine: Any = office.ask("GET", f"/sign-ups/{row}", by=her).json
    assert mine["withdraw_until"] == until
    office.clock.advance(seconds=1)
    assert (
        problem(office.ask("POST", f"/sign-ups/{row}/withdraw", by=her)) == "too-late-to-withdraw"
    )
    office.clock.advance(seconds=-1)
    assert office.ask("POST", f"/sign-ups/{row}/withdraw", by=her).status_code == 200


def test_grace_period_ends_when_the_shift_begins(office: Office) -> None:
    her = office.volunteer()
    activity = office.published(shifts=[shift_fields(office, 0.25)])
    row = office.sign_up(ids(activity)[0], her).json
    assert row["withdraw_until"] == activity["shifts"][0]["start"]


def test_unrelated_edit_does_not_extend_the_deadline(office: Office) -> None:
    her = office.volunteer()
    activity = office.published(shifts=[shift_fields(office, 3)])
    row = office.sign_up(ids(activity)[0], her).json["sign_up_id"]
    office.clock.advance(hours=1)
    office.change(activity, description="另有午餐。", withdrawal_minutes=60)
    office.hear()
    assert office.ask("GET", f"/sign-ups/{row}", by=her).json["withdraw_until"] is not None
    office.clock.advance(hours=1, seconds=1)
    assert (
        problem(office.ask("POST", f"/sign-ups/{row}/withdraw", by=her)) == "too-late-to-withdraw"
    )
