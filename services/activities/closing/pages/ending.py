"""The page on which an organiser ends an activity, and afterwards sees each person's hours.

Ending checks out everybody who is still checked in. The page first previews the resulting hours
(the *plan*), and lets the organiser edit people's times. A *tick* is a check-in by roll call. An
organiser who ticked people late can choose to count them from the shift's start (``from_start``).

Two hidden fields make sure that what is stored is what she saw. ``previewed`` is a digest of her
edits, and ``fingerprint`` one of the attendance. If either is outdated, she gets a new preview.

A ``Line`` is one sign-up's hours. Its state is "due" until the ledger has "credited" them, and
``held`` is the reason why they cannot be credited yet. ``form.first`` holds a form's initial
values.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any

from flask import Response, request

from services.activities.attendance.operations.arrivals import ArrivalList, shortlist_arrivals
from services.activities.attendance.pages.correction import HREF as CORRECTION_URL
from services.activities.closing.domain import ending as rules
from services.activities.closing.domain.attendance import Outcome, has_edits, tick_delay
from services.activities.closing.domain.hours import Adjustment
from services.activities.closing.operations.archive import AddPhoto, add_photo
from services.activities.closing.operations.ending import (
    CheckedEnding,
    EndActivity,
    check_ending,
    end_activity,
    list_expected,
    undo_ending,
)
from services.activities.closing.pages.ending_form import digest_edits, read_request
from services.activities.closing.views.hours import Hours, Line, load_hours
from services.activities.context import Context
from services.activities.programme.domain import lifecycle
from services.activities.programme.domain.courses import get_course_terms
from services.activities.programme.domain.records import Activity, Shift, required
from services.activities.programme.operations.permissions import is_in_charge
from services.activities.programme.views import get_managed_activity
from services.activities.sign_ups.domain.intervals import first_check_in_time
from services.activities.sign_ups.domain.questions import REMARK_ID, answers_to
from shared.office import listed_people
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.notices import Undo
from shared.pages.words import minutes
from shared.refusal import Refusal
from shared.web import allow, current
from shared.web.problems import language

MAX_LINES = 100
_LATE_ROLL_CALL = timedelta(minutes=15)

_ADJUSTMENTS = {
    "outside": Bilingual(
        "有{0}在场次时间之外，不计入时长。", "{0} outside the shift does not count."
    ),
    "overlap": Bilingual(
        "有{0}与此人的另一次服务重叠，不重复计入。",
        "{0} overlaps other service and counts only once.",
    ),
    "short": Bilingual(
        "在场不足{0}，按计时规则不计时长。如时间有误，请修改。",
        "The hour rules require at least {0} of attendance. Change the times if they are wrong.",
    ),
    "rest": Bilingual("按计时规则扣除休息{0}。", "The hour rules deduct {0} for a break."),
    "rounded": Bilingual(
        "时长已按计时规则以{0}为单位取整。",
        "The time is rounded to steps of {0}, as the hour rules require.",
    ),
    "travel": Bilingual("已计入路途时间{0}。", "Includes {0} of travel."),
    "day_limit": Bilingual(
        "另有{0}超出每日上限，上级组织批准后计入。",
        "Another {0} is over the daily limit, and counts once the parent organisation approves it.",
    ),
}


@dataclass(frozen=True, slots=True)
class Row:
    """A line with its notes."""

    line: Line
    notes: list[str]
    is_own: bool


def pages(context: Context) -> Pages:
    """Build the pages. A person in charge without a role can end a shift, but not close."""
    routes = Pages("ending", __name__, url_prefix="/organise")

    @routes.get("/<string:activity_id>/close")
    @allow("volunteer")
    def show_ending(activity_id: str) -> Any:
        activity = get_managed_activity(activity_id, current(), store=context.store)
        return _render(activity, Form(), None, context)

    @routes.post("/<string:activity_id>/end")
    @allow("volunteer")
    def submit_ending(activity_id: str) -> Any:
        activity = get_managed_activity(activity_id, current(), store=context.store)
        form = Form()
        if not form.attempt(lambda: read_request(form, activity, _shift_id())):
            return _render(activity, form, None, context)
        message = form.result
        # If the organiser has edited times since the preview, show the new hours before ending.
        is_previewed = request.form.get("previewed") == digest_edits(request.form)
        if request.form.get("do") != "end" or not is_previewed:
            return _render(activity, form, message, context)
        if not form.attempt(lambda: end_activity(message, context=context)):
            activity = get_managed_activity(activity_id, current(), store=context.store)
            return _render(activity, form, message, context)
        return _confirm(activity_id, _save_photos(activity_id, context))

    @routes.post("/<string:activity_id>/end/undo")
    @allow("volunteer")
    def undo(activity_id: str) -> Response:
        activity = get_managed_activity(activity_id, current(), store=context.store)
        edited = _count_edited(activity, context)
        undo_ending(activity_id, current(), context=context)
        zh = "已撤销结束。考勤恢复到结束前的状态，结束时记入的时长已扣回。"
        en = "Ending undone. Attendance is restored and its hours are reversed."
        if edited:
            zh += f"结束时为{edited}人修改的时间没有保留，如仍需要请重新填写。"
            en += f" Times changed while ending were dropped (people: {edited}). Enter them again."
        return done(_url(activity_id, "close"), zh, en)

    @routes.post("/<string:activity_id>/check-out")
    @routes.post("/<string:activity_id>/correct/<string:attendance_id>")
    @allow("volunteer")
    def refuse_retired_form(activity_id: str, attendance_id: str = "") -> Response:
        """Tell a user who submits a form of an earlier release that nothing was saved."""
        get_managed_activity(activity_id, current(), store=context.store)
        zh = "刚才的操作未保存，因为页面已改版。请在本页重新操作。"
        en = "Nothing was saved, because this page has changed. Please do it again here."
        return done(_url(activity_id, "close"), zh, en, is_refusal=True)

    return routes


def _shift_id() -> str | None:
    return request.args.get("shift") or None


def _url(activity_id: str, path: str) -> str:
    shift_id = _shift_id()
    query = f"?shift={shift_id}" if shift_id and shift_id.isalnum() else ""
    return f"/organise/{activity_id}/{path}{query}"


def _count_edited(activity: Activity, context: Context) -> int:
    """Count the people whose changed times an undo would drop."""
    ending = lifecycle.undoable_ending(activity, context.clock())
    if ending is None:
        return 0
    shift_ids = [shift["shift_id"] for shift in activity["shifts"]]
    # A limit of 0 reads all the sign-ups.
    return sum(has_edits(row, ending) for row in context.store.endings.list_expected(shift_ids, 0))


def _save_photos(activity_id: str, context: Context) -> Refusal | None:
    """Add the chosen photos, and return the last error. A bad photo never prevents an ending."""
    error = None
    for upload in filter(None, request.files.getlist("photo")):
        try:
            add_photo(AddPhoto(activity_id, upload.read(), "", current()), context=context)
        except Refusal as refusal:
            error = refusal
    return error


def _confirm(activity_id: str, photo_error: Refusal | None) -> Response:
    zh = "已结束。"
    en = "Ended."
    if photo_error:
        zh += f"有照片未能添加：{photo_error.text('zh')}"
        en += f" A photo was not added: {photo_error.text('en')}"
    return done(_url(activity_id, "close"), zh, en, undo=Undo(_url(activity_id, "end/undo")))


def _render(
    activity: Activity, form: Form, message: EndActivity | None, context: Context
) -> Response:
    """Render the preview, or the hours if there is nothing left to end."""
    key = activity["_id"]
    if activity["status"] in ("draft", "cancelled") or not activity["shifts"]:
        return _redirect_without_hours(activity, form)
    totals = context.store.organiser_queries.attendance_totals(key, context.clock())
    # A large activity first shows only its totals, unless the URL has ``?all``. "stand" serves as
    # the test of size: it is the seconds for which the totals are cached, and 0 below 1,000 people.
    if totals["stand"] and not form.sent and "all" not in request.args:
        return _show("closing/large.html", activity, form, totals=totals)
    try:
        checked = _check_unedited(key, message, form, context)
    except rules.NotStarted:
        return _show("closing/not_started.html", activity, form)
    except (rules.AlreadyEnded, lifecycle.WrongStatus):
        return _show_hours(activity, form, context)
    values: Mapping[str, str] = request.form
    if not form.sent and _is_ticked_on_entry(checked):
        message = EndActivity(key, current(), _shift_id(), from_start=True)
        values = {"from_start": "on"}
        form.first["from_start"] = True
    # Apply the edits. If they are invalid, show the unedited plan, which is no preview of them.
    is_as_submitted = message is not None or not form.sent
    if message and (message.times or message.from_start):
        edited = replace(message, at=checked.scope.at)
        check = form if form.status == 200 else Form()  # keep the form's earlier error
        is_as_submitted = check.attempt(lambda: check_ending(edited, context=context))
        if is_as_submitted:
            checked = check.result
    previewed = digest_edits(values) if is_as_submitted else ""
    return _show_preview(checked, form, message, previewed, context)


def _is_ticked_on_entry(checked: CheckedEnding) -> bool:
    """Return whether the activity was entered after it began, and its people ticked right then.

    Such a tick records when the list was typed, so the preview starts from the stated start.

    For example, an activity from 9:00 is entered at 10:00. This is true if somebody was ticked from
    10:00 on, and nobody at 10:15 or later.
    """
    activity = checked.activity
    entered = checked.activity["published_at"]
    if not (entered and _is_started_at_once(activity)):
        return False
    entry_delay = entered - required(activity["starts_at"])
    is_late = entry_delay >= timedelta(minutes=1) and _count_late_ticks(checked, entry_delay) > 0
    return is_late and not _count_late_ticks(checked, entry_delay + _LATE_ROLL_CALL)


def _redirect_without_hours(activity: Activity, form: Form) -> Response:
    url = f"/organise/{activity['_id']}" + ("/summary" if activity["status"] == "closed" else "")
    if form.sent:
        raise lifecycle.WrongStatus(activity)
    return Response(status=303, headers={"Location": url})


def _check_unedited(
    activity_id: str, message: EndActivity | None, form: Form, context: Context
) -> CheckedEnding:
    """Plan at the submitted time, or now if that is invalid or attendance has changed since."""
    request_now = EndActivity(activity_id, current(), _shift_id())
    if message is None:
        return check_ending(request_now, context=context)
    try:
        checked = check_ending(replace(request_now, at=message.at), context=context)
    except rules.EndOutsideShift as error:
        form.wrong("at", error.text(language()))
        return check_ending(request_now, context=context)
    is_default = request.form.get("at") == request.form.get("at.was")  # the time was not edited
    is_outdated = message.fingerprint != checked.fingerprint
    return check_ending(request_now, context=context) if is_default and is_outdated else checked


def _show(template: str, activity: Activity, form: Form, **values: Any) -> Response:
    key = activity["_id"]
    shift_id = _shift_id()
    is_known = shift_id in {shift["shift_id"] for shift in activity["shifts"]}
    return show(
        template,
        title=values.pop("title", t("结束活动", "End activity")),
        status=form.status,
        back=(f"/onsite/{shift_id}" if is_known else f"/organise/{key}", activity["title"]),
        activity=activity,
        form=form,
        url=f"/organise/{key}",
        here_url=_url(key, "close"),
        **values,
    )


def _show_preview(
    checked: CheckedEnding,
    form: Form,
    message: EndActivity | None,
    previewed: str,
    context: Context,
) -> Response:
    """Render the plan. ``previewed`` identifies the submitted edits, if it includes them."""
    activity = checked.activity
    scope = checked.scope
    hours = load_hours(activity, checked.outcomes, scope.at, context)
    rows = _build_rows(hours)
    sign_ups = {row.before["_id"]: row.before for row in checked.outcomes}
    for row in rows:
        remarks = answers_to(REMARK_ID, sign_ups[row.line.sign_up_id])
        row.notes.extend(t("备注：", "Remark: ") + remark["answer"] for remark in remarks)
        for name in ("check_in_at", "check_out_at"):
            form.error_labels[f"times.{row.line.sign_up_id}.{name}"] = row.line.name
    form.first["guests"] = activity.get("results", {}).get("guests") or ""
    form.first["summary"] = activity.get("summary", "")
    came = [line for line in hours.lines if line.state in ("due", "credited")]
    # People came, but nobody would earn a minute. The times are then probably wrong, so even a tick
    # that is one minute late is pointed out.
    is_empty = bool(came) and not any(line.minutes for line in came)
    return _show(
        "closing/end.html",
        activity,
        form,
        title=t("结束本场", "End this shift") if scope.remaining else t("结束活动", "End activity"),
        scope=scope,
        early_minutes=_minutes_between(scope.at, scope.planned_end),
        fingerprint=checked.fingerprint,
        previewed=previewed,
        # She pressed End, but gets another preview because of her edits.
        is_recalculated=request.form.get("do") == "end" and form.status == 200,
        is_empty=is_empty,
        is_from_start=bool(message and message.from_start),
        late_ticks=_count_late_ticks(
            checked, timedelta(minutes=1) if is_empty else _LATE_ROLL_CALL
        ),
        doubtful_start=_find_doubtful_start(checked, message, is_empty=is_empty),
        is_organiser=current().reaches("organiser", activity["organisation_path"]),
        can_restart=_is_started_at_once(activity) and context.clock() < scope.planned_end,
        action=_url(activity["_id"], "end"),
        hours=hours,
        rows=rows,
        arrivals=_list_waiting(scope.shifts, context),
        is_course=get_course_terms(activity) is not None,
        undo_hours=rules.UNDO_HOURS,
    )


def _list_waiting(shifts: Sequence[Shift], context: Context) -> ArrivalList:
    """Return the people who joined these shifts at the door and still wait for a decision."""
    return shortlist_arrivals([shift["shift_id"] for shift in shifts], context, only_waiting=True)


def _is_started_at_once(activity: Activity) -> bool:
    """Return whether the activity had already begun when it was published, outside a series."""
    entered = activity["published_at"]
    start = activity["starts_at"]
    return bool(entered and start and start <= entered and not activity.get("series"))


def _find_doubtful_start(
    checked: CheckedEnding, message: EndActivity | None, *, is_empty: bool
) -> datetime | None:
    """Return the shift's start if the work seems to have begun before it.

    The signs are a typed arrival before the start, or an ending within 15 minutes of the start if
    nobody earns anything or the activity was entered after it began.
    """
    for outcome in checked.outcomes:
        times = message.times.get(outcome.before["_id"]) if message else None
        if times and times.check_in_at and times.check_in_at < outcome.before["start"]:
            return outcome.before["start"]
    start = min(shift["start"] for shift in checked.scope.shifts)
    is_brief = checked.scope.at - start < _LATE_ROLL_CALL
    return start if is_brief and (is_empty or _is_started_at_once(checked.activity)) else None


def _count_late_ticks(checked: CheckedEnding, delay: timedelta) -> int:
    """Count the people whom an organiser first checked in at least ``delay`` after the start."""
    rows = [outcome.after for outcome in checked.outcomes]
    return sum(
        tick_delay(row, interval, checked.ending["by"]) >= delay
        for row in rows
        for interval in row["intervals"]
        if interval["check_in_at"] == first_check_in_time(row, row["intervals"])
    )


def _minutes_between(first: datetime, last: datetime) -> int:
    return int(last.timestamp() // 60 - first.timestamp() // 60)


def _show_hours(activity: Activity, form: Form, context: Context) -> Response:
    now = context.clock()
    shifts = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
    if activity["status"] != "closed":
        shifts, _ = rules.select_shifts(activity, _shift_id(), now)
    stored = list_expected([shift["shift_id"] for shift in shifts], context)
    # Nothing is being ended, so each sign-up is the same before and after.
    hours = load_hours(activity, [Outcome(row, row) for row in stored], None, context)
    ending = lifecycle.undoable_ending(activity, now)
    caller = current()
    path = activity["organisation_path"]
    undo_until = None
    if ending:
        ended_these_shifts = any(shift["shift_id"] in ending["planned_ends"] for shift in shifts)
        # If the ending also closed the activity, only an organiser may undo it.
        can_undo = caller.reaches("organiser", path) if ending["closed"] else ended_these_shifts
        if can_undo:
            undo_until = ending["undo_until"]
    is_listed = any(row["volunteer_id"] == caller.volunteer_id for row in stored)
    is_course = get_course_terms(activity) is not None
    may_have_served = is_in_charge(caller, activity) and not is_listed and not is_course
    return _show(
        "closing/ended.html",
        activity,
        form,
        title=t("服务时长", "Hours"),
        hours=hours,
        rows=_build_rows(hours),
        arrivals=_list_waiting(shifts, context),
        is_due=any(line.state == "due" for line in hours.counted),
        ended_at=max(shift["end"] for shift in shifts),
        has_several=len(shifts) > 1,
        undo_until=undo_until,
        undo_url=_url(activity["_id"], "end/undo"),
        is_coordinator=caller.reaches("coordinator", path),
        correction_url=CORRECTION_URL,
        links=listed_people,
        is_course=is_course,
        unlisted_shift_id=shifts[-1]["shift_id"] if may_have_served else None,
    )


def _build_rows(hours: Hours) -> list[Row]:
    """Return the first rows: those that need attention, then those who came, then the absent."""
    lines = sorted(
        hours.lines,
        key=lambda line: (
            not (line.held or line.is_forgotten or line.is_unanswered),
            line.state == "absent",
        ),
    )
    own_id = current().volunteer_id
    return [Row(line, _notes(line), line.volunteer_id == own_id) for line in lines[:MAX_LINES]]


def _notes(line: Line) -> list[str]:
    notes = [str(listed_people.HOLD_LABELS[line.held])] if line.held else []
    notes += [_describe(adjustment) for adjustment in line.adjustments]
    notes += [explanation[language()] for explanation in line.explanations]
    if line.state == "no_hours":
        notes.append(t("这个岗位不计服务时长。", "This role earns no service hours."))
    if line.is_forgotten:
        notes.append(
            t("忘记签退，请核对离开时间。", "Missed the check-out. Check the leaving time.")
        )
    arrived = line.check_in_at
    left = line.check_out_at
    if arrived and left and not _minutes_between(arrived, left):
        notes.append(
            t(
                "在场不足1分钟。如时间有误，请修改。",
                "Under a minute. Change the times if they are wrong.",
            )
        )
    return notes


def _describe(adjustment: Adjustment) -> str:
    return str(_ADJUSTMENTS[adjustment.rule]).format(minutes(adjustment.minutes))
