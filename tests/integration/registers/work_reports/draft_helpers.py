"""Helpers that test_draft.py shares with other test files."""

import io
from datetime import UTC, datetime

import pytest
from docx import Document

from shared.ids import id_from
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH, event

URL, MARCH, TEAM = "/api/v1/reports/2026", datetime(2026, 3, 5, 1, tzinfo=UTC), id_from("team")


def talk(name, guests, start=MARCH, **data):
    """Build the event of a one-session activity with this title and number of guests."""
    results = {"guests": guests, "goods": {}, "fen": 0}
    defaults = {"title": name, "address": "礼堂", "results": results, "co_hosts": []}
    return sample_events.activity(name, start, **(defaults | data))


@pytest.fixture
def call(client, bearer, clock):
    clock.now = datetime(2027, 1, 5, tzinfo=UTC)

    def send(path="", body=None, *, method=None, status=200, at=VILLAGE_PATH, headers=None, **more):
        response = client.open(
            path if path.startswith("/api") else URL + path,
            method=method or ("GET" if body is None and not more else "POST"),
            headers=bearer("0" * 24, [("coordinator", at)]) | (headers or {}),
            **(more or {"json": body}),
        )
        assert response.status_code == status, response.text
        return response.json if response.is_json else response.data

    return send


@pytest.fixture
def item(call, deliver):
    for key, path, name in ((TOWN, TOWN_PATH, "镇妇联"), (VILLAGE, VILLAGE_PATH, "村妇联")):
        unit = {"organisation_id": key, "path": path, "name": name, "level": "village"}
        deliver([event(sample_events.volunteers.OrganisationChanged, **unit, status="active")])
    body = {"title": "助老行动", "chapter": "三、关爱服务", "organisation_id": VILLAGE}
    body |= {"first_month": 1, "last_month": 12}
    key = call("/api/v1/tasks", body | {"year": 2026, "sessions": 3}, status=201)["task_id"]
    call("/api/v1/tasks", body | {"year": 2027, "sessions": 5}, status=201)
    deliver(
        [
            event(
                sample_events.volunteers.TeamChanged,
                team_id=TEAM,
                organisation_id=VILLAGE,
                name="青禾队",
            ),
            talk("义诊", 300, belongs_to=[key], summary_excerpt="为400位老人量了{血压}"),
            talk("理发", 84, belongs_to=[key]),
            talk("去年", 480, MARCH.replace(year=2025)),
            sample_events.attendance("义诊", MARCH, "wang", team_ids=[TEAM]),
            sample_events.credit("义诊", MARCH, "wang", 120),
        ]
    )
    return key


def paragraphs(report):
    """Return the report's paragraphs by name. A plan item's paragraph is named by its id."""
    return {row["name"]: row for section in report["sections"] for row in section["paragraphs"]}


def word_document(call):
    return Document(io.BytesIO(call("?format=docx")))


def word_lines(call):
    return [paragraph.text for paragraph in word_document(call).paragraphs]


def tick_shortfalls(call, path=""):
    """Put all missed targets into the text, and return the report."""
    names = [row["name"] for row in call(path)["shortfalls"]]
    return call(path, {"shortfalls": names}, method="PATCH")
