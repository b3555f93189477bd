"""Fixtures for the registers service: its store, web application and event consumers."""

import random
from collections.abc import Callable, Iterator, Sequence

import pytest
from flask import Flask
from flask.testing import FlaskClient

from services.registers import wsgi
from services.registers.consumers import handlers
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.contracts.envelope import Event
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.settings import Settings
from shared.storage.mongo import connect
from tests.integration.registers.desks import KEYS
from tests.integration.registers.federation import FoundedFederation
from tests.integration.registers.rights_desk.office import open_office
from tests.integration.volunteers.conftest import start_service
from tests.support.contexts import NOW, make_context
from tests.support.settable_clock import SettableClock
from tests.support.shared_apps import SharedApp, clear_database


@pytest.fixture(scope="session")
def settings(mongo_uri: str, token_keys: tuple[str, str]) -> Settings:
    """Share one database between all tests: creating its indexes takes longer than most tests."""
    name = f"test_registers_{new_id()}"
    return Settings("registers", mongo_uri, name, "", token_keys[1], "http://kindhours.test")


@pytest.fixture(scope="session")
def shared_app(settings: Settings) -> Iterator[SharedApp]:
    """The web application for all tests of registers."""
    first_store = Store(connect(settings))
    first_store.prepare()
    yield SharedApp(wsgi, first_store, lambda clock: wsgi.create(settings, clock=clock))
    first_store.database.client.drop_database(settings.mongo_database)
    first_store.database.client.close()


@pytest.fixture(scope="session")
def app_with_keys(settings: Settings, shared_app: SharedApp) -> SharedApp:
    """The web application with the keys of confidential cases."""
    own = RegistersSettings(case_keys=KEYS)
    first_store = Store(shared_app.store.database, KEYS)
    return SharedApp(wsgi, first_store, lambda clock: wsgi.create(settings, clock=clock, own=own))


@pytest.fixture(scope="session")
def founded_federation(
    app_with_keys: SharedApp, mongo_uri: str, token_keys: tuple[str, str]
) -> Iterator[FoundedFederation]:
    """The starting point of the ``federation`` fixture, which takes many requests to build."""
    database = app_with_keys.store.database
    clear_database(database)
    office = open_office(app_with_keys, database, SettableClock(NOW), token_keys[0])
    for volunteers_service in start_service(mongo_uri, token_keys):
        yield FoundedFederation(volunteers_service, office)


@pytest.fixture
def store(shared_app: SharedApp) -> Store:
    """Return a store on the emptied database."""
    clear_database(shared_app.store.database)
    return Store(shared_app.store.database)


@pytest.fixture
def app(shared_app: SharedApp, store: Store, clock: SettableClock) -> Flask:
    return shared_app.on(store, clock)


@pytest.fixture
def client(app: Flask) -> FlaskClient:
    return app.test_client()


Deliver = Callable[..., None]


@pytest.fixture
def deliver(store: Store) -> Deliver:
    """Deliver events to every subscribed handler, and require that each accepts them."""
    consumers = handlers(make_context(store=store, settings=RegistersSettings()))

    def deliver_events(events: Sequence[Event], *, batch: int = 400) -> None:
        for name, handler in consumers.items():
            types = {kind.type for kind in SUBSCRIPTIONS[name]}
            subscribed = [event for event in events if event["type"] in types]
            for start in range(0, len(subscribed), batch):
                outcomes = process_events(name, handler, subscribed[start : start + batch])
                assert all(isinstance(outcome, Done) for outcome in outcomes), outcomes

    return deliver_events


def shuffled_twice(events: Sequence[Event], seed: int = 7) -> list[Event]:
    """Return every event twice, in random order."""
    doubled = [*events, *events]
    random.Random(seed).shuffle(doubled)
    return doubled
