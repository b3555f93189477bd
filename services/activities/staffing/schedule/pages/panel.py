"""The side panel of one shift: its people, and those who could be assigned or invited.

Its forms post to other routes, which return to the schedule by ``?then=``.
"""

from collections import Counter
from dataclasses import dataclass
from typing import NamedTuple
from urllib.parse import urlencode

from services.activities.context import Context
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, RoleView, ShiftView
from services.activities.core.programme.domain.staffing import count_missing
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.programme.views import shifts_with_counts
from services.activities.core.sign_ups.pages.organiser_labels import MARKS
from services.activities.staffing.invitations.operations import (
    MAX_SUGGESTIONS,
    Vacancy,
    check_open,
    list_sent_invitations,
    rank_free_people,
)
from services.activities.staffing.invitations.pages import REASONS, REPLIES
from services.activities.staffing.schedule.domain import ScheduledShift, schedule_shift
from services.activities.staffing.schedule.operations import ShiftPeople, read_shift_people
from services.activities.staffing.schedule.pages.cards import get_tone
from services.activities.staffing.schedule.pages.selection import Selection
from shared.pages import Bilingual, t
from shared.pages.navigation import Link
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.web.problems import language

_MIN_SUGGESTIONS = 5
_INVITATIONS_PER_PLACE = 2
_CANDIDATES = 200  # ranked for the panel; the invitation page ranks more
_STATES = {
    "draft": Bilingual("草稿", "Draft"),
    "cancelled": Bilingual("已取消", "Cancelled"),
    "not_open": Bilingual("未开放报名", "Sign-up not open yet"),
    "staffed": Bilingual("人手充足", "Enough people"),
    "running": Bilingual("进行中", "On now"),
    "over": Bilingual("已结束", "Ended"),
}


class OpenedShift(NamedTuple):
    activity: Activity
    view: ShiftView
    shift: ScheduledShift


class Candidate(NamedTuple):
    volunteer_id: str
    name: str
    reason: str


class Invited(NamedTuple):
    name: str
    reply: str


class Invitees(NamedTuple):
    """The people to assign or invite for one role. ``obstacle`` is why none can be invited.

    ``enough`` says why inviting them all is not offered.
    """

    roles: list[Link]
    candidates: list[Candidate]
    obstacle: str
    enough: str
    action: str
    assign_action: str
    role_id: str


@dataclass(frozen=True, slots=True)
class Panel:
    shift: ScheduledShift
    status: str
    tone: str
    in_charge: str
    has_roles: bool
    people: ShiftPeople
    invited: list[Invited]
    invitees: Invitees | None
    decide_action: str  # empty once nobody can be accepted
    message_href: str  # empty if nobody would receive it
    close_href: str
    marks = MARKS


def open_shift(shift_id: str, caller: Identity, context: Context) -> OpenedShift:
    """Load a shift that the caller manages. Raises NoSuchShift, OutOfScope."""
    activity = get_managed_activity_by_shift(shift_id, caller, context.store)
    counters = {
        row["_id"]: row for row in context.store.places.list_for_activities([activity["_id"]])
    }
    [view] = [row for row in shifts_with_counts(activity, counters) if row["shift_id"] == shift_id]
    return OpenedShift(activity, view, schedule_shift(activity, view, context.clock()))


def build_panel(
    opened: OpenedShift, role_id: str, selection: Selection, caller: Identity, context: Context
) -> Panel:
    activity, view, shift = opened
    people = read_shift_people(shift.shift_id, caller, context=context)
    then = selection.url(shift=shift.shift_id)
    base = f"/organise/{shift.activity_id}"
    is_upcoming = shift.state in ("short", "staffed", "not_open")
    missing = shift.staffing.missing
    message_href = f"{base}/message?{urlencode({'shift_id': shift.shift_id, 'then': then})}"
    sent = list_sent_invitations(shift.shift_id, caller, context) if is_upcoming else []
    pending = Counter(row["role_id"] for row in sent if row["status"] == "pending")
    return Panel(
        shift=shift,
        status=str(_STATES.get(shift.state) or t(f"缺{missing}人", f"{missing} more needed")),
        tone=get_tone(shift),
        in_charge=context.store.people.contacts_by_activity([activity])[activity["_id"]]["name"],
        has_roles=len(view["roles"]) > 1,
        people=people,
        invited=[Invited(row["name"], str(REPLIES[row["status"]])) for row in sent],
        invitees=_find_invitees(opened, role_id, pending, selection, caller, context)
        if is_upcoming
        else None,
        decide_action=f"{base}/decide?{urlencode({'then': then})}" if is_upcoming else "",
        message_href=message_href if any(people) else "",
        close_href=selection.url(),
    )


def _explain_enough(missing: int, pending: int) -> str:
    """Return why no more invitations are needed, or an empty text if some are."""
    if not missing:
        return t("人手充足，仍有空余名额。", "There are enough people, and places to spare.")
    if pending < _INVITATIONS_PER_PLACE * missing:
        return ""
    return t(
        f"本岗位还差{missing}人，已有{pending}人收到邀请、尚未答复，暂时不必再邀请。",
        f"Enough people are invited: {pending} have yet to reply, and the role needs {missing}.",
    )


def _find_invitees(
    opened: OpenedShift,
    role_id: str,
    pending: Counter[str],
    selection: Selection,
    caller: Identity,
    context: Context,
) -> Invitees | None:
    """Suggest two people for each one missing from the chosen role.

    The default is the role that lacks the most people. Return None if no role has a free place.
    """
    activity, view, shift = opened
    roles = [role for role in view["roles"] if role["free"]]
    if not roles:
        return None
    role = max(roles, key=lambda row: (row["role_id"] == role_id, count_missing(row)))
    limit = min(
        MAX_SUGGESTIONS, max(_MIN_SUGGESTIONS, _INVITATIONS_PER_PLACE * count_missing(role))
    )
    vacancy = Vacancy(caller, activity, find_shift(activity, shift.shift_id), role, role["free"])
    candidates = [
        Candidate(row["volunteer_id"], row["name"], str(REASONS[row["reasons"][0]]))
        for row in rank_free_people(vacancy, context, limit=limit, max_ranked=_CANDIDATES)
    ]
    obstacle = ""
    try:
        check_open(vacancy, context)  # outside the sign-up window, people can still be assigned
    except Refusal as refusal:
        obstacle = refusal.text(language())

    def url(row: RoleView) -> str:
        return selection.url(shift=shift.shift_id, role=row["role_id"] if roles[1:] else "")

    then = urlencode({"then": url(role)})
    return Invitees(
        roles=[
            Link(f"{url(row)}#shift", row["name"], row is role, count_missing(row)) for row in roles
        ],
        candidates=candidates,
        obstacle=obstacle,
        enough=_explain_enough(count_missing(role), pending[role["role_id"]]),
        action=f"/organise/shifts/{shift.shift_id}/invite?role_id={role['role_id']}&{then}",
        assign_action=f"/office/schedule/shifts/{shift.shift_id}/assign?{then}",
        role_id=role["role_id"],
    )
