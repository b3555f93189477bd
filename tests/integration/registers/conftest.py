"""A store on its own database, what it hears, and the service's web application."""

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
from tests.conftest import SettableClock
from tests.contexts import context_of
from tests.shared_apps import Standing, emptied


@pytest.fixture(scope="session")
def settings(mongo_uri: str, token_keys: tuple[str, str]) -> Settings:
    """One database for all tests of registers: indexes take longer than most tests."""
    name = f"test_registers_{new_id()}"
    return Settings("registers", mongo_uri, name, "", token_keys[1], "http://kindhours.test")


@pytest.fixture(scope="session")
def standing(settings: Settings) -> Iterator[Standing]:
    """The web application for all tests of registers."""
    first = Store(connect(settings))
    first.prepare()
    yield Standing(wsgi, first, lambda clock: wsgi.create(settings, clock=clock))
    first.database.client.drop_database(settings.mongo_database)
    first.database.client.close()


@pytest.fixture
def store(standing: Standing) -> Store:
    """A store without a past."""
    emptied(standing.store.database)
    return Store(standing.store.database)


@pytest.fixture
def app(standing: Standing, store: Store, clock: SettableClock) -> Flask:
    return standing.on(store, clock)


@pytest.fixture
def client(app: Flask) -> FlaskClient:
    return app.test_client()


Deliver = Callable[..., None]


@pytest.fixture
def deliver(store: Store) -> Deliver:
    """Give events to every handler that hears them, as the bus does; all must be taken."""
    found = handlers(context_of(store=store, settings=RegistersSettings()))

    def give(events: Sequence[Event], *, batch: int = 400) -> None:
        for name, handler in found.items():
            types = {kind.type for kind in SUBSCRIPTIONS[name]}
            mine = [event for event in events if event["type"] in types]
            for start in range(0, len(mine), batch):
                outcomes = process_events(name, handler, mine[start : start + batch])
                assert all(isinstance(one, Done) for one in outcomes), outcomes

    return give


def in_disorder(events: Sequence[Event], seed: int = 7) -> list[Event]:
    """All of them two times, shuffled."""
    found = [*events, *events]
    random.Random(seed).shuffle(found)
    return found
