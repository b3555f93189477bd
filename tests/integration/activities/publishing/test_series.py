"""A series has one activity a week; this one, or all that follow, can change and be cancelled."""

from tests.integration.activities.harness import Office
from tests.integration.activities.publishing.series_builders import read, repeat
from tests.integration.activities.samples import kept, shift_fields
from tests.integration.shared.repeating import KEY, die_unanswered


def starts(office: Office, *statuses: str) -> list[str]:
    wanted = {"status": {"$in": list(statuses or ("published",))}}
    rows = office.store.activities.rows.find(wanted).sort("starts_at", 1)
    return [f"{row['starts_at'].astimezone(office.own.zone):%m-%d %H:%M}" for row in rows]


def test_repeating_from_any_week_keeps_one_activity_per_week(office: Office) -> None:
    first = office.published()
    second, third = repeat(office, first["activity_id"], 2)
    again = repeat(office, second["activity_id"], 2)
    assert [one["status"] for one in again] == ["repeated", "done"]
    assert again[0]["activity_id"] == third["activity_id"]
    assert len(set(starts(office))) == len(starts(office)) == 4


def test_moved_week_is_not_created_again(office: Office) -> None:
    first = office.published()
    second, _ = repeat(office, first["activity_id"], 2)
    moved = read(office, second["activity_id"])
    shift = kept(moved["shifts"][0])
    shift |= {"start": office.at(days=10).isoformat(), "end": office.at(days=10.1).isoformat()}
    assert office.change(moved, shifts=[shift]).status_code == 200
    assert {one["status"] for one in repeat(office, first["activity_id"], 2)} == {"repeated"}
    assert {one["status"] for one in repeat(office, second["activity_id"], 1)} == {"repeated"}


def test_weeks_of_an_earlier_release_belong_to_their_series(office: Office) -> None:
    first = office.published()
    second, _ = repeat(office, first["activity_id"], 2)
    office.store.activities.rows.update_many({}, {"$unset": {"series": ""}})
    assert [one["status"] for one in repeat(office, second["activity_id"], 2)] == [
        "repeated",
        "done",
    ]


def test_cancelled_week_is_recreated_on_request(office: Office) -> None:
    first = office.published()
    second, _ = repeat(office, first["activity_id"], 2)
    office.step(read(office, second["activity_id"]), "cancel", {"reason": "台风"})
    for status in ("done", "repeated"):
        again = repeat(office, first["activity_id"], 1)
        assert [one["status"] for one in again] == [status]
        assert read(office, again[0]["activity_id"])["status"] == "published"
    assert len(starts(office)) == 3


def test_only_the_selected_weeks_are_created(office: Office) -> None:
    first = office.published()
    made = repeat(office, first["activity_id"], 4, weeks=[2, 4])
    assert [one["starts_at"][5:10] for one in made] == ["12-07", "12-21"]


def test_series_edit_changes_all_following_weeks(office: Office) -> None:
    roles = [{"name": "引导", "places": 2}, {"name": "打扫", "places": 3}]
    first = office.published(shifts=[shift_fields(office) | {"roles": roles}])
    second, third = repeat(office, first["activity_id"], 2)
    old = read(office, second["activity_id"])
    shift = kept(old["shifts"][0])
    shift["start"] = shift["start"].replace("T02:00", "T01:30")
    shift["roles"][1] |= {"name": "扫除", "places": 5}
    body = {"title": "敬老日", "address": old["address"], "shifts": [shift]}
    path = f"/activities/{old['activity_id']}/series"
    seen = {"If-Match": f'"{old["revision"]}"'}
    office.change(read(office, third["activity_id"]), address="老年大学")
    for _ in range(2):
        answer = office.ask("PATCH", path, body, by=office.organiser(), **seen, **KEY)
        assert [one["status"] for one in answer.json["items"]] == ["done", "done"], answer.json
        die_unanswered(office.store.database, office.clock)
    last = read(office, third["activity_id"])
    assert (last["title"], last["address"]) == ("敬老日", "老年大学")
    assert [(r["name"], r["places"]) for r in last["shifts"][0]["roles"]] == [
        ("引导", 2),
        ("扫除", 5),
    ]
    assert len({one[-5:] for one in starts(office)}) == 2
    assert read(office, first["activity_id"])["title"] == first["title"]


def test_series_cancellation_cancels_all_following_weeks(office: Office) -> None:
    first = office.published()
    second, _, _ = repeat(office, first["activity_id"], 3)
    path = f"/activities/{second['activity_id']}/series/cancel"
    answer = office.ask("POST", path, {"reason": "暑假"}, by=office.organiser())
    assert len(answer.json["items"]) == 3
    assert len(starts(office)) == 1
    assert len(starts(office, "cancelled")) == 3
