"""An organiser repeats an activity weekly, and edits or cancels one week or all that follow.

``repeat(service, id, 2)`` publishes the next two weeks and returns an outcome for each: "done" if
it was created, "repeated" if it existed. ``die_before_response`` simulates a crash, after which the
request is retried with the same idempotency KEY.
"""

from services.activities.store.link_migrations import link_weeks_to_series
from shared.storage.outbox import unpack_events
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.publishing.series_builders import get_activity, repeat
from tests.integration.activities.samples import shift_body, shift_fields
from tests.integration.shared.retries import KEY, die_before_response
from tests.support.migrations import run_migration


def starts(service: ActivitiesService, *statuses: str) -> list[str]:
    query = {"status": {"$in": list(statuses or ("published",))}}
    rows = service.store.activities.rows.find(query).sort("starts_at", 1)
    return [
        f"{row['starts_at'].astimezone(service.activity_settings.zone):%m-%d %H:%M}" for row in rows
    ]


def test_repeating_from_any_week_keeps_one_activity_per_week(service: ActivitiesService) -> None:
    first = service.publish_activity()
    second, third = repeat(service, first["activity_id"], 2)
    again = repeat(service, second["activity_id"], 2)
    assert [week["status"] for week in again] == ["repeated", "done"]
    assert again[0]["activity_id"] == third["activity_id"]
    assert len(set(starts(service))) == len(starts(service)) == 4


def test_moved_week_is_not_created_again(service: ActivitiesService) -> None:
    first = service.publish_activity()
    second, _ = repeat(service, first["activity_id"], 2)
    moved = get_activity(service, second["activity_id"])
    shift = shift_body(moved["shifts"][0])
    shift |= {
        "start": service.from_now(days=10).isoformat(),
        "end": service.from_now(days=10.1).isoformat(),
    }
    assert service.edit_activity(moved, shifts=[shift]).status_code == 200
    assert {week["status"] for week in repeat(service, first["activity_id"], 2)} == {"repeated"}
    assert {week["status"] for week in repeat(service, second["activity_id"], 1)} == {"repeated"}


def test_weeks_of_an_earlier_release_belong_to_their_series(service: ActivitiesService) -> None:
    first = service.publish_activity()
    second, _ = repeat(service, first["activity_id"], 2)
    [_, last] = repeat(service, second["activity_id"], 2)  # a copy of a copy
    rows = service.store.activities.rows
    rows.update_many({}, {"$unset": {"series": "", "outbox": ""}})
    run_migration(service.store.database, link_weeks_to_series)
    migrated = rows.find_one({"_id": last["activity_id"]})
    [event] = unpack_events(migrated["outbox"])
    assert migrated["series"] == event["data"]["series_id"] == first["activity_id"]
    assert [week["status"] for week in repeat(service, second["activity_id"], 3)] == [
        "repeated",
        "repeated",
        "done",
    ]


def test_cancelled_week_is_recreated_on_request(service: ActivitiesService) -> None:
    first = service.publish_activity()
    second, _ = repeat(service, first["activity_id"], 2)
    service.post_action(get_activity(service, second["activity_id"]), "cancel", {"reason": "台风"})
    for status in ("done", "repeated"):
        again = repeat(service, first["activity_id"], 1)
        assert [week["status"] for week in again] == [status]
        assert get_activity(service, again[0]["activity_id"])["status"] == "published"
    assert len(starts(service)) == 3


def test_only_the_selected_weeks_are_created(service: ActivitiesService) -> None:
    first = service.publish_activity()
    weeks = repeat(service, first["activity_id"], 4, weeks=[2, 4])
    assert [week["starts_at"][5:10] for week in weeks] == ["12-07", "12-21"]


def test_series_edit_changes_all_following_weeks(service: ActivitiesService) -> None:
    roles = [{"name": "引导", "places": 2}, {"name": "打扫", "places": 3}]
    first = service.publish_activity(shifts=[shift_fields(service) | {"roles": roles}])
    second, third = repeat(service, first["activity_id"], 2)
    old = get_activity(service, second["activity_id"])
    shift = shift_body(old["shifts"][0])
    shift["start"] = shift["start"].replace("T02:00", "T01:30")
    shift["roles"][1] |= {"name": "扫除", "places": 5}
    body = {"title": "敬老日", "address": old["address"], "shifts": [shift]}
    path = f"/activities/{old['activity_id']}/series"
    if_match = {"If-Match": f'"{old["revision"]}"'}
    service.edit_activity(get_activity(service, third["activity_id"]), address="老年大学")
    for _ in range(2):
        response = service.request(
            "PATCH", path, body, by=service.organiser_headers(), **if_match, **KEY
        )
        assert [week["status"] for week in response.json["items"]] == ["done", "done"], (
            response.json
        )
        die_before_response(service.store.database, service.clock)
    last = get_activity(service, third["activity_id"])
    assert (last["title"], last["address"]) == ("敬老日", "老年大学")
    assert [(r["name"], r["places"]) for r in last["shifts"][0]["roles"]] == [
        ("引导", 2),
        ("扫除", 5),
    ]
    assert len({start[-5:] for start in starts(service)}) == 2
    assert get_activity(service, first["activity_id"])["title"] == first["title"]


def test_series_cancellation_cancels_all_following_weeks(service: ActivitiesService) -> None:
    first = service.publish_activity()
    second, _, _ = repeat(service, first["activity_id"], 3)
    path = f"/activities/{second['activity_id']}/series/cancel"
    response = service.request("POST", path, {"reason": "暑假"}, by=service.organiser_headers())
    assert len(response.json["items"]) == 3
    assert len(starts(service)) == 1
    assert len(starts(service, "cancelled")) == 3
