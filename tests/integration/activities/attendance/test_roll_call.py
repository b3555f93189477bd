"""Roll call records many volunteers at once, with an outcome for each and no duplicates.

A ``ShiftScenario`` is a published activity with the volunteers ``people`` signed up, and the clock
at the start of its shift (by default 10:00–12:00 on 2026-11-23). ``scenario.row(n)`` is volunteer
n's stored sign-up. ``scenario.roll_call`` acts as OTHER_ORGANISER, a county organiser, unless
``by`` is given. ORGANISER is the activity's person in charge, who needs no role to manage it.
``outcomes`` gives "done", "repeated" or the problem type for each row; "pairs-used" is the daily
limit of check-ins, which ``pairs`` counts. A walk-in is a volunteer whom the organiser accepts on
site; ``over_places`` allows it when the shift is full.
"""

from typing import Any

import pytest
from pymongo import monitoring

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, ORGANISER, TOWN, problem_type, shift_fields
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario, in_parallel


def rows(scenario: ShiftScenario, action: str) -> list[dict[str, str]]:
    return [{"sign_up_id": sign_up_id, "action": action} for sign_up_id in scenario.sign_up_ids]


def outcomes(response: Any) -> list[str]:
    assert response.status_code == 200, response.json
    results = response.json["rows"]
    for outcome in ("done", "repeated", "refused"):
        assert response.json[outcome] == sum(row["outcome"] == outcome for row in results)
    return [row["problem"] or row["outcome"] for row in results]


def test_repeated_check_in_and_check_out_record_once(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=5)
    first = scenario.roll_call(*rows(scenario, "in"))
    assert outcomes(first) == ["done"] * 5
    again = scenario.roll_call(*rows(scenario, "in"))
    assert outcomes(again) == ["repeated"] * 5
    assert [row["attendance"] for row in again.json["rows"]] == [
        row["attendance"] for row in first.json["rows"]
    ]
    scenario.advance(minutes=30)
    out = scenario.roll_call(*rows(scenario, "out"))
    assert outcomes(out) == ["done"] * 5
    assert outcomes(scenario.roll_call(*rows(scenario, "out"))) == ["repeated"] * 5
    events = scenario.attendance_events()
    assert len(events) == 5
    assert {event["data"]["recorded_by"] for event in events} == {OTHER_ORGANISER}
    assert {event["data"]["checked_in_by"] for event in events} == {"roll_call"}


def test_500_volunteers_are_checked_in_with_one_write(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1, places=600)
    template = service.store.sign_ups.rows.find_one({}) or {}
    copies = [
        {**template, "_id": f"{n:024x}", "volunteer_id": f"{n:024x}", "outbox": []}
        for n in range(500)
    ]
    service.store.sign_ups.rows.insert_many(copies)
    called = [{"sign_up_id": row["_id"], "action": "in"} for row in copies]

    class Writes(monitoring.CommandListener):
        seen: list[int] = []  # noqa: RUF012

        def started(self, event: monitoring.CommandStartedEvent) -> None:
            if event.command_name in ("update", "insert", "commitTransaction"):
                self.seen.append(len(event.command.get("updates", [])))

        def succeeded(self, event: Any) -> None: ...

        def failed(self, event: Any) -> None: ...

    monitoring.register(Writes())
    count_taken_and_waiting = ActivitiesService(service.settings, service.clock, service.bearer)
    Writes.seen.clear()
    response = count_taken_and_waiting.request(
        "POST",
        f"/shifts/{scenario.shift_id}/roll-call",
        {"rows": called},
        by=scenario.organiser_headers(),
    )
    count_taken_and_waiting.store.database.client.close()
    assert outcomes(response) == ["done"] * 500
    assert Writes.seen == [500]


def test_refused_rows_do_not_block_the_other_rows(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=4)
    update = service.store.sign_ups.rows.update_one
    update({"_id": scenario.sign_up_ids[1]}, {"$set": {"status": "waitlisted"}})
    update({"_id": scenario.sign_up_ids[2]}, {"$set": {"pairs": {"2026-11-23": 3}}})
    elsewhere = ShiftScenario(service, people=1, title="另一个活动", hours=60)
    service.clock.now = scenario.row()["start"]
    response = scenario.roll_call(
        *rows(scenario, "in"),
        {"sign_up_id": "0" * 24, "action": "in"},
        {"sign_up_id": elsewhere.sign_up_ids[0], "action": "in"},
        {"number": "KH-nobody", "action": "in"},
        {"sign_up_id": scenario.sign_up_ids[3], "action": "in"},
        {"sign_up_id": scenario.sign_up_ids[3], "action": "out"},
    )
    assert outcomes(response) == [
        "done", "not-accepted", "pairs-used", "done", "not-signed-up", "not-signed-up",
        "no-such-volunteer", "repeated", "called-twice",
    ]  # fmt: skip
    assert outcomes(
        scenario.roll_call({"sign_up_id": scenario.sign_up_ids[1], "action": "out"})
    ) == ["not-checked-in"]
    assert elsewhere.row()["open"] is None


def test_organiser_cannot_record_their_own_attendance(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    volunteer_id = scenario.people[0]
    headers = service.bearer(volunteer_id, [("organiser", f"/{COUNTY}/")])
    for row in (
        {"volunteer_id": volunteer_id, "action": "in"},
        {"sign_up_id": scenario.sign_up_ids[0], "action": "in"},
    ):
        assert outcomes(scenario.roll_call(row, by=headers)) == ["own-attendance"]
    assert outcomes(scenario.roll_call(*rows(scenario, "in"), by=headers)) == [
        "own-attendance",
        "done",
    ]
    assert outcomes(scenario.roll_call(*rows(scenario, "in"))) == ["done", "repeated"]
    assert outcomes(scenario.roll_call(*rows(scenario, "out"), by=headers)) == [
        "own-attendance",
        "done",
    ]
    walk_in = {
        "volunteer_id": OTHER_ORGANISER,
        "action": "in",
        "walk_in": True,
        "over_places": True,
    }
    service.put_volunteer(OTHER_ORGANISER)
    assert outcomes(scenario.roll_call(walk_in)) == ["own-attendance"]
    assert service.store.sign_ups.rows.count_documents({"volunteer_id": OTHER_ORGANISER}) == 0


def test_walk_in_needs_a_free_place_or_the_organisers_override(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1, places=2)
    numbers = [service.store.people.rows.find_one({"_id": service.put_volunteer()})["number"]
               for _ in range(3)]  # fmt: skip
    row = {"number": numbers[0], "action": "in", "walk_in": True}
    assert outcomes(scenario.roll_call({**row, "walk_in": False})) == ["not-signed-up"]
    assert outcomes(scenario.roll_call(row)) == ["done"]
    assert outcomes(scenario.roll_call(row)) == ["repeated"]
    full = {"number": numbers[1], "action": "in", "walk_in": True}
    assert outcomes(scenario.roll_call(full)) == ["shift-full"]
    assert outcomes(scenario.roll_call({**full, "over_places": True})) == ["done"]
    entered = service.store.sign_ups.rows.find_one({"number": numbers[1]})
    assert {"walk_in", "over_places"} <= set(entered["marks"])
    assert entered["open"]["by"] == "walk_in"
    assert entered["signed_up_by"] == OTHER_ORGANISER


def test_waitlisted_volunteer_can_be_checked_in_as_a_walk_in(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=5, places=2)
    place = f"{scenario.shift_id}:{scenario.role_id}"
    first, second, third = scenario.people[2:]

    def count_taken_and_waiting() -> list[int]:
        counter = service.store.places.get(place)
        assert counter is not None
        return [counter[name] for name in ("taken", "waiting")]

    def call(volunteer_id: str, **overrides: bool) -> list[str]:
        return outcomes(
            scenario.roll_call({"volunteer_id": volunteer_id, "action": "in", **overrides})
        )

    queue = [scenario.row(index)["queue"] for index in (2, 3, 4)]
    assert call(second) == ["not-accepted"]
    assert call(second, walk_in=True) == ["shift-full"]
    assert (count_taken_and_waiting(), scenario.row(3)["status"]) == ([2, 3], "waitlisted")
    assert call(second, walk_in=True, over_places=True) == ["done"]
    assert call(second, walk_in=True, over_places=True) == ["repeated"]
    assert count_taken_and_waiting() == [3, 2]
    assert {"walk_in", "over_places"} <= set(scenario.row(3)["marks"])
    assert [scenario.row(index)["queue"] for index in (2, 4)] == [queue[0], queue[2]]
    # The organiser can give a free place to a volunteer on site, ahead of the waitlist.
    service.store.places.rows.update_one({"_id": place}, {"$set": {"places": 4}})
    assert call(third, walk_in=True) == ["done"]
    assert (count_taken_and_waiting(), scenario.row(2)["status"]) == ([4, 1], "waitlisted")
    kinds = [event["type"].split(".")[1] for event in service.publish_events()]
    assert kinds == ["sign_up_accepted"] * 2
    assert first == scenario.row(2)["volunteer_id"]


def test_applicant_can_be_checked_in_as_a_walk_in(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2, mode="organiser_chooses")
    call = {"volunteer_id": scenario.people[0], "action": "in", "walk_in": True}
    assert outcomes(scenario.roll_call(call)) == ["done"]
    counter = service.store.places.get(f"{scenario.shift_id}:{scenario.role_id}") or {}
    assert [counter[name] for name in ("taken", "applied")] == [1, 1]


def test_walk_in_is_refused_before_check_in_opens(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=3, places=2)
    scenario.advance(hours=-24)
    call = {
        "volunteer_id": scenario.people[2],
        "action": "in",
        "walk_in": True,
        "over_places": True,
    }
    assert outcomes(scenario.roll_call(call)) == ["not-open"]
    assert scenario.row(2)["status"] == "waitlisted"


def test_concurrent_roll_call_and_self_check_ins_record_each_volunteer_once(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=20)
    token = scenario.code()["url"]
    app = service.client.application
    headers = [service.bearer(person_id) for person_id in scenario.people]
    organiser, path = scenario.organiser_headers(), f"/api/v1/shifts/{scenario.shift_id}/roll-call"

    def send(index: int) -> int:
        client = app.test_client()
        if index % 5 == 0:
            response = client.post(path, json={"rows": rows(scenario, "in")}, headers=organiser)
            assert response.json["refused"] == 0, response.json
        else:
            response = client.post(
                "/api/v1/check-ins", json={"token": token}, headers=headers[index]
            )
        return int(response.status_code)

    assert set(in_parallel(send, 20)) == {200}
    assert all(sum(scenario.row(index)["pairs"].values()) == 1 for index in range(20))
    assert outcomes(scenario.roll_call(*rows(scenario, "out"))) == ["done"] * 20
    assert len(scenario.attendance_events()) == 20


def test_daily_check_in_limit_counts_all_shifts(service: ActivitiesService) -> None:
    shifts = [shift_fields(service, 49, 1, 1), shift_fields(service, 50, 1, 1)]
    scenario = ShiftScenario(service, people=1, shifts=shifts)
    second = scenario.activity["shifts"][1]["shift_id"]
    row = {"volunteer_id": scenario.people[0]}
    for shift_id in (scenario.shift_id, scenario.shift_id, second):
        for action in ("in", "out"):
            assert outcomes(scenario.roll_call({**row, "action": action}, shift_id=shift_id)) == [
                "done"
            ]
    for shift_id in (scenario.shift_id, second):
        assert outcomes(scenario.roll_call({**row, "action": "in"}, shift_id=shift_id)) == [
            "pairs-used"
        ]


def test_only_the_activitys_organisers_can_call_the_roll(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    row = {"sign_up_id": scenario.sign_up_ids[0], "action": "in"}
    assert scenario.roll_call(row, by=scenario.people[1]).status_code == 403
    assert scenario.roll_call(row, by={"Authorization": "Bearer x"}).status_code == 401
    elsewhere = service.bearer("7" * 24, [("organiser", "/" + "c2" * 12 + "/")])
    assert problem_type(scenario.roll_call(row, by=elsewhere)) == "out-of-scope"
    assert scenario.roll_call(row, by=ORGANISER).status_code == 200
    assert scenario.roll_call(row, shift_id="0" * 24).status_code == 404
    town = service.bearer("8" * 24, [("organiser", f"/{COUNTY}/{TOWN}/")])
    assert outcomes(scenario.roll_call(row, by=town)) == ["repeated"]


@pytest.mark.parametrize(
    "body",
    [
        {},
        {"rows": []},
        {"rows": {}},
        {"rows": [{"action": "in"}]},
        {"rows": [{"sign_up_id": "b" * 24}]},
        {"rows": [{"sign_up_id": "b" * 24, "action": "away"}]},
        {"rows": [{"sign_up_id": {"$ne": None}, "action": "in"}]},
        {"rows": [{"sign_up_id": "b" * 24, "number": "KH1", "action": "in"}]},
        {"rows": [{"sign_up_id": "b" * 24, "walk_in": True, "action": "in"}]},
        {"rows": [{"number": "KH1", "walk_in": "yes", "action": "in"}]},
        {"rows": [{"sign_up_id": "b" * 24, "action": "in", "at": "2026-11-23T01:00:00Z"}]},
        {"rows": [{"sign_up_id": f"{n:024x}", "action": "in"} for n in range(501)]},
    ],
)
def test_invalid_body_is_refused(service: ActivitiesService, body: Any) -> None:
    response = service.request("POST", f"/shifts/{'b' * 24}/roll-call", body, by="1" * 24)
    assert response.status_code == 422, response.json
    assert response.json["errors"]
