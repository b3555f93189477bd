"""Rule changes start on a future date, are inherited by descendants and have a history.

Rules are an organisation's settings for counting hours, such as ``step`` (the rounding unit) and
``grace_after`` (minutes that count after a shift).
``client.set(organisation, start date, values)`` proposes a change as coordinator "b" * 24 and
confirms it as coordinator "a" * 24. ``client.read(organisation, date)`` returns the rules in
force. TOWN is under COUNTY, and today is 3 May 2026.
"""

from collections.abc import Callable
from datetime import UTC, date, datetime
from typing import Any

import pytest
from flask.testing import FlaskClient
from werkzeug.test import TestResponse

from shared.contracts.volunteers import OrganisationChanged
from tests.integration.hours.service import HoursService, organisation

COUNTY, TOWN = "c" * 24, "d" * 24
PATH = f"/{COUNTY}/{TOWN}/"
Bearer = Callable[..., dict[str, str]]


@pytest.fixture(autouse=True)
def _tree(service: HoursService) -> None:
    service.replicate(
        OrganisationChanged, organisation("县", f"/{COUNTY}/"), organisation("镇", PATH)
    )
    service.clock.now = datetime(2026, 5, 3, 4, 0, tzinfo=UTC)


class RulesClient:
    """Calls the rules API as coordinators of the county."""

    def __init__(self, api: FlaskClient, bearer: Bearer) -> None:
        self.api = api
        self.headers = bearer("b" * 24, [("coordinator", f"/{COUNTY}/")], "en")
        self.second = bearer("a" * 24, [("coordinator", f"/{COUNTY}/")], "en")

    def set(self, owner: str, first: Any, values: Any, **headers: str) -> TestResponse:
        """Propose a change and have the second coordinator confirm it."""
        body = {"organisation_id": owner, "from": first, "values": values}
        response = self.api.post("/api/v1/rules", json=body, headers={**self.headers, **headers})
        if response.status_code == 201:
            self.confirm(response.get_json()["row_id"])
        return response

    def confirm(self, row_id: str, by: dict[str, str] | None = None) -> TestResponse:
        return self.api.post(f"/api/v1/rules/{row_id}/confirm", headers=by or self.second)

    def read(self, owner: str, day: str) -> dict[str, dict[str, Any]]:
        response = self.api.get(
            f"/api/v1/rules?organisation_id={owner}&date={day}", headers=self.headers
        )
        assert response.status_code == 200, response.get_json()
        return {item["key"]: item for item in response.get_json()["items"]}

    def history(self, owner: str, **more: Any) -> dict[str, Any]:
        query = {"organisation_id": owner, **more}
        response = self.api.get("/api/v1/rules/history", query_string=query, headers=self.headers)
        assert response.status_code == 200, response.get_json()
        return dict(response.get_json())


@pytest.fixture
def client(api: FlaskClient, bearer: Bearer) -> RulesClient:
    return RulesClient(api, bearer)


def test_a_proposal_that_a_later_one_overrides_cannot_be_confirmed(client: RulesClient) -> None:
    def propose(values: Any) -> str:
        body = {"organisation_id": TOWN, "from": "2026-05-10", "values": values}
        response = client.api.post("/api/v1/rules", json=body, headers=client.headers)
        return str(response.get_json()["row_id"])

    overridden = propose({"grace_after": 10})
    unrelated = propose({"grace_before": 5})
    client.set(TOWN, "2026-05-10", {"grace_after": 20})
    assert client.confirm(overridden).get_json()["type"].endswith("/rule-superseded")
    assert client.confirm(unrelated).status_code == 200
    rules = client.read(TOWN, "2026-05-10")
    assert (rules["grace_after"]["value"], rules["grace_before"]["value"]) == (20, 5)


def test_rule_applies_from_its_start_date_and_is_inherited(client: RulesClient) -> None:
    response = client.set(COUNTY, "2026-05-04", {"grace_after": 10, "weights": {"elderly": 150}})
    assert response.status_code == 201
    assert client.read(TOWN, "2026-05-03")["grace_after"] == {
        "key": "grace_after", "value": 0, "source": None,
    }  # fmt: skip
    resolved = client.read(TOWN, "2026-05-04")
    assert resolved["grace_after"] == {
        "key": "grace_after",
        "value": 10,
        "source": {
            "organisation_id": COUNTY,
            "name": "县",
            "inherited": True,
            "since": "2026-05-04",
            "until": None,
            "row_id": response.get_json()["row_id"],
        },
    }
    assert resolved["weights"]["value"] == {"elderly": 150}
    assert client.read(COUNTY, "2026-05-04")["grace_after"]["source"]["inherited"] is False


@pytest.mark.parametrize("first", ["2026-05-03", "2026-05-02", "1026-05-04", "0001-01-01"])
def test_rule_cannot_start_today_or_earlier(client: RulesClient, first: str) -> None:
    response = client.set(TOWN, first, {"step": 30})
    assert (response.status_code, response.get_json()["type"]) == (422, "/problems/rule-too-early")
    assert response.get_json()["detail"].startswith("A new rule cannot start before 4 May 2026")


def test_earliest_start_date_follows_the_local_time_zone(
    service: HoursService, client: RulesClient
) -> None:
    service.clock.now = datetime(2026, 5, 3, 16, 30, tzinfo=UTC)  # half past midnight in Shanghai
    assert client.set(TOWN, "2026-05-04", {"step": 30}).status_code == 422
    assert client.set(TOWN, "2026-05-05", {"step": 30}).status_code == 201


@pytest.mark.parametrize(
    ("values", "kind", "field"),
    [
        ({"pay": 5}, "rule-unknown", "values.pay"),
        ({"travel_minutes": -20}, "rule-invalid", "values.travel_minutes"),
        ({"travel_minutes": 2.5}, "rule-invalid", "values.travel_minutes"),
        ({"day_limit": "480"}, "rule-invalid", "values.day_limit"),
        ({"rounding": {"$ne": "down"}}, "rule-invalid", "values.rounding"),
        ({}, "rules-empty", "values"),
        ([], "unprocessable-entity", "values"),
        (None, "unprocessable-entity", "values"),
    ],
)
def test_invalid_values_are_refused_with_the_field(
    client: RulesClient, values: Any, kind: str, field: str
) -> None:
    response = client.set(TOWN, "2026-06-01", values)
    assert (response.status_code, response.get_json()["type"]) == (422, f"/problems/{kind}")
    assert response.get_json()["errors"][0]["field"] == field
    assert client.history(TOWN)["items"] == []


@pytest.mark.parametrize("first", ["9999-12-31", "2030-01-01", "tomorrow", "2026-02-30", 5, None])
def test_start_date_must_be_valid_and_within_three_years(client: RulesClient, first: Any) -> None:
    response = client.set(TOWN, first, {"step": 30})
    assert response.status_code == 422
    assert response.get_json()["errors"][0]["field"] == "from"


def test_future_rule_can_be_withdrawn(service: HoursService, client: RulesClient) -> None:
    row = client.set(TOWN, "2026-05-05", {"step": 30}).get_json()["row_id"]
    for _ in range(2):
        response = client.api.delete(f"/api/v1/rules/{row}", headers=client.headers)
        assert response.status_code == 200
        assert response.get_json()["taken_back"]["by"] == "b" * 24
    assert client.read(TOWN, "2026-05-05")["step"]["value"] == 1
    assert service.store.rules.book().rows == ()
    [stored] = client.history(TOWN)["items"]
    assert (stored["values"], stored["taken_back"]["at"][:10]) == ({"step": 30}, "2026-05-03")


def test_rule_in_force_cannot_be_withdrawn(service: HoursService, client: RulesClient) -> None:
    row = client.set(TOWN, "2026-05-05", {"step": 30}).get_json()["row_id"]
    service.clock.now = datetime(2026, 5, 4, 16, 0, tzinfo=UTC)
    response = client.api.delete(f"/api/v1/rules/{row}", headers=client.headers)
    assert (response.status_code, response.get_json()["type"]) == (409, "/problems/rule-in-force")
    missing = client.api.delete(f"/api/v1/rules/{'0' * 24}", headers=client.headers)
    assert missing.status_code == 404


def test_history_is_paginated(client: RulesClient) -> None:
    days = [f"2026-05-{day:02d}" for day in (10, 12, 11, 12)]
    for day in days:
        client.set(TOWN, day, {"step": 30})
    start_dates: list[str] = []
    cursor: dict[str, Any] = {}
    while True:
        page = client.history(TOWN, limit=3, **cursor)
        start_dates += [row["from"] for row in page["items"]]
        if not page["next_cursor"]:
            break
        cursor = {"cursor": page["next_cursor"]}
    assert start_dates == sorted(days, reverse=True)


def test_retry_creates_one_rule_change(client: RulesClient) -> None:
    key = {"Idempotency-Key": "once"}
    rows = {client.set(TOWN, "2026-05-05", {"step": 30}, **key).get_json()["row_id"] for _ in "ab"}
    assert len(rows) == 1
    assert len(client.history(TOWN)["items"]) == 1


def test_coordinator_cannot_set_rules_outside_own_scope(
    client: RulesClient, bearer: Bearer
) -> None:
    elsewhere = bearer("b" * 24, [("coordinator", PATH)])
    assert client.set(COUNTY, "2026-05-05", {"step": 30}, **elsewhere).status_code == 403
    unknown = client.set("e" * 24, "2026-05-05", {"step": 30})
    assert unknown.get_json()["type"] == "/problems/no-such-organisation"


def test_rule_book_shows_a_change_at_once(service: HoursService, client: RulesClient) -> None:
    assert service.store.rules.book().value("step", PATH, date(2026, 5, 5)) == 1
    client.set(TOWN, "2026-05-05", {"step": 30})
    assert service.store.rules.book().value("step", PATH, date(2026, 5, 5)) == 30
    assert service.store.rules.book() is service.store.rules.book(), (
        "unchanged rows reuse the cached book"
    )


def test_rule_change_needs_a_second_coordinators_confirmation(
    client: RulesClient,
) -> None:
    """Otherwise a coordinator could set generous rules alone, and serve under them."""
    body = {"organisation_id": TOWN, "from": "2026-05-04", "values": {"travel_minutes": 60}}
    row = client.api.post("/api/v1/rules", json=body, headers=client.headers).get_json()
    assert row["confirmed"] is None
    assert client.read(TOWN, "2026-05-04")["travel_minutes"]["value"] == 0
    own = client.confirm(row["row_id"], client.headers)
    assert own.get_json()["type"] == "/problems/same-person-twice"
    confirmed = client.confirm(row["row_id"])
    assert confirmed.get_json()["confirmed"]["by"] == "a" * 24
    assert client.confirm(row["row_id"]).get_json() == confirmed.get_json()
    assert client.read(TOWN, "2026-05-04")["travel_minutes"]["value"] == 60


def test_overdue_or_withdrawn_change_cannot_be_confirmed(
    client: RulesClient, service: HoursService
) -> None:
    body = {"organisation_id": TOWN, "from": "2026-05-05", "values": {"step": 30}}
    late, gone = (
        client.api.post("/api/v1/rules", json=body, headers=client.headers).get_json()["row_id"]
        for _ in range(2)
    )
    client.api.delete(f"/api/v1/rules/{gone}", headers=client.headers)
    assert client.confirm(gone).get_json()["type"] == "/problems/rule-taken-back"
    service.clock.now = datetime(2026, 5, 4, 16, 0, tzinfo=UTC)  # midnight in Shanghai
    assert client.confirm(late).get_json()["type"] == "/problems/rule-in-force"
    assert client.read(TOWN, "2026-05-05")["step"]["value"] == 1
