"""Cancel the sign-ups of a cancelled shift, and restore them if that is undone.

rescheduling.py saves the changes that these functions build.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import Any

from services.activities.context import Context
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.sign_ups.domain import (
    arrivals,
    edit_effects,
    enrolment,
    families,
    rules,
)
from services.activities.core.sign_ups.domain.cancelled_attendance import (
    cancel_attendance,
    restore_attendance,
)
from services.activities.core.sign_ups.domain.intervals import first_check_in_time
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.stand_ins import renewed_offer
from services.activities.core.sign_ups.domain.terminations import (
    ACTIVITY,
    FAMILY,
    LEAVING,
    Termination,
    final_fields,
    restored_fields,
)
from services.activities.core.sign_ups.operations.guardians import find_guardian
from services.activities.core.sign_ups.operations.sign_up import EVENTS
from services.activities.core.sign_ups.operations.waitlist import (
    placement_notice,
)
from services.activities.core.sign_ups.operations.withdrawal import end_sign_up
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.core.sign_ups.store.changes import Change
from services.activities.store import Store
from shared.ids import new_id

Rows = Sequence[tuple[SignUp, SignUpChanges]]
"""Pairs of a sign-up and its target field values."""


def is_summarised(activity: Activity) -> bool:
    """Return whether the latest change was an edit of its duty, which has notified everyone."""
    return activity.get("summarised_revision") == activity["revision"]


def cancel_rows(rows: Rows, activity: Activity, store: Store, now: datetime) -> Iterable[Change]:
    """Yield changes that cancel the sign-ups and check volunteers out at the cancellation time.

    Busy times are freed first, so that an interrupted run still finds the sign-ups.
    """
    store.people.remove_busy_times((row["volunteer_id"], row["_id"]) for row, _ in rows)
    lessons = enrolment.lessons_per_notification(row for row, _ in rows)
    for row, _ in rows:
        shift = lifecycle.find_shift(activity, row["shift_id"])
        reason, since = edit_effects.get_cancellation(activity, shift) or ("", None)
        termination = Termination(
            "cancelled", ACTIVITY, reason, is_summarised=is_summarised(activity)
        )
        change = end_sign_up(
            row,
            termination,
            now,
            at=since,
            lessons=lessons[row["_id"]],
            extra_fields={"activity_revision": activity["revision"]},
        )
        if change.notice and since and since <= row["start"]:  # no time was recorded for her
            extra = {key: value for key, value in change.notice.extra.items() if key != "left_at"}
            change = replace(change, notice=replace(change.notice, extra=extra))
        step = partial(cancel_attendance, at=since or now, reason=reason or "", now=now)
        yield _with_attendance(change, step)


def _with_attendance(change: Change, step: Callable[[SignUp], SignUpChanges]) -> Change:
    """Add the step's effect on her attendance, which is uncounted if she waits at the door."""
    row = change.row
    if arrivals.has_uncounted(row):
        admitted = arrivals.as_admitted(row)
        if fields := step(admitted):
            uncounted = arrivals.uncounted_fields(admitted | fields)
            change = replace(change, fields=change.fields | uncounted)
    if not (fields := step(row)):
        return change
    change = replace(change, fields=change.fields | fields, closed_interval=None)
    return change.with_first_check_in(first_check_in_time(fields, fields["intervals"]))


def restore_rows(
    rows: Rows, activity: Activity, context: Context, now: datetime
) -> Iterable[Change]:
    """Yield changes that restore active volunteers' sign-ups after a cancellation is undone.

    Whoever the cancellation checked out is checked in again, from her first arrival.

    A volunteer who has since taken a clashing shift keeps both and is asked to choose. A family
    stays cancelled if one of its members is no longer active. So does a child who would be alone.
    ``final_fields`` records that cause (FAMILY, or LEAVING for an inactive volunteer), after which
    nothing restores the sign-up.
    """
    restorable: list[tuple[SignUp, SignUpChanges]] = []
    for row, target in rows:
        guardian = _find_guardian(row, context.store)
        if guardian is None or _is_family_incomplete(row, context.store):
            yield Change(row, {**target, **final_fields(row, FAMILY)}, now)
        else:
            restorable.append((row, {**target, **guardian}))
    rows = restorable
    accepted = [
        (row, target) for row, target in rows if required(row["ended"])["was"] == "accepted"
    ]
    entries = [
        (row["volunteer_id"], rules.busy_entry({**row, **target})) for row, target in accepted
    ]
    context.store.people.add_busy_times(entries)
    people = context.store.people.get_many({row["volunteer_id"] for row, _ in rows})
    previous_rows: Iterable[SignUp] = (
        {**row, "status": required(row["ended"])["was"]} for row, _ in rows
    )
    lessons = enrolment.lessons_per_notification(previous_rows, by_status=True)
    for row, target in rows:
        person = people.get(row["volunteer_id"])
        if person is None or person["status"] != "active":
            yield Change(row, {**target, **final_fields(row, LEAVING)}, now)
            continue
        previous_status = required(row["ended"])["was"]
        fields: SignUpChanges = {**target, **restored_fields(row), "bound_at": now}
        # A new ``bound_at`` would close her offer of the place to a stand-in. Keep that offer open
        # if the shift's times are the same.
        fields |= renewed_offer(row, fields)
        after: SignUp = {**row, **fields}
        extra: dict[str, Any] = {
            "restored": True,
            **edit_effects.overlap_event_data(after, target, person),
        }
        if previous_status == "waitlisted":
            extra["position"] = context.store.sign_up_sync.waitlist_position(after)
        if is_summarised(activity) and not edit_effects.has_own_restoration_notice(row):
            extra["summarised"] = True
        lesson_count = lessons[row["_id"]]
        extra |= {"lessons": lesson_count} if lesson_count > 1 else {}
        notice = placement_notice(
            EVENTS[previous_status], after, activity, context.settings, person["busy"], **extra
        )
        undone_by = activity.get("undone_by")
        step = partial(restore_attendance, new_id=new_id(), undone_by=undone_by, now=now)
        yield _with_attendance(Change(row, fields, now, notice if lesson_count else None), step)


def _find_guardian(row: SignUp, store: Store) -> SignUpChanges | None:
    """Return the guardian's fields to save, or None if a restored child would be alone.

    An empty result allows the restoration and changes no guardian.
    """
    if not families.needs_guardian(row):
        return {}
    status = required(row["ended"])["was"]
    return store.transaction(lambda session: find_guardian(row, status, Bookings(store, session)))


def _is_family_incomplete(row: SignUp, store: Store) -> bool:
    if not row.get("guardian_id"):
        return False
    family = store.sign_ups.list_family(row)
    people = store.people.get_many(member["volunteer_id"] for member in family)
    return any(person["status"] != "active" for person in people.values())
