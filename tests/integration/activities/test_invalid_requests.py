"""Invalid queries, ids, headers and bodies are refused, never with a 500."""

import base64
import json
from typing import Any

import pytest
from pymongo.errors import ServerSelectionTimeoutError

from services.activities.store import Store
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_and_role_ids, shift_fields


def cursor(values: Any) -> str:
    return base64.urlsafe_b64encode(json.dumps(values).encode()).decode().rstrip("=")


@pytest.mark.parametrize("path", ["/activities", "/sign-ups/mine"])
@pytest.mark.parametrize(
    "query",
    [
        "cursor=nonsense",
        f"cursor={cursor([1])}",
        f"cursor={cursor([1, {'$gt': ''}])}",
        f"cursor={cursor([10**30, 'x'])}",
        f"cursor={cursor([{'t': '0001-01-01T00:00:00+23:59'}, 'x'])}",
        f"cursor={cursor([{'t': '2026-01-01T00:00:00'}, 'x'])}",
        "cursor=WyJcdWQ4MDAiLCAieCJd",  # a lone surrogate
        f"cursor={cursor({'t': 1})}",
        "limit=0",
        "limit=201",
        "limit=1.5",
        "limit=x",
        "sort=$natural",
    ],
)
def test_invalid_paging_parameters_are_refused(
    service: ActivitiesService, path: str, query: str
) -> None:
    response = service.request("GET", f"{path}?{query}", by=service.put_volunteer())
    assert (response.status_code, response.mimetype) == (422, "application/problem+json")


@pytest.mark.parametrize(
    "query",
    [
        "status=secret",
        "from=2026-11-01",
        "to=tomorrow",
        "latitude=30",
        "latitude=91&longitude=0",
        "latitude=nan&longitude=0",
        "latitude=1e400&longitude=0",
        "radius=0&latitude=1&longitude=1",
        "free=maybe",
        "q=" + "x" * 51,
        "organisation_id=/",
        "q[$ne]=x",
    ],
)
def test_invalid_filters_are_refused(service: ActivitiesService, query: str) -> None:
    response = service.request("GET", f"/activities?{query}")
    assert (response.status_code, response.mimetype) == (422, "application/problem+json")


@pytest.mark.parametrize("q", ["%5B", "(((", "\\", "$ne", ".*.*.*", "%00"])
def test_search_text_is_not_treated_as_a_regex(service: ActivitiesService, q: str) -> None:
    service.publish_activity()
    response = service.request("GET", f"/activities?q={q}")
    assert response.status_code in (200, 422)
    assert (response.json or {}).get("items", []) == []


@pytest.mark.parametrize("bad", ["x", "00" * 12, "%00", "%24ne", "%ed%a0%80", "a" * 5000])
def test_unknown_or_malformed_id_gives_404(service: ActivitiesService, bad: str) -> None:
    by = service.organiser_headers()
    for method, path, body in (
        ("GET", f"/activities/{bad}", None),
        ("PATCH", f"/activities/{bad}", {"title": "新"}),
        ("POST", f"/activities/{bad}/publish", None),
        ("POST", f"/activities/{bad}/copy", None),
        ("POST", f"/activities/{bad}/cancel", {"reason": "雨"}),
        ("POST", f"/shifts/{bad}/cancel", {"reason": "雨"}),
        ("POST", f"/shifts/{bad}/sign-ups", {}),
        ("GET", f"/sign-ups/{bad}", None),
        ("POST", f"/sign-ups/{bad}/withdraw", None),
        ("POST", f"/sign-ups/{bad}/decline", {}),
    ):
        response = service.request(method, path, body, by=by | {"If-Match": '"1"'})
        assert (response.status_code, response.mimetype) == (404, "application/problem+json"), path


@pytest.mark.parametrize(
    ("body", "field"),
    [
        ({"role_id": {"$ne": None}}, "role_id"),
        ({"role_id": 5}, "role_id"),
        ({"volunteer_id": "0a" * 12}, "volunteer_id"),
        ({"walk_in": True}, "walk_in"),
    ],
)
def test_invalid_sign_up_body_names_the_field(
    service: ActivitiesService, body: dict[str, Any], field: str
) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity(shifts=[shift_fields(service)]))
    path = f"/shifts/{shift_id}/sign-ups"
    response = service.request("POST", path, body, by=service.put_volunteer())
    assert response.status_code == 422
    assert [error["field"] for error in (response.json or {})["errors"]] == [field]


@pytest.mark.parametrize("if_match", ['"x"', "*", '"' + "9" * 40 + '"', '"²"', '"1", "2"', ""])
def test_invalid_if_match_header_is_refused(service: ActivitiesService, if_match: str) -> None:
    path = f"/activities/{service.create_draft()['activity_id']}"
    headers = {"If-Match": if_match}
    response = service.request(
        "PATCH", path, {"title": "新"}, by=service.organiser_headers(), **headers
    )
    assert response.status_code == 422


def test_database_outage_gives_503(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    def unavailable(*_: Any, **__: Any) -> Any:
        raise ServerSelectionTimeoutError("no primary")

    shift_id, _ = shift_and_role_ids(service.publish_activity())
    person = service.put_volunteer()
    monkeypatch.setattr(Store, "transaction", unavailable)
    response = service.sign_up(shift_id, person)
    assert (response.status_code, response.headers["Retry-After"]) == (503, "2")
