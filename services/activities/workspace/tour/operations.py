"""Work out the guided tour's progress, and take its steps through the ordinary operations.

In the tour, a visitor plays an example organiser and an example volunteer, from publishing an
activity to reading the roster. Hours count in whole clock minutes, so the volunteer would earn
nothing by leaving at once. The tour therefore checks out a woman who arrived earlier, at another
of the organiser's shifts.

The stages follow the order of ``Stage``. "crediting" waits for the hours service to report the
minutes, and "credited" has them. "stopped" is the exception: the activity was cancelled, is over,
or starts too late for a check-in.

All browsers share the two example accounts. The stage decides the next step: at "check_in", for
example, ``take_step`` checks the volunteer in.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal, NamedTuple

from services.activities.context import Context
from services.activities.core.attendance.domain.roll_call import RollCallEntry
from services.activities.core.attendance.operations.check_in import check_in
from services.activities.core.attendance.operations.check_out import check_out
from services.activities.core.attendance.operations.proofs import PresenceClaim, get_check_in_codes
from services.activities.core.attendance.operations.roll_call import Roll, call_roll
from services.activities.core.closing.operations.ending import (
    EndActivity,
    end_activity,
    list_expected,
)
from services.activities.core.programme.domain.records import Activity, Shift, required
from services.activities.core.publishing.operations.cancellation import (
    CancelActivity,
    cancel_activity,
)
from services.activities.core.publishing.operations.publication import PublishDraft, publish_draft
from services.activities.core.sign_ups.domain.intervals import interval_minutes
from services.activities.core.sign_ups.domain.records import Interval, SignUp
from services.activities.core.sign_ups.domain.roster_rows import valid_intervals
from services.activities.core.sign_ups.domain.rules import has_attendance
from services.activities.core.sign_ups.operations.sign_up import sign_up
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.core.sign_ups.store.roster_query import RosterQuery
from services.activities.core.voiding.operations import VoidActivity, void_activity
from shared.security.auth import Identity

_MINUTE = timedelta(minutes=1)
_NOTICE = timedelta(minutes=15)  # check-in is open by then, and early minutes count
_LENGTH = timedelta(minutes=45)  # less than the hour of night work that the ledger would flag
_MAX_ARRIVALS = 30

Stage = Literal[
    "publish", "sign_up", "check_in", "check_out", "crediting", "credited", "roster", "stopped"
]

_ABANDONED_AFTER = timedelta(minutes=10)
_OLDEST_UNFINISHED = timedelta(days=30)


class Visit(NamedTuple):
    """One browser's tour: its two accounts, and when it began."""

    organiser_id: str
    volunteer_id: str
    started: datetime


@dataclass(frozen=True, slots=True)
class Progress:
    """The tour's stage, with its activity and the example volunteer's sign-up for that.

    ``leaver`` is the sign-up of the woman who checks out, and ``attendance`` her time once she has.
    At "check_out" there is no leaver while nobody has been on site for a minute.
    """

    stage: Stage
    activity: Activity | None = None
    sign_up: SignUp | None = None
    leaver: SignUp | None = None
    attendance: Interval | None = None

    @property
    def shift(self) -> Shift:
        return required(self.activity)["shifts"][0]

    @property
    def is_own_leaving(self) -> bool:
        """Whether the example volunteer herself is the one who checks out."""
        return bool(self.leaver and self.sign_up and self.leaver["_id"] == self.sign_up["_id"])


def whole_minute(moment: datetime) -> datetime:
    return moment.replace(second=0, microsecond=0)


def propose_times(volunteer_id: str, *, context: Context) -> tuple[datetime, datetime]:
    """Return the start and end of a shift that starts soon: at 15:12, from 15:25 to 16:10.

    The shift ends sooner if the volunteer's next one would overlap it.
    """
    minute = whole_minute(context.clock())
    start = minute + _NOTICE - minute.minute % 5 * _MINUTE
    rows = context.store.own_sign_ups.list_since(volunteer_id, start)
    later = [row["start"] for row in rows if row["status"] == "accepted" and row["start"] > start]
    return start, min([start + _LENGTH, *later])


def tour_progress(visit: Visit, *, context: Context) -> Progress:
    """Return the stage of the first activity that was published in the tour during the visit."""
    store = context.store
    now = context.clock()
    published = store.activities.list_from_tour(visit.organiser_id, since=visit.started)
    if not published:
        return Progress("publish")
    activity = published[0]
    shift = activity["shifts"][0]
    sign_up = store.sign_ups.get_for_shift(shift["shift_id"], visit.volunteer_id)
    has_come = bool(sign_up and (sign_up["open"] or valid_intervals(sign_up)))
    if sign_up and has_come and activity["status"] != "cancelled":
        return _follow_check_out(activity, sign_up, context)
    opens_at = shift["start"] - context.settings.check_in_opens_minutes * _MINUTE
    if activity["status"] != "published" or not opens_at <= now < shift["end"]:
        return Progress("stopped", activity)
    if sign_up and sign_up["status"] == "accepted":
        return Progress("check_in", activity, sign_up)
    return Progress("sign_up" if now < shift["start"] else "stopped", activity)


def recall_credit(progress: Progress, *, context: Context) -> Progress:
    """Return the stage "credited" for the latest credit, for a tour in which nobody can leave yet.

    If nobody has ever been credited, return the stage "roster".
    """
    activity = required(progress.activity)
    own_id = required(progress.sign_up)["volunteer_id"]  # her credits come from earlier tours
    for row in _list_arrivals(activity, context):
        for attendance in valid_intervals(row):
            if attendance.get("credited") and row["volunteer_id"] != own_id:
                return Progress("credited", activity, progress.sign_up, row, attendance)
    return Progress("roster", activity, progress.sign_up)


def _follow_check_out(activity: Activity, sign_up: SignUp, context: Context) -> Progress:
    """Return the stage once the volunteer has checked in. Her own check-out comes first."""
    others = [row for row in _list_arrivals(activity, context) if row["_id"] != sign_up["_id"]]
    for row in (sign_up, *others):
        for attendance in valid_intervals(row):
            is_new = attendance["check_out_at"] >= required(activity["published_at"])
            if is_new and interval_minutes(attendance):
                stage: Stage = "credited" if "credited" in attendance else "crediting"
                return Progress(stage, activity, sign_up, row, attendance)
    now = context.clock()
    leavers = (
        row
        for row in (*others, sign_up)
        if row["open"] and row["open"]["at"] < whole_minute(now) and now < row["end"]
    )
    return Progress("check_out", activity, sign_up, next(leavers, None))


def _list_arrivals(activity: Activity, context: Context) -> list[SignUp]:
    """Return the host's latest sign-ups with a check-in."""
    query = RosterQuery(
        organisation_ids=(activity["organisation_id"],), until=activity["ends_at"], presence="came"
    )
    rows, _ = context.store.rosters.page(query, "-start", None, _MAX_ARRIVALS)
    return rows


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
