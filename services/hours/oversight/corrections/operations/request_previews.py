"""Work out what a correction request would credit, and who can decide it."""

from datetime import timedelta
from typing import Final, NamedTuple

from services.hours.context import Context
from services.hours.core.ledger.domain.allocation import REACH
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import unreversed_stints
from services.hours.core.ledger.domain.stints import BACK_ENTRY, Stint, build_stint
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.requests import (
    Overtime,
    checker_id_of,
    is_on_roster,
    measure_overtime,
)
from services.hours.oversight.corrections.operations.conditions import rules_for_shift
from services.hours.oversight.corrections.operations.requests import last_journal
from shared.hour_counting import count_all
from shared.replicas.conditions import kept_profile

_TIME_FIELDS: Final = ("shift_start", "shift_end", "check_in_at", "check_out_at")
_NEARBY = timedelta(minutes=REACH)


class RequestEffect(NamedTuple):
    """The result of approving a request as it is. Amounts are in minutes."""

    overtime: Overtime
    total: int  # of this attendance
    overlap: int  # shared with her other service, and counted once
    held: int  # over the daily limit, and so subject to a further approval


def find_overtime(request: Submission, context: Context) -> Overtime:
    """Return the requested minutes outside the shift, whether or not she asks that they count."""
    last = _find_last(request, context)
    return measure_overtime(request, last, rules_for_shift(request, context))


def preview_request(request: Submission, context: Context) -> RequestEffect:
    """Count the requested times as the ledger would, beside the volunteer's other service."""
    last = _find_last(request, context)
    days = DailyLimits(context.store.rules.book(), context.zone)
    stint = _build_requested_stint(request, last, days)
    arrival = request["check_in_at"]
    journals = context.store.journals.list_between(
        [request["volunteer_id"]], arrival - _NEARBY, arrival + _NEARBY
    )
    others = [
        other for other in unreversed_stints(journals) if other.attendance_id != stint.attendance_id
    ]
    counts = count_all([stint, *others], days)
    counts_without = count_all(others, days)
    overtime = Overtime(0, 0)
    if request.get("has_overtime"):
        overtime = measure_overtime(request, last, rules_for_shift(request, context))
    # The earlier check-in gets shared minutes, so the overlap may show in another attendance.
    overlap = sum(count.overlap for count in counts.values())
    overlap -= sum(count.overlap for count in counts_without.values())
    own = counts[stint.attendance_id]
    return RequestEffect(overtime, own.minutes, overlap, own.held)


def preview_overtime(request: Submission, context: Context) -> RequestEffect | None:
    """Return the effect of a stored request, if it asks for overtime and awaits its decision."""
    if request.get("has_overtime") and request["status"] in ("filed", "checked"):
        return preview_request(request, context)
    return None


def name_deciders(request: Submission, context: Context) -> list[str]:
    """Return the names of the nearest coordinators who are not involved in a checked request."""
    store = context.store
    involved = filter(None, (request["volunteer_id"], checker_id_of(request)))
    involved_ids = {kept_profile(store.replicas, key)["_id"] for key in involved}
    for organisation_id in reversed(store.replicas.path_of(request).strip("/").split("/")):
        deciders = store.staff.deciders([organisation_id], "coordinator")
        serving_ids = {decider.volunteer_id for decider in deciders if decider.until is None}
        if ids := serving_ids - involved_ids:
            return sorted(person["name"] for person in store.replicas.people(ids).values())
    return []


def _find_last(request: Submission, context: Context) -> Journal | None:
    key = request["attendance_id"]
    return last_journal(key, context.store, None) if key else None


def _build_requested_stint(request: Submission, last: Journal | None, days: DailyLimits) -> Stint:
    method = "correction" if is_on_roster(last) else BACK_ENTRY
    data = {
        **request,
        **{name: request[name].isoformat() for name in _TIME_FIELDS},
        "attendance_id": request["attendance_id"] or "",
        "revision": 1,
        "kind": request["activity_kind"],
        "checked_in_by": method,
        "checked_out_by": method,
        "recorded_by": None,
        "reason": None,
        "void": False,
    }
    return build_stint(data, days.source, days.zone)
