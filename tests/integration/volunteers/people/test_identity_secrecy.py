"""Identity numbers appear in no response, log, stored record, event or message."""

import hashlib
import io
import logging
from collections.abc import Iterator
from typing import Any

import pytest
import structlog
from bson.raw_bson import RawBSONDocument
from kombu import Connection

from services.volunteers.store import OUTBOXES, Store
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.contracts.envelope import decode_body
from shared.messaging import topology
from shared.messaging.relay import Relay
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.people.identity_secrecy_helpers import unpacked
from tests.unit.volunteers.samples import PASSWORD, card, registration_body

QUEUES = [name for name, kinds in SUBSCRIPTIONS.items() if kinds[0].type.startswith("volunteers.")]


@pytest.fixture
def log(service: VolunteersService) -> Iterator[io.StringIO]:
    """Everything logged from now on, pymongo's commands included."""
    output, root = io.StringIO(), logging.getLogger()
    handler, level = logging.StreamHandler(output), root.level
    structlog.reset_defaults()
    structlog.configure(
        logger_factory=structlog.PrintLoggerFactory(output), cache_logger_on_first_use=False
    )
    root.addHandler(handler)
    root.setLevel(logging.DEBUG)
    for name in ("pymongo", "pymongo.command"):  # other tests' logging set-up disables them
        logging.getLogger(name).disabled = False
        logging.getLogger(name).propagate = True
        logging.getLogger(name).setLevel(logging.NOTSET)
    yield output
    root.setLevel(level)
    root.removeHandler(handler)
    structlog.reset_defaults()


@pytest.fixture
def broker(amqp_uri: str) -> Iterator[Connection]:
    """A broker connection, with the queues for volunteers' events emptied."""
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        for queue in QUEUES:
            connection.default_channel.queue_purge(queue)
        yield connection


def traces(number: str) -> list[bytes]:
    """Return the number, its long fragments and its unkeyed hashes."""
    plain = number.encode()
    hashes = [hashlib.new(name, plain).hexdigest().encode() for name in ("md5", "sha1", "sha256")]
    return [plain, plain.lower(), plain[:14], plain[6:], plain[::-1], *hashes]


def stored(store: Store) -> Iterator[bytes]:
    """Yield every stored record as raw bytes, and its compressed parts."""
    for name in store.database.list_collection_names():
        raw: Any = store.database[name].with_options(
            store.database.codec_options.with_options(document_class=RawBSONDocument)
        )
        yield from (bytes(row.raw) for row in raw.find())
    for name in store.database.list_collection_names():
        for row in store.database[name].find():
            yield from unpacked(row)


def published(connection: Connection) -> Iterator[bytes]:
    """Yield every queued message."""
    for queue in QUEUES:
        while message := connection.default_channel.basic_get(queue, no_ack=True):
            yield decode_body(message.body).encode()


def exercise_routes(service: VolunteersService) -> list[str]:
    """Send identity numbers through every route that takes them; return the numbers."""
    numbers = [card(sequence=place) for place in range(300, 306)]
    key = {"Idempotency-Key": "one-key-for-all"}
    town = service.organisation_id("东一镇")
    body = registration_body(town, number=numbers[0])
    first = service.call("POST", "/volunteers", json=body, headers=key).get_json()["volunteer_id"]
    service.call("POST", "/volunteers", json=body, headers=key)
    service.call("POST", "/volunteers", json=registration_body(town, number=numbers[0]))
    send_in_wrong_fields(service, numbers[1])
    entry = registration_body(town, number=numbers[2], password=None)
    service.call("POST", "/volunteers/enter", "coordinator", json=entry, headers=key)
    for number in (numbers[3], numbers[0]):
        new = {"identity": {"kind": "resident_card", "number": number}}
        path = f"/volunteers/{service.person('volunteer')['_id']}"
        service.call("PATCH", path, "coordinator", json=new, headers=key)
    service.call("POST", "/sessions", json={"phone": numbers[4], "password": PASSWORD})
    service.call("POST", "/sessions", json={"phone": "13800138000", "password": numbers[4]})
    service.call("PUT", "/volunteers/password", json={"number": numbers[4], "code": numbers[4]})
    for path in (f"/volunteers/{first}", "/volunteers", f"/volunteers?q={numbers[0]}", "/grants"):
        service.call("GET", path, "root")
    service.call("POST", f"/volunteers/{first}/suspend", "root", json={"reason": "x"})
    service.call("POST", "/volunteers/me/data", "volunteer")
    service.call("POST", "/volunteers/me/erasure", "volunteer", json={"password": PASSWORD})
    return [*numbers, *service.identity_numbers.values()]


def send_in_wrong_fields(service: VolunteersService, number: str) -> None:
    """Send the number in every other field, with a typo, and in malformed JSON."""
    mistyped, key = (
        number[:-1] + ("0" if number[-1] != "0" else "1"),
        {"Idempotency-Key": "another"},
    )
    for overrides in (
        {"number": mistyped},
        {"birth_date": number, "number": number},
        {"sex": number, "number": number},
        {"identity": {"kind": number, "number": number, "country": number}},
        {"identity": {"kind": "passport", "number": number}},
        *({name: number} for name in ("name", "phone", "residence_code", "guardian", "identity")),
        *({name: number} for name in ("language", "organisation_id", "consent_version", "email")),
    ):
        body = {**registration_body(service.organisation_id("东一镇")), **overrides}
        service.call("POST", "/volunteers", json=body, headers=key)
    for kind in ("text/json", "application/json"):
        service.call("POST", "/volunteers", data=f'{{"number": {number}', content_type=kind)


def test_identity_number_never_leaks(
    service: VolunteersService, log: io.StringIO, broker: Connection, amqp_uri: str
) -> None:
    numbers = exercise_routes(service)
    relay = Relay(service.store.database, OUTBOXES, lambda: Connection(amqp_uri), idle_seconds=0.1)
    assert relay.pump() >= 15
    messages = list(published(broker))
    records = list(stored(service.store))
    assert len(messages) >= 30
    assert len(records) > 25
    assert any(b"volunteer_registered" in record for record in records), "packed events were opened"
    assert any(b"volunteer_registered" in message for message in messages)
    assert len(service.response_bodies) > 25
    places = {
        "response": service.response_bodies,
        "log": [log.getvalue().encode()],
        "record": records,
        "message": messages,
    }
    assert "Command started" in log.getvalue(), "the commands to MongoDB were logged"
    for number in numbers:
        for trace in traces(number):
            for place, texts in places.items():
                assert not any(trace in text for text in texts), f"{place}: {trace!r}"


def test_no_secret_is_in_a_response_or_event(service: VolunteersService) -> None:
    """Password hashes, blind indexes and ciphertexts do not leave the database either."""
    person = service.person("volunteer")
    service.call("GET", f"/volunteers/{person['_id']}", "root")
    service.call("GET", "/volunteers/me", "volunteer")
    service.call("GET", "/volunteers", "root")
    output = b"".join(service.response_bodies) + str(service.events()).encode()
    for secret in (person["password_hash"], *person["identity"]["indexes"]):
        assert secret.encode() not in output
    assert b"cipher" not in output
