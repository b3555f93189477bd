"""Concurrent check-ins and check-outs each get their own result.

Twelve volunteers scan from two phones each. The first three (six responses) are refused: one is
waitlisted, one displays the code and one has no sign-up. A sign-up's ``pairs`` counts its
check-ins.
"""

from collections import Counter
from typing import Any

import pytest

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.scenario import ShiftScenario, in_parallel

pytestmark = pytest.mark.slow

PHONES = 24


def scan_from_all_phones(scenario: ShiftScenario, endpoint: str, phones: int = PHONES) -> list[Any]:
    """Scan the current code from two phones per volunteer at once, and return the responses."""
    token = {"token": scenario.code()["url"]}
    return in_parallel(
        lambda index: scenario.service.request(
            "POST", f"/{endpoint}", token, by=scenario.people[index // 2]
        ),
        phones,
    )


def test_concurrent_valid_duplicate_and_refused_requests_record_once(
    service: ActivitiesService,
) -> None:
    """One batch mixes valid requests, their duplicates and requests that are refused."""
    scenario = ShiftScenario(service, people=PHONES // 2)
    barred = scenario.sign_up_ids[:3]
    service.store.sign_ups.rows.update_many({"_id": barred[0]}, {"$set": {"status": "waitlisted"}})
    service.store.sign_ups.rows.update_many({"_id": barred[1]}, {"$set": {"shows_code": True}})
    service.store.sign_ups.rows.delete_one({"_id": barred[2]})

    came = scan_from_all_phones(scenario, "check-ins")
    outcomes = Counter((response.status_code, response.json.get("type", "")) for response in came)
    assert outcomes == {
        (200, ""): PHONES - 6,
        (409, "/problems/not-accepted"): 2,
        (403, "/problems/own-code"): 2,
        (409, "/problems/not-signed-up"): 2,
    }
    for response, other in zip(came[6::2], came[7::2], strict=True):
        assert response.json == other.json
        stored = service.get_sign_up(response.json["sign_up_id"])
        assert stored["open"]["attendance_id"] == response.json["attendance_id"]
        assert list(stored["pairs"].values()) == [1]

    scenario.advance(minutes=30)
    check_outs = scan_from_all_phones(scenario, "check-outs")
    assert [response.status_code for response in check_outs] == [409] * 6 + [200] * 18
    for response, other in zip(check_outs[6::2], check_outs[7::2], strict=True):
        assert response.json == other.json
        assert len(service.get_sign_up(response.json["sign_up_id"])["intervals"]) == 1
    assert len(scenario.attendance_events()) == PHONES // 2 - 3
