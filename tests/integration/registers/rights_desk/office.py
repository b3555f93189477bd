"""Staffed county and town desks with clients for their API and pages, and sample requests."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from services.registers.settings import RegistersSettings
from services.registers.store import Store
from shared.security.tokens import sign
from shared.storage.outbox import unpack_events
from tests.integration.registers.desks import (
    CITY,
    COUNTY,
    KEYS,
    OTHER_TOWN,
    TOWN,
    add_member,
    add_organisations,
    add_person,
)
from tests.support.contexts import make_context
from tests.support.pages import open_browser

SETTINGS = RegistersSettings(case_keys=KEYS)
STORY = "He locked me in on Tuesday"
REQUEST = {"channel": "visit", "category": "property", "story": STORY}
CONTACT = {"name": "Li Na", "address": "12 Shelter Lane", "phone": "13800000421"}
ANSWER = {"outcome": "advice", "text": "Explained the law"}
REASON = {"reason": "As discussed"}


class Office:
    """Staffed county and town desks, and clients for their API and pages."""

    def __init__(self, app, context, token_key):
        self.app, self.context, self._key = app, context, token_key
        self.database = database = context.store.database
        add_organisations(database)
        self.head, self.deputy = (
            add_member(database, name, COUNTY) for name in ("Zhao", "Qian Li")
        )
        self.town = add_member(database, "Sun", TOWN)
        self.administrator = add_person(database, "Zhou", CITY, "administrator")
        self.lawyer = add_person(database, "Wu", OTHER_TOWN)

    def token(self, user):
        return sign(replace(user, language="en"), self._key, at=self.context.clock(), minutes=60)

    def call(self, user, path, body=None, method=None):
        method, headers = (
            method or ("GET" if body is None else "POST"),
            {"Authorization": f"Bearer {self.token(user)}"},
        )
        return self.app.test_client().open(
            f"/api/v1/{path}", method=method, json=body, headers=headers
        )

    def ok(self, *request):
        response = self.call(*request)
        assert response.status_code < 300, response.json
        return response.json or response.data

    def refusal(self, *request):
        response = self.call(*request)
        assert response.status_code >= 400, response.json
        return response.json["type"].rpartition("/")[2]

    def record(self, user, **values):
        return (
            "help-requests/" + self.ok(user, "help-requests", REQUEST | values)["help_request_id"]
        )

    def accepted(self, user, **values):
        case = self.record(user, **values)
        self.ok(user, f"{case}/accept", {})
        return case

    def access(self, user, case):
        response = self.call(user, case)
        return None if response.status_code == 404 else response.json["access"]

    def propose(self, user, person, organisation_id):
        body = {"volunteer_id": person.volunteer_id, "organisation_id": organisation_id}
        return "desk-members/" + self.ok(user, "desk-members", body)["desk_member_id"]

    def invite_lawyer(self, user, case):
        self.ok(
            user,
            f"{case}/invite",
            {"adviser_id": self.lawyer.volunteer_id, "until": "2026-09-30", "basis": "consent"},
        )

    def browser(self, user):
        return open_browser(self.app, self.token(user))

    def messages(self, user, kind=""):
        rows = (*self.database.desk_members.find(), *self.database.help_requests.find())
        events = unpack_events(entry for row in rows for entry in row.get("outbox", ()))
        return [
            event["data"]
            for event in events
            if event["type"].endswith(kind) and event["data"]["volunteer_id"] == user.volunteer_id
        ]

    def figures(self, user, organisation_id):
        report = self.ok(user, f"reports/2026?organisation_id={organisation_id}")
        return [
            figure["value"] for sentence in report["sentences"] for figure in sentence["figures"]
        ]


def open_office(app_with_keys, database, clock, token_key):
    """Staff the desks in an empty database."""
    clock.now = datetime(2026, 9, 28, 2, tzinfo=UTC)
    store = Store(database, KEYS)
    return Office(app_with_keys.on(store, clock), make_context(store, clock, SETTINGS), token_key)


@pytest.fixture
def office(app_with_keys, store, clock, token_keys, check_openapi):
    return open_office(app_with_keys, store.database, clock, token_keys[0])
