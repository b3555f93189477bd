"""The coordinators of a town and of its village, who enter and read indicators."""

from dataclasses import dataclass
from typing import Any

import pytest

from tests.integration.registers.office_records import OTHER_USER_ID, USER_ID
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH

TOWN_CHAIR, VILLAGE_CHAIR = [("coordinator", TOWN_PATH)], [("coordinator", VILLAGE_PATH)]
JUNE, DECEMBER = "2026-06-30", "2026-12-31"


@dataclass
class Office:
    """A coordinator's API calls for her own organisation."""

    client: Any
    headers: dict[str, str]
    home: str

    def call(self, method: str, path: str, status: int = 200, **body: Any) -> Any:
        url = f"/api/v1/{path}"
        response = self.client.open(url, method=method, json=body or None, headers=self.headers)
        assert response.status_code == status, response.text
        return response.json

    def define(self, title: str, unit="户", kind="amount", status=201, **more: Any) -> Any:
        body = {"organisation_id": self.home, "title": title, "unit": unit, "kind": kind, **more}
        return self.call("POST", "indicators", status, **body).get("indicator_id")

    def enter(self, fact: str, number: float, day=JUNE, status=201, **more: Any) -> Any:
        body = {"organisation_id": self.home, "fact": fact, "number": number, "day": day, **more}
        return self.call("POST", "reported", status, paper="报表", **body)

    def read(self, key: str, query: str = "") -> Any:
        rows = self.call("GET", f"figures/indicators?year=2026{query}")["items"]
        return next(row for row in rows if row["key"] == key)

    def report(self, query: str = "") -> str:
        sentences = self.call("GET", f"reports/2026?{query}")["sentences"]
        return "".join(row["text"] for row in sentences)


@pytest.fixture
def town(client, bearer) -> Office:
    return Office(client, bearer(USER_ID, TOWN_CHAIR), TOWN)


@pytest.fixture
def village(client, bearer) -> Office:
    return Office(client, bearer(OTHER_USER_ID, VILLAGE_CHAIR), VILLAGE)
