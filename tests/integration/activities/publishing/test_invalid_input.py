"""An invalid draft is refused with the field and a message, never with a 500."""

import json
from typing import Any

import pytest

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import activity_fields
from tests.support.samples import sample

ROLE = {"name": "A", "places": 1}


def shift(**overrides: Any) -> dict[str, Any]:
    times = {"start": "2026-12-01T09:00:00+08:00", "end": "2026-12-01T11:00:00+08:00"}
    return {"shifts": [times | {"roles": [ROLE]} | overrides]}


INVALID_FIELDS: list[tuple[dict[str, Any], str]] = [
    ({"title": None}, "title"),
    ({"title": "   "}, "title"),
    ({"title": "x" * 101}, "title"),
    ({"title": {"$ne": None}}, "title"),
    ({"title": ["a"]}, "title"),
    ({"title": 5}, "title"),
    ({"title": "a\u0000b"}, "title"),
    ({"title": "\ud800"}, "title"),
    ({"organisation_id": {"$gt": ""}}, "organisation_id"),
    ({"organisation_id": "C0" * 12}, "organisation_id"),
    ({"organisation_id": "00" * 12}, "organisation_id"),
    ({"person_in_charge_id": "00" * 12}, "person_in_charge_id"),
    ({"team_ids": ["00" * 12]}, "team_ids.0"),
    ({"team_ids": "7e" * 12}, "team_ids"),
    ({"mode": "lottery"}, "mode"),
    ({"minimum_age": 17.5}, "minimum_age"),
    ({"minimum_age": -1}, "minimum_age"),
    ({"minimum_age": True}, "minimum_age"),
    ({"minimum_age": 60, "maximum_age": 18}, "maximum_age"),
    ({"withdrawal_minutes": "60"}, "withdrawal_minutes"),
    ({"opens_at": "2026-11-30T09:00:00"}, "opens_at"),
    ({"opens_at": "昨天"}, "opens_at"),
    ({"opens_at": 1764464400}, "opens_at"),
    ({"closes_at": "2026-13-01T09:00:00+08:00"}, "closes_at"),
    (
        {"opens_at": "2026-11-30T09:00:00+08:00", "closes_at": "2026-11-30T09:00:00+08:00"},
        "closes_at",
    ),
    ({"point": {"latitude": 91, "longitude": 0}}, "point.latitude"),
    ({"point": {"latitude": "30", "longitude": 0}}, "point.latitude"),
    ({"point": {"latitude": 30}}, "point.longitude"),
    ({"check_in": {"location": "yes"}}, "check_in.location"),
    ({"check_in": {"location": True, "radius": 100}}, "check_in"),
    ({"check_in": {"location": True, "radius": 5}}, "check_in.radius"),
    ({"shifts": {}}, "shifts"),
    ({"shifts": [None]}, "shifts.0"),
    ({"shifts": [shift()["shifts"][0]] * 201}, "shifts"),
    (shift(start="2026-12-01T09:00:00"), "shifts.0.start"),
    (shift(end="2026-12-01T09:00:00+08:00"), "shifts.0.end"),
    (shift(end="2026-12-01T08:59:59+08:00"), "shifts.0.end"),
    (shift(end="2027-12-01T11:00:00+08:00"), "shifts.0.end"),
    (shift(start="0001-01-01T00:00:00+08:00"), "shifts.0.start"),
    (shift(roles=[]), "shifts.0.roles"),
    (shift(roles=[ROLE, ROLE]), "shifts.0.roles.1.name"),
    (shift(roles=[ROLE | {"places": 2.5}]), "shifts.0.roles.0.places"),
    (shift(roles=[ROLE | {"places": 0}]), "shifts.0.roles.0.places"),
    (shift(roles=[ROLE | {"places": 2**60}]), "shifts.0.roles.0.places"),
    (shift(roles=[ROLE | {"taken": -5}]), "shifts.0.roles.0.taken"),
    (shift(shift_id="00" * 12), "shifts.0.shift_id"),
    ({"status": "published"}, "status"),
    ({"$where": "1"}, "$where"),
]


@pytest.mark.parametrize("language", ["zh", "en"])
@pytest.mark.parametrize(("wrong", "field"), sample(INVALID_FIELDS, "invalid field"))
def test_invalid_field_is_named_in_the_callers_language(
    service: ActivitiesService, wrong: dict[str, Any], field: str, language: str
) -> None:
    response = service.client.post(
        "/api/v1/activities",
        data=json.dumps(activity_fields(service) | wrong),
        content_type="application/json",
        headers=service.organiser_headers() | {"Accept-Language": language},
    )
    assert response.status_code == 422, response.json
    assert response.mimetype == "application/problem+json"
    messages = {error["field"]: error["message"] for error in (response.json or {})["errors"]}
    assert field in messages
    chinese = any("\u4e00" <= sign <= "\u9fff" for sign in messages[field])
    assert chinese == (language == "zh"), messages[field]
    assert service.store.activities.rows.count_documents({}) == 0


@pytest.mark.parametrize("missing", ["title", "kind", "organisation_id"])
def test_missing_required_field_is_named(service: ActivitiesService, missing: str) -> None:
    body = activity_fields(service)
    del body[missing]
    response = service.request("POST", "/activities", body, by=service.organiser_headers())
    assert [error["field"] for error in (response.json or {})["errors"]] == [missing]


@pytest.mark.parametrize(
    "raw",
    [b"", b"{", b"\xff\xfe", b"[]", b'"x"', b"[" * 100_000, b'{"a":' * 20_000 + b"1"],
)
def test_body_that_is_not_a_json_object_is_refused(service: ActivitiesService, raw: bytes) -> None:
    headers = service.organiser_headers()
    response = service.client.post(
        "/api/v1/activities", data=raw, content_type="application/json", headers=headers
    )
    assert response.status_code in (400, 422)
    assert response.mimetype == "application/problem+json"


def test_oversized_body_is_refused(service: ActivitiesService) -> None:
    body = activity_fields(service, description="长" * 600_000)
    assert (
        service.request("POST", "/activities", body, by=service.organiser_headers()).status_code
        == 413
    )
