"""Fixtures shared by the integration tests of the activities service."""

from collections.abc import Callable, Iterator

import pytest
from pymongo import MongoClient

from services.activities import wsgi
from services.activities.core.sign_ups.operations import rescheduling
from services.activities.store import Store
from shared.ids import new_id
from shared.settings import Settings
from shared.storage.mongo import Document, connect
from tests.integration.activities.copies import assert_copy_agrees
from tests.integration.activities.harness import ACTIVITY_SETTINGS, ActivitiesService
from tests.integration.activities.samples import (
    shift_fields,
    shift_id_of,
)
from tests.support.settable_clock import SettableClock
from tests.support.shared_apps import SharedApp, clear_database


@pytest.fixture(scope="session")
def database_name(mongo_uri: str) -> Iterator[str]:
    """The name of a shared database: creating its indexes takes longer than most tests."""
    name = f"test_activities_{new_id()}"
    with MongoClient[Document](mongo_uri, w="majority", tz_aware=True) as client:
        Store(client[name]).prepare()
        yield name
        client.drop_database(name)


@pytest.fixture(scope="session")
def shared_settings(database_name: str, mongo_uri: str, token_keys: tuple[str, str]) -> Settings:
    url = "http://kindhours.test"
    return Settings("activities", mongo_uri, database_name, "", token_keys[1], url)


@pytest.fixture(scope="session")
def shared_app(shared_settings: Settings) -> Iterator[SharedApp]:
    """The web application for all tests of this service."""
    first = Store(connect(shared_settings))
    yield SharedApp(
        wsgi, first, lambda clock: wsgi.create(shared_settings, clock=clock, own=ACTIVITY_SETTINGS)
    )
    first.database.client.close()


@pytest.fixture
def service(
    shared_app: SharedApp,
    shared_settings: Settings,
    clock: SettableClock,
    bearer: Callable[..., dict[str, str]],
) -> Iterator[ActivitiesService]:
    """The service, with only the sample organisations and an organiser in its database."""
    store = Store(shared_app.store.database)
    service = ActivitiesService(
        shared_settings, clock, bearer, store=store, app=shared_app.on(store, clock)
    )
    yield service
    clear_database(store.database)


@pytest.fixture
def webhook_copy(service: ActivitiesService) -> Iterator[None]:
    """Check after the test that a receiver of its webhooks agrees with the database."""
    yield
    service.publish_events()
    assert_copy_agrees(service.published, service.store)


@pytest.fixture
def full_activity(service: ActivitiesService, monkeypatch: pytest.MonkeyPatch) -> Document:
    """An activity with 8 accepted and 2 waitlisted volunteers, updated in batches of 3."""
    monkeypatch.setattr(rescheduling, "BATCH_SIZE", 3)
    activity = service.publish_activity(shifts=[shift_fields(service, places=8)])
    for person in service.put_volunteers(10):
        assert service.sign_up(shift_id_of(activity), person).status_code == 201
    service.publish_events()
    return activity
