"""Ask whether a row without times repeats the service that is recorded for its day.

The ledger compares a row that has times with that service by itself. A row that repeats it is
imported too, so that it counts if that service is reversed. The answer names the attendances that
it is about, because more may be recorded before the approval.
"""

from collections.abc import Mapping, Sequence

from services.volunteers.imports.earlier_hours.domain import DAY, EarlierRow
from shared.imports.importer import ParsedRow
from shared.refusal import Invalid

_SAME = "same"
_OTHER = "other"


class MayBeRecorded(Invalid):
    zh = "此人当天已有服务记录。请选择这一行是同一次服务，还是另外的服务。"
    en = (
        "This volunteer has recorded service on that day. Say whether this row is the same service."
    )


def compare_with_recorded(
    new: EarlierRow, recorded: Mapping[str, Sequence[str]], row: ParsedRow
) -> EarlierRow:
    """Return the row with the user's answer, if it needs one. Raises MayBeRecorded."""
    day = new["date"] or ""
    if len(day) != DAY or "spans" in new or new["honorary"] or day not in recorded:
        return new
    service = " ".join(filter(None, (day, new["title"])))
    zh = f"“{service}”没有起止时间，而这些人当天在本系统已有服务记录。是同一次服务吗？"
    en = f"“{service}” has no times, and these people have service on that day. Is it the same?"
    labels = {
        _SAME: ("是同一次服务，只计一次", "The same service: count it once"),
        _OTHER: ("是另外的服务，两次都计", "Other service: count both"),
    }
    group = "都是已有记录的服务", "All of these are recorded already"
    answer = row.choose(MayBeRecorded(field="date"), f"recorded {service}", (zh, en), labels, group)
    return {**new, "is_other_service": answer == _OTHER, "attendance_ids": recorded[day]}
