"""Take the guided tour's steps, and end its activity, through the ordinary operations.

All browsers share the two example accounts. progress.py works out the *stage*, which decides the
next step: at "check_in", for example, ``take_step`` checks the volunteer in.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from services.activities.attendance.domain.roll_call import RollCallEntry
from services.activities.attendance.operations.check_in import check_in
from services.activities.attendance.operations.check_out import check_out
from services.activities.attendance.operations.proofs import PresenceClaim, get_check_in_codes
from services.activities.attendance.operations.roll_call import Roll, call_roll
from services.activities.closing.operations.ending import EndActivity, end_activity, list_expected
from services.activities.context import Context
from services.activities.programme.domain.records import Activity, required
from services.activities.publishing.operations.cancellation import CancelActivity, cancel_activity
from services.activities.publishing.operations.publication import PublishDraft, publish_draft
from services.activities.sign_ups.domain.rules import has_attendance
from services.activities.sign_ups.operations.sign_up import sign_up
from services.activities.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.tour.operations.progress import (
    Progress,
    Visit,
    propose_times,
    tour_progress,
    whole_minute,
)
from services.activities.voiding.operations import VoidActivity, void_activity
from shared.security.auth import Identity

_ABANDONED_AFTER = timedelta(minutes=10)
_OLDEST_UNFINISHED = timedelta(days=30)


@dataclass(frozen=True, slots=True)
class Script:
    """The tour's texts, as the example stores them.

    ``fields`` are the new activity's values, such as its title, and ``role`` is its one role.
    ``leaving_reason`` is the reason given for cancelling or voiding.
    """

    fields: dict[str, str | int]
    role: dict[str, str | int]
    leaving_reason: str


def begin_visit(
    visit: Visit, earlier: Visit | None, script: Script, by: Identity, *, context: Context
) -> datetime:
    """End this browser's ``earlier`` tour and abandoned ones, and return the visit's start.

    The volunteer cannot be on two shifts at once, so the visit joins another browser's tour.
    """
    if earlier:
        end_visit(earlier, script, by, context=context)
    since = visit.started - _OLDEST_UNFINISHED
    for activity in context.store.activities.list_from_tour(visit.organiser_id, since=since):
        published_at = required(activity["published_at"])
        if visit.started - published_at < _ABANDONED_AFTER and _is_under_way(
            visit._replace(started=published_at), context
        ):
            # A visit follows the first activity published since its start, so this earlier start
            # joins the tour that is under way.
            return published_at
        _end(activity, script, by, context)
        _free_people(activity, context)
    return visit.started


def _is_under_way(visit: Visit, context: Context) -> bool:
    progress = tour_progress(visit, context=context)
    is_published = required(progress.activity)["status"] == "published"
    return is_published and progress.stage not in ("credited", "stopped")


def end_visit(visit: Visit, script: Script, by: Identity, *, context: Context) -> None:
    """End or cancel the visit's activity, so that it leaves no task."""
    if activity := tour_progress(visit, context=context).activity:
        _end(activity, script, by, context)


def take_step(
    progress: Progress, visit: Visit, script: Script, by: Identity, *, context: Context
) -> None:
    """Do what the stage's screen offers. Raises the refusals of that action."""
    if progress.stage == "publish":
        _publish(visit, script, by, context)
    elif progress.stage == "sign_up":
        sign_up(SignUpRequest(progress.shift["shift_id"], by.volunteer_id), context=context)
    elif progress.stage == "check_in":
        check_in(_scan(progress, by, context), context=context)
    elif progress.stage == "check_out" and progress.is_own_leaving:
        check_out(_scan(progress, by, context), context=context)
    elif progress.stage == "check_out" and progress.leaver:
        calls = [RollCallEntry("out", sign_up_id=progress.leaver["_id"])]
        [outcome] = call_roll(Roll(progress.leaver["shift_id"], calls, by), context=context)
        if outcome.refusal:
            raise outcome.refusal


def _publish(visit: Visit, script: Script, by: Identity, context: Context) -> None:
    start, end = propose_times(visit.volunteer_id, context=context)
    shift = {"start": start, "end": end, "roles": [script.role]}
    activity = publish_draft(
        PublishDraft({**script.fields, "shifts": [shift]}, by), context=context
    )
    context.store.activities.flag_from_tour(activity["_id"])
    if required(tour_progress(visit, context=context).activity)["_id"] != activity["_id"]:
        _end(activity, script, by, context)  # another browser was quicker


def _scan(progress: Progress, by: Identity, context: Context) -> PresenceClaim:
    codes = get_check_in_codes(context.settings)
    # ``shared_day`` would mean that the activity has another shift today. The tour has one.
    code = codes.at(progress.shift["shift_id"], context.clock(), shared_day=False)
    return PresenceClaim(by.volunteer_id, token=codes.token(code), by=by)


def _end(activity: Activity, script: Script, by: Identity, context: Context) -> None:
    """End an activity that has begun and was attended, and otherwise cancel it.

    If nobody attended and the shift is already over, the activity is voided instead.
    """
    if activity["status"] not in ("published", "ended"):
        return
    now = context.clock()
    shift = activity["shifts"][0]
    is_attended = any(map(has_attendance, list_expected([shift["shift_id"]], context)))
    if is_attended and whole_minute(now) > shift["start"]:
        end_activity(EndActivity(activity["_id"], by, at=whole_minute(now)), context=context)
    elif now < shift["end"]:
        cancel_activity(CancelActivity(activity["_id"], script.leaving_reason, by), context=context)
    else:
        void_activity(VoidActivity(activity["_id"], script.leaving_reason, by), context=context)


def _free_people(activity: Activity, context: Context) -> None:
    """Release the times that an ended tour's participants are booked for.

    An absent person would otherwise stay booked until the shift's planned end.
    """
    rows = list_expected([activity["shifts"][0]["shift_id"]], context)
    context.store.people.remove_busy_times((row["volunteer_id"], row["_id"]) for row in rows)
