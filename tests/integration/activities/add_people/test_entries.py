"""An organiser adds people to a shift by name, phone or number, and registers new ones.

``enter`` sends typed lines such as "王桂花 女 62岁" (name, sex, age) as the organiser. ``word``
records how the people consented, and ``here`` also checks them in. A line's outcome is "done",
"repeated" (already on the shift), "choose" (the organiser must say who is meant), "unknown" or
"refused".
"""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from deploy.admin.refill import handlers_needing_replay
from shared.contracts.volunteers import VolunteerRegistered
from shared.people.directory import Directory
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import OTHER, PATHS, volunteer_state
from tests.integration.activities.scenario import ShiftScenario


@pytest.fixture
def scenario(service: ActivitiesService) -> ShiftScenario:
    scenario = ShiftScenario(service, people=0, places=9)
    for name, pinyin, phone, number in (
        ("王芳", "wangfang", "+8613800000001", "100000000001"),
        ("王芳", "wangfang", "+8613800000002", "100000000002"),
        ("李春", "lichun", "+8613800000003", "100000000003"),
        ("赵一", "zhaoyi", "+8613800000004", "100000000004"),
    ):
        service.put_volunteer(name=name, pinyin=[pinyin], phone=phone, number=number)
    service.publish_events()
    return scenario


def enter(scenario: ShiftScenario, *lines: Any, **overrides: Any) -> list[Any]:
    people = [{"written": line} if isinstance(line, str) else line for line in lines]
    body = {"people": people, "word": "电话中同意", **overrides}
    response = scenario.service.request(
        "POST", f"/shifts/{scenario.shift_id}/entries", body, by=scenario.organiser_headers()
    )
    assert response.status_code == 200, response.json
    return list(response.json["rows"])


def outcomes(rows: list[Any]) -> list[str]:
    return [row["outcome"] for row in rows]


def test_volunteers_are_matched_by_name_phone_or_number(scenario: ShiftScenario) -> None:
    rows = enter(scenario, "李春", "138 0000 0004", "100000000001", "王芳", "陈陌生")
    assert outcomes(rows) == ["done", "done", "done", "choose", "unknown"]
    assert [person["phone"] for person in rows[3]["found"]] == ["138****0001", "138****0002"]
    chosen = {"volunteer_id": rows[3]["found"][1]["volunteer_id"]}
    assert outcomes(enter(scenario, chosen, "李春")) == ["done", "repeated"]
    sign_ups = scenario.service.sign_ups()
    assert len(sign_ups) == 4
    assert {row["word"] for row in sign_ups} == {"电话中同意"}


def test_a_volunteer_from_elsewhere_is_found_by_name_once_on_the_roster(scenario):
    guest = scenario.service.put_volunteer(
        name="邵琳", organisation_id=OTHER, organisation_path=PATHS[OTHER]
    )
    assert outcomes(enter(scenario, "邵琳")) == ["unknown"]
    assert scenario.service.sign_up(scenario.shift_id, guest).status_code == 201
    assert outcomes(enter(scenario, "邵琳", "邵琳 女 90")) == ["repeated", "choose"]
    assert len(scenario.service.sign_ups()) == 1


def test_new_person_is_registered_by_name_and_checked_in(scenario: ShiftScenario) -> None:
    service = scenario.service
    service.clock.now = scenario.service.from_now(hours=49)
    [row] = enter(scenario, "王桂花 女 62岁", here=True)
    assert (row["outcome"], row["person"]["identified"]) == ("done", False)
    events = service.publish_events()
    [event] = [event["data"] for event in events if event["type"] == "activities.person_entered"]
    assert (event["name"], event["sex"], event["birth_date"]) == ("王桂花", "female", "1964-01-01")
    state = volunteer_state(
        event["volunteer_id"], name="王桂花", number="100000000009", birth_date=event["birth_date"]
    )
    service.deliver(VolunteerRegistered, state | {"identified": False})
    [sign_up] = service.sign_ups()
    assert (sign_up["number"], sign_up["identified"], bool(sign_up["open"])) == (
        "100000000009",
        False,
        True,
    )
    scenario.advance(minutes=30)
    scenario.roll_call({"sign_up_id": sign_up["_id"], "action": "out"})
    [left] = scenario.attendance_events()
    assert left["data"]["identified"] is False
    again = enter(scenario, "王桂花 女 62岁")
    assert outcomes(again) == ["repeated"], "the second entry matches the new volunteer"


def test_organiser_can_register_a_namesake_as_new(scenario: ShiftScenario) -> None:
    assert outcomes(enter(scenario, "王芳 女 30")) == ["choose"]
    assert outcomes(enter(scenario, {"written": "王芳 女 30", "new": True})) == ["done"]


def test_full_or_finished_shift_refuses_entries(scenario: ShiftScenario) -> None:
    scenario.service.store.places.rows.update_many({}, {"$set": {"places": 1}})
    rows = enter(scenario, "李春", "赵一")
    assert [row["problem"] for row in rows] == [None, "shift-full"]
    assert outcomes(enter(scenario, "赵一", over_places=True)) == ["done"]
    scenario.service.clock.now = scenario.service.from_now(hours=60)
    assert enter(scenario, "100000000001")[0]["problem"] in ("shift-over", "not-open")


def test_retry_adds_nobody_twice(scenario: ShiftScenario) -> None:
    key = {"Idempotency-Key": "0b2f9a0e-2f5b-4c1b-8f39-3d1a4a0cfe11"}
    body = {"people": [{"written": "王桂花 女 62岁"}], "word": "当面同意"}
    for _ in range(2):
        path = f"/shifts/{scenario.shift_id}/entries"
        response = scenario.service.request(
            "POST", path, body, by=scenario.organiser_headers(), **key
        )
        assert response.json["rows"][0]["outcome"] == "done"
        scenario.service.store.database["answers"].delete_many({})
    assert len(scenario.service.sign_ups()) == 1


def read_stored_documents(scenario: ShiftScenario) -> list[Any]:
    names = ("people", "sign_ups", "places", "activities")
    return [list(scenario.service.store.database[name].find()) for name in names]


def test_conflicting_detail_requires_a_choice(scenario: ShiftScenario) -> None:
    lines = (
        "小雨 女 15 13800000003",
        "李春 13900000009",
        "李春 男",
        "李春 12岁",
        "赵一 100000000003",
    )
    assert outcomes(enter(scenario, *lines, "青禾村李春", "李春 请假")) == ["choose"] * 7
    assert scenario.service.sign_ups() == []
    [girl] = enter(scenario, {"written": lines[0], "new": True})
    assert girl["person"]["name"] == "小雨"
    assert outcomes(enter(scenario, "13800000003", "王芳 13800000002")) == ["choose", "done"]


def test_refused_line_writes_nothing(scenario: ShiftScenario) -> None:
    scenario.service.put_volunteer(name="钱停", status="suspended")
    before = read_stored_documents(scenario)
    rows = enter(scenario, "豆豆 女 4", "钱停 女 1980", "孙兰 女 60 带孙子")
    assert [row["problem"] for row in rows] == ["too-young", "not-active", "unclear-name"]
    scenario.service.clock.now = scenario.service.from_now(hours=1)
    rows = enter(scenario, "王桂花 女 62", "李春", {"volunteer_id": "0" * 24}, here=True)
    assert [row["problem"] for row in rows] == ["too-early", "too-early", "person-not-found"]
    assert read_stored_documents(scenario) == before


def test_a_preview_predicts_the_outcomes_and_writes_nothing(scenario: ShiftScenario) -> None:
    scenario.service.store.places.rows.update_many({}, {"$set": {"places": 2}})
    lines = ("李春", "王桂花 女 62", "王桂花 女 62", "王芳", "孙兰 女 60")
    expected, before = (
        ["done", "done", "choose", "choose", "refused"],
        read_stored_documents(scenario),
    )
    assert outcomes(enter(scenario, *lines, dry_run=True)) == expected
    assert read_stored_documents(scenario) == before
    assert outcomes(enter(scenario, *lines)) == expected


def test_an_identity_number_is_not_stored(scenario: ShiftScenario) -> None:
    [row] = enter(scenario, "杨梅\t女\t59\t33060319670101118X")
    assert row["person"]["name"] == "杨梅"
    assert "3306031967" not in str(read_stored_documents(scenario))


def test_concurrent_entries_register_a_new_person_once(scenario: ShiftScenario) -> None:
    with ThreadPoolExecutor(4) as pool:
        rows = list(pool.map(lambda _: enter(scenario, "王桂花 女 62")[0], range(4)))
    assert (
        len({row["person"]["volunteer_id"] for row in rows})
        == len(scenario.service.sign_ups())
        == 1
    )


def test_a_person_who_is_registered_between_two_lookups_is_matched(
    scenario: ShiftScenario, monkeypatch: pytest.MonkeyPatch
) -> None:
    match_exact, other_rows = Directory.match_exact, []

    def match_then_let_another_request_in(directory, details):
        monkeypatch.setattr(Directory, "match_exact", match_exact)
        match = match_exact(directory, details)
        with ThreadPoolExecutor(1) as pool:
            other_rows.extend(pool.submit(enter, scenario, "王桂花 女 62").result())
        return match

    monkeypatch.setattr(Directory, "match_exact", match_then_let_another_request_in)
    rows = enter(scenario, "王桂花 女 62")
    assert outcomes(other_rows + rows) == ["done", "repeated"]
    assert rows[0]["person"]["volunteer_id"] == other_rows[0]["person"]["volunteer_id"]


def test_replayed_event_adds_the_missing_sex_to_an_older_volunteer_replica(
    scenario: ShiftScenario,
) -> None:
    service = scenario.service
    person_id = service.put_volunteer(name="孙兰")
    service.store.people.rows.update_one({"_id": person_id}, {"$unset": {"sex": ""}})
    assert "activities.keep_volunteer" in handlers_needing_replay(lambda _: service.store.database)
    service.deliver(VolunteerRegistered, volunteer_state(person_id, name="孙兰"))
    assert "activities.keep_volunteer" not in handlers_needing_replay(
        lambda _: service.store.database
    )
    assert outcomes(enter(scenario, "孙兰 女")) == ["done"]
