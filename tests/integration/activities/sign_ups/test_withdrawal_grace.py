"""A volunteer who gets a place or a new time after the deadline can still withdraw briefly."""

from collections.abc import Callable
from typing import Any

import pytest

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    problem_type,
    shift_and_role_ids,
    shift_body,
    shift_fields,
    shift_id_of,
)

LatePlacement = Callable[[ActivitiesService, str], tuple[str, list[Any]]]
"""Gives a volunteer a shift that starts in three hours; returns the sign-up id and events."""


def signed_up(service: ActivitiesService, volunteer_id: str) -> tuple[str, list[Any]]:
    shift_id, _ = shift_and_role_ids(service.publish_activity(shifts=[shift_fields(service, 3)]))
    return service.sign_up(shift_id, volunteer_id).json["sign_up_id"], service.publish_events()


def moved_up(service: ActivitiesService, volunteer_id: str) -> tuple[str, list[Any]]:
    shift_id, _ = shift_and_role_ids(service.publish_activity(shifts=[shift_fields(service, 30)]))
    first = service.sign_up(shift_id, service.put_volunteer()).json["sign_up_id"]
    sign_up_id = service.sign_up(shift_id, volunteer_id).json["sign_up_id"]
    service.clock.advance(hours=27)
    service.request("POST", f"/sign-ups/{first}/decline", {}, by=service.organiser_headers())
    return sign_up_id, service.publish_events()


def chosen(service: ActivitiesService, volunteer_id: str) -> tuple[str, list[Any]]:
    activity = service.publish_activity(
        shifts=[shift_fields(service, 30)], mode="organiser_chooses"
    )
    sign_up_id = service.sign_up(shift_id_of(activity), volunteer_id).json["sign_up_id"]
    service.clock.advance(hours=27)
    service.request("POST", f"/sign-ups/{sign_up_id}/accept", by=service.organiser_headers())
    return sign_up_id, service.publish_events()


def moved_to_today(service: ActivitiesService, volunteer_id: str) -> tuple[str, list[Any]]:
    activity = service.publish_activity(shifts=[shift_fields(service, 72)])
    sign_up_id = service.sign_up(shift_id_of(activity), volunteer_id).json["sign_up_id"]
    times = {
        "start": service.from_now(hours=3).isoformat(),
        "end": service.from_now(hours=5).isoformat(),
    }
    service.edit_activity(activity, shifts=[shift_body(activity["shifts"][0]) | times])
    return sign_up_id, service.publish_and_consume()


def deadline_advanced(service: ActivitiesService, volunteer_id: str) -> tuple[str, list[Any]]:
    """The organiser moves the deadline into the past."""
    activity = service.publish_activity(shifts=[shift_fields(service, 3)], withdrawal_minutes=0)
    sign_up_id = service.sign_up(shift_id_of(activity), volunteer_id).json["sign_up_id"]
    service.clock.advance(minutes=-5)
    service.edit_activity(activity, withdrawal_minutes=1440)
    return sign_up_id, service.publish_and_consume()


LATE_PLACEMENTS = [signed_up, moved_up, chosen, moved_to_today, deadline_advanced]


@pytest.mark.parametrize(
    "place_late", LATE_PLACEMENTS, ids=[placement.__name__ for placement in LATE_PLACEMENTS]
)
def test_volunteer_has_30_minutes_to_withdraw_and_is_notified_of_it(
    service: ActivitiesService, place_late: LatePlacement
) -> None:
    volunteer_id = service.put_volunteer()
    service.publish_events()
    row, events = place_late(service, volunteer_id)
    published = [
        event["data"] for event in events if event["data"].get("volunteer_id") == volunteer_id
    ]
    until = service.from_now(minutes=30).isoformat(timespec="milliseconds")
    assert published[-1]["withdraw_until"] == until
    service.clock.advance(minutes=30)
    sign_up: Any = service.request("GET", f"/sign-ups/{row}", by=volunteer_id).json
    assert sign_up["withdraw_until"] == until
    service.clock.advance(seconds=1)
    assert (
        problem_type(service.request("POST", f"/sign-ups/{row}/withdraw", by=volunteer_id))
        == "too-late-to-withdraw"
    )
    service.clock.advance(seconds=-1)
    assert service.request("POST", f"/sign-ups/{row}/withdraw", by=volunteer_id).status_code == 200


def test_grace_period_ends_when_the_shift_begins(service: ActivitiesService) -> None:
    volunteer_id = service.put_volunteer()
    activity = service.publish_activity(shifts=[shift_fields(service, 0.25)])
    row = service.sign_up(shift_id_of(activity), volunteer_id).json
    assert row["withdraw_until"] == activity["shifts"][0]["start"]


def test_unrelated_edit_does_not_extend_the_deadline(service: ActivitiesService) -> None:
    volunteer_id = service.put_volunteer()
    activity = service.publish_activity(shifts=[shift_fields(service, 3)])
    sign_up_id = service.sign_up(shift_id_of(activity), volunteer_id).json["sign_up_id"]
    service.clock.advance(hours=1)
    service.edit_activity(activity, description="另有午餐。", withdrawal_minutes=60)
    service.publish_and_consume()
    assert (
        service.request("GET", f"/sign-ups/{sign_up_id}", by=volunteer_id).json["withdraw_until"]
        is not None
    )
    service.clock.advance(hours=1, seconds=1)
    assert (
        problem_type(service.request("POST", f"/sign-ups/{sign_up_id}/withdraw", by=volunteer_id))
        == "too-late-to-withdraw"
    )
