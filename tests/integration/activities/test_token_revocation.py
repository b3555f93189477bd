"""Access tokens that the volunteers service revokes are refused here."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest

from shared.contracts.envelope import format_instant
from shared.contracts.volunteers import AccessEnded
from shared.storage import revocations as revocations
from shared.web import revocation_cache
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.scenario import ShiftScenario


def revoke_access(service: ActivitiesService, volunteer_id: str, **earlier: float) -> None:
    before = service.clock.now - timedelta(**earlier)
    data = {
        "volunteer_id": volunteer_id,
        "session_id": None,
        "before": format_instant(before),
        "until": format_instant(before + timedelta(minutes=15)),
    }
    service.deliver(AccessEnded, data)


def test_check_in_is_refused_right_after_revocation(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    first, second = scenario.people[:2]
    tokens = {person_id: service.bearer(person_id) for person_id in (first, second)}
    codes = {"token": scenario.code()["url"]}
    scenario.advance(seconds=1)
    assert service.request("POST", "/check-ins", codes, by=tokens[first]).status_code == 200
    scenario.advance(seconds=1)
    revoke_access(service, second)
    late = service.request("POST", "/check-ins", codes, by=tokens[second])
    assert (late.status_code, late.json["type"]) == (401, "/problems/not-signed-in")
    assert service.request("GET", "/sign-ups/mine", by=tokens[second]).status_code == 401
    assert service.request("GET", "/sign-ups/mine", by=tokens[first]).status_code == 200


def test_older_revocation_does_not_override_a_newer_one(
    service: ActivitiesService, visitor: Any
) -> None:
    volunteer_id = ShiftScenario(service).people[0]
    service.clock.now += timedelta(minutes=5)
    old = service.bearer(volunteer_id)
    service.clock.now += timedelta(seconds=1)
    revoke_access(service, volunteer_id)
    revoke_access(service, volunteer_id, minutes=4)
    assert service.request("GET", "/sign-ups/mine", by=old).status_code == 401
    service.clock.now += timedelta(seconds=1)
    assert (
        service.request("GET", "/sign-ups/mine", by=service.bearer(volunteer_id)).status_code == 200
    )


def test_check_ins_use_the_cached_revocations(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    scenario = ShiftScenario(service, 20)
    loads: list[Any] = []
    read: Callable[..., Any] = revocations.load_active
    monkeypatch.setattr(revocations, "load_active", lambda *given: loads.append(1) or read(*given))
    monkeypatch.setattr(revocation_cache, "RELOAD_SECONDS", 3600.0)
    for volunteer_id in scenario.people:
        scenario.check_in(volunteer_id)
    assert len(loads) <= 1
