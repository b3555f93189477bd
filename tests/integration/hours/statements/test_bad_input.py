"""Invalid queries, ids and bodies are refused with a problem response, never a 500."""

from collections.abc import Callable
from datetime import datetime, timedelta, timezone

import pytest
from flask.testing import FlaskClient

from shared.storage import paging
from tests.integration.hours.service import HoursService
from tests.unit.hours.attendances import ORGANISATION, VOLUNTEER, attendance

STATEMENT = "/api/v1/hours/me/statement"
TOTALS = "/api/v1/hours/totals"


@pytest.mark.parametrize(
    ("query", "field"),
    [
        ("from=1026-01&to=2026-01", "from"),
        ("from=1900-01&to=2026-01", "to"),
        ("from=2026-02&to=2026-01", "to"),
        ("from=2026-13&to=2026-13", "from"),
        ("from=2026-1&to=2026-02", "from"),
        ("from=2026-05-01&to=2026-05", "from"),
        ("from=2026-05%0A&to=2026-05", "from"),
        ("from=２０２６-05&to=2026-05", "from"),
        ("to=2026-05", "from"),
        ("from=2026-05", "to"),
        ("from=2026-05&to=2026-05&by=year", "by"),
        ("from=2026-05&to=2026-05&organisation_id=1", "organisation_id"),
        ("from[$gt]=&to=2026-05", "from"),
        ("from=2026-05&to=2026-05&organisation_id[$ne]=x", "organisation_id[$ne]"),
    ],
)
def test_invalid_period_or_filter_is_refused_with_the_field(
    api: FlaskClient, bearer: Callable[..., dict[str, str]], query: str, field: str
) -> None:
    response = api.get(f"{TOTALS}?{query}", headers=bearer("b" * 24, [("administrator", "/")]))
    assert response.status_code == 422, response.get_json()
    assert response.content_type == "application/problem+json"
    assert field in [error["field"] for error in response.get_json()["errors"]]


@pytest.mark.parametrize("limit", ["-1", "0", "201", "2.5", "ten", "1e2", "９", "9" * 40])
def test_invalid_limit_is_refused(
    api: FlaskClient, bearer: Callable[..., dict[str, str]], limit: str
) -> None:
    response = api.get(f"{STATEMENT}?limit={limit}", headers=bearer(VOLUNTEER))
    assert response.status_code == 422
    assert response.get_json()["errors"][0]["field"] == "limit"


@pytest.mark.parametrize(
    "cursor",
    [
        "x",
        "%00",
        "a" * 999,
        "a" * 1001,
        paging.encode([1, 2]),
        paging.encode(["2026", "x"]),
        paging.encode([None, None]),
        paging.encode(["x"]),
        "eyIkbmUiOiBudWxsfQ",  # {"$ne": null}
        "W3sidCI6ICIyMDI2LTA1LTAxIn0sICJ4Il0",  # an instant without its offset
        "W3sidCI6IDV9LCAieCJd",
        paging.encode([datetime(1, 1, 1, tzinfo=timezone(timedelta(hours=23))), "x"]),
        paging.encode([datetime(9999, 12, 31, 23, tzinfo=timezone(-timedelta(hours=23))), "x"]),
    ],
)
def test_invalid_cursor_is_refused(
    service: HoursService, api: FlaskClient, bearer: Callable[..., dict[str, str]], cursor: str
) -> None:
    service.credit(attendance())
    response = api.get(f"{STATEMENT}?cursor={cursor}", headers=bearer(VOLUNTEER))
    assert response.status_code == 422, response.get_json()
    assert response.get_json()["errors"][0]["field"] == "cursor"


@pytest.mark.parametrize("key", ["x", "$where", "a" * 2000, "..%2F..", "%00", "{'$ne':1}", "汉字"])
def test_malformed_ids_return_404(
    api: FlaskClient, bearer: Callable[..., dict[str, str]], key: str
) -> None:
    headers = bearer("b" * 24, [("administrator", "/")])
    assert api.get(f"/api/v1/hours/volunteers/{key}", headers=headers).status_code == 404
    response = api.post(f"/api/v1/journals/{key}/reverse", json={"reason": "原因"}, headers=headers)
    assert response.status_code == 404
    assert response.content_type == "application/problem+json"


@pytest.mark.parametrize(
    ("body", "status"),
    [
        (b"", 422),
        (b"{", 400),
        (b"[]", 422),
        (b"null", 422),
        (b'{"reason": "\xff"}', 400),
        (b'{"reason": "\\ud800 broken"}', 422),
        (b'{"reason": "good", "minutes": -5}', 422),
        (b'{"reason": ' + b"[" * 5000 + b"]" * 5000 + b"}", 422),
        (b'{"reason": "' + b"x" * 2_000_000 + b'"}', 413),
    ],
)
def test_malformed_body_is_refused_and_writes_nothing(
    service: HoursService,
    api: FlaskClient,
    bearer: Callable[..., dict[str, str]],
    body: bytes,
    status: int,
) -> None:
    service.credit(attendance())
    [journal] = service.journals()
    response = api.post(
        f"/api/v1/journals/{journal['_id']}/reverse",
        data=body,
        content_type="application/json",
        headers=bearer("b" * 24, [("coordinator", f"/{ORGANISATION}/")]),
    )
    assert response.status_code in (status, 400), response.get_data(as_text=True)[:300]
    assert response.content_type == "application/problem+json"
    assert len(service.journals()) == 1
