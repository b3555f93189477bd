"""An organiser adds people to a shift by name, phone or number, and registers new ones."""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from deploy.admin.refill import handlers_needing_replay
from shared.contracts.volunteers import VolunteerRegistered
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import OTHER, PATHS, volunteer_state
from tests.integration.activities.scenario import Site


@pytest.fixture
def site(office: Office) -> Site:
    made = Site(office, people=0, places=9)
    for name, pinyin, phone, number in (
        ("王芳", "wangfang", "+8613800000001", "100000000001"),
        ("王芳", "wangfang", "+8613800000002", "100000000002"),
        ("李春", "lichun", "+8613800000003", "100000000003"),
        ("赵一", "zhaoyi", "+8613800000004", "100000000004"),
    ):
        office.volunteer(name=name, pinyin=[pinyin], phone=phone, number=number)
    office.publish_events()
    return made


def enter(site: Site, *lines: Any, **more: Any) -> list[Any]:
    people = [{"written": line} if isinstance(line, str) else line for line in lines]
    body = {"people": people, "word": "电话中同意", **more}
    answer = site.office.ask("POST", f"/shifts/{site.shift_id}/entries", body, by=site.chief())
    assert answer.status_code == 200, answer.json
    return list(answer.json["rows"])


def outcomes(rows: list[Any]) -> list[str]:
    return [row["outcome"] for row in rows]


def test_volunteers_are_matched_by_name_phone_or_number(site: Site) -> None:
    rows = enter(site, "李春", "138 0000 0004", "100000000001", "王芳", "陈陌生")
    assert outcomes(rows) == ["done", "done", "done", "choose", "unknown"]
    assert [one["phone"] for one in rows[3]["found"]] == ["138****0001", "138****0002"]
    chosen = {"volunteer_id": rows[3]["found"][1]["volunteer_id"]}
    assert outcomes(enter(site, chosen, "李春")) == ["done", "repeated"]
    held = site.office.rows()
    assert len(held) == 4
    assert {row["word"] for row in held} == {"电话中同意"}


def test_a_volunteer_from_elsewhere_is_found_by_name_once_on_the_roster(site):
    guest = site.office.volunteer(
        name="邵琳", organisation_id=OTHER, organisation_path=PATHS[OTHER]
    )
    assert outcomes(enter(site, "邵琳")) == ["unknown"]
    assert site.office.sign_up(site.shift_id, guest).status_code == 201
    assert outcomes(enter(site, "邵琳", "邵琳 女 90")) == ["repeated", "choose"]
    assert len(site.office.rows()) == 1


def test_new_person_is_registered_by_name_and_checked_in(site: Site) -> None:
    office = site.office
    office.clock.now = site.office.at(hours=49)
    [row] = enter(site, "王桂花 女 62岁", here=True)
    assert (row["outcome"], row["person"]["identified"]) == ("done", False)
    events = office.publish_events()
    [told] = [one["data"] for one in events if one["type"] == "activities.person_entered"]
    assert (told["name"], told["sex"], told["birth_date"]) == ("王桂花", "female", "1964-01-01")
    state = volunteer_state(
        told["volunteer_id"], name="王桂花", number="100000000009", birth_date=told["birth_date"]
    )
    office.deliver(VolunteerRegistered, state | {"identified": False})
    [held] = office.rows()
    assert (held["number"], held["identified"], bool(held["open"])) == ("100000000009", False, True)
    site.later(minutes=30)
    site.call({"sign_up_id": held["_id"], "action": "out"})
    [left] = site.recorded()
    assert left["data"]["identified"] is False
    again = enter(site, "王桂花 女 62岁")
    assert outcomes(again) == ["repeated"], "she is known now"


def test_organiser_can_register_a_namesake_as_new(site: Site) -> None:
    assert outcomes(enter(site, "王芳 女 30")) == ["choose"]
    assert outcomes(enter(site, {"written": "王芳 女 30", "new": True})) == ["done"]


def test_full_or_finished_shift_refuses_entries(site: Site) -> None:
    site.office.store.places.rows.update_many({}, {"$set": {"places": 1}})
    rows = enter(site, "李春", "赵一")
    assert [row["problem"] for row in rows] == [None, "shift-full"]
    assert outcomes(enter(site, "赵一", over_places=True)) == ["done"]
    site.office.clock.now = site.office.at(hours=60)
    assert enter(site, "100000000001")[0]["problem"] in ("shift-over", "not-open")


def test_retry_adds_nobody_twice(site: Site) -> None:
    key = {"Idempotency-Key": "0b2f9a0e-2f5b-4c1b-8f39-3d1a4a0cfe11"}
    body = {"people": [{"written": "王桂花 女 62岁"}], "word": "当面同意"}
    for _ in range(2):
        path = f"/shifts/{site.shift_id}/entries"
        answer = site.office.ask("POST", path, body, by=site.chief(), **key)
        assert answer.json["rows"][0]["outcome"] == "done"
        site.office.store.database["answers"].delete_many({})
    assert len(site.office.rows()) == 1


def stored(site: Site) -> list[Any]:
    names = ("people", "sign_ups", "places", "activities")
    return [list(site.office.store.database[name].find()) for name in names]


def test_conflicting_detail_requires_a_choice(site: Site) -> None:
    lines = (
        "小雨 女 15 13800000003",
        "李春 13900000009",
        "李春 男",
        "李春 12岁",
        "赵一 100000000003",
    )
    assert outcomes(enter(site, *lines, "青禾村李春", "李春 请假")) == ["choose"] * 7
    assert site.office.rows() == []
    [girl] = enter(site, {"written": lines[0], "new": True})
    assert girl["person"]["name"] == "小雨"
    assert outcomes(enter(site, "13800000003", "王芳 13800000002")) == ["choose", "done"]


def test_refused_line_writes_nothing(site: Site) -> None:
    site.office.volunteer(name="钱停", status="suspended")
    before = stored(site)
    rows = enter(site, "豆豆 女 4", "钱停 女 1980", "孙兰 女 60 带孙子")
    assert [row["problem"] for row in rows] == ["too-young", "not-active", "unclear-name"]
    site.office.clock.now = site.office.at(hours=1)
    rows = enter(site, "王桂花 女 62", "李春", {"volunteer_id": "0" * 24}, here=True)
    assert [row["problem"] for row in rows] == ["too-early", "too-early", "person-not-found"]
    assert stored(site) == before


def test_a_preview_predicts_the_outcomes_and_writes_nothing(site: Site) -> None:
    site.office.store.places.rows.update_many({}, {"$set": {"places": 2}})
    lines = ("李春", "王桂花 女 62", "王桂花 女 62", "王芳", "孙兰 女 60")
    expected, before = ["done", "done", "repeated", "choose", "refused"], stored(site)
    assert outcomes(enter(site, *lines, dry_run=True)) == expected
    assert stored(site) == before
    assert outcomes(enter(site, *lines)) == expected


def test_an_identity_number_is_not_stored(site: Site) -> None:
    [row] = enter(site, "杨梅\t女\t59\t33060319670101118X")
    assert row["person"]["name"] == "杨梅"
    assert "3306031967" not in str(stored(site))


def test_concurrent_entries_register_a_new_person_once(site: Site) -> None:
    with ThreadPoolExecutor(4) as pool:
        rows = list(pool.map(lambda _: enter(site, "王桂花 女 62")[0], range(4)))
    assert len({row["person"]["volunteer_id"] for row in rows}) == len(site.office.rows()) == 1


def test_an_upgrade_replays_the_sex_into_older_replicas(site: Site) -> None:
    office = site.office
    person_id = office.volunteer(name="孙兰")
    office.store.people.rows.update_one({"_id": person_id}, {"$unset": {"sex": ""}})
    assert "activities.keep_volunteer" in handlers_needing_replay(lambda _: office.store.database)
    office.deliver(VolunteerRegistered, volunteer_state(person_id, name="孙兰"))
    assert "activities.keep_volunteer" not in handlers_needing_replay(
        lambda _: office.store.database
    )
    assert outcomes(enter(site, "孙兰 女")) == ["done"]
