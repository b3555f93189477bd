"""Fixtures for the hours service: its database, web application and test clients."""

from collections.abc import Callable, Iterator
from typing import Any

import pytest
from flask import Flask
from flask.testing import FlaskClient

from services.hours import wsgi
from services.hours.store import Store
from shared.ids import new_id
from shared.settings import Settings
from shared.storage import mongo
from shared.storage.mongo import Db
from tests.integration.hours.office_api import OfficeApi
from tests.integration.hours.office_site import OfficeSite
from tests.integration.hours.rewards.shop import Shop
from tests.integration.hours.service import SETTINGS, HoursService, web_store
from tests.integration.hours.time_credits.wallets import open_office
from tests.integration.hours.volunteer_site import VolunteerSite
from tests.support.settable_clock import SettableClock
from tests.support.shared_apps import SharedApp, clear_database


@pytest.fixture(scope="session")
def hours_database(mongo_uri: str) -> Iterator[Db]:
    """Share one database between tests: creating indexes takes longer than most tests."""
    settings = Settings("hours", mongo_uri, f"test_hours_{new_id()}", "", "", "")
    database = mongo.connect(settings)
    Store(database).prepare()
    yield database
    database.client.drop_database(database.name)
    database.client.close()


@pytest.fixture
def service(hours_database: Db, clock: SettableClock) -> HoursService:
    """The hours service on an empty database."""
    clear_database(hours_database)
    return HoursService(hours_database, SETTINGS, clock)


@pytest.fixture(scope="session")
def shared_app(hours_database: Db, mongo_uri: str, token_keys: tuple[str, str]) -> SharedApp:
    """Build the web application once for all tests."""
    settings = Settings(
        "hours", mongo_uri, hours_database.name, "", token_keys[1], "http://kindhours.test"
    )
    first = web_store(hours_database)
    return SharedApp(wsgi, first, lambda clock: wsgi.create(settings, clock=clock, own=SETTINGS))


@pytest.fixture
def app(service: HoursService, shared_app: SharedApp) -> Flask:
    """The web application on this test's database and clock."""
    return shared_app.on(web_store(service.database), service.clock)


@pytest.fixture
def api(app: Flask) -> FlaskClient:
    return app.test_client()


@pytest.fixture
def site(service: HoursService, api: FlaskClient, visitor: Callable[..., Any]) -> VolunteerSite:
    open_office(service)
    service.clock.now = service.clock.now.replace(year=2026, month=5, day=4)
    return VolunteerSite(service, api.application, visitor)


@pytest.fixture
def office_site(
    service: HoursService, api: FlaskClient, bearer: Any, visitor: Callable[..., Any]
) -> OfficeSite:
    return OfficeSite(service, api, bearer, visitor)


@pytest.fixture
def office_api(
    service: HoursService, api: FlaskClient, bearer: Callable[..., dict[str, str]]
) -> OfficeApi:
    return OfficeApi(service, api, bearer)


@pytest.fixture
def shop(
    service: HoursService,
    api: FlaskClient,
    bearer: Callable[..., dict[str, str]],
) -> Shop:
    return Shop(service, api, bearer)
