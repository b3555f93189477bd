"""HTTP behaviour of check-in: malformed bodies, languages, outages and retries."""

from typing import Any

import pytest
from pymongo.errors import AutoReconnect
from werkzeug.test import TestResponse

from services.activities.core.attendance.store.attendance import Attendance
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.scenario import ShiftScenario


def post_check_in(scenario: ShiftScenario, body: Any, **headers: str) -> TestResponse:
    """Post a check-in for the first volunteer. Bytes are sent as they are, the rest as JSON."""
    raw = {"data": body, "content_type": "application/json"}
    return scenario.service.client.post(
        "/api/v1/check-ins",
        **(raw if isinstance(body, bytes) else {"json": body}),
        headers={**scenario.service.bearer(scenario.people[0]), **headers},
    )


@pytest.mark.parametrize(
    "body", [b"", b"{", b"[" * 20_000, b"\xff", b"[]", b'{"token": 5}', b"x" * (1024 * 1024 + 1)]
)
def test_malformed_body_gives_a_client_error(service: ActivitiesService, body: bytes) -> None:
    response = post_check_in(ShiftScenario(service, people=1), body)
    assert response.mimetype == "application/problem+json"
    assert 400 <= response.status_code < 500


def test_refusal_uses_the_volunteers_language(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    wrong = {
        "shift_id": scenario.shift_id,
        "digits": f"{(int(scenario.code()['digits']) + 1) % 10**6:06}",
    }
    english = service.bearer(scenario.people[0], language="en")
    assert "Those digits did not work" in post_check_in(scenario, wrong, **english).text
    assert scenario.row()["tries"]["count"] == 1
    assert post_check_in(scenario, wrong, Authorization="Bearer no").status_code == 401


def test_database_outage_gives_503_after_one_attempt(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    scenario = ShiftScenario(service, people=1)
    attempts = []

    def unavailable(*_: Any) -> bool:
        attempts.append(1)
        raise AutoReconnect("away")

    monkeypatch.setattr(Attendance, "check_in", unavailable)
    response = post_check_in(scenario, {"token": scenario.code()["url"]})
    assert (response.status_code, response.headers["Retry-After"]) == (503, "2")
    assert attempts == [1]


def test_retry_is_replayed_and_requests_are_counted_in_metrics(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    body = {"token": scenario.code()["url"]}
    first, second = (post_check_in(scenario, body, **{"Idempotency-Key": "k"}) for _ in range(2))
    assert (first.data, second.headers["Idempotent-Replayed"]) == (second.data, "true")
    name = 'kindhours_request_seconds_count{method="POST",route="/api/v1/check-ins",status="200"}'

    def read_metric() -> float:
        lines = service.client.get("/activities/metrics").text.splitlines()
        return next(float(line.rsplit(" ", 1)[1]) for line in lines if line.startswith(name))

    before = read_metric()
    assert post_check_in(scenario, body).status_code == 200
    assert read_metric() == before + 1
