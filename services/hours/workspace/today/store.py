"""Today's reads: the first-day steps that are done, and whether a month's papers were sent."""

from collections.abc import Sequence
from datetime import datetime, time, tzinfo
from typing import NamedTuple, cast

from services.hours.benefits.certificates.store.certificates import ISSUERS
from services.hours.core.ledger.domain.times import to_epoch_minute, volume_of
from services.hours.core.ledger.store import journals
from services.hours.reporting.handovers.store import TEMPLATES, Template
from services.hours.reporting.outstanding.store import read_waiting
from services.hours.reporting.reports.store import EXPORTS
from shared.office.month_end import ClosingMonth
from shared.storage import joint_reads
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees


class MonthPapers(NamedTuple):
    templates: list[Template]
    downloaded_at: dict[str, datetime]  # the latest time, by the id of the template
    has_waiting_batches: bool
    changed_at: datetime | None  # the month's latest journal; read only after a download


def list_done_steps(database: Db) -> list[str]:
    """Return the first-day steps of which some organisation has a record."""
    collections = {"signatories": ISSUERS, "activity": "activities"}
    reads = [joint_reads.exists(name, {}) for name in collections.values()]
    results = joint_reads.read_together(database, reads)
    return [step for step, rows in zip(collections, results, strict=True) if rows]


def read_papers(database: Db, month: ClosingMonth, zone: tzinfo) -> MonthPapers:
    """Read them in one round trip. A download before the month's last week is not its report."""
    own = {"organisation_id": month.office["_id"]}
    downloads = {
        **own,
        "at": {"$gte": datetime.combine(month.closing_since, time(), zone)},
        "template": {"$exists": True},
        "from": {"$lt": month.next_first.isoformat()},
        "to": {"$gte": month.first.isoformat()},
    }
    start, end = (datetime.combine(day, time(), zone) for day in (month.first, month.next_first))
    reads = [
        joint_reads.find(
            TEMPLATES, {**own, "is_confirmed": True}, {"name": 1, "period": 1}, sort=[("at", 1)]
        ),
        joint_reads.find(
            EXPORTS, downloads, {"template": 1, "template_id": 1, "at": 1}, sort=[("at", 1)]
        ),
        read_waiting([month.office["path"]], start, end),
        _read_last_change(downloads, month.office["path"], start, end),
    ]
    templates, exports, batches, changes = joint_reads.read_together(database, reads)
    downloaded_at = {
        key: export["at"] for export in exports if (key := _find_template_id(export, templates))
    }
    changed_at = changes[0]["at"] if changes else None
    return MonthPapers(cast(list[Template], templates), downloaded_at, bool(batches), changed_at)


def _find_template_id(export: Document, templates: Sequence[Document]) -> str | None:
    """Return the downloaded template. The log may have only its name, which two may share."""
    if "template_id" in export:
        return str(export["template_id"])
    ids = [template["_id"] for template in templates if template["name"] == export["template"]]
    return ids[0] if len(ids) == 1 else None


def _read_last_change(
    downloads: Document, path: str, start: datetime, end: datetime
) -> joint_reads.Read:
    """Describe the query for when the subtree's hours in the period last changed.

    It starts from a download, so that an office without one does not search the ledger.
    """
    in_period = {
        "volume": {"$in": [volume_of(to_epoch_minute(moment)) for moment in (start, end)]},
        "check_in_at": {"$gte": start, "$lt": end},
        **in_subtrees("organisation_path", [path]),
    }
    lookup = {
        "from": journals.COLLECTION,
        "pipeline": [{"$match": in_period}, {"$group": {"_id": None, "at": {"$max": "$at"}}}],
        "as": "latest",
    }
    stages: list[Document] = [
        *joint_reads.exists(EXPORTS, downloads).pipeline,
        {"$lookup": lookup},
        {"$unwind": "$latest"},
        {"$replaceWith": "$latest"},
    ]
    return joint_reads.Read(EXPORTS, stages)
