"""Consume a hand-over of a cadre's work (工作交接) once, whatever the order of events.

The volunteers service moves the roles and publishes ``WorkHandedOver``. Each other service then
moves its own records in one transaction. That transaction also adds the hand-over's id to
``work_handover_ids`` in the predecessor's replica, so a repeated event does not take away what she
has been given since.
"""

from collections.abc import Callable, Mapping
from datetime import datetime
from functools import partial
from typing import Any, NamedTuple

from pymongo.client_session import ClientSession

from shared.messaging.batch import Batch, Handler
from shared.refusal import NotYet
from shared.replicas.volunteers import Replicas
from shared.storage.mongo import Db, transaction

APPLIED_IDS = "work_handover_ids"


class HandedOverWork(NamedTuple):
    """A completed hand-over. It covers only the subtrees at ``paths``."""

    id: str
    predecessor_id: str
    successor_id: str
    by: str
    """The sender: the predecessor herself, or a superior."""
    at: datetime
    parts: list[str]
    paths: list[str]


ApplyHandover = Callable[[HandedOverWork, ClientSession], None]


def handover_handler(database: Db, apply: ApplyHandover) -> Handler:
    """Build the handler that calls ``apply`` once for each hand-over, in a transaction."""

    def apply_once(handover: HandedOverWork, session: ClientSession) -> None:
        query = {"_id": handover.predecessor_id, APPLIED_IDS: {"$ne": handover.id}}
        change = {"$push": {APPLIED_IDS: handover.id}}
        if database["people"].update_one(query, change, session=session).matched_count:
            apply(handover, session)

    def work(batch: Batch) -> None:
        for event in sorted(batch.events, key=lambda event: event["data"]["at"]):
            transaction(database, partial(apply_once, _read_handover(event["data"], database)))

    return Handler(work)


def _read_handover(data: Mapping[str, Any], database: Db) -> HandedOverWork:
    """Raise NotYet until the replicas have both women, the successor with her new roles."""
    for name in ("predecessor", "successor"):
        person = database["people"].find_one({"_id": data[f"{name}_id"]}, ["revision"]) or {}
        if person.get("revision", 0) < data[f"{name}_revision"]:
            raise NotYet
    replicas = Replicas(database)
    paths = []
    for organisation_id in data["organisation_ids"]:
        organisation = replicas.final_successor(organisation_id)
        if organisation is None:
            raise NotYet
        paths.append(organisation["path"])
    return HandedOverWork(
        id=data["hand_over_id"],
        predecessor_id=data["predecessor_id"],
        successor_id=data["successor_id"],
        by=data["by"],
        at=datetime.fromisoformat(data["at"]),
        parts=data["parts"],
        paths=paths,
    )
