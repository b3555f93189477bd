"""No role lets a user record their own attendance, by any route.

An ``Attempt`` tries one route as the first volunteer of the scenario, whose ``headers`` also carry
the administrator's role, and returns the problem type. ``scenario.roll_call`` without ``by`` is
another organiser, who may record that volunteer. ``scenario.code(by=…)`` displays the check-in code
as that user.
"""

from collections.abc import Callable
from typing import Any

import pytest

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS, problem_type
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario

POINT = {"latitude": 29.4498, "longitude": 119.8855}
Attempt = Callable[[ShiftScenario, Any], str]


def post_refused(scenario: ShiftScenario, path: str, body: Any, headers: Any) -> str:
    return problem_type(scenario.service.request("POST", path, body, by=headers))


def roll_call_refused(scenario: ShiftScenario, headers: Any, action: str, **overrides: Any) -> str:
    """Send a roll call row for the caller, and return the row's problem type."""
    row = {"volunteer_id": scenario.people[0], "action": action, **overrides}
    response: Any = scenario.roll_call(row, by=headers).json
    return str(response["rows"][0]["problem"])


def roll_in(scenario: ShiftScenario, headers: Any) -> str:
    return roll_call_refused(scenario, headers, "in")


def roll_walk_in(scenario: ShiftScenario, headers: Any) -> str:
    return roll_call_refused(scenario, headers, "in", walk_in=True)


def roll_out(scenario: ShiftScenario, headers: Any) -> str:
    scenario.roll_call({"volunteer_id": scenario.people[0], "action": "in"})
    scenario.advance(minutes=30)
    return roll_call_refused(scenario, headers, "out")


def own_token(scenario: ShiftScenario, headers: Any) -> str:
    token = scenario.code(by=headers)["url"]
    return post_refused(scenario, "/check-ins", {"token": token}, headers)


def own_digits(scenario: ShiftScenario, headers: Any) -> str:
    body = {"shift_id": scenario.shift_id, "digits": scenario.code(by=headers)["digits"]}
    return post_refused(scenario, "/check-ins", body, headers)


def own_token_out(scenario: ShiftScenario, headers: Any) -> str:
    scenario.roll_call({"volunteer_id": scenario.people[0], "action": "in"})
    scenario.advance(minutes=30)
    token = scenario.code(by=headers)["url"]
    return post_refused(scenario, "/check-outs", {"token": token}, headers)


def own_location(scenario: ShiftScenario, headers: Any) -> str:
    body = {"shift_id": scenario.shift_id, **POINT, "accuracy": 5}
    return post_refused(scenario, "/check-ins", body, headers)


def _correct(scenario: ShiftScenario, headers: Any, **body: Any) -> str:
    scenario.roll_call({"volunteer_id": scenario.people[0], "action": "in"})
    scenario.advance(minutes=30)
    scenario.roll_call({"volunteer_id": scenario.people[0], "action": "out"})
    attendance_id = scenario.row()["intervals"][0]["attendance_id"]
    path = f"/attendances/{attendance_id}/correct"
    return post_refused(scenario, path, {"reason": "更正", **body}, headers)


def later_end(scenario: ShiftScenario, headers: Any) -> str:
    end = scenario.row()["end"].isoformat()
    return _correct(scenario, headers, check_out_at=end)


def void_own(scenario: ShiftScenario, headers: Any) -> str:
    return _correct(scenario, headers, void=True)


EXPECTED_PROBLEMS: dict[Attempt, str] = {
    roll_in: "own-attendance",
    roll_walk_in: "own-attendance",
    roll_out: "own-attendance",
    own_token: "own-code",
    own_digits: "own-code",
    own_token_out: "own-code",
    own_location: "own-attendance",
    later_end: "own-attendance",
    void_own: "own-attendance",
}


@pytest.mark.parametrize("attempt", EXPECTED_PROBLEMS, ids=lambda endpoint: endpoint.__name__)
def test_administrator_cannot_record_their_own_attendance(
    attempt: Attempt, service: ActivitiesService
) -> None:
    where: dict[str, Any] = {"point": POINT, "check_in": {"location": True, "radius": 200}}
    scenario = ShiftScenario(service, 2, places=150, **where)
    headers = service.bearer(scenario.people[0], [("administrator", "/")])
    assert scenario.people[0] != OTHER_ORGANISER
    assert attempt(scenario, headers) == EXPECTED_PROBLEMS[attempt]


def test_code_displayed_before_signing_up_cannot_be_used(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1, places=3)
    service.clock.advance(minutes=-10)  # both check-in and sign-up are open
    volunteer_id = service.put_volunteer()
    headers = service.bearer(volunteer_id, [("organiser", PATHS[COUNTY])])
    token = scenario.code(by=headers)["url"]
    assert service.sign_up(scenario.shift_id, volunteer_id).status_code == 201
    response = service.request("POST", "/check-ins", {"token": token}, by=volunteer_id)
    assert (response.status_code, problem_type(response)) == (403, "own-code")
    assert scenario.roll_call({"volunteer_id": volunteer_id, "action": "in"}).json["done"] == 1


def test_lockout_does_not_reveal_the_correct_digits(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    waiting, here = scenario.people
    service.store.sign_ups.rows.update_one(
        {"_id": scenario.sign_up_ids[0]}, {"$set": {"status": "waitlisted"}}
    )
    scenario.check_in(here)
    good = scenario.code()["digits"]
    wrong = f"{(int(good) + 1) % 10**6:06}"
    for guesser in (waiting, here):
        for endpoint in ("check-ins", "check-outs"):
            for digits in [*[wrong] * 6, good]:
                body = {"shift_id": scenario.shift_id, "digits": digits}
                last_problem = problem_type(
                    service.request("POST", f"/{endpoint}", body, by=guesser)
                )
            assert last_problem == "too-many-tries"
