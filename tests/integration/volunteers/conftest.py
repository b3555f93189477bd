"""The volunteers service on its own database, with a small tree and one account per role."""

from collections.abc import Iterator
from copy import deepcopy
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import Any

import pytest
from flask import Flask
from flask.testing import FlaskClient

from services.volunteers import wsgi
from services.volunteers.context import Context
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from services.volunteers.workspace.site.operations import (
    BootstrapRecords,
    BootstrapResult,
    InitialAccount,
    bootstrap_installation,
)
from services.volunteers.wsgi import create
from shared.baseline import Baseline
from shared.contracts.envelope import Event
from shared.settings import Settings
from shared.storage.mongo import Document, connect
from shared.storage.outbox import unpack_events
from tests.support.contexts import make_context
from tests.support.databases import Snapshot, borrowed_database, restore, take_snapshot
from tests.support.settable_clock import SettableClock
from tests.support.shared_apps import SharedApp, clear_database
from tests.unit.volunteers.samples import PASSWORD, card, registration_body

Response = Any
AppWithSettings = tuple[SharedApp, VolunteerSettings]
InitialRecords = tuple[BootstrapResult, Snapshot]

TREE = {
    "name": "试点市",
    "level": "city",
    "code": "330100",
    "children": [
        {
            "name": "东区",
            "level": "county",
            "code": "330106",
            "children": [
                {
                    "name": "东一镇",
                    "level": "town",
                    "code": "330106001",
                    "children": [{"name": "东一村", "level": "village", "code": "330106001051"}],
                }
            ],
        },
        {
            "name": "西区",
            "level": "county",
            "code": "330105",
            "children": [{"name": "西一镇", "level": "town", "code": "330105001"}],
        },
    ],
}
# Each account's name, organisation, and (role, scope) pairs.
ACCOUNTS = {
    "root": ("林月", "试点市", [("administrator", "试点市")]),
    "administrator": ("周兰", "东区", [("administrator", "东区")]),
    "coordinator": ("陈秀英", "东区", [("coordinator", "东区")]),
    "organiser": ("张敏", "东一镇", [("organiser", "东一镇")]),
    "volunteer": ("王小芳", "东一镇", []),
    "stranger": ("赵倩", "西一镇", []),
}
_NUMBERS = {role: card(sequence=index + 400) for index, role in enumerate(ACCOUNTS)}


@dataclass
class VolunteersService:
    """The running service and its accounts. ``response_bodies`` collects every response to
    ``call``.
    """

    app: Flask
    client: FlaskClient
    store: Store
    settings: VolunteerSettings
    clock: SettableClock
    bootstrap: BootstrapResult
    response_bodies: list[bytes] = field(default_factory=list)
    identity_numbers: dict[str, str] = field(default_factory=dict)
    _tokens: dict[tuple[str, int, datetime], dict[str, str]] = field(default_factory=dict)

    @property
    def context(self) -> Context:
        """Build the operations' context from the current settings."""
        return make_context(self.store, self.clock, self.settings)

    def organisation_id(self, name: str) -> str:
        """Return the id of the organisation with this name."""
        organisation_id: str = self.bootstrap.organisations[name]["_id"]
        return organisation_id

    def person(self, role: str) -> Document:
        """Return the current record of an account in ``ACCOUNTS``."""
        name = ACCOUNTS[role][0]
        person_id = next(
            person["_id"] for person in self.bootstrap.people if person["name"] == name
        )
        return self.store.people.get(person_id)

    def call(self, method: str, path: str, as_: str | None = None, **kwargs: Any) -> Response:
        """Send an API request, signed in as the account ``as_``."""
        headers = {**self.signed_in(as_), **kwargs.pop("headers", {})}
        response = self.client.open(f"/api/v1{path}", method=method, headers=headers, **kwargs)
        self.response_bodies.append(response.get_data())
        return response

    def signed_in(self, role: str | None) -> dict[str, str]:
        """Return an account's headers, signing in again if its record or the time changed."""
        if role is None:
            return {}
        person = self.person(role)
        key = (role, person["revision"], self.clock.now)
        if key not in self._tokens:
            self._tokens[key] = self.sign_in(person["phone"])
        return self._tokens[key]

    def sign_in(self, phone: str, password: str = PASSWORD) -> dict[str, str]:
        """Sign in and return the authorisation headers."""
        body = {"phone": phone, "password": password}
        response = self.client.post("/api/v1/sessions", json=body)
        assert response.status_code == 201, response.get_json()
        return {"Authorization": f"Bearer {response.get_json()['access_token']}"}

    def register(self, organisation: str = "东一镇", **overrides: Any) -> Response:
        """Register a volunteer through the public API."""
        return self.call(
            "POST",
            "/volunteers",
            json=registration_body(self.organisation_id(organisation), **overrides),
        )

    def events(self, collection: str = "people", **where: Any) -> list[Event]:
        """Return a collection's unpublished events, oldest first."""
        rows = self.store.database[collection].find(where)
        events = [event for row in rows for event in unpack_events(row.get("outbox", ()))]
        return sorted(events, key=lambda event: str(event["id"]))


def _settings(
    mongo_uri: str, database: str, token_keys: tuple[str, str]
) -> tuple[Settings, VolunteerSettings]:
    service_settings = VolunteerSettings(
        token_private_key=token_keys[0],
        identity_keys={1: b"a" * 32},
        blind_index_keys={1: b"b" * 32},
        password_profile="quick",
        code_channels={"sms": True, "email": True},
    )
    settings = Settings(
        service="volunteers",
        mongo_uri=mongo_uri,
        mongo_database=database,
        amqp_uri="",
        token_public_key=token_keys[1],
        public_url="http://kindhours.test",
    )
    return settings, service_settings


def start_service(
    mongo_uri: str, token_keys: tuple[str, str], baseline: Baseline | None = None
) -> Iterator[VolunteersService]:
    """Start and bootstrap the service on a database of its own, with fast password hashing."""
    with borrowed_database(mongo_uri, "volunteers") as name:
        settings, service_settings = _settings(mongo_uri, name, token_keys)
        settings = replace(settings, baseline=baseline)
        service_settings = replace(service_settings, baseline=baseline)
        store = Store(connect(settings), service_settings)
        store.prepare()
        clock = _clock()
        app = create(settings, clock=clock, own=service_settings)
        yield _assemble(app, store, service_settings, clock, _bootstrap(store, service_settings))
        store.database.client.close()


def _clock() -> SettableClock:
    return SettableClock(datetime(2026, 11, 21, 1, 0, tzinfo=UTC))


def _bootstrap(store: Store, service_settings: VolunteerSettings) -> BootstrapResult:
    initial = BootstrapRecords(TREE, [_initial_account(role, _NUMBERS[role]) for role in ACCOUNTS])
    return bootstrap_installation(initial, context=make_context(store, _clock(), service_settings))


def _assemble(
    app: Flask,
    store: Store,
    service_settings: VolunteerSettings,
    clock: SettableClock,
    bootstrap: BootstrapResult,
) -> VolunteersService:
    return VolunteersService(
        app,
        app.test_client(),
        store,
        service_settings,
        clock,
        bootstrap,
        identity_numbers=dict(_NUMBERS),
    )


def _initial_account(role: str, number: str) -> InitialAccount:
    name, organisation, roles = ACCOUNTS[role]
    phone = f"139000000{list(ACCOUNTS).index(role):02d}"
    fields = registration_body("", name=name, number=number, phone=phone)
    del fields["organisation_id"], fields["consent_version"]
    return InitialAccount(fields, organisation, roles)


def _open_app(mongo_uri: str, token_keys: tuple[str, str]) -> Iterator[AppWithSettings]:
    with borrowed_database(mongo_uri, "volunteers") as name:
        settings, service_settings = _settings(mongo_uri, name, token_keys)
        first_store = Store(connect(settings), service_settings)
        first_store.prepare()
        app = SharedApp(
            wsgi, first_store, lambda clock: create(settings, clock=clock, own=service_settings)
        )
        yield app, service_settings
        first_store.database.client.close()


def _reset(shared_app: AppWithSettings, bootstrapped: InitialRecords) -> VolunteersService:
    app, service_settings = shared_app
    bootstrap, snapshot = bootstrapped
    clock = _clock()
    restore(app.store.database, snapshot)
    store = Store(app.store.database, service_settings)
    return _assemble(app.on(store, clock), store, service_settings, clock, deepcopy(bootstrap))


@pytest.fixture(scope="session")
def shared_app(mongo_uri: str, token_keys: tuple[str, str]) -> Iterator[AppWithSettings]:
    """The web application that all users of ``service`` share, and its settings."""
    yield from _open_app(mongo_uri, token_keys)


@pytest.fixture(scope="session")
def second_app(mongo_uri: str, token_keys: tuple[str, str]) -> Iterator[AppWithSettings]:
    """The application of ``shared_service``, on a database that ``service`` does not reset."""
    yield from _open_app(mongo_uri, token_keys)


@pytest.fixture(scope="session")
def bootstrapped(shared_app: AppWithSettings) -> InitialRecords:
    """The records that every test starts with."""
    app, service_settings = shared_app
    clear_database(app.store.database)
    store = Store(app.store.database, service_settings)
    return _bootstrap(store, service_settings), take_snapshot(store.database)


@pytest.fixture
def service(shared_app: AppWithSettings, bootstrapped: InitialRecords) -> VolunteersService:
    """A service reset to its initial records, for tests that change data."""
    return _reset(shared_app, bootstrapped)


@pytest.fixture(scope="module")
def shared_service(second_app: AppWithSettings, bootstrapped: InitialRecords) -> VolunteersService:
    """A service shared by a module, for tests that only read or add data."""
    return _reset(second_app, bootstrapped)
