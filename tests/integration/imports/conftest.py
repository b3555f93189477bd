"""The volunteers and activities services with a small tree, and a coordinator who imports."""

import io
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

import pytest
from flask.testing import FlaskClient

import services.activities.wsgi
import services.volunteers.wsgi
from services.activities.settings import ActivitySettings
from services.activities.store import Store as ActivityStore
from services.activities.workspace.import_export.operations.importer import import_activities
from services.volunteers.core.organisations.operations import new_node
from services.volunteers.imports.import_export.operations.jobs import run_imports
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store as VolunteerStore
from shared.ids import new_id
from shared.imports import jobs
from shared.settings import Settings
from shared.storage.indexes import sync_indexes
from shared.storage.mongo import Db, Document, connect
from tests.integration.imports.fruit import FruitImporter
from tests.integration.imports.lists import OTHER, TOWN, VILLAGE
from tests.support.contexts import make_context
from tests.support.import_answers import import_agreeing
from tests.support.shared_apps import SharedApp, clear_database

ACTIVITY_SETTINGS = ActivitySettings(code_secret="secret")
VOLUNTEER_SETTINGS = VolunteerSettings("", {1: b"k" * 32}, {1: b"i" * 32}, password_profile="quick")


@dataclass
class ImportClient:
    """A coordinator's client for one import API. ``work`` runs the worker's job."""

    name: str
    client: FlaskClient
    store: Any
    work: Callable[[], None]
    headers: dict[str, str]
    settings: VolunteerSettings = field(default_factory=lambda: VOLUNTEER_SETTINGS)

    @property
    def path(self) -> str:
        return f"/api/v1/imports/{self.name}"

    def upload(self, data: str | bytes, mapping: str | None = None, **form: Any) -> Any:
        """Upload a table and return the response."""
        body = data.encode() if isinstance(data, str) else data
        fields: dict[str, Any] = {"organisation_id": TOWN, **form}
        fields["file"] = (io.BytesIO(body), "list.csv")
        if mapping:
            fields["mapping"] = (io.BytesIO(mapping.encode()), "map.toml")
        return self.client.post(self.path, data=fields, headers=self.headers)

    def run_import(self, data: str | bytes, mapping: str | None = None, **form: Any) -> Document:
        """Import a table, agreeing with whatever is proposed, and return the last job."""
        return import_agreeing(
            lambda answers: self.run_once(data, answers and answers.decode(), **form),
            mapping and mapping.encode(),
        )

    def run_once(self, data: str | bytes, mapping: str | None = None, **form: Any) -> Document:
        """Upload a table, run the worker and return the job."""
        response = self.upload(data, mapping, **form)
        assert response.status_code == 202, response.get_json()
        self.work()
        return self.job(response.get_json()["id"])

    def job(self, job_id: str) -> Document:
        return dict(self.client.get(f"{self.path}/{job_id}", headers=self.headers).get_json())

    def get(self, path: str, **overrides: Any) -> Any:
        return self.client.get(f"{self.path}/{path}", headers=self.headers | overrides)


@pytest.fixture(scope="session")
def settings_for(mongo_uri: str, token_keys: tuple[str, str]) -> Callable[[str], Settings]:
    """Settings of a service with one database for all tests of imports."""

    def make(service: str) -> Settings:
        name = f"test_{service}_{new_id()}"
        return Settings(service, mongo_uri, name, "", token_keys[1], "http://kindhours.test")

    return make


@pytest.fixture(scope="session")
def volunteers_app(settings_for: Callable[[str], Settings]) -> Iterator[SharedApp]:
    """The web application of volunteers, for all tests of imports."""
    wsgi, settings = services.volunteers.wsgi, settings_for("volunteers")
    first_store = VolunteerStore(connect(settings), VOLUNTEER_SETTINGS)
    first_store.prepare()
    yield SharedApp(
        wsgi, first_store, lambda clock: wsgi.create(settings, clock=clock, own=VOLUNTEER_SETTINGS)
    )
    _drop(first_store.database)


@pytest.fixture(scope="session")
def activities_app(settings_for: Callable[[str], Settings]) -> Iterator[SharedApp]:
    """The web application of activities, for all tests of imports."""
    wsgi, settings = services.activities.wsgi, settings_for("activities")
    first_store = ActivityStore(connect(settings))
    first_store.prepare()
    yield SharedApp(
        wsgi, first_store, lambda clock: wsgi.create(settings, clock=clock, own=ACTIVITY_SETTINGS)
    )
    _drop(first_store.database)


def _drop(database: Db) -> None:
    database.client.drop_database(database.name)
    database.client.close()


@pytest.fixture
def volunteers(
    volunteers_app: SharedApp, clock: Any, bearer: Callable[..., dict[str, str]]
) -> ImportClient:
    clear_database(volunteers_app.store.database)
    store = VolunteerStore(volunteers_app.store.database, VOLUNTEER_SETTINGS)
    town = new_node(TOWN, "幸福镇", "town", "310101001", None, clock())
    for node in (
        town,
        new_node(VILLAGE, "和平村", "village", None, town, clock()),
        new_node(OTHER, "别的镇", "town", None, None, clock()),
    ):
        store.organisations.insert(node, clock())
    headers = bearer("c" * 24, [("coordinator", f"/{TOWN}/")])

    def work() -> None:
        run_imports(context=make_context(store=store, settings=VOLUNTEER_SETTINGS, clock=clock))

    return ImportClient(
        "volunteers", volunteers_app.on(store, clock).test_client(), store, work, headers
    )


@pytest.fixture
def activities(
    activities_app: SharedApp, clock: Any, bearer: Callable[..., dict[str, str]]
) -> ImportClient:
    clear_database(activities_app.store.database)
    store = ActivityStore(activities_app.store.database)
    nodes = [(TOWN, "幸福镇", f"/{TOWN}/"), (OTHER, "别的镇", f"/{OTHER}/")]
    nodes.append((VILLAGE, "和平村", f"/{TOWN}/{VILLAGE}/"))
    store.replicas.kept["organisations"].keep(
        [
            {"organisation_id": node, "name": name, "level": "town", "code": None,
             "parent_id": None, "path": path, "revision": 1,
             "status": "closed" if node == VILLAGE else "active"}
            for node, name, path in nodes
        ],
    )  # fmt: skip
    headers = bearer("c" * 24, [("coordinator", f"/{TOWN}/")])

    def work() -> None:
        import_activities(context=make_context(store, clock, settings=ACTIVITY_SETTINGS))

    return ImportClient(
        "activities", activities_app.on(store, clock).test_client(), store, work, headers
    )


@pytest.fixture
def database(make_database: Callable[[str], Db]) -> Db:
    database = make_database("imports")
    sync_indexes(database, jobs.INDEXES)
    return database


@pytest.fixture
def fruit(database: Db) -> FruitImporter:
    return FruitImporter(database)
