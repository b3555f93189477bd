"""The header, actions and tabs that the staff pages of one activity share (record.html).

An activity has ended once its last shift is over, and is closed once staff have reviewed it.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from flask import Response

from services.activities.context import Context
from services.activities.core.programme.domain.courses import get_course_terms
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityBase,
    ShiftBase,
    ShiftView,
)
from services.activities.core.programme.operations import list_later_weeks
from services.activities.core.programme.views import (
    describe_held_dates,
    find_current_shift,
    shifts_with_counts,
)
from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.pages import Bilingual, show, t
from shared.pages.navigation import Link
from shared.pages.words import clock, day, when
from shared.web import current

# Each stage's label and the colour class of its badge.
STATUS_BADGES = {
    "draft": (Bilingual("草稿", "Draft"), "secondary"),
    "published": (Bilingual("已发布", "Published"), "info"),
    "running": (Bilingual("正在进行", "On now"), "success"),
    "ended": (Bilingual("待结项", "Ready to close"), "warning"),
    "closed": (Bilingual("已结项", "Closed"), "secondary"),
    "voided": (Bilingual("已作废", "Voided"), "danger"),
    "cancelled": (Bilingual("已取消", "Cancelled"), "danger"),
}
_CHECK_IN_OPEN = (Bilingual("签到已开放", "Check-in open"), "success")
# Each tab's suffix to the activity's URL and its label, in display order.
_TABS = {
    "overview": ("", Bilingual("概览", "Overview")),
    "people": ("?tab=people", Bilingual("报名名单", "People")),
    "questions": ("/questions", Bilingual("报名表", "Sign-up form")),
    "agreement": ("/agreement", Bilingual("服务协议", "Agreement")),
    "rota": ("/rota", Bilingual("排班", "Rota")),
    "lessons": ("/lessons", Bilingual("出勤簿", "Attendance sheet")),
    "contacts": ("/emergency-contacts", Bilingual("紧急联系人", "Emergency contacts")),
    "message": ("/message", Bilingual("消息", "Messages")),
    "summary": ("/summary", Bilingual("照片和总结", "Photos and summary")),
    "archive": ("/archive", Bilingual("活动档案", "Archive")),
}
_SHARING_LEADS_FOR = timedelta(minutes=15)  # after publishing, even if check-in is open


class Action(NamedTuple):
    """A link, or a button that posts to ``href``."""

    href: str
    label: str
    symbol: str = ""  # the name of an icon
    is_post: bool = False


class Confirmation(NamedTuple):
    """The arguments of ``ui.confirm_button``."""

    action: str
    label: str
    question: str
    yes: str


class ActivityHeader(NamedTuple):
    url: str
    title: str
    picture_id: str | None
    badge: tuple[Bilingual, str]
    subtitle: str
    primary: Action | None
    edit_url: str
    reported_id: str  # the activity's id, if the caller can write a bulletin about it
    more: list[Action]
    confirmations: list[Confirmation]
    cancellations: list[Action]
    tabs: list[Link]


@dataclass(frozen=True, slots=True)
class _Situation:
    activity: Activity
    shifts: list[ShiftView]
    stage: str  # a key of STATUS_BADGES
    current_shift_id: str | None
    later_weeks: int
    manages: bool  # False for a person in charge without a role
    now: datetime

    @property
    def url(self) -> str:
        return f"/organise/{self.activity['_id']}"

    @property
    def is_open(self) -> bool:
        return self.stage in ("published", "running")


def show_activity_tab(
    template: str, activity: Activity, tab: str, context: Context, /, **values: Any
) -> Response:
    """Render a template that extends programme/record.html. The caller has checked access."""
    title = activity["title"]
    return show(
        template,
        title=title if tab == "overview" else f"{_TABS[tab][1]} · {title}",
        back=("/organise", t("活动", "Activities")),
        header=_build_header(activity, tab, context),
        **values,
    )


def stage_of(activity: ActivityBase, now: datetime, *, is_voided: bool, is_running: bool) -> str:
    """Return the key of the activity's badge. The stored status lags behind its end time."""
    if is_voided:
        return "voided"
    if activity["status"] != "published":
        return activity["status"]
    if activity["ends_at"] and activity["ends_at"] <= now:
        return "ended"
    return "running" if is_running else "published"


def badge_of(stage: str, shifts: Iterable[ShiftBase], now: datetime) -> tuple[Bilingual, str]:
    """Return a stage's badge. An activity is running from the opening of its check-in."""
    is_on = any(row["cancelled"] is None and row["start"] <= now < row["end"] for row in shifts)
    return _CHECK_IN_OPEN if stage == "running" and not is_on else STATUS_BADGES[stage]


def _describe_period(start: datetime | None, end: datetime | None) -> str:
    if start is None or end is None:
        return t("还没有场次", "No shifts yet")
    if day(start) == day(end):
        return f"{when(start)}–{clock(end)}"
    return f"{when(start)} – {when(end)}"


def _build_header(activity: Activity, tab: str, context: Context) -> ActivityHeader:
    store = context.store
    now = context.clock()
    counters = {row["_id"]: row for row in store.places.list_for_activities([activity["_id"]])}
    early = timedelta(minutes=context.settings.check_in_opens_minutes)
    shift = find_current_shift(activity, now, early)
    state = _Situation(
        activity=activity,
        shifts=shifts_with_counts(activity, counters),
        stage=stage_of(
            activity, now, is_voided=bool(activity.get("voided")), is_running=shift is not None
        ),
        current_shift_id=shift["shift_id"] if shift else None,
        later_weeks=len(list_later_weeks(activity, store)),
        manages=current().reaches("organiser", activity["organisation_path"]),
        now=now,
    )
    primary = _primary_action(state)
    tabs = _tabs(state, tab)
    # Hide a main button that would lead to the tab that is already open.
    if primary and primary.href == state.url + _TABS[tab][0]:
        primary = None
    period = describe_held_dates(activity) or _describe_period(
        activity["starts_at"], activity["ends_at"]
    )
    return ActivityHeader(
        url=state.url,
        title=activity["title"],
        picture_id=activity.get("picture_id"),
        badge=badge_of(state.stage, activity["shifts"], now),
        subtitle=" · ".join(filter(None, (period, activity["address"]))),
        primary=primary,
        edit_url=_edit_url(state, tab),
        reported_id=activity["_id"] if state.manages and _has_taken_place(state) else "",
        more=[action for action in _more_actions(state) if action != primary],
        confirmations=_confirmations(state) if state.manages else [],
        cancellations=_cancellations(state),
        tabs=tabs,
    )


def _edit_url(state: _Situation, tab: str) -> str:
    """Return the form that edits the activity. A past one is corrected on its overview."""
    if not state.manages:
        return ""
    if state.is_open or state.stage == "draft":
        return f"{state.url}/edit"
    is_past = state.stage in ("ended", "closed") and state.shifts
    return f"{state.url}#correction" if is_past and tab != "overview" else ""


def _has_taken_place(state: _Situation) -> bool:
    """Return whether a shift is over, which for a duty's day must also have been staffed."""
    activity = state.activity
    if "duty_id" in activity and not activity.get("staffed_shift_ids"):
        return False
    is_partly_over = any(
        row["cancelled"] is None and row["end"] <= state.now for row in state.shifts
    )
    return state.stage in ("ended", "closed") or (state.is_open and is_partly_over)


def _primary_action(state: _Situation) -> Action | None:
    if state.stage == "running":
        published_at = state.activity["published_at"]
        is_new = published_at is not None and state.now - published_at < _SHARING_LEADS_FOR
        return _share(state) if is_new and _is_shareable(state) else _take_attendance(state)
    if state.stage == "published":
        message = Action(f"{state.url}/message", t("发消息", "Send message"), "chat-left-text")
        return _share(state) if _is_shareable(state) else _invitation(state) or message
    if not state.manages:
        return None
    if state.stage == "draft":
        return Action(f"{state.url}/publish", t("发布", "Publish"), "send", is_post=True)
    if state.stage == "ended":
        return Action(f"{state.url}/close", t("结束并结项", "End and close"), "check2-circle")
    return _copy(state)


def _take_attendance(state: _Situation) -> Action:
    href = f"/onsite/{state.current_shift_id}"
    return Action(href, t("现场签到", "Take attendance"), "qr-code-scan")


def _is_shareable(state: _Situation) -> bool:
    """Return whether a group's members could get a place. A shelter is not advertised."""
    return _is_recruiting(state) and state.activity["address"] != WITHHELD_ADDRESS


def _is_recruiting(state: _Situation) -> bool:
    closes_at = state.activity["closes_at"]
    if closes_at and closes_at <= state.now:
        return False
    coming = [row for row in state.shifts if row["cancelled"] is None and row["start"] > state.now]
    return any(role["free"] for shift in coming for role in shift["roles"])


def _share(state: _Situation) -> Action:
    href = f"/activities/{state.activity['_id']}/poster"
    return Action(href, t("分享到微信群", "Share with a group"), "share")


def _invitation(state: _Situation) -> Action | None:
    """Return the action that invites people to the first role with a free place."""
    urls = (
        f"/organise/shifts/{shift['shift_id']}/invite?role_id={role['role_id']}"
        for shift in state.shifts
        if shift["cancelled"] is None and shift["start"] > state.now
        for role in shift["roles"]
        if role["free"]
    )
    url = next(urls, None) if state.manages else None
    return Action(url, t("邀请志愿者", "Invite volunteers"), "person-plus") if url else None


def _copy(state: _Situation) -> Action:
    href = f"/organise/new?from={state.activity['_id']}"
    return Action(href, t("复制活动", "Copy activity"), "files")


def _more_actions(state: _Situation) -> list[Action]:
    activity = state.activity
    stage = state.stage
    manages = state.manages
    public_url = f"/activities/{activity['_id']}"
    void = (
        t("恢复活动", "Restore activity") if stage == "voided" else t("作废活动", "Void activity")
    )
    has_started = bool(activity["starts_at"] and activity["starts_at"] < state.now)
    attendance = _take_attendance(state)
    candidates = [
        (stage == "running" and _primary_action(state) != attendance, attendance),
        (
            # For an ended activity, an organiser has this link as her main button instead.
            has_started and (state.is_open or (stage == "ended" and not manages)),
            Action(f"{state.url}/close", t("结束活动", "End activity"), "check2-circle"),
        ),
        (
            state.is_open or stage == "ended",
            Action(public_url, t("查看公开页面", "View public page"), "box-arrow-up-right"),
        ),
        (state.is_open, _share(state)),
        (
            stage != "draft",
            Action(
                f"/office/rosters/export.xlsx?activity_id={activity['_id']}",
                t("导出花名册（Excel）", "Export roster (Excel)"),
                "download",
            ),
        ),
        (manages, _copy(state)),
        (
            manages and activity["starts_at"] is not None and activity["status"] != "cancelled",
            Action(f"{state.url}/repeat", t("每周重复", "Repeat weekly"), "arrow-repeat"),
        ),
        (
            manages and stage != "draft" and not state.is_open,
            Action(f"{state.url}/void", void, "slash-circle"),
        ),
    ]
    return [action for is_offered, action in candidates if is_offered]


def _confirmations(state: _Situation) -> list[Confirmation]:
    url = state.url
    candidates = [
        (
            bool(state.activity.get("picture_id")),
            Confirmation(
                f"{url}/picture/remove",
                t("删除封面图片", "Remove picture"),
                t(
                    "图片将从本活动删除，不能恢复。由本活动复制或每周重复生成的活动仍保留图片，须分别删除。",
                    "The picture cannot be restored. Copies of this activity and its other "
                    "dates keep theirs, so remove those separately.",
                ),
                t("确认删除图片", "Remove picture"),
            ),
        ),
        (
            state.stage == "draft",
            Confirmation(
                f"{url}/discard",
                t("删除草稿", "Delete draft"),
                t(
                    "删除后不能恢复。没有人报过名，也不会通知任何人。",
                    "This cannot be undone. No one has signed up, so no one will be notified.",
                ),
                t("确认删除草稿", "Delete draft"),
            ),
        ),
    ]
    return [confirmation for is_offered, confirmation in candidates if is_offered]


def _cancellations(state: _Situation) -> list[Action]:
    if not (state.manages and state.is_open):
        return []
    actions = [Action(f"{state.url}/cancel", t("取消活动", "Cancel the activity"))]
    if state.later_weeks:
        label = t("取消这一次和以后各次", "Cancel this and all later dates")
        actions.append(Action(f"{state.url}/series/cancel", label))
    return actions


def _tabs(state: _Situation, current_tab: str) -> list[Link]:
    activity = state.activity
    stage = state.stage
    has_people = stage != "draft"
    is_repeated = bool(state.later_weeks or activity.get("series") or len(state.shifts) > 1)
    is_shown = {
        "overview": True,
        "people": has_people,
        "questions": state.is_open or stage == "draft",
        "agreement": state.is_open or stage == "draft" or "agreements" in activity,
        "rota": has_people and is_repeated,
        "lessons": has_people and bool(get_course_terms(activity)),
        "contacts": has_people and "sign_up_form" in activity,
        "message": has_people and activity["status"] != "cancelled",
        "summary": state.is_open or stage == "ended",
        "archive": stage in ("closed", "voided"),
    }
    applied = sum(role["applied"] for shift in state.shifts for role in shift["roles"])
    return [
        Link(state.url + path, str(label), key == current_tab, applied if key == "people" else 0)
        for key, (path, label) in _TABS.items()
        if is_shown[key] or key == current_tab
    ]
