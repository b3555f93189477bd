"""Read an office's templates, and the downloads that tell whether it has sent a month's papers."""

from datetime import datetime, time, tzinfo
from typing import NamedTuple, cast

from services.hours.handovers.store import TEMPLATES, Template
from services.hours.outstanding.store import read_waiting
from services.hours.reports.store import EXPORTS
from shared.office.month_end import ClosingMonth
from shared.storage import joint_reads
from shared.storage.mongo import Db


class MonthPapers(NamedTuple):
    templates: list[Template]
    downloaded_at: dict[str, datetime]  # the latest time, by the name of the template
    has_waiting_batches: bool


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
        joint_reads.find(EXPORTS, downloads, {"template": 1, "at": 1}, sort=[("at", 1)]),
        read_waiting([month.office["path"]], start, end),
    ]
    templates, exports, batches = joint_reads.read_together(database, reads)
    downloaded_at = {row["template"]: row["at"] for row in exports}
    return MonthPapers(cast(list[Template], templates), downloaded_at, bool(batches))
