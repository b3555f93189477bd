"""Check-in writes once, is idempotent, and gives a reason for each refusal.

A ``ShiftScenario`` is a published activity with the volunteers ``people`` signed up, and the clock
at the start of its shift (by default 10:00–12:00 on 2026-11-23). ``scenario.row(n)`` is volunteer
n's stored sign-up. ``scenario.code()`` is the rotating code that an organiser displays, as a QR URL
and six digits. In a sign-up, ``open`` is the current check-in and ``pairs`` counts check-ins per
date ("pairs-used" is the daily limit). ORGANISER is the activity's person in charge, who needs no
role to manage it.
"""

from datetime import timedelta
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from services.activities.core.attendance.domain.check_in_rules import check_in_refusal
from services.activities.core.attendance.store.updates import CheckInUpdate
from services.activities.core.sign_ups.domain.intervals import new_check_in
from shared.ids import id_from, new_id
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import ORGANISER, PATHS, TOWN, problem_type, shift_fields
from tests.integration.activities.scenario import ShiftScenario, in_parallel
from tests.support.samples import sample
from tests.unit.activities.sign_up_rows import RULES, START, make_open_check_in, row


def test_scanning_twice_checks_in_once(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    volunteer_id = scenario.people[0]
    first = scenario.check_in(volunteer_id)
    scenario.advance(seconds=20)
    assert scenario.check_in(volunteer_id) == first
    stored = scenario.row()
    assert stored["open"]["attendance_id"] == first["attendance_id"]
    assert (stored["open"]["by"], stored["first_in_at"]) == ("qr", stored["start"])
    assert stored["pairs"] == {stored["start"].astimezone(RULES.zone).date().isoformat(): 1}
    assert scenario.attendance_events() == []


def test_full_width_digits_are_accepted(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    digits = scenario.code()["digits"].translate({48 + n: 0xFF10 + n for n in range(10)})
    body = {"shift_id": scenario.shift_id, "digits": f"{digits[:3]} {digits[3:]}"}
    response = service.request("POST", "/check-ins", body, by=scenario.people[0])
    assert response.status_code == 200, response.json
    assert response.json["checked_in_by"] == "code"


def test_expired_code_is_refused(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    code = scenario.code()
    scenario.advance(seconds=61)
    late = service.request("POST", "/check-ins", {"token": code["url"]}, by=scenario.people[0])
    assert (late.status_code, problem_type(late)) == (409, "code-expired")
    assert "截图" in late.json["detail"]
    text = {"shift_id": scenario.shift_id, "digits": code["digits"]}
    assert (
        problem_type(service.request("POST", "/check-ins", text, by=scenario.people[0]))
        == "wrong-digits"
    )
    assert scenario.row()["open"] is None


def test_lockout_affects_only_the_volunteer_who_guessed(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    guesser, other = scenario.people[:2]
    good = scenario.code()["digits"]
    wrong = {"shift_id": scenario.shift_id, "digits": f"{(int(good) + 1) % 10**6:06}"}
    problem_types = [
        problem_type(service.request("POST", "/check-ins", wrong, by=guesser)) for _ in range(6)
    ]
    assert problem_types == ["wrong-digits"] * 4 + ["too-many-tries"] * 2
    right = {"shift_id": scenario.shift_id, "digits": good}
    locked = service.request("POST", "/check-ins", right, by=guesser)
    assert (locked.status_code, problem_type(locked)) == (429, "too-many-tries")
    assert 0 < int(locked.headers["Retry-After"]) <= 600
    assert service.request("POST", "/check-ins", right, by=other).status_code == 200
    scenario.advance(minutes=11)
    right["digits"] = scenario.code()["digits"]
    assert service.request("POST", "/check-ins", right, by=guesser).status_code == 200


def test_volunteer_without_a_sign_up_cannot_probe_digits(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    body = {"shift_id": scenario.shift_id, "digits": "000000"}
    good = scenario.code()["digits"]
    if good != body["digits"]:
        # Wrong and correct digits get the same response, so that the code cannot be probed.
        assert (
            problem_type(service.request("POST", "/check-ins", body, by=new_id()))
            == "not-signed-up"
        )
    assert service.store.sign_ups.rows.count_documents({}) == 3
    body["digits"] = good
    assert problem_type(service.request("POST", "/check-ins", body, by=new_id())) == "not-signed-up"


def test_each_refusal_has_its_problem_type(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=6)
    rows = service.store.sign_ups.rows
    states: list[tuple[dict[str, Any], str]] = [
        ({"status": "waitlisted"}, "not-accepted"),
        ({"status": "cancelled"}, "shift-cancelled"),
        ({"opens_at": service.from_now(minutes=1)}, "too-early"),
        ({"end": service.clock.now}, "too-late"),
        ({"pairs": {"2026-11-23": 3}}, "pairs-used"),
        ({"status": "withdrawn"}, "not-accepted"),
    ]
    for index, (state, expected) in enumerate(states):
        rows.update_one({"_id": scenario.sign_up_ids[index]}, {"$set": state})
        response = scenario.scan("check-ins", scenario.people[index])
        assert (response.status_code, problem_type(response)) == (409, expected)
    stranger = service.put_volunteer()
    assert problem_type(scenario.scan("check-ins", stranger)) == "not-signed-up"


def test_volunteer_who_displays_the_code_cannot_use_it(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    volunteer_id = scenario.people[0]
    headers = service.bearer(volunteer_id, [("organiser", "/" + "c0" * 12 + "/")])
    token = scenario.code(by=headers)["url"]
    response = service.request("POST", "/check-ins", {"token": token}, by=headers)
    assert (response.status_code, problem_type(response)) == (403, "own-code")
    assert scenario.roll_call({"volunteer_id": volunteer_id, "action": "in"}).json["done"] == 1


def test_only_the_activitys_organisers_can_get_the_code(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    path = f"/shifts/{scenario.shift_id}/code"
    assert service.request("GET", path).status_code == 401
    assert service.request("GET", path, by=scenario.people[0]).status_code == 403
    elsewhere = service.bearer("7" * 24, [("organiser", "/" + "c2" * 12 + "/")])
    assert service.request("GET", path, by=elsewhere).status_code == 403
    assert (
        service.request(
            "GET", f"/shifts/{'0' * 24}/code", by=scenario.organiser_headers()
        ).status_code
        == 404
    )
    assert service.request("GET", path, by=ORGANISER).status_code == 200  # the person in charge
    code = scenario.code()
    assert code["svg"].startswith("<svg")
    assert code["url"].startswith("http://kindhours.test/c/")


def test_location_check_in_must_be_enabled_and_nearby(service: ActivitiesService) -> None:
    point = {"latitude": 38.0428, "longitude": 114.5149}
    plain = ShiftScenario(service)
    body = {"shift_id": plain.shift_id, **point}
    response = service.request("POST", "/check-ins", body, by=plain.people[0])
    assert problem_type(response) == "location-not-allowed"
    service.store.activities.rows.update_one(
        {"_id": plain.activity_id},
        {
            "$set": {
                "check_in": {"location": True, "radius": 200},
                "point": {"type": "Point", "coordinates": [114.5149, 38.0428]},
            }
        },
    )
    far = {**body, "latitude": 38.0528}
    assert (
        problem_type(service.request("POST", "/check-ins", far, by=plain.people[0]))
        == "too-far-away"
    )
    vague = {**far, "accuracy": 5000}
    response = service.request("POST", "/check-ins", vague, by=plain.people[0])
    assert problem_type(response) == "location-too-vague"
    runs_it = service.bearer(plain.people[0], [("organiser", PATHS[TOWN])])
    own = service.request("POST", "/check-ins", body, by=runs_it)
    assert (own.status_code, problem_type(own)) == (403, "own-attendance")
    here = service.request("POST", "/check-ins", {**body, "accuracy": 30.5}, by=plain.people[0])
    assert here.json["checked_in_by"] == "location"
    assert "by_location" in plain.row()["marks"]
    body["shift_id"] = "0" * 24
    assert service.request("POST", "/check-ins", body, by=plain.people[0]).status_code == 404


def test_concurrent_check_ins_open_one_interval(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    token = scenario.code()["url"]
    app = service.client.application
    headers = service.bearer(scenario.people[0])

    def phone(_: int) -> Any:
        return app.test_client().post("/api/v1/check-ins", json={"token": token}, headers=headers)

    responses = in_parallel(phone, 12)
    assert {response.status_code for response in responses} == {200}
    assert len({response.json["attendance_id"] for response in responses}) == 1
    assert sum(scenario.row()["pairs"].values()) == 1


def test_daily_limit_of_three_check_ins_resets_at_midnight(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1, hours=49 + 12, length=4)  # 22:00 to 02:00
    volunteer_id = scenario.people[0]
    for _ in range(3):
        scenario.check_in(volunteer_id)
        scenario.advance(minutes=10)
        scenario.check_out(volunteer_id)
    assert problem_type(scenario.scan("check-ins", volunteer_id)) == "pairs-used"
    scenario.advance(minutes=90)  # 00:00
    scenario.check_in(volunteer_id)
    assert scenario.row()["pairs"] == {"2026-11-23": 3, "2026-11-24": 1}


def test_daily_limit_counts_all_shifts_of_an_activity(service: ActivitiesService) -> None:
    shifts = [shift_fields(service, 49, 1, 1), shift_fields(service, 50, 1, 1)]
    scenario = ShiftScenario(service, people=1, shifts=shifts)
    volunteer_id, second = scenario.people[0], scenario.activity["shifts"][1]["shift_id"]
    for _ in range(2):
        scenario.check_in(volunteer_id)
        scenario.check_out(volunteer_id)

    def both(index: int) -> Any:
        shift_id = (scenario.shift_id, second)[index % 2]
        headers = service.bearer(volunteer_id)
        client = service.client.application.test_client()
        body = {"shift_id": shift_id, "digits": codes[shift_id]}
        return client.post("/api/v1/check-ins", json=body, headers=headers)

    codes = {
        shift_id: scenario.code(shift_id)["digits"] for shift_id in (scenario.shift_id, second)
    }
    responses = in_parallel(both, 8)
    good = {response.json["attendance_id"] for response in responses if response.status_code == 200}
    assert len(good) == 1
    assert {problem_type(response) for response in responses if response.status_code != 200} == {
        "pairs-used"
    }
    counted = [
        service.get_sign_up(id_from(shift, volunteer_id)).get("pairs", {}) for shift in codes
    ]
    assert sum(sum(pairs.values()) for pairs in counted) == 3


def test_retry_after_check_out_replays_the_first_response(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    volunteer_id, body = scenario.people[0], {"token": scenario.code()["url"]}
    key = {"Idempotency-Key": "phone-1"}
    first = service.request("POST", "/check-ins", body, by=volunteer_id, **key)
    scenario.check_out(volunteer_id)
    again = service.request("POST", "/check-ins", body, by=volunteer_id, **key)
    assert again.json == first.json
    assert scenario.row()["open"] is None


@pytest.mark.parametrize(
    "body",
    sample(
        [
            {},
            [],
            "token",
            {"token": {"$ne": None}},
            {"token": None},
            {"token": ""},
            {"token": "x", "shift_id": "b" * 24},
            {"shift_id": "b" * 24},
            {"shift_id": "b" * 24, "digits": 123456},
            {"shift_id": "b" * 24, "digits": "12345"},
            {"shift_id": "b" * 24, "digits": "12345a"},
            {"shift_id": {"$gt": ""}, "digits": "123456"},
            {"shift_id": "../../etc", "digits": "123456"},
            {"shift_id": "b" * 24, "latitude": 38},
            {"shift_id": "b" * 24, "latitude": "38", "longitude": 114},
            {"shift_id": "b" * 24, "latitude": 91, "longitude": 114},
            {"shift_id": "b" * 24, "latitude": 1e400, "longitude": 114},
            {"shift_id": "b" * 24, "latitude": 38, "longitude": 114, "accuracy": -1},
            {"token": "x", "accuracy": 5},
            {"token": "x", "volunteer_id": "1" * 24},
            {"token": "https://kindhours.test/c/" + "A" * 39},
            {"token": "好" * 39},
        ],
        "invalid body",
    ),
)
@pytest.mark.parametrize("endpoint", ["check-ins", "check-outs"])
def test_invalid_body_gives_field_errors(
    service: ActivitiesService, endpoint: str, body: Any
) -> None:
    response = service.request("POST", f"/{endpoint}", body, by="1" * 24)
    assert response.status_code == 422, response.json
    assert response.mimetype == "application/problem+json"
    assert response.json["errors"]


ROWS = st.builds(
    row,
    status=st.sampled_from(["accepted"] * 4 + ["applied", "waitlisted", "cancelled", "no_show"]),
    opens_at=st.integers(-5, 5).map(lambda minutes: START + timedelta(minutes=minutes)),
    end=st.integers(-5, 5).map(lambda minutes: START + timedelta(minutes=minutes)),
    pairs=st.dictionaries(st.sampled_from(["2025-11-22", "2025-11-21"]), st.integers(0, 4)),
    open=st.none() | st.just(make_open_check_in(0)),
)


@settings(
    max_examples=150,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow],
)
@given(sign_up=ROWS, minute=st.integers(-6, 6))
def test_database_condition_agrees_with_the_domain_rules(
    service: ActivitiesService, sign_up: Any, minute: int
) -> None:
    """The conditional update and ``check_in_refusal`` implement the same rule."""
    now = START + timedelta(minutes=minute)
    service.store.sign_ups.rows.replace_one({"_id": sign_up["_id"]}, sign_up, upsert=True)
    entry = CheckInUpdate(
        sign_up["_id"], new_check_in("e" * 24, now, "qr", None), RULES.day(now), 3
    )
    allowed = check_in_refusal(sign_up, now, RULES) is None and sign_up["open"] is None
    assert service.store.attendance.check_in(entry) is allowed
