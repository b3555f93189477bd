"""A town with a village, sample plan items, projects and venues, and an API client for them."""

from collections.abc import Callable
from typing import Any

import pytest
from flask.testing import FlaskClient

from services.registers.store import Store
from shared.contracts import volunteers
from shared.storage.outbox import unpack_events
from tests.integration.registers.conftest import Deliver
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH, event

USER_ID, OTHER_USER_ID, ELSEWHERE = "a" * 24, "b" * 24, f"/{'e' * 24}/"
TASK = {
    "title": "家教巡回报告", "organisation_id": VILLAGE, "year": 2026, "first_month": 3,
    "last_month": 11, "sessions": 40, "people": 10000,
}  # fmt: skip
PROJECT = {
    "title": "暖心行动", "organisation_id": VILLAGE, "starts": "2026-01-01",
    "check_on": "2026-06-30", "ends": "2026-12-31", "yuan": 50000,
}  # fmt: skip
PLACE = {
    "title": "青禾村妇女之家", "organisation_id": VILLAGE, "type": "women",
    "address": "青禾村8号", "point": "119.8902，29.4501", "radius": 100, "sign": True,
}  # fmt: skip
Api = Callable[..., Any]


@pytest.fixture(autouse=True)
def organisation_tree(deliver: Deliver) -> None:
    """Replicate a town, its village and two people who live there."""
    for key, path, name in ((TOWN, TOWN_PATH, "湖镇"), (VILLAGE, VILLAGE_PATH, "青禾村")):
        data = {"organisation_id": key, "path": path, "name": name, "status": "active"}
        deliver([event(volunteers.OrganisationChanged, **data)])
    for key, number in ((USER_ID, "V1"), (OTHER_USER_ID, "V2")):
        data = {"volunteer_id": key, "number": number, "organisation_id": VILLAGE}
        deliver([event(volunteers.VolunteerRegistered, **data)])


@pytest.fixture
def api(client: FlaskClient, bearer: Callable[..., dict[str, str]]) -> Api:
    def request(
        method: str,
        path: str,
        body: Any = None,
        grants: Any = (("organiser", VILLAGE_PATH),),
        **extra_headers: str,
    ) -> Any:
        headers = {} if grants is None else bearer(USER_ID, list(grants), "en")
        return client.open(
            f"/api/v1/{path}", method=method, json=body, headers=headers | extra_headers
        )

    return request


def published_data(store: Store, path: str) -> list[dict[str, Any]]:
    """Return the data of the events that the collection's only record has published."""
    [row] = store.database[path].find()
    return [item["data"] for item in unpack_events(row["outbox"])]
