"""Invalid values in any field of any route cause no server error and no partial write.

Each request is a valid one from the access matrix with one value replaced.
"""

from collections.abc import Callable, Iterator, Mapping
from typing import Any
from urllib.parse import parse_qsl, urlencode

import pytest
from flask.testing import FlaskClient

from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from tests.integration.hours.access_matrix.callers import CALLERS, COUNTY, PATH, TOWN, VOLUNTEER
from tests.integration.hours.access_matrix.routes import FEATURES, ROUTES
from tests.integration.hours.service import HoursService, organisation, person
from tests.unit.hours.attendances import attendance

pytestmark = pytest.mark.slow

INVALID_VALUES: tuple[Any, ...] = (
    -1, 0, 2.5, True, None, 10**20, 1e308, "-1", "2.5", "", "\x00", "$where", "長" * 20_000,
    "0001-01-01", "1026-01-01", "9999-12-31", "0001-01", "9999-12", "2026-02-30",
    "0001-01-01T00:00:00+14:00", "9999-12-31T23:59:59-12:00", [], {}, {"$ne": None}, [[]],
)  # fmt: skip
INVALID_MINUTES: tuple[Any, ...] = (
    -1,
    2.5,
    True,
    10**20,
    1e308,
    "-1",
    "2.5",
    [],
    {"$ne": None},
)
IGNORED_COLLECTIONS = {"knocks"}
"""Rate-limit counters, which refused requests may change."""


def caller(expected: list[int]) -> str:
    """Return the first of CALLERS who is allowed to use the route."""
    statuses = dict(zip(CALLERS, expected, strict=True))
    served = [name for name, status in statuses.items() if 200 <= status < 300]
    in_conflict = [name for name, status in statuses.items() if status == 409]
    finds_nothing = [name for name, status in statuses.items() if status == 404]
    lacks_ticket = [name for name, status in statuses.items() if status == 422]
    return (served or in_conflict or finds_nothing or lacks_ticket)[0]


def invalid_bodies(body: Mapping[str, Any]) -> Iterator[tuple[str, Any, dict[str, Any]]]:
    for name in body:
        for wrong in INVALID_VALUES:
            yield name, wrong, {**body, name: wrong}


def invalid_urls(path: str) -> Iterator[str]:
    """Yield the path with each query value replaced by invalid ones."""
    base, _, query = path.partition("?")
    pairs = parse_qsl(query)
    for index, (name, _) in enumerate(pairs):
        for wrong in INVALID_VALUES:
            changed = [*pairs[:index], (name, wrong), *pairs[index + 1 :]]
            yield f"{base}?{urlencode(changed)}"[:8000]


def collection_digests(service: HoursService) -> dict[str, str]:
    """A digest of each collection."""
    digests: dict[str, str] = service.database.command("dbHash")["collections"]
    return {name: digest for name, digest in digests.items() if name not in IGNORED_COLLECTIONS}


@pytest.fixture
def town(service: HoursService) -> HoursService:
    service.replicate(
        OrganisationChanged, organisation("县", f"/{COUNTY}/"), organisation("镇", PATH)
    )
    service.replicate(VolunteerRegistered, person(VOLUNTEER, PATH))
    service.credit(attendance(volunteer_id=VOLUNTEER, organisation_id=TOWN, organisation_path=PATH))
    return service


def prepared(route: str, town: HoursService) -> tuple[str, dict[str, Any] | None]:
    prepare = next((feature.prepare for feature in FEATURES if route in feature.ROUTES), None)
    own = {"journal": f"{attendance()['attendance_id']}-000"}
    return ROUTES[route].filled(prepare(town) if prepare else own)


@pytest.mark.parametrize("route", [name for name, definition in ROUTES.items() if definition.body])
def test_invalid_field_causes_no_server_error_or_partial_write(
    route: str, town: HoursService, api: FlaskClient, bearer: Callable[..., dict[str, str]]
) -> None:
    who = CALLERS[caller(ROUTES[route].expected)]
    path, body = prepared(route, town)

    def refused(name: str, payload: dict[str, Any]) -> bool:
        headers = bearer(*who) if who else {}
        response = api.open(path, method=ROUTES[route].method, headers=headers, json=payload)
        details = (
            route,
            name,
            str(payload[name])[:40],
            response.status_code,
            response.get_data(as_text=True),
        )
        assert response.status_code < 500, details
        if "minutes" in name and payload[name] in INVALID_MINUTES:
            assert response.status_code >= 400, details
        if response.status_code < 400:
            return False
        assert response.content_type == "application/problem+json", details
        return True

    rejected = [
        (name, payload) for name, _, payload in invalid_bodies(body or {}) if refused(name, payload)
    ]
    before = collection_digests(town)
    again = [refused(name, payload) for name, payload in rejected]
    assert all(again)
    assert collection_digests(town) == before


@pytest.mark.parametrize(
    "route", [name for name, definition in ROUTES.items() if "?" in definition.path]
)
def test_invalid_query_causes_no_server_error(
    route: str, town: HoursService, api: FlaskClient, bearer: Callable[..., dict[str, str]]
) -> None:
    who = CALLERS[caller(ROUTES[route].expected)]
    path, _ = prepared(route, town)
    for url in invalid_urls(path):
        headers = bearer(*who) if who else {}
        response = api.open(url, method=ROUTES[route].method, headers=headers)
        assert response.status_code < 500, (url[:300], response.get_data(as_text=True))
