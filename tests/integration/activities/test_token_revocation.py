"""Access tokens that the volunteers service revokes are refused here."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest

from shared.contracts.envelope import format_instant
from shared.contracts.volunteers import AccessEnded
from shared.storage import revocations as kept
from shared.web import revocation_cache
from tests.integration.activities.harness import Office
from tests.integration.activities.scenario import Site


def end(office: Office, volunteer_id: str, **earlier: float) -> None:
    before = office.clock.now - timedelta(**earlier)
    told = {
        "volunteer_id": volunteer_id,
        "session_id": None,
        "before": format_instant(before),
        "until": format_instant(before + timedelta(minutes=15)),
    }
    office.deliver(AccessEnded, told)


def test_check_in_is_refused_right_after_revocation(office: Office) -> None:
    site = Site(office)
    first, second = site.people[:2]
    tokens = {one: office.bearer(one) for one in (first, second)}
    codes = {"token": site.code()["url"]}
    site.later(seconds=1)
    assert office.ask("POST", "/check-ins", codes, by=tokens[first]).status_code == 200
    site.later(seconds=1)
    end(office, second)
    late = office.ask("POST", "/check-ins", codes, by=tokens[second])
    assert (late.status_code, late.json["type"]) == (401, "/problems/not-signed-in")
    assert office.ask("GET", "/sign-ups/mine", by=tokens[second]).status_code == 401
    assert office.ask("GET", "/sign-ups/mine", by=tokens[first]).status_code == 200


def test_older_revocation_does_not_override_a_newer_one(office: Office, visitor: Any) -> None:
    her = Site(office).people[0]
    office.clock.now += timedelta(minutes=5)
    old = office.bearer(her)
    office.clock.now += timedelta(seconds=1)
    end(office, her)
    end(office, her, minutes=4)
    assert office.ask("GET", "/sign-ups/mine", by=old).status_code == 401
    office.clock.now += timedelta(seconds=1)
    assert office.ask("GET", "/sign-ups/mine", by=office.bearer(her)).status_code == 200


def test_check_ins_use_the_cached_revocations(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    site = Site(office, 20)
    looks: list[Any] = []
    read: Callable[..., Any] = kept.load_active
    monkeypatch.setattr(kept, "load_active", lambda *given: looks.append(1) or read(*given))
    monkeypatch.setattr(revocation_cache, "RELOAD_SECONDS", 3600.0)
    for her in site.people:
        site.come(her)
    assert len(looks) <= 1
