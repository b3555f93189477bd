"""The activities service under test: the real app and MongoDB, with events delivered in process."""

from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from typing import Any

from flask import Flask
from flask.testing import FlaskClient
from werkzeug.test import TestResponse

from services.activities import consumers, wsgi
from services.activities.context import Context
from services.activities.settings import ActivitySettings
from services.activities.store import OUTBOXES, Store
from shared.contracts.activities import ActivityCancelled, ActivityChanged
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.contracts.envelope import Contract, Event
from shared.contracts.registers import CaseChanged
from shared.contracts.volunteers import OrganisationChanged, TeamChanged, VolunteerChanged
from shared.ids import id_from, new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.settings import Settings
from shared.storage import outbox
from shared.storage.mongo import Document, connect
from tests.integration.activities.copies import WEBHOOK_ONLY
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    OTHER,
    PATHS,
    TOWN,
    activity_fields,
    volunteer_state,
)
from tests.support.contexts import make_context
from tests.support.databases import build_once

ACTIVITY_SETTINGS = ActivitySettings(code_secret="a secret of tests")


class ActivitiesService:
    """A client for the service's API and consumers, with one county's sample data."""

    def __init__(
        self,
        settings: Settings,
        clock: Any,
        bearer: Callable[..., dict[str, str]],
        *,
        store: Store | None = None,
        app: Flask | None = None,
    ):
        self.clock, self.bearer, self.settings = clock, bearer, settings
        self.published: list[Event] = []
        self.activity_settings = ACTIVITY_SETTINGS
        self.store = store or Store(connect(settings))
        app = app or wsgi.create(settings, clock=clock, own=self.activity_settings)
        self.client: FlaskClient = app.test_client()
        build_once(self.store.database, f"county at {clock.now}", self._add_county)

    def _add_county(self) -> None:
        for organisation_id in (COUNTY, TOWN, OTHER):
            self.put_organisation(organisation_id)
        self.put_volunteer(ORGANISER, name="王组织")

    @property
    def context(self) -> Context:
        """The context for operations, with any settings that the test has changed."""
        return make_context(self.store, self.clock, self.activity_settings)

    def deliver(self, contract: type[Contract], *states: Document) -> None:
        """Consume one event of another service for each of ``states``."""
        facts = [
            outbox.outbox_entry(contract, new_id(), state, at=self.clock.now) for state in states
        ]
        self.consume(outbox.unpack_events(facts))

    def consume(self, events: Sequence[Event]) -> None:
        """Pass events to their subscribed handlers, and assert that all are processed."""
        for name, handler in consumers.handlers(self.context).items():
            types = {kind.type for kind in SUBSCRIPTIONS[name]}
            subscribed = [event for event in events if event["type"] in types]
            if subscribed:
                outcomes = process_events(name, handler, subscribed)
                assert outcomes == [Done()] * len(subscribed), outcomes

    def publish_events(self) -> list[Event]:
        """Empty the outboxes as the relay would, and return their events.

        Those that exist only for webhooks are left out; ``published`` collects all.
        """
        events: list[Event] = []
        for collection in outbox.list_pending_collections(self.store.database, OUTBOXES):
            records = outbox.pending(self.store.database, collection, 100_000)
            outbox.archive_messages(self.store.database, outbox.build_messages(records))
            outbox.clear(self.store.database, collection, records)
            events += (
                event for record in records for event in outbox.unpack_events(record["outbox"])
            )
        events.sort(key=lambda event: event["id"])
        self.published += events
        return [event for event in events if event["type"] not in WEBHOOK_ONLY]

    def publish_and_consume(self) -> list[Event]:
        """Publish events and consume the service's own; return all published events."""
        events = self.publish_events()
        own = (ActivityChanged.type, ActivityCancelled.type)
        self.consume([event for event in events if event["type"] in own])
        return events + (self.publish_events() if events else [])

    def put_organisation(self, organisation_id: str, **overrides: Any) -> None:
        state = {
            "organisation_id": organisation_id,
            "name": f"妇联{organisation_id[:2]}",
            "level": "town",
            "code": None,
            "parent_id": None,
            "path": PATHS.get(organisation_id, f"/{organisation_id}/"),
            "status": "active",
            "revision": 1,
        }
        self.deliver(OrganisationChanged, state | overrides)

    def put_team(self, team_id: str, **overrides: Any) -> None:
        state = {
            "team_id": team_id,
            "name": "巾帼志愿服务队",
            "organisation_id": TOWN,
            "organisation_path": PATHS[TOWN],
            "leader_ids": [],
            "status": "active",
            "revision": 1,
        }
        self.deliver(TeamChanged, state | overrides)

    def put_case(self, case_id: str, kind: str, **overrides: Any) -> str:
        """Replicate a plan item, project or place, and return its id."""
        state = {
            "case_id": case_id,
            "kind": kind,
            "title": "家教巡回报告40场",
            "year": 2026 if kind == "task" else None,
            "organisation_id": TOWN,
            "organisation_path": PATHS[TOWN],
            "status": "open",
            "address": None,
            "place": None,
            "revision": 1,
        }
        self.deliver(CaseChanged, state | overrides)
        return case_id

    def put_volunteer(self, volunteer_id: str | None = None, **overrides: Any) -> str:
        """Replicate a new or changed volunteer, and return the id."""
        state = volunteer_state(volunteer_id or new_id(), **overrides)
        self.deliver(VolunteerChanged, state)
        return str(state["volunteer_id"])

    def put_volunteers(self, number: int) -> list[str]:
        """Replicate ``number`` volunteers. Every call returns the same ids."""
        states = [volunteer_state(id_from("v", str(n)), name=f"李{n:03}") for n in range(number)]
        self.deliver(VolunteerChanged, *states)
        return [state["volunteer_id"] for state in states]

    def organiser_headers(self, path: str = PATHS[COUNTY]) -> dict[str, str]:
        return self.bearer(ORGANISER, [("organiser", path)])

    def request(
        self, method: str, path: str, body: Any = None, *, by: Any = None, **headers: str
    ) -> TestResponse:
        """Call the API. ``by`` is a volunteer id, auth headers, or None for an anonymous caller."""
        auth = self.bearer(by) if isinstance(by, str) else by or {}
        more = {"json": body} if body is not None else {}
        return self.client.open(f"/api/v1{path}", method=method, headers=auth | headers, **more)

    def create_draft(self, **fields: Any) -> Document:
        response = self.request(
            "POST", "/activities", activity_fields(self, **fields), by=self.organiser_headers()
        )
        assert response.status_code == 201, response.json
        return dict(response.json or {})

    def publish_activity(self, **fields: Any) -> Document:
        drafted = self.create_draft(**fields)
        path = f"/activities/{drafted['activity_id']}/publish"
        response = self.request("POST", path, by=self.organiser_headers())
        assert response.status_code == 200, response.json
        return dict(response.json or {})

    def post_action(self, activity: Document, name: str, body: Any = None) -> TestResponse:
        """Post an action such as publish, cancel, close or copy, as the organiser."""
        path = f"/activities/{activity['activity_id']}/{name}"
        return self.request("POST", path, body, by=self.organiser_headers())

    def edit_activity(self, activity: Document, **fields: Any) -> TestResponse:
        """Edit the activity, with its revision in If-Match."""
        return self.request(
            "PATCH",
            f"/activities/{activity['activity_id']}",
            fields,
            by=self.organiser_headers(),
            **{"If-Match": f'"{activity["revision"]}"'},
        )

    def sign_up(self, shift_id: str, by: str, role_id: str | None = None) -> TestResponse:
        body = {"role_id": role_id} if role_id else {}
        return self.request("POST", f"/shifts/{shift_id}/sign-ups", body, by=by)

    def sign_ups(self) -> list[Document]:
        """Return all sign-ups in waitlist order."""
        return list(self.store.sign_ups.rows.find().sort("queue", 1))

    def get_sign_up(self, sign_up_id: str) -> Document:
        sign_up = self.store.sign_ups.get(sign_up_id)
        assert sign_up is not None
        return sign_up

    def from_now(self, **delta: float) -> datetime:
        """Return the clock's time plus ``timedelta(**delta)``."""
        moment: datetime = self.clock.now + timedelta(**delta)
        return moment
