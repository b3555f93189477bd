"""Ask other services whether they use some records, and answer their questions.

Undoing an import must not remove a record that something else refers to. Before removing imported
people, for example, the volunteers service publishes their ids in numbered parts. The activities,
hours and registers services each reply to every part with the ids that they use. The job's
``undo.awaited`` lists the missing replies, such as "hours/0".

Questions, replies and the events of deleted records are published from ``imports_outbox``.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import NamedTuple

from pymongo.client_session import ClientSession

from shared.contracts.envelope import Event
from shared.contracts.uses import QUESTIONS, REPLIES
from shared.ids import new_id
from shared.imports import jobs
from shared.imports.store import changes
from shared.messaging.batch import Batch, Handler
from shared.refusal import NotYet
from shared.replicas.removals import find_known
from shared.storage.kernel import IMPORTS_OUTBOX
from shared.storage.mongo import Db, Document, transaction
from shared.storage.outbox import FIELD, OutboxEntry, outbox_entry
from shared.storage.references import Reference, find_referenced
from shared.time.clock import Clock

_IDS_PER_QUESTION = 1_000


class Subject(NamedTuple):
    """A kind of record: its service, the services that may use it, and their replica of it."""

    owner: str
    users: tuple[str, ...]
    replica: str


ASKED = {
    "person": Subject("volunteers", ("activities", "hours", "registers"), "people"),
    "team": Subject("volunteers", ("activities", "hours", "registers"), "teams"),
    "organisation": Subject(
        "volunteers", ("activities", "hours", "notifications", "registers"), "organisations"
    ),
    "activity": Subject("activities", ("hours",), "activities"),
    "venue": Subject("registers", ("activities",), "cases"),
}


class Check:
    """One round of questions about a job's records."""

    def __init__(self, job_id: str, check_id: str, at: datetime) -> None:
        self.id = check_id
        self.events: list[OutboxEntry] = []
        self.awaited: list[str] = []
        self._job_id = job_id
        self._at = at

    def ask(self, subject: str, revisions: Mapping[str, int | None]) -> None:
        """Ask about records by id. A service replies once its replicas have these revisions."""
        ids = [*revisions]
        for start in range(0, len(ids), _IDS_PER_QUESTION):
            asked = ids[start : start + _IDS_PER_QUESTION]
            part = len(self.events)
            data = {"import_id": self._job_id, "check_id": self.id, "part": part, "kind": subject}
            data |= {"record_ids": asked, "revisions": [revisions[key] or 0 for key in asked]}
            question = QUESTIONS[ASKED[subject].owner]
            self.events.append(outbox_entry(question, self._job_id, data, at=self._at))
            self.awaited += [f"{service}/{part}" for service in ASKED[subject].users]


def publish(
    database: Db, events: Sequence[OutboxEntry], at: datetime, session: ClientSession | None = None
) -> None:
    if events:
        row = {"_id": new_id(), "at": at, FIELD: [*events]}
        database[IMPORTS_OUTBOX].insert_one(row, session=session)


def use_check_handler(
    service: str, database: Db, references: Sequence[Reference], clock: Clock
) -> Handler:
    """Build the handler that answers questions from ``references``, and stores replies."""

    def work(batch: Batch) -> None:
        for event in batch.events:
            if "uses" in event["data"]:  # only a reply has this key
                transaction(database, partial(_store_reply, event, database))
            elif service in ASKED[event["data"]["kind"]].users:
                reply = _answer(event["data"], database, references)
                entry = outbox_entry(REPLIES[service], reply["import_id"], reply, at=clock())
                publish(database, [entry], clock())

    return Handler(work)


def _answer(question: Document, database: Db, references: Sequence[Reference]) -> Document:
    """Build the reply that lists which of the records this service uses, and why.

    Raises NotYet until this service knows of the removals, and so accepts no new use.
    """
    subject = question["kind"]
    ids = question["record_ids"]
    known = find_known(database, ASKED[subject].replica, ids)
    for key, revision in zip(ids, question["revisions"], strict=True):
        if revision > known.get(key, {}).get("revision", 0):
            raise NotYet
    paths = {row["path"]: key for key, row in known.items() if row.get("path")}
    reasons = find_referenced(database, references, subject, ids, paths)
    reply = {name: question[name] for name in ("import_id", "check_id", "part")}
    return reply | {"uses": [{"record_id": key, "reason": reasons[key]} for key in reasons]}


def _store_reply(event: Event, database: Db, session: ClientSession) -> None:
    """Note the uses, unless the reply is a repeat, is outdated, or is for another service."""
    reply = event["data"]
    part = f"{event['type'].partition('.')[0]}/{reply['part']}"
    waiting = {"_id": reply["import_id"], "undo.check_id": reply["check_id"], "undo.awaited": part}
    update = {"$pull": {"undo.awaited": part}, "$inc": {"undo.turn": 1}}
    if not database[jobs.COLLECTION].update_one(waiting, update, session=session).matched_count:
        return
    ids_by_reason: defaultdict[str, list[str]] = defaultdict(list)
    for use in reply["uses"]:
        ids_by_reason[use["reason"]].append(use["record_id"])
    subjects = {"kind": {"$in": [*ASKED]}, "use": None}
    for reason, ids in ids_by_reason.items():
        query = {
            "$and": [changes.of_job(reply["import_id"]), subjects, {"record_id": {"$in": ids}}]
        }
        database[changes.COLLECTION].update_many(query, {"$set": {"use": reason}}, session=session)
