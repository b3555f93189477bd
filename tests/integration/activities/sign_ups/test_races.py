"""A sign-up notices a change that commits between its reads and its write.

The county's organiser (王组织) manages the activities, which by default have one shift that starts
in 49 hours and has one place.
``before_first_write`` returns a list that will hold the result of the competing request.
"""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any

import pytest

from services.activities import store as room
from services.activities.core.programme.store.places import Places
from shared.storage import mongo
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    problem_type,
    shift_and_role_ids,
    shift_body,
    shift_fields,
    shift_id_of,
)


def before_first_write(monkeypatch: pytest.MonkeyPatch, meanwhile: Callable[[], Any]) -> list[Any]:
    """Run ``meanwhile`` once, after a sign-up's reads and before its first write."""
    original, done = Places.lock, []

    def lock(*args: Any, **options: Any) -> Any:
        if not done:
            done.append(None)
            with ThreadPoolExecutor(1) as other:  # a separate request
                done[0] = other.submit(meanwhile).result()
        return original(*args, **options)

    monkeypatch.setattr(Places, "lock", lock)
    return done


def test_concurrent_activity_cancellation_refuses_the_sign_up(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    activity = service.publish_activity()
    done = before_first_write(
        monkeypatch, lambda: service.post_action(activity, "cancel", {"reason": "雨"})
    )
    refused = service.sign_up(shift_id_of(activity), service.put_volunteer())
    assert done[0].json["status"] == "cancelled"
    assert problem_type(refused) == "not-open"
    assert service.sign_ups() == []


def test_concurrent_shift_cancellation_refuses_the_sign_up(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    activity = service.publish_activity(shifts=[shift_fields(service), shift_fields(service, 73)])
    path = f"/shifts/{shift_id_of(activity)}/cancel"
    before_first_write(
        monkeypatch,
        lambda: service.request("POST", path, {"reason": "雨"}, by=service.organiser_headers()),
    )
    assert (
        problem_type(service.sign_up(shift_id_of(activity), service.put_volunteer())) == "not-open"
    )


def test_concurrent_reschedule_gives_the_sign_up_the_new_time(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    activity = service.publish_activity()
    moved = shift_body(activity["shifts"][0]) | {"end": service.from_now(hours=53).isoformat()}
    before_first_write(monkeypatch, lambda: service.edit_activity(activity, shifts=[moved]))
    sign_up_id = service.sign_up(shift_id_of(activity), service.put_volunteer()).json["sign_up_id"]
    assert service.get_sign_up(sign_up_id)["end"] == service.from_now(hours=53)
    assert service.get_sign_up(sign_up_id)["activity_revision"] == 3


@pytest.mark.parametrize("places", [1, 0])
def test_concurrent_suspension_refuses_the_sign_up(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch, places: int
) -> None:
    """The volunteer would have been accepted in one case and waitlisted in the other."""
    activity, person = service.publish_activity(), service.put_volunteer()
    if places == 0:
        service.sign_up(shift_id_of(activity), service.put_volunteers(1)[0])
    before_first_write(
        monkeypatch, lambda: service.put_volunteer(person, status="suspended", revision=2)
    )
    assert problem_type(service.sign_up(shift_id_of(activity), person)) == "not-active"


def test_concurrent_clashing_sign_up_refuses_the_later_one(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    here = service.publish_activity()
    elsewhere = service.publish_activity(title="讲座")
    person = service.put_volunteer()
    done = before_first_write(monkeypatch, lambda: service.sign_up(shift_id_of(elsewhere), person))
    assert problem_type(service.sign_up(shift_id_of(here), person)) == "times-overlap"
    assert done[0].status_code == 201


def test_concurrent_withdrawal_gives_the_place_to_the_new_sign_up(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    activity = service.publish_activity()
    holder, newcomer = service.put_volunteers(2)
    sign_up_id = service.sign_up(shift_id_of(activity), holder).json["sign_up_id"]
    path = f"/sign-ups/{sign_up_id}/withdraw"
    before_first_write(monkeypatch, lambda: service.request("POST", path, by=holder))
    assert service.sign_up(shift_id_of(activity), newcomer).json["status"] == "accepted"


def test_lock_timeout_gives_429_with_retry_after(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    person = service.put_volunteer()
    monkeypatch.setattr(room, "transaction", partial(mongo.transaction, patience=0.3))
    with service.store.database.client.start_session() as session, session.start_transaction():
        service.store.places.rows.update_many({}, {"$inc": {"applied": 1}}, session=session)
        busy = service.sign_up(shift_id, person)
        session.abort_transaction()
    assert (busy.status_code, busy.headers["Retry-After"]) == (429, "2")
    assert "访问人数较多" in busy.json["detail"]
    assert service.sign_up(shift_id, person).status_code == 201
