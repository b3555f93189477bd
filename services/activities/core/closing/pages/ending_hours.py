"""Show each person's hours after an ending, with notes on how they were counted."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from flask import Response

from services.activities.context import Context
from services.activities.core.attendance.pages.correction import HREF as CORRECTION_URL
from services.activities.core.closing.domain import ending as rules
from services.activities.core.closing.domain.attendance import Outcome
from services.activities.core.closing.domain.hours import Adjustment
from services.activities.core.closing.operations.ending import (
    list_expected,
)
from services.activities.core.closing.pages.ending_layout import (
    build_url,
    get_chosen_shift_id,
    list_waiting,
    show_page,
)
from services.activities.core.closing.views import Hours, Line, load_hours
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.courses import get_course_terms
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.programme.operations import is_in_charge
from shared.office import listed_people
from shared.pages import Bilingual, Form, t
from shared.pages.words import minutes
from shared.web import current
from shared.web.problems import language

MAX_LINES = 100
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


def show_hours(activity: Activity, form: Form, context: Context) -> Response:
    now = context.clock()
    shifts = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
    if activity["status"] != "closed":
        shifts, _ = rules.select_shifts(activity, get_chosen_shift_id(), now)
    stored = list_expected([shift["shift_id"] for shift in shifts], context)
    # Nothing is being ended, so each sign-up is the same before and after.
    hours = load_hours(activity, [Outcome(row, row) for row in stored], None, context)
    caller = current()
    path = activity["organisation_path"]
    is_listed = any(row["volunteer_id"] == caller.volunteer_id for row in stored)
    is_course = get_course_terms(activity) is not None
    may_have_served = is_in_charge(caller, activity) and not is_listed and not is_course
    return show_page(
        "closing/ended.html",
        activity,
        form,
        title=t("服务时长", "Hours"),
        hours=hours,
        rows=build_rows(hours),
        arrivals=list_waiting(shifts, context),
        is_due=any(line.state == "due" for line in hours.counted),
        ended_at=max(shift["end"] for shift in shifts),
        has_several=len(shifts) > 1,
        undo_until=_find_undo_deadline(activity, shifts, now),
        undo_url=build_url(activity["_id"], "end/undo"),
        is_coordinator=caller.reaches("coordinator", path),
        correction_url=CORRECTION_URL,
        links=listed_people,
        is_course=is_course,
        unlisted_shift_id=shifts[-1]["shift_id"] if may_have_served else None,
    )


def _find_undo_deadline(
    activity: Activity, shifts: Sequence[Shift], now: datetime
) -> datetime | None:
    """Return until when the page offers the caller to undo the ending, or None if it does not."""
    ending = lifecycle.undoable_ending(activity, now)
    if not ending:
        return None
    if ending["closed"]:  # only an organiser may reopen the activity
        can_undo = current().reaches("organiser", activity["organisation_path"])
    else:
        can_undo = any(shift["shift_id"] in ending["planned_ends"] for shift in shifts)
    return ending["undo_until"] if can_undo else None


def build_rows(hours: Hours) -> list[Row]:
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
    if arrived and left and not minutes_between(arrived, left):
        notes.append(
            t(
                "在场不足1分钟。如时间有误，请修改。",
                "Under a minute. Change the times if they are wrong.",
            )
        )
    return notes


def _describe(adjustment: Adjustment) -> str:
    return str(_ADJUSTMENTS[adjustment.rule]).format(minutes(adjustment.minutes))


def minutes_between(first: datetime, last: datetime) -> int:
    return int(last.timestamp() // 60 - first.timestamp() // 60)
