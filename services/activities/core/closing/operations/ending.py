"""End an activity or one of its shifts by hand, and undo that.

Each is one transaction, so a restart leaves all of it or nothing, and of two concurrent endings one
is refused. The absent are notified only once the ending can no longer be undone.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from hashlib import blake2b
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.closing.domain import attendance
from services.activities.core.closing.domain import ending as rules
from services.activities.core.closing.domain.attendance import Outcome, Times
from services.activities.core.closing.domain.undoing import restore_attendance
from services.activities.core.closing.operations.archive import archive_changes
from services.activities.core.closing.operations.arrivals import change_uncounted
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.not_found import NoSuchActivity
from services.activities.core.programme.domain.records import Activity, ActivityChanges, Ending
from services.activities.core.programme.operations import require_activity_manager
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.sign_ups.domain.intervals import (
    first_check_in_time,
)
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.operations.lifetime import check_within_lifetime
from services.activities.core.sign_ups.store.changes import (
    Change,
    Notice,
)
from shared.contracts.activities import ActivityClosed
from shared.contracts.activities_sign_ups import NoShowMarked
from shared.ids import new_id
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

_NOTICE_BATCH_SIZE = 200
_MAX_BATCHES = 50
_NOTICE_FIELDS = ("absence_notice_at", "is_absence_published")


@dataclass(frozen=True, slots=True)
class EndActivity:
    """A request to end an activity.

    Without ``shift_id``, it ends the running shifts, or else the latest. ``at`` defaults to now.
    ``from_start`` counts the people whom an organiser checked in from the shift's start.
    ``times`` are edits by sign-up id. ``fingerprint`` is that of the preview that the caller saw.
    """

    activity_id: str
    by: Identity
    shift_id: str | None = None
    at: datetime | None = None
    from_start: bool = False
    times: Mapping[str, Times] = field(default_factory=dict)
    fingerprint: str | None = None
    results: Mapping[str, Any] | None = None
    summary: str | None = None


@dataclass(frozen=True, slots=True)
class CheckedEnding:
    """An ending that is checked but not stored. ``fingerprint`` identifies its inputs."""

    activity: Activity
    scope: rules.Scope
    ending: Ending
    outcomes: list[Outcome]
    fingerprint: str


def check_ending(
    message: EndActivity, *, context: Context, session: ClientSession | None = None
) -> CheckedEnding:
    """Work out an ending without writing.

    Raises NoSuchActivity, OutOfScope, and the errors of ``domain.ending`` and
    ``domain.attendance``, whose field names the sign-up.
    """
    activity = _load(message.activity_id, message.by, context, session)
    now = context.clock()
    can_close = message.by.reaches("organiser", activity["organisation_path"])
    scope = rules.decide_scope(activity, message.shift_id, message.at, now, can_close=can_close)
    rows = list_expected([shift["shift_id"] for shift in scope.shifts], context, session)
    if unknown := message.times.keys() - {row["_id"] for row in rows}:
        raise attendance.NotExpected(field=f"times.{min(unknown)}")
    ending: Ending = {
        "ending_id": new_id(),
        "by": message.by.volunteer_id,
        "at": scope.at,
        "undo_until": now + rules.UNDO_PERIOD,
        "planned_ends": scope.planned_ends,
        "closed": scope.closes,
    }
    terms = attendance.Terms(
        ending["ending_id"],
        ending["by"],
        scope.at,
        now,
        context.zone,
        new_id,
        from_start=message.from_start,
        recount=_needs_share(activity, scope, context),
    )
    outcomes = [_complete(row, message.times.get(row["_id"]), terms, context) for row in rows]
    # Mark nobody absent whose attendance may still be entered from a paper sheet.
    outcomes = attendance.spare_unrecorded(outcomes)
    return CheckedEnding(activity, scope, ending, outcomes, _fingerprint(scope, rows))


def list_expected(
    shift_ids: Sequence[str], context: Context, session: ClientSession | None = None
) -> list[SignUp]:
    """Return the shifts' accepted and absent people. Raises TooManyToEnd."""
    rows = context.store.endings.list_expected(shift_ids, rules.MAX_PEOPLE + 1, session)
    if len(rows) > rules.MAX_PEOPLE:
        raise rules.TooManyToEnd(maximum=rules.MAX_PEOPLE)
    return rows


def _load(
    activity_id: str, by: Identity, context: Context, session: ClientSession | None
) -> Activity:
    activity = context.store.activities.get(activity_id, session)
    if activity is None:
        raise NoSuchActivity()
    require_activity_manager(by, activity)
    return activity


def _needs_share(activity: Activity, scope: rules.Scope, context: Context) -> bool:
    """Return whether the shifts end early under rules that require attending a share of them.

    Somebody who has already left may reach that share of the shorter shift, so is counted again.
    """
    book = context.store.counting_rules.book() if scope.at < scope.planned_end else None
    days = {shift["start"].astimezone(context.zone).date() for shift in scope.shifts}
    return book is not None and any(
        book.rules_for(activity["organisation_path"], day)["minimum_share"] for day in days
    )


def _complete(
    row: SignUp, times: Times | None, terms: attendance.Terms, context: Context
) -> Outcome:
    try:
        outcome = attendance.complete_attendance(row, times, terms)
        if times and times.check_in_at and not times.absent:
            check_within_lifetime(row, times.check_in_at, context.store, context.zone)
    except Refusal as error:
        error.field = f"times.{row['_id']}.{error.field or 'check_in_at'}"
        raise
    return outcome


def _fingerprint(scope: rules.Scope, rows: Sequence[SignUp]) -> str:
    """Digest who attends, so that the job marking an absence does not outdate a preview."""
    states = sorted(
        (
            row["_id"],
            row["open"]["attendance_id"] if row["open"] else "",
            [(interval["attendance_id"], interval["revision"]) for interval in row["intervals"]],
        )
        for row in rows
    )
    return blake2b(
        repr((scope.planned_ends, scope.closes, states)).encode(), digest_size=12
    ).hexdigest()


def end_activity(message: EndActivity, *, context: Context) -> Activity:
    """Check everyone out, mark the absent, close the activity if nothing remains, and return it.

    Raises PreviewOutdated and the errors of ``check_ending``.
    """

    def work(session: ClientSession) -> Activity:
        activity = _load(message.activity_id, message.by, context, session)
        if is_retry(activity):
            return activity
        checked = check_ending(message, context=context, session=session)
        if message.fingerprint not in (None, checked.fingerprint):
            raise rules.PreviewOutdated()
        changes = rules.ending_changes(activity, checked.scope, checked.ending)
        changes |= archive_changes(activity, message.results, message.summary, None)
        ended = _save(
            activity, changes, checked.outcomes, checked.ending["undo_until"], context, session
        )
        _check_out_waiting(checked, context, session)
        return _close(ended, context, session) if checked.scope.closes else ended

    return context.store.transaction(work)


def _check_out_waiting(checked: CheckedEnding, context: Context, session: ClientSession) -> None:
    """Check out those who wait at the door too, so that a later place gives the same hours."""
    ending = checked.ending
    terms = attendance.Terms(
        ending["ending_id"], ending["by"], ending["at"], context.clock(), context.zone, new_id
    )
    shift_ids = [shift["shift_id"] for shift in checked.scope.shifts]
    change_uncounted(
        shift_ids, lambda row: attendance.complete_attendance(row, None, terms), context, session
    )


def undo_ending(activity_id: str, by: Identity, *, context: Context) -> Activity:
    """Undo the activity's last ending and return the activity. Results and photos stay.

    Raises NoSuchActivity, OutOfScope, NoEndingToUndo, StillRestoring, OwnAttendance.
    """

    def work(session: ClientSession) -> Activity:
        activity = _load(activity_id, by, context, session)
        now = context.clock()
        if is_retry(activity):
            return activity
        ending = rules.require_undoable_ending(activity, now)
        # The activity was voided and restored. Its sign-ups are restored in the background, and the
        # undo must wait until none is left.
        if "void_log" in activity and context.store.voiding.list_outdated(activity, 1, session):
            raise rules.StillRestoring()
        if ending["closed"]:
            by.must_reach("organiser", activity["organisation_path"])
        ended_ids = [
            shift["shift_id"]
            for shift in activity["shifts"]
            if shift["cancelled"] is None and lifecycle.find_ending(activity, shift["shift_id"])
        ]
        terms = attendance.Terms(
            ending["ending_id"], by.volunteer_id, ending["at"], now, context.zone, new_id
        )
        outcomes = [
            restore_attendance(row, ending, terms)
            # A limit of 0 reads them all.
            for row in context.store.endings.list_expected(ended_ids, 0, session)
        ]
        changes = rules.undo_changes(activity, ending, now)
        restored = _save(activity, changes, outcomes, None, context, session)
        change_uncounted(
            ended_ids, lambda row: restore_attendance(row, ending, terms), context, session
        )
        # Activity lists show one day of a recurring duty, its "lead". The next day may have become
        # the lead when this one ended.
        if duty_id := activity.get("duty_id"):
            context.store.activities.choose_duty_lead(duty_id, now, session)
        return restored

    return context.store.transaction(work)


def _save(
    activity: Activity,
    changes: ActivityChanges,
    outcomes: Sequence[Outcome],
    notice_at: datetime | None,
    context: Context,
    session: ClientSession,
) -> Activity:
    """Store the activity and its sign-ups. These get the new times here, so nobody is notified."""
    store = context.store
    now = context.clock()
    announcement = Announcement.of_changes("endings")
    updated = store.activities.apply(activity, changes, now, announcement, session)
    store.places.set_places(updated, updated["revision"], session)
    # Sign-ups copy their shift's times. ``window_of`` is (check-in opens, check-out closes).
    ends: dict[str, SignUpChanges] = {
        shift["shift_id"]: {"end": shift["end"], "closes_at": context.settings.window_of(shift)[1]}
        for shift in updated["shifts"]
    }
    store.sign_ups.save_many(
        (
            _build_change(outcome, ends[outcome.after["shift_id"]], notice_at, now)
            for outcome in outcomes
            if outcome.written or outcome.before["status"] != outcome.after["status"]
        ),
        session,
    )
    # Give the new end to the sign-ups that were not written above.
    for old, shift in zip(activity["shifts"], updated["shifts"], strict=True):
        if old["end"] != shift["end"]:
            rows = store.endings.list_with_other_end(shift, session)
            end = ends[shift["shift_id"]]
            store.sign_ups.save_many((Change(row, end, now) for row in rows), session)
    return updated


def _build_change(
    outcome: Outcome, end: SignUpChanges, notice_at: datetime | None, now: datetime
) -> Change:
    """Build the change that stores an outcome. A new no-show is notified at ``notice_at``."""
    after = outcome.after
    status = outcome.after["status"]
    fields = end | {"status": status, "open": after["open"], "intervals": after["intervals"]}
    if "attendance_origins" in after:
        fields["attendance_origins"] = after["attendance_origins"]
    unset: tuple[str, ...] = ()
    if status != outcome.before["status"]:
        if status == "no_show" and notice_at:
            # This write already publishes the status to other services. Only the volunteer's
            # message waits for ``publish_absences``.
            fields |= {"absence_notice_at": notice_at, "is_absence_published": True}
            fields["is_absence_inferred"] = True
        else:
            unset = (*_NOTICE_FIELDS, "is_absence_inferred")
    # An interval's ``ending`` is its undo record. ``is_edited`` means that the organiser changed
    # its times, which the roster flags as "corrected".
    traces = [interval["ending"] for interval in outcome.written if "ending" in interval]
    if any(trace["is_edited"] for trace in traces):
        fields["marks"] = [*dict.fromkeys([*after["marks"], "corrected"])]
    elif after["marks"] != outcome.before["marks"]:
        fields["marks"] = after["marks"]
    change = Change(outcome.before, fields, now, unset=unset)
    return change.with_first_check_in(first_check_in_time(after, after["intervals"]))


def _close(activity: Activity, context: Context, session: ClientSession) -> Activity:
    changes: ActivityChanges = {"status": "closed", "ended_at": activity["ends_at"]}
    announcement = Announcement(ActivityClosed)
    return context.store.activities.apply(activity, changes, context.clock(), announcement, session)


def publish_absences(*, context: Context) -> None:
    """Notify the no-shows of endings that can no longer be undone."""
    now = context.clock()
    for _ in range(_MAX_BATCHES):
        rows = context.store.endings.list_due_notices(now, _NOTICE_BATCH_SIZE)
        changes = (Change(row, {}, now, _absence_notice(row), unset=_NOTICE_FIELDS) for row in rows)
        if not context.store.sign_ups.save_many(changes):
            break


def _absence_notice(row: SignUp) -> Notice | None:
    if row["status"] != "no_show":  # attendance arrived later
        return None
    # ``same_place`` tells consumers that an earlier event has already published this status.
    return Notice(NoShowMarked, {"same_place": row.get("is_absence_published", False)})
