"""Load the past shifts that an organiser may correct, with their entries."""

from collections import defaultdict
from collections.abc import Sequence

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.roster_access import (
    Criteria,
    authorise_roster,
    log_roster_access,
)
from services.activities.past.back_entries.domain.lines import MAX_LINES, find_shift_refusal
from services.activities.past.back_entries.domain.records import Statement
from services.activities.past.back_entries.operations.sheets import describe_past
from services.activities.past.past_corrections.domain.entries import (
    RecordedShift,
    build_recorded_shift,
)
from shared.security.auth import Identity

MAX_SIGN_UPS = 2 * MAX_LINES


def load_shifts(
    shifts: Sequence[tuple[Activity, Shift]], by: Identity, context: Context
) -> list[RecordedShift]:
    """Return those of the shifts that can be corrected, in time order. Raises OutOfScope.

    Shifts with more than MAX_SIGN_UPS sign-ups in all are too large for one page, and give none.
    """
    repository = context.store.back_entries
    for activity, _ in shifts:
        by.must_reach("organiser", activity["organisation_path"])
    over = [(activity, shift) for activity, shift in shifts if shift["end"] <= context.clock()]
    if not over:
        return []
    described = [
        past
        for past in describe_past(over, context)
        if find_shift_refusal(past, context.clock(), context.zone) is None
    ]
    shift_ids = [past.shift["shift_id"] for past in described]
    # Read the statements before the sign-ups. A decision in between then locks an entry, and does
    # not leave an outdated one open.
    batches = repository.list_batches(shift_ids)
    statements: dict[str, list[Statement]] = defaultdict(list)
    if batches:
        for statement in repository.list_statements(shift_ids):
            statements[statement["shift_id"]].append(statement)
    sign_ups = repository.list_sign_ups(shift_ids, MAX_SIGN_UPS + 1)
    if len(sign_ups) > MAX_SIGN_UPS:
        return []
    rows: dict[str, list[SignUp]] = defaultdict(list)
    for row in sign_ups:
        rows[row["shift_id"]].append(row)
    recorded = [
        build_recorded_shift(past, rows[shift_id], statements[shift_id], batches)
        for past, shift_id in zip(described, shift_ids, strict=True)
    ]
    return sorted(recorded, key=lambda shift: shift.past.shift["start"])


def log_reading(shifts: Sequence[RecordedShift], by: Identity, context: Context) -> None:
    """Log that the caller is shown who attended, once for each activity."""
    counts: dict[str, int] = defaultdict(int)
    for shift in shifts:
        counts[shift.past.activity["_id"]] += len(shift.entries)
    for activity_id, count in counts.items():
        if count:
            criteria = Criteria(activity_id=activity_id)
            access = authorise_roster(criteria, by, context=context)
            log_roster_access(criteria, access, by, "page", count, 0, context)
