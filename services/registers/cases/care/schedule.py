"""The visiting interval of a family or a pairing, which only a visit in person restarts."""

from dataclasses import replace
from datetime import UTC, datetime

from shared.cases import CaseField, Deadline, Sensitivity, calendar_days
from shared.cases.indexes import WAITING_SINCE
from shared.storage.mongo import Document

_NEVER = "1970-01-01"
INTERVAL = CaseField(
    name="every_days",
    zh="走访间隔（天）",
    en="days between visits",
    kind="number",
    needed=False,
    least=1,
    most=366,
    blank=30,
    hint=("不填为30天。", "30 if left empty."),
)
LAST_SEEN = CaseField(
    name="last_seen", zh="最近见面", en="last seen", kind="date", blank=None, computed=True
)
CLOSED_ON = replace(
    LAST_SEEN, name="closed_on", zh="结束日期", en="ended on", sensitivity=Sensitivity.METADATA
)
NEXT_VISIT = Deadline(
    "visit",
    "下次走访",
    "Next visit",
    within=calendar_days(lambda record, _: record.get(INTERVAL.name) or INTERVAL.blank),
    counted_from=LAST_SEEN.name,
    met_by=(),
)


def update_last_seen(record: Document) -> None:
    """Take the later of the last recorded visit and the one from before the record existed."""
    days = filter(None, (record.get("last_visit"), record.get("seen_before")))
    record["last_seen"] = last_seen = max(days, default=None)
    record[WAITING_SINCE] = datetime.fromisoformat(last_seen or _NEVER).replace(tzinfo=UTC)
