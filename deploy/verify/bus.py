"""Check event delivery (invariant I7): outboxes, queues, dead letters and replicas."""

from collections.abc import Collection, Iterator, Mapping
from importlib import import_module

from pymongo import ASCENDING

from deploy.verify.findings import check
from deploy.verify.readers import Databases, Db, Document, merge_join
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS
from shared.messaging import dead_letters
from shared.messaging.connection import connection_to
from shared.messaging.dead_letter_reader import BeingRead
from shared.storage import outbox

_OUTBOX = {"outbox.id": {"$exists": True}}
_REPLICAS = {
    "people": ("activities", "hours", "notifications", "registers"),
    "organisations": ("activities", "hours", "notifications", "registers"),
    "teams": ("activities", "registers"),
}
# Replicated fields; each replica has a subset. Revisions also count unpublished changes, so they
# are not compared.
_REPLICATED_FIELDS = (
    "name",
    "status",
    "number",
    "pinyin",
    "birth_date",
    "phone",
    "email",
    "wants_email",
    "language",
    "organisation_id",
    "organisation_path",
    "team_ids",
    "qualifications",
    "path",
    "parent_id",
    "level",
    "leader_ids",
)


@check("I7")
def check_outboxes(databases: Databases) -> Iterator[str]:
    """Check that the outboxes are empty."""
    for service in SERVICES:
        database = databases.of(service)
        outboxes = import_module(f"services.{service}.store").OUTBOXES
        # One query for each service, because this check is polled.
        for collection in outbox.list_pending_collections(database, outboxes):
            if waiting := database[collection].count_documents(_OUTBOX, hint="outbox"):
                yield f"{waiting} records of {service}.{collection} have unpublished events"


@check("I7")
def check_queues(amqp_uri: str) -> Iterator[str]:
    """Check that the queues are empty. Unacknowledged messages are not counted."""
    with connection_to(amqp_uri) as connection:
        channel = connection.channel()
        for handler in SUBSCRIPTIONS:
            if waiting := channel.queue_declare(handler, passive=True).message_count:
                yield f"{waiting} messages wait in {handler}"


@check("I7")
def check_dead_letters(
    databases: Databases, amqp_uri: str, poison: Mapping[str, Collection[str]]
) -> Iterator[str]:
    """Check that the dead letters are exactly the expected poison messages.

    ``poison`` maps handlers to event IDs, or to bodies for malformed messages. Duplicates are
    allowed: a worker killed before acknowledging dead-letters the message again.
    """
    try:
        found = {
            handler: dead_letters.read(
                databases.of(handler.partition(".")[0]), amqp_uri, handler, dead_letters.MAX_READ
            )
            for handler in dead_letters.count_all(databases.of, amqp_uri)
        }
    except BeingRead:
        yield "the dead letters could not be checked, because another process is reading them"
        return
    for handler in SUBSCRIPTIONS:
        expected = set(poison.get(handler, ()))
        letters = found.get(handler, [])
        for letter in letters:
            if _key(letter) not in expected:
                yield f"dead letter of {handler}: {_key(letter)[:80]} ({letter.reason[:200]})"
        for key in sorted(expected - {_key(letter) for letter in letters}):
            yield f"poison {key[:80]} is not among the dead letters of {handler}"


def _key(letter: dead_letters.DeadLetter) -> str:
    return str((letter.event and letter.event.get("id")) or letter.body)


@check("I7")
def check_replicas(databases: Databases) -> Iterator[str]:
    """Check that replicas of volunteers, organisations and teams match their source."""
    for collection, holders in _REPLICAS.items():
        for holder in holders:
            sources = _records(databases.volunteers, collection)
            replicas = _records(databases.of(holder), collection)
            for key, source, replica in merge_join(sources, replicas):
                if fault := _find_mismatch(source, replica):
                    yield f"{collection} {key} in {holder} {fault}"


def _records(database: Db, collection: str) -> Iterator[tuple[str, Document]]:
    rows = database[collection].find({}, dict.fromkeys(_REPLICATED_FIELDS, 1), batch_size=5_000)
    for row in rows.sort("_id", ASCENDING):
        yield row["_id"], row


def _find_mismatch(source: Document | None, replica: Document | None) -> str | None:
    if replica is None:
        return "is missing"
    if source is None:
        return "has no source record"
    differing = [name for name in source.keys() & replica.keys() if source[name] != replica[name]]
    return f"differs in {' and '.join(sorted(differing))}" if differing else None
