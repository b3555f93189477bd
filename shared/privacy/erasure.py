"""Erase a person from one service's database and dead-letter queues. Safe to rerun.

The service's inventory (shared/storage/inventory.py) says for each collection whether the
person's documents are deleted or kept, and which keys are dropped. Those kept as evidence of
volunteering are the service record. A ``Redactor`` then replaces the person's phone numbers and
email addresses with *** in other documents, in the history of published events, and in dead
letters.

Data that cannot be edited is discarded for all users: waiting downloads, unconfirmed import
previews and the files of archive packages.
"""

import json
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from typing import NamedTuple

from bson.codec_options import CodecOptions
from bson.raw_bson import RawBSONDocument
from pymongo.client_session import ClientSession

from shared.contracts.catalogue import handlers_of
from shared.contracts.envelope import compress_batch, decode_body, parse_body, serialise_batch
from shared.health.bus_store import ASIDE
from shared.imports import jobs
from shared.imports.store import changes, reports
from shared.messaging import dead_letters
from shared.privacy.redaction import Redactor, without_keys
from shared.privacy.reports import IMPORT_JOBS, NameRedactor
from shared.refusal import NotYet
from shared.storage import downloads, kernel, outbox
from shared.storage.archives import ArchiveStore
from shared.storage.inventory import Inventory, Personal, Rebuild
from shared.storage.mongo import Db, Document, transaction, without_snapshots

_RAW = CodecOptions(document_class=RawBSONDocument)


@dataclass(frozen=True, slots=True)
class LocalNames:
    """The names of an erased person that one service knows, such as earlier ones and nicknames.

    The ``ambiguous`` ones may also mean somebody else, so they stay in other people's reports.
    ``nicknames`` are those spellings that can mean nobody and nothing else.
    """

    own: Collection[str] = ()
    ambiguous: Collection[str] = ()
    nicknames: Collection[str] = ()


class ErasureResult(NamedTuple):
    retained: int  # the service record entries that stay
    nicknames: Collection[str]  # see LocalNames


@dataclass(frozen=True, slots=True)
class ServiceData:
    """The places where one service stores data. ``amqp_uri`` is empty if it has no broker.

    ``erase_names`` removes the person's names from typed text, while her records still exist.
    It returns those names, which may include earlier ones that only this service knows.
    ``open_importer`` has the keys of the imports' reports, in a service that imports files.
    """

    service: str
    database: Db
    inventory: Inventory
    outboxes: Sequence[str]
    amqp_uri: str
    erase_names: Callable[[Redactor], LocalNames] | None = None
    open_importer: reports.OpenImporter | None = None


def erase(data: ServiceData, redactor: Redactor) -> ErasureResult:
    """Erase the person.

    Raises NotYet while an event with their details is on its way to the history, or another process
    is reading the dead letters.
    """
    database = data.database
    inventory = data.inventory
    _require_published(data, redactor)
    local = data.erase_names(redactor) if data.erase_names else LocalNames()
    _redact_local_names(data, {*local.own, *local.ambiguous} - set(redactor.names))
    for step in inventory.erasure_steps:
        step(database, redactor.record_ids)
    numbers = database["people"].distinct("number", {"_id": {"$in": redactor.record_ids}})
    names = NameRedactor([*{*redactor.names, *local.own}], numbers)
    for report in (IMPORT_JOBS, *inventory.reports):
        for key in _scan(database, report.collection, names.is_mentioned):
            _rewrite(database, report.collection, key, partial(names.redact_report, report))
    retained = sum(_erase_owned(database, entry, redactor) for entry in inventory.personal)
    editable = (entry.collection for entry in inventory.personal if not entry.immutable)
    for collection in (*editable, *inventory.office, jobs.COLLECTION):
        for key in _scan(database, collection, redactor.has_contact):
            _rewrite(database, collection, key, redactor.redact, inventory.rebuilds.get(collection))
    if data.open_importer:
        redact = partial(_redact_import_report, redactor, names)
        reports.rewrite(database[jobs.COLLECTION], data.open_importer, redact)
    _erase_temporary_data(database, redactor, names)
    ArchiveStore(database).erase()
    _require_published(data, redactor)
    _redact_history(database, redactor)
    redact_dead_letters(data.service, database, data.amqp_uri, redactor)
    return ErasureResult(retained, local.nicknames)


def _redact_import_report(redactor: Redactor, names: NameRedactor, report: Document) -> Document:
    redacted = names.redact_report(IMPORT_JOBS, report)
    return redactor.redact(redacted) if redactor.has_contact(str(redacted)) else redacted


def _redact_local_names(data: ServiceData, names: set[str]) -> None:
    """Redact events and responses now, as the next steps make the service forget these names."""
    if names:
        redactor = Redactor(record_ids=(), contacts=(), names=sorted(names))
        _require_published(data, redactor)
        _redact_history(data.database, redactor)
        redact_dead_letters(data.service, data.database, data.amqp_uri, redactor)
        _delete_responses(data.database, NameRedactor([*names], numbers=()).is_mentioned)


def _delete_responses(database: Db, is_mentioned: Callable[[str], bool]) -> None:
    # A retry without its stored response is recognised by the command id, as after a crash.
    for key in _scan(database, kernel.RESPONSES, is_mentioned):
        database[kernel.RESPONSES].delete_one({"_id": key, "answer": {"$ne": None}})


def _require_published(data: ServiceData, redactor: Redactor) -> None:
    unpublished = {f"{outbox.FIELD}.id": {"$exists": True}}
    for collection in data.outboxes:
        for record in data.database[collection].find(
            unpublished, [outbox.FIELD], hint=outbox.FIELD
        ):
            events = outbox.unpack_events(record[outbox.FIELD])
            if any(redactor.redact_event(event) != event for event in events):
                raise NotYet


def _erase_owned(database: Db, entry: Personal, redactor: Redactor) -> int:
    """Apply an inventory entry and return the number of service record entries in it."""
    rows = database[entry.collection]
    query = entry.query(redactor.record_ids)
    if entry.erasure == "delete":
        rows.delete_many(query)
        return 0
    if entry.drop:
        for key in rows.distinct("_id", query):
            _rewrite(database, entry.collection, key, partial(without_keys, keys=entry.drop))
    if entry.erasure != "retain":
        return 0
    return rows.count_documents({"$and": [query, entry.counts_if]})


def _scan(database: Db, collection: str, matches: Callable[[str], bool]) -> Iterator[object]:
    """Yield the ids of the documents whose bytes match, without decoding the others."""
    rows = without_snapshots(database)[collection].with_options(codec_options=_RAW)
    for row in rows.find(batch_size=500):
        if matches(bytes(row.raw).decode(errors="replace")):
            yield row["_id"]


def _rewrite(
    database: Db,
    collection: str,
    key: object,
    change: Callable[[Document], Document],
    rebuild: Rebuild | None = None,
) -> None:
    """Edit a document in a transaction, so that no concurrent write is lost."""
    rows = database[collection]

    def work(session: ClientSession) -> None:
        before = rows.find_one({"_id": key}, {"_id": 0}, session=session) or {}
        untouched = {outbox.FIELD: before.pop(outbox.FIELD)} if outbox.FIELD in before else {}
        if (after := change(before)) != before:
            rows.replace_one({"_id": key}, after | untouched, session=session)
            if rebuild:
                rebuild(database, str(key), session)

    transaction(database, work)


def _erase_temporary_data(database: Db, redactor: Redactor, names: NameRedactor) -> None:
    # Anybody's waiting download may list the person, and it is encrypted.
    database[downloads.COLLECTION].delete_many({})

    def is_mentioned(text: str) -> bool:
        return redactor.is_mentioned(text) or names.is_mentioned(text)

    _delete_responses(database, is_mentioned)
    for key in _scan(database, jobs.STAGED, redactor.has_contact):
        # A staged profile would bring the person back; other rows only mention them.
        database[jobs.STAGED].delete_one({"_id": key, "record.phone": {"$in": redactor.contacts}})
        _rewrite(database, jobs.STAGED, key, redactor.redact)
    # An uploaded file cannot be edited, so unconfirmed previews expire now.
    jobs.expire_previews(database, datetime.max.replace(tzinfo=UTC))
    jobs.forget_choices(database)
    changes.forget_records(database, redactor.record_ids)

    def is_quoted(text: str) -> bool:
        return redactor.has_contact(text) or names.is_mentioned(text)

    for key in _scan(database, changes.COLLECTION, is_quoted):
        changes.erase_values(database, key)


def _redact_history(database: Db, redactor: Redactor) -> None:
    history = without_snapshots(database)[outbox.HISTORY]
    for message in history.find(batch_size=100).sort("_id"):
        if not redactor.is_mentioned(decode_body(message["body"])):
            continue
        events = parse_body(message["body"])
        if (redacted := [redactor.redact_event(event) for event in events]) != events:
            unchanged = {"_id": message["_id"], "body": message["body"]}
            body = compress_batch(serialise_batch(redacted))
            if not history.update_one(unchanged, {"$set": {"body": body}}).matched_count:
                raise NotYet  # another erasure or a compaction changed it first


def redact_dead_letters(service: str, database: Db, amqp_uri: str, redactor: Redactor) -> None:
    """Redact a service's dead letters, both in its queues and set aside in its database."""

    def redact_body(body: str) -> str:
        if not redactor.is_mentioned(body):
            return body
        try:
            event = json.loads(body)
        except (ValueError, RecursionError):
            return redactor.redact_text(body)
        return redactor.redact_text(json.dumps(redactor.redact_event(event), ensure_ascii=False))

    if amqp_uri:
        dead_letters.rewrite(database, amqp_uri, handlers_of(service), redact_body)
    for key in _scan(database, ASIDE, redactor.is_mentioned):
        _rewrite(database, ASIDE, key, lambda row: row and row | {"body": redact_body(row["body"])})
