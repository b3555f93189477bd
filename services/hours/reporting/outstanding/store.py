"""The rule for which batches of back-entries are waiting, as a query of their lines."""

from collections.abc import Iterable
from datetime import datetime
from typing import TypedDict, cast

from services.hours.oversight.corrections.store.submissions import (
    BACK_ENTRIES,
    SKIP_VOIDED_ACTIVITIES,
)
from shared.storage import joint_reads
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees


class WaitingBatch(TypedDict):
    """A batch's undecided lines in a period."""

    _id: str
    organisation_path: str
    filed_by: str
    filed_at: datetime
    minutes: int  # as submitted; the hour rules may credit fewer
    is_correction: bool


def read_waiting(paths: Iterable[str], start: datetime, end: datetime) -> joint_reads.Read:
    """Describe the query for each ``WaitingBatch`` with shifts in the period, oldest first."""
    undecided = {
        "decision.at": None,  # lets the index "decided" skip all others
        "status": "filed",
        "shift_start": {"$gte": start, "$lt": end},
        **in_subtrees("organisation_path", paths),
    }
    length = {"startDate": "$check_in_at", "endDate": "$check_out_at", "unit": "minute"}
    batch: Document = {
        "_id": "$batch_id",
        # The hours that a line corrects are counted already.
        "minutes": {"$sum": {"$cond": ["$corrects", 0, {"$dateDiff": length}]}},
        "is_correction": {"$max": {"$cond": ["$corrects", True, False]}},
    }
    for name in ("organisation_path", "filed_by", "filed_at"):
        batch[name] = {"$first": f"${name}"}
    pipeline: list[Document] = [
        {"$match": undecided},
        *SKIP_VOIDED_ACTIVITIES,
        {"$group": batch},
        {"$sort": {"filed_at": 1, "_id": 1}},
    ]
    return joint_reads.Read(BACK_ENTRIES, pipeline)


def list_waiting(
    database: Db, paths: Iterable[str], start: datetime, end: datetime
) -> list[WaitingBatch]:
    [batches] = joint_reads.read_together(database, [read_waiting(paths, start, end)])
    return cast(list[WaitingBatch], batches)
