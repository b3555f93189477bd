"""Discard a month's draft, with whatever it has drafted in later months.

Taking Li off "every Monday from 10 May" drafts a last day for her standing assignment (``stops``),
and her removal from the Mondays confirmed in June. Discarding May's draft deletes both.
"""

from datetime import date

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.impacts.operations import build_impact
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.pattern import (
    MONTHS_AHEAD,
    add_months,
    month_key,
    parse_month,
)
from services.activities.staffing.duties.domain.records import Entry
from services.activities.staffing.duties.operations.months import change_month, load_month
from shared.impacts.domain import ANY_IMPACT, Consent, Impact, SeatImpact
from shared.security.auth import Identity


def discard_draft(
    duty_id: str, first: date, by: Identity, consent: Consent = ANY_IMPACT, *, context: Context
) -> None:
    """Leave the duty as it was before the draft. Raises ImpactNotConfirmed.

    Leave and confirmed standing assignments draft their changes again.
    """
    entries = context.store.duty_entries

    def change(month: Month, session: ClientSession) -> None:
        drafted = [entry for entry in month.entries if _is_drafted_in(entry, month.key)]
        resumed = [
            _without_stop(entry, month.key)
            for entry in month.entries
            if month.key in entry.get("stops", ()) and entry not in drafted
        ]
        consent.check(lambda: _measure(month, drafted, resumed, by, context))
        entries.delete((entry for entry in drafted if entry["kind"] != "member"), session)
        entries.put(resumed, session)
        entries.release_members([entry for entry in drafted if entry["kind"] == "member"], session)

    change_month(duty_id, first, by, change, context)


def _is_drafted_in(entry: Entry, key: str) -> bool:
    return key in (entry.get("month"), entry.get("drafted_in")) and not entry.get("is_settled")


def _without_stop(standing: Entry, key: str) -> Entry:
    return standing | {
        "stops": {month: day for month, day in standing["stops"].items() if month != key}
    }


def _measure(
    month: Month, drafted: list[Entry], resumed: list[Entry], by: Identity, context: Context
) -> Impact:
    """Return the drafted changes that would be lost. Leaves ``month`` seated without the draft."""
    later_keys = {entry["month"] for entry in drafted if entry.get("drafted_in") == month.key}
    if resumed or any(entry["kind"] == "standing" for entry in drafted):
        later_keys.update(_list_later_keys(month))
    later = [load_month(month.duty, parse_month(str(key)), by, context) for key in later_keys]
    replaced_ids = {entry["_id"] for entry in (*drafted, *resumed)}
    seats: set[SeatImpact] = set()
    for part in (month, *later):
        before = _list_changes(part)
        kept = [entry for entry in part.entries if entry["_id"] not in replaced_ids]
        part.reseat([*kept, *resumed])
        seats |= before - _list_changes(part)
    return build_impact(seats, month.duty["organisation_path"], context)


def _list_later_keys(month: Month) -> list[str]:
    """Return the later months that can have shifts. A weekly series does not list its own."""
    keys = [month_key(add_months(month.first, ahead)) for ahead in range(1, MONTHS_AHEAD + 1)]
    return [key for key in keys if key in month.duty.get("months", keys)]


def _list_changes(month: Month) -> set[SeatImpact]:
    return {
        SeatImpact(cell.day, cell.shift_id, seat.volunteer_id, "draft_lost")
        for cell, seat in month.changes()
    }
