"""Read from their histories what cases said on an earlier day."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import tzinfo
from typing import Any

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext, Record
from shared.cases.repository import CaseRepository


def values_on(
    case_type: CaseType,
    cases: Sequence[Record],
    day: str,
    context: CaseContext,
    *,
    field: str,
    dated_by: str,
) -> dict[str, Any]:
    """Return by id the value that a field of ordinary cases had at the end of a day.

    A value holds from the date in the field ``dated_by``, or else from the day of its edit.
    """
    edits = defaultdict[str, list[Record]](list)
    if cases and day < context.today.isoformat():
        for case_id, entry in CaseRepository(case_type, context).list_edits(field, dated_by):
            edits[case_id].append(entry)
    return {
        case["_id"]: _value_on(case, edits[case["_id"]], day, context.zone, field, dated_by)
        for case in cases
    }


def _value_on(
    case: Record, newest_first: Sequence[Record], day: str, zone: tzinfo, field: str, dated_by: str
) -> Any:
    value = case.get(field)
    # A value's date may have been corrected after the edit that set it. The latest one counts.
    stated = stored_date = case.get(dated_by)
    was_entered_later = case["at"].astimezone(zone).date().isoformat() > day
    for edit in newest_first:
        previous = edit["previous"]
        stored_date = previous.get(dated_by, stored_date)
        if field not in previous:
            continue
        if (stated or edit["at"].astimezone(zone).date().isoformat()) <= day:
            return value
        # A blank that was entered afterwards says nothing about that day.
        if previous[field] or stated or not was_entered_later:
            value = previous[field]
        stated = stored_date
    return None if stated and stated > day else value
