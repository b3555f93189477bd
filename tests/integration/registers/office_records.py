"""A town with a village, sample plan items, projects and venues, and an API client for them."""

from collections.abc import Callable
from typing import Any

import pytest
from flask.testing import FlaskClient

from services.registers.store import Store
from shared.contracts import volunteers
from shared.storage.outbox import unpack_events
from tests.integration.registers.conftest import Deliver
from tests.unit.registers.sample_events import ABOVE, PATH, TOWN, VILLAGE, event

HER, OTHER, ELSEWHERE = "a" * 24, "b" * 24, f"/{'e' * 24}/"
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
Ask = Callable[..., Any]


@pytest.fixture(autouse=True)
def tree(deliver: Deliver) -> None:
    """A town with a village, and two people in it."""
    for key, path, name in ((TOWN, ABOVE, "湖镇"), (VILLAGE, PATH, "青禾村")):
        known = {"organisation_id": key, "path": path, "name": name, "status": "active"}
        deliver([event(volunteers.OrganisationChanged, **known)])
    for key, number in ((HER, "V1"), (OTHER, "V2")):
        known = {"volunteer_id": key, "number": number, "organisation_id": VILLAGE}
        deliver([event(volunteers.VolunteerRegistered, **known)])


@pytest.fixture
def ask(client: FlaskClient, bearer: Callable[..., dict[str, str]]) -> Ask:
    def asked(
        way: str, path: str, body: Any = None, grants: Any = (("organiser", PATH),), **more: str
    ) -> Any:
        headers = {} if grants is None else bearer(HER, list(grants), "en")
        return client.open(f"/api/v1/{path}", method=way, json=body, headers=headers | more)

    return asked


def told(store: Store, path: str) -> list[dict[str, Any]]:
    """What the others were told about the only one."""
    [row] = store.database[path].find()
    return [one["data"] for one in unpack_events(row["outbox"])]
