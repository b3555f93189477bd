"""HTTP behaviour of check-in: malformed bodies, languages, outages and retries."""

from typing import Any

import pytest
from pymongo.errors import AutoReconnect
from werkzeug.test import TestResponse

from services.activities.attendance.store.attendance import Attendance
from tests.integration.activities.harness import Office
from tests.integration.activities.scenario import Site


def ask(site: Site, body: Any, **headers: str) -> TestResponse:
    """A check-in of the first of the people; ``body`` as it is, or in JSON."""
    raw = {"data": body, "content_type": "application/json"}
    return site.office.client.post(
        "/api/v1/check-ins",
        **(raw if isinstance(body, bytes) else {"json": body}),
        headers={**site.office.bearer(site.people[0]), **headers},
    )


@pytest.mark.parametrize(
    "body", [b"", b"{", b"[" * 20_000, b"\xff", b"[]", b'{"token": 5}', b"x" * (1024 * 1024 + 1)]
)
def test_malformed_body_gives_a_client_error(office: Office, body: bytes) -> None:
    answer = ask(Site(office, people=1), body)
    assert answer.mimetype == "application/problem+json"
    assert 400 <= answer.status_code < 500


def test_refusal_uses_the_volunteers_language(office: Office) -> None:
    site = Site(office, people=1)
    wrong = {"shift_id": site.shift_id, "digits": f"{(int(site.code()['digits']) + 1) % 10**6:06}"}
    english = office.bearer(site.people[0], language="en")
    assert "That code is incorrect" in ask(site, wrong, **english).text
    assert site.row()["tries"]["count"] == 1
    assert ask(site, wrong, Authorization="Bearer no").status_code == 401


def test_database_outage_gives_503_after_one_attempt(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    site = Site(office, people=1)
    asked = []

    def away(*_: Any) -> bool:
        asked.append(1)
        raise AutoReconnect("away")

    monkeypatch.setattr(Attendance, "check_in", away)
    answer = ask(site, {"token": site.code()["url"]})
    assert (answer.status_code, answer.headers["Retry-After"]) == (503, "2")
    assert asked == [1]


def test_retry_is_replayed_and_requests_are_counted_in_metrics(office: Office) -> None:
    site = Site(office, people=1)
    body = {"token": site.code()["url"]}
    first, second = (ask(site, body, **{"Idempotency-Key": "k"}) for _ in range(2))
    assert (first.data, second.headers["Idempotent-Replayed"]) == (second.data, "true")
    name = 'kindhours_request_seconds_count{method="POST",route="/api/v1/check-ins",status="200"}'

    def counted() -> float:
        lines = office.client.get("/activities/metrics").text.splitlines()
        return next(float(line.rsplit(" ", 1)[1]) for line in lines if line.startswith(name))

    before = counted()
    assert ask(site, body).status_code == 200
    assert counted() == before + 1
