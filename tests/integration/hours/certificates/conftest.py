"""Fixtures for the certificate tests."""

from collections.abc import Callable

import pytest

from services.hours import wsgi
from services.hours.store import Store
from shared.contracts.activities import ActivityPublished
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import new_event
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.ids import id_from, new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.settings import Settings
from shared.storage.mongo import Db
from tests.integration.hours.certificates.client import (
    LEADER,
    NAMES,
    PATHS,
    TOWN,
    URL,
    CertificateClient,
)
from tests.integration.hours.service import (
    AT,
    SETTINGS,
    HoursService,
    organisation,
    person,
    web_store,
)
from tests.support.shared_apps import SharedApp
from tests.unit.hours.attendances import VOLUNTEER


@pytest.fixture(scope="session")
def certificates_app(hours_database: Db, mongo_uri: str, token_keys: tuple[str, str]) -> SharedApp:
    """The web application with a public URL to print on certificates."""
    settings = Settings("hours", mongo_uri, hours_database.name, "", token_keys[1], URL)
    first = web_store(hours_database)
    return SharedApp(wsgi, first, lambda clock: wsgi.create(settings, clock=clock, own=SETTINGS))


@pytest.fixture
def client(
    service: HoursService,
    certificates_app: SharedApp,
    bearer: Callable[..., dict[str, str]],
    token_keys: tuple[str, str],
) -> CertificateClient:
    """Replicate the organisations and volunteers, and set the county's signatories."""
    service.replicate(OrganisationChanged, *(organisation(NAMES[key], PATHS[key]) for key in PATHS))
    service.replicate(
        VolunteerRegistered,
        person(VOLUNTEER, PATHS[TOWN], number="V000123"),
        person(LEADER, PATHS[TOWN], name="李桂兰", number="V2"),
    )
    _publish(service)
    api = certificates_app.on(web_store(service.database), service.clock).test_client()
    certificate_client = CertificateClient(
        service, Store(service.database, SETTINGS.master_keys), api, bearer, token_keys[0]
    )
    assert certificate_client.set_signatories().status_code == 200
    return certificate_client


def _publish(service: HoursService) -> None:
    data = {
        "activity_id": id_from("activity", "a"),
        "title": "敬老院陪伴",
        "kind": "elderly",
        "organisation_id": TOWN,
        "organisation_path": PATHS[TOWN],
        "person_in_charge_id": LEADER,
        "address": "城东街道敬老院",
        "status": "published",
        "shifts": [{"shift_id": "s", "start": AT.isoformat(), "end": AT.isoformat()}],
        "revision": 1,
    }
    contract = CONTRACTS[ActivityPublished.type]
    event = new_event(contract, "x", data, event_id=new_id(), at=AT, request_id="")
    handler = "hours.keep_activity"
    assert process_events(handler, service.handlers[handler], [event]) == [Done()]
