"""Count the hours before and after a correction, by the rules that the ledger will apply."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from typing import NamedTuple

from services.activities.context import Context
from services.activities.core.attendance.domain.corrections import correct_interval, find_interval
from services.activities.core.closing.domain.hours import count_hours
from services.activities.core.closing.views import (
    keep_countable,
    load_ledger_days,
    rules_as_attended,
)
from services.activities.core.sign_ups.domain.intervals import record_back_entry, with_times
from services.activities.core.sign_ups.domain.records import SignUp, Witnesses
from services.activities.past.back_entries.domain.moved_witnesses import with_moved_witnesses
from services.activities.past.past_corrections.domain.changes import Change
from services.activities.past.past_corrections.operations.proposals import ProposedCorrection


class Effect(NamedTuple):
    """``minutes`` is what each line will count, and ``differences`` what each volunteer gains."""

    minutes: dict[str, int]  # by the line's key
    differences: dict[str, int]  # by volunteer id; negative for a loss


def measure_effect(proposal: ProposedCorrection, context: Context) -> Effect:
    """Count the lines that have no problem, with their volunteers' other service on those days."""
    changes = [change for change in proposal.changes if change.line.key not in proposal.problems]
    if not changes:
        return Effect({}, {})
    book = context.store.counting_rules.book()
    rules_for = book.rules_for if book else rules_as_attended
    # One row for each attendance, because the ledger counts each against the shift that it had.
    before: dict[str, dict[str, SignUp]] = defaultdict(dict)
    for row in keep_countable(proposal.nearby_rows, context):
        for interval in row["intervals"]:
            own_rows = before[row["volunteer_id"]]
            own_rows[interval["attendance_id"]] = {**row, "intervals": [interval]}
    after = {
        change.line.volunteer_id: before[change.line.volunteer_id].copy() for change in changes
    }
    for change in changes:
        after[change.line.volunteer_id].pop(change.line.key, None)
    present = [change for change in changes if not change.line.is_absent]
    corrected_rows = [_build_row(change, proposal, context) for change in present]
    for change, row in zip(present, keep_countable(corrected_rows, context), strict=True):
        after[change.line.volunteer_id][change.line.key] = row

    days = load_ledger_days([*proposal.nearby_rows, *corrected_rows], context)

    def count(volunteer_id: str, rows: Iterable[SignUp]) -> Counter[str]:
        counted = count_hours(rows, rules_for, context.zone, days[volunteer_id])
        return Counter({key: result.minutes for key, result in counted.items()})

    minutes = {change.line.key: 0 for change in changes}
    differences = {}
    for volunteer_id, own_rows in after.items():
        counts = count(volunteer_id, own_rows.values())
        minutes |= {key: counts[key] for key in own_rows if key in minutes}
        earlier = count(volunteer_id, before[volunteer_id].values())
        differences[volunteer_id] = counts.total() - earlier.total()
    return Effect(minutes, differences)


def _build_row(change: Change, proposal: ProposedCorrection, context: Context) -> SignUp:
    """Return as much of the corrected sign-up as counting needs."""
    line = change.line
    shift = proposal.rules[line.shift_id].shift
    interval = record_back_entry(line.key, *change.times)
    interval["has_overtime"] = change.has_overtime
    if not change.is_back_entry:
        interval["checked_in_by"] = "correction"
        interval["witnesses"] = _predict_witnesses(change, proposal, context)
    return {
        "volunteer_id": line.volunteer_id,
        "shift_id": line.shift_id,
        "organisation_path": proposal.shifts[line.shift_id].past.activity["organisation_path"],
        "start": shift["start"],
        "end": shift["end"],
        "intervals": [interval],
    }


def _predict_witnesses(change: Change, proposal: ProposedCorrection, context: Context) -> Witnesses:
    """Return the witnesses of a corrected check-in, except for its approver.

    The approver is not known yet. Leaving her out changes no minute, because she is either not the
    volunteer or makes a sole decision.
    """
    line = change.line
    correction = proposal.correction
    row = proposal.shifts[line.shift_id].sign_ups[line.volunteer_id]
    before = find_interval(row, line.key)
    after = with_times(before, *change.times)
    after["void"] = False
    by = correction.by.volunteer_id
    revised = correct_interval(before, after, by, [], correction.reason, context.clock())
    if move := proposal.rules[line.shift_id].move:
        revised = with_moved_witnesses(before, revised, move, [], context.zone)
    return revised["witnesses"]
