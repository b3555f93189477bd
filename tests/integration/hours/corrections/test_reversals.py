"""A wrong credit is reversed with a reason, never edited.

``attendance(check_in, check_out, shift)`` builds an attendance event, by default of 148
creditable minutes on 3 May 2026; ``name`` determines its id. ``service.credit`` delivers
attendances to the hours service. ``credit_of(service, name, entry)`` is the id of that
attendance's journal (ledger entry) number ``entry``: 0 is the first credit, 1 its reversal, 2
the next credit. ``verify_ledger()`` asserts that every account equals the sum of its journals
(ledger entries).
"""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from flask.testing import FlaskClient
from werkzeug.test import TestResponse

from tests.integration.hours.service import HoursService
from tests.unit.hours.attendances import ORGANISATION, VOLUNTEER, attendance

Reverse = Callable[..., TestResponse]


@pytest.fixture
def reverse(api: FlaskClient, bearer: Callable[..., dict[str, str]]) -> Reverse:
    """Reverse a journal as its organisation's coordinator, unless ``headers`` override that."""
    defaults = bearer("b" * 24, [("coordinator", f"/{ORGANISATION}/")], "en")

    def post(journal_id: str, reason: Any = "不在现场", **headers: str) -> TestResponse:
        return api.post(
            f"/api/v1/journals/{journal_id}/reverse",
            json={"reason": reason},
            headers={**defaults, **headers},
        )

    return post


def credit_of(service: HoursService, name: str = "1", entry: int = 0) -> str:
    return f"{attendance(name=name)['attendance_id']}-{entry:03d}"


def test_reversal_deducts_the_minutes_and_records_the_reason(
    service: HoursService, reverse: Reverse
) -> None:
    service.credit(attendance())
    before = service.database["journals"].find_one({"kind": "credit"})
    response = reverse(credit_of(service))
    assert response.status_code == 201
    line = response.get_json()
    assert (line["kind"], line["minutes"], line["reason"]) == ("reversal", -148, "不在现场")
    assert line["explanation"] == "148 minutes reversed: 不在现场"
    assert service.minutes(VOLUNTEER) == 0
    assert service.database["journals"].find_one({"kind": "credit"}) == before
    [event] = service.events("hours_corrected")
    assert (event["data"]["minutes_before"], event["data"]["minutes"]) == (148, 0)
    assert event["data"]["reason"] == "不在现场"
    assert event["data"]["explanation"] == {
        "zh": "冲销 148 分钟：不在现场",
        "en": "148 minutes reversed: 不在现场",
    }
    [account] = service.database["accounts"].find({"_id": f"volunteer:{VOLUNTEER}"})
    assert account["attendances"] == 0
    service.verify_ledger()


def test_event_carries_the_request_id(service: HoursService, reverse: Reverse) -> None:
    service.credit(attendance())
    reverse(credit_of(service), **{"X-Request-Id": "request-42"})
    assert service.events("hours_corrected")[0]["requestid"] == "request-42"


def test_only_a_newer_revision_restores_a_reversed_credit(
    service: HoursService, reverse: Reverse
) -> None:
    service.credit(attendance())
    reverse(credit_of(service))
    service.credit(attendance())
    assert service.minutes(VOLUNTEER) == 0
    service.credit(attendance("09:00", "10:00", revision=2, reason="查实"))
    assert service.minutes(VOLUNTEER) == 60
    corrected = service.events("hours_corrected")[-1]["data"]
    assert (corrected["minutes_before"], corrected["minutes"]) == (0, 60)
    assert reverse(credit_of(service, entry=2)).status_code == 201
    service.verify_ledger()


def test_overlapping_minutes_go_to_the_other_attendance(
    service: HoursService, reverse: Reverse
) -> None:
    service.credit(attendance("09:00", "11:30", name="early"))
    service.credit(attendance("10:00", "12:00", ("10:00", "12:00"), name="late"))
    assert service.minutes(VOLUNTEER) == 180
    assert reverse(credit_of(service, "early")).status_code == 201
    assert service.minutes(VOLUNTEER) == 120
    published = {event["data"]["minutes"] for event in service.events("hours_corrected")}
    assert published == {0, 120}
    service.verify_ledger()


def test_a_second_reversal_is_refused(service: HoursService, reverse: Reverse) -> None:
    service.credit(attendance())
    assert reverse(credit_of(service)).status_code == 201
    again = reverse(credit_of(service))
    assert (again.status_code, again.get_json()["type"]) == (409, "/problems/already-reversed")


def test_retry_returns_the_first_response(service: HoursService, reverse: Reverse) -> None:
    service.credit(attendance())
    first, again = (
        reverse(credit_of(service), **{"Idempotency-Key": "once-and-only"}) for _ in range(2)
    )
    assert (first.status_code, again.status_code) == (201, 201)
    assert first.get_json() == again.get_json()
    assert service.verify_ledger().journals == 2


def test_reversals_and_void_credits_cannot_be_reversed(
    service: HoursService, reverse: Reverse
) -> None:
    service.credit(attendance())
    reverse(credit_of(service))
    assert reverse(credit_of(service, entry=1)).get_json()["type"] == "/problems/not-a-credit"
    service.credit(attendance(name="void", void=True))
    assert reverse(credit_of(service, "void")).get_json()["type"] == "/problems/not-a-credit"


def test_administrator_cannot_reverse_own_hours(
    service: HoursService, reverse: Reverse, bearer: Callable[..., dict[str, str]]
) -> None:
    service.credit(attendance())
    response = reverse(credit_of(service), **bearer(VOLUNTEER, [("administrator", "/")]))
    assert (response.status_code, response.get_json()["type"]) == (403, "/problems/own-hours")
    assert service.minutes(VOLUNTEER) == 148


def test_concurrent_reversals_write_once(service: HoursService, reverse: Reverse) -> None:
    service.credit(attendance())
    with ThreadPoolExecutor(8) as threads:
        responses = list(threads.map(lambda _: reverse(credit_of(service)).status_code, range(8)))
    assert sorted(responses) == [201] + [409] * 7
    service.verify_ledger()


@pytest.mark.parametrize("reason", [None, "", " ", "x", 5, {"$ne": None}, ["a"], "长" * 501])
def test_reversal_without_a_valid_reason_is_refused(
    service: HoursService, reverse: Reverse, reason: Any
) -> None:
    service.credit(attendance())
    response = reverse(credit_of(service), reason)
    assert response.status_code == 422
    assert response.get_json()["errors"][0]["field"] == "reason"
    assert service.minutes(VOLUNTEER) == 148


def test_credit_moved_by_weeks_can_be_reversed(service: HoursService, reverse: Reverse) -> None:
    service.credit(attendance())
    service.credit(attendance(day=20, revision=2))
    assert reverse(credit_of(service, entry=2)).status_code == 201
    assert service.minutes(VOLUNTEER) == 0
    assert [journal["kind"] for journal in service.journals()] == ["credit", "reversal"] * 2
    service.verify_ledger()
