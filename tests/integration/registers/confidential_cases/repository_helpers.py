"""Helpers that test_repository.py shares with other test files."""

from contextlib import contextmanager
from datetime import UTC, datetime
from types import SimpleNamespace

import bson
import pytest

from services.registers.store import Store
from shared.cases import CaseField, CaseRepository, CaseType, RolePolicy, Transition
from shared.cases.pages import pages
from shared.cases.routes import routes
from shared.context import command_key
from shared.ids import id_from
from shared.pages import register_pages
from shared.security.auth import Grant, Identity
from shared.web import create_app
from tests.integration.registers.confidential_cases.consultations import (
    CONSULTATIONS,
    ERRANDS,
    TEAMS,
)
from tests.support.contexts import make_context

COUNTY, TOWN, OTHER_TOWN = (id_from(name) for name in ("county", "town", "other town"))
PATHS = {COUNTY: f"/{COUNTY}/", TOWN: f"/{COUNTY}/{TOWN}/", OTHER_TOWN: f"/{COUNTY}/{OTHER_TOWN}/"}
KEYS = {1: b"1" * 32}
MARKER, PHONE = "机密标记", "13800000421"
URL = "/desk/consultations"
VALUES = {
    "organisation_id": TOWN,
    "story": f"经过{MARKER}",
    "name": f"李{MARKER}",
    "phone": PHONE,
    "children": [{"name": f"小{MARKER}", "age": 7}],
    "own": {"Remark": MARKER},
}
TEXT = {"text": MARKER}


def person(name, role=None, organisation_id=TOWN):
    return Identity(id_from(name), name, (Grant(role, PATHS[organisation_id]),) if role else ())


PEOPLE = MEMBER, COLLEAGUE, SUPERVISOR, NEIGHBOUR, ADMINISTRATOR, LAWYER = (
    person("V1", "coordinator"),
    person("V2", "coordinator"),
    person("V3", "coordinator", COUNTY),
    person("V4", "coordinator", OTHER_TOWN),
    person("V5", "administrator", COUNTY),
    person("V6"),
)
LOANS = CaseType(
    "loan",
    ("借用", "Loans"),
    "plain_loans",
    fields=(CaseField(name="organisation_id", zh="单位", en="borrower", kind="organisation"),),
    states={"open": ("借用中", "Open"), "closed": ("已归还", "Closed")},
    transitions=(
        Transition("note", "记录", "Note", target="open", stored_as="noted"),
        Transition("extend", "延期", "Extend", target="open", stored_as="extended"),
        Transition("close", "归还", "Close", target="closed"),
        Transition("reopen", "恢复", "Reopen", target="open", sources=("closed",), reopens=True),
    ),
    policy=RolePolicy(owner_field="by"),
    review_queue=True,
)


@pytest.fixture
def context(store, clock):
    database = store.database
    clock.now = datetime(2026, 9, 28, 2, tzinfo=UTC)
    database.organisations.insert_many(
        {"_id": key, "path": path, "name": f"Office {index}", "status": "active"}
        for index, (key, path) in enumerate(PATHS.items())
    )
    home = {"organisation_id": TOWN, "organisation_path": PATHS[TOWN], "status": "active"}
    database.people.insert_many(
        {"_id": user.volunteer_id, "number": user.number, "name": "Wang", **home} for user in PEOPLE
    )
    teams = {TOWN: (MEMBER, COLLEAGUE), COUNTY: (SUPERVISOR,), OTHER_TOWN: (NEIGHBOUR,)}
    database[TEAMS].insert_many(
        {"_id": key, "members": [user.volunteer_id for user in team]} for key, team in teams.items()
    )
    yield make_context(Store(database, KEYS), clock)
    for name in (TEAMS, "consultations", "errands", "plain_loans", "loans"):
        database[name].delete_many({})


@pytest.fixture
def cases(context):
    return CaseRepository(CONSULTATIONS, context)


@pytest.fixture
def site(context, settings, shared_app, bearer, visitor, check_openapi):
    types = {"consultations": CONSULTATIONS, "errands": ERRANDS, "loans": LOANS}
    blueprints = [routes(case_type, context, path) for path, case_type in types.items()]
    app = create_app(
        settings,
        title="Cases",
        blueprints=blueprints,
        database=context.store.database,
        clock=context.clock,
    )
    blueprints = [pages(kind, context, path, under="desk") for path, kind in types.items()]
    folder = shared_app.app.extensions["pages"][1]
    register_pages(app, blueprints, service="registers", folder=folder)

    def credentials(user):
        return user.volunteer_id, [(grant.role, grant.organisation_path) for grant in user.grants]

    def api(method, path, body=None, by=MEMBER, **headers):
        headers |= bearer(*credentials(by), "en") | {"Idempotency-Key": "always the same"}
        url = f"/api/v1/consultations{path}"
        return app.test_client().open(url, method=method, json=body, headers=headers)

    def browser(user, language="en"):
        return visitor(app, *credentials(user), language=language)

    return SimpleNamespace(app=app, api=api, browser=browser)


@contextmanager
def command(key):
    """Run the block as a request with this idempotency key."""
    token = command_key.set(id_from(key))
    try:
        yield
    finally:
        command_key.reset(token)


def dump(context):
    """Return every stored document as bytes."""
    database = context.store.database
    names = sorted(database.list_collection_names())
    return b"".join(bson.encode(row) for name in names for row in database[name].find())
