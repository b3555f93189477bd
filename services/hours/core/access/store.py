"""The access log and the rate-limit counters.

``reads`` holds staff views of other people's hours. Each is published to the volunteers service,
which shows it in the person's access log.

_id       derived from the reader, the people and the minute
gone_at   when the row is deleted, by the machine's clock
outbox    the hours_viewed event

``knocks`` holds the counters, for an hour after their last attempt.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta

from shared.contracts.hours_people import HoursViewed
from shared.ids import id_from
from shared.storage.audit import AuditLog
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db
from shared.storage.outbox import FIELD, outbox_entry, outbox_index
from shared.storage.rate_limits import WindowLimiter
from shared.time.clock import system_clock

READS = "reads"
READ_INDEXES = [outbox_index(), ExpiryIndex("gone_at", name="gone")]
_RETENTION = timedelta(days=90)  # far longer than any broker outage

ATTEMPTS = "knocks"
ATTEMPT_INDEXES = [ExpiryIndex("seen", 3600, name="forgotten")]


class Reads(AuditLog):
    """Staff reads of other people's hours."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, READS)

    def add(
        self, reader_id: str, volunteer_ids: Sequence[str], at: datetime, api_key: str | None = None
    ) -> None:
        """Record a read. Repeats in the same minute count once, as one page makes several."""
        key = id_from("read", reader_id + (api_key or ""), *volunteer_ids, f"{at:%Y%m%d%H%M}")
        data = {"reader_id": reader_id, "volunteer_ids": list(volunteer_ids)}
        if api_key:
            data["api_key"] = api_key
        row = {
            "gone_at": system_clock() + _RETENTION,
            FIELD: [outbox_entry(HoursViewed, key, data, at=at)],
        }
        self.append_once(key, reader_id, at, row)


class Attempts(WindowLimiter):
    """Counters by limit and caller, in windows aligned with the clock."""

    collection_name = ATTEMPTS
