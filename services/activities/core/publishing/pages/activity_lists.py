"""The lists of upcoming, unclosed and past activities. A person in charge needs no role.

A ``Stage`` selects activities in the database, and "finished" covers "closed" and "cancelled". The
``stage`` in ``_build_row`` is a badge's key instead, with "published" for "coming" and "ended" for
"to_close". An activity's ``numbers`` are its totals over the shifts that are not cancelled.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, request

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.pages import Action, badge_of, stage_of
from services.activities.core.programme.views import describe_held_dates
from services.activities.core.publishing.pages.past_filters import read_past_filters
from services.activities.core.publishing.views import CountedActivity, add_counts
from services.activities.core.sign_ups.store.organiser_queries import Stage, StageQuery
from shared.language.english import agree
from shared.pages import Bilingual, Form, Pages, show, t
from shared.pages.example_texts import stored_phrases
from shared.pages.navigation import Link
from shared.pages.words import clock, day
from shared.security.auth import RoleMissing
from shared.storage.mongo import Document
from shared.web import allow, current

PAGE_SIZE = 30
_MAX_DRAFTS = 5
_MAX_FILTER_LENGTH = 50
_STAGE_LABELS: dict[Stage, Bilingual] = {
    "running": Bilingual("正在进行", "On now"),
    "draft": Bilingual("草稿", "Drafts"),
    "coming": Bilingual("即将开始", "Coming up"),
    "closed": Bilingual("已结项", "Closed"),
    "cancelled": Bilingual("已取消或作废", "Cancelled or voided"),
}


class _Tab(NamedTuple):
    """A list. Its first page starts with a few activities of each stage in ``leading``."""

    href: str
    label: Bilingual
    empty_text: Bilingual
    stage: Stage
    choices: tuple[Stage, ...] = ()  # the options of the status filter
    leading: tuple[tuple[Stage, int], ...] = ()  # (stage, most rows)


_UPCOMING = _Tab(
    "/organise",
    Bilingual("即将开展的活动", "Upcoming activities"),
    Bilingual(
        "没有即将开展的活动。发布后，志愿者就可以报名。",
        "Nothing is planned. Publish an activity so that volunteers can sign up.",
    ),
    "coming",
    ("running", "draft", "coming"),
    (("running", PAGE_SIZE), ("draft", _MAX_DRAFTS)),
)
_TO_CLOSE = _Tab(
    "/organise/to-close",
    Bilingual("待结项的活动", "Activities to close"),
    Bilingual(
        "没有待结项的活动。活动结束后，在这里核对考勤、填写总结。",
        "Nothing to close. When an activity ends, review its attendance and summary here.",
    ),
    "to_close",
)
_PAST = _Tab(
    "/organise/past",
    Bilingual("往期活动", "Past activities"),
    Bilingual(
        "还没有结项的活动。活动结项后，在这里能看到档案。",
        "No activities have been closed yet. Their archives will appear here.",
    ),
    "finished",
    ("closed", "cancelled"),
)


class Row(NamedTuple):
    activity: CountedActivity
    href: str
    days: str
    hours: str
    badges: list[tuple[object, str]]  # (label, colour class)
    actions: list[Action]


class _Listing(NamedTuple):
    rows: list[Activity]
    has_next_page: bool
    shortened: list[Stage]  # leading stages that have more activities


def pages(context: Context) -> Pages:
    routes = Pages("activity_lists", __name__, url_prefix="/organise")

    @routes.get("")
    @allow("volunteer")
    def show_upcoming() -> Response:
        return _render(_UPCOMING, context)

    @routes.get("/to-close")
    @allow("volunteer")
    def show_unclosed() -> Response:
        return _render(_TO_CLOSE, context)

    @routes.get("/past")
    @allow("volunteer")
    def show_past() -> Response:
        return _render(_PAST, context)

    return routes


def _render(tab: _Tab, context: Context) -> Response:
    """Render the activities of the caller's organisations, or with ``all=0`` only her own."""
    caller = current()
    queries = context.store.organiser_queries
    args = request.args
    # Refuse a session that may not see other people's data, such as one without a password.
    caller.require_powers()
    now = context.clock()
    paths = caller.paths("organiser")
    # A database filter for the activities that the caller is in charge of or created.
    owner = queries.owner_filter(caller.holder_id, None)
    if not paths and tab is not _PAST and not queries.has_any(owner):
        # The caller is neither an organiser nor in charge of any activity.
        raise RoleMissing(role="organiser")

    page = _read_page_number()
    chosen = next((stage for stage in tab.choices if stage == args.get("status")), None)
    # An activity is listed as running from the moment that its check-in opens.
    starts_by = now + timedelta(minutes=context.settings.check_in_opens_minutes)
    text = args.get("q", "").strip()[:_MAX_FILTER_LENGTH]
    kind = args.get("kind", "").strip()[:_MAX_FILTER_LENGTH]
    query = StageQuery(chosen or tab.stage, now, starts_by, text, kind, tuple(stored_phrases(text)))
    past = None if tab is _UPCOMING else read_past_filters(query, context)
    narrowing = past.chosen if past else {}
    if past:
        query = past.query
    leading = () if chosen or page else tab.leading
    shows_all = bool(paths) and args.get("all") != "0"
    if shows_all:
        # Also list the activities of other organisations that she is in charge of.
        elsewhere = caller.holder_id and queries.leads_elsewhere(caller.holder_id, paths)
        owner = queries.office_filter(paths, caller.holder_id if elsewhere else None)
    listing = _load(owner, query, leading, page, context)
    counted = add_counts(listing.rows, context.store, now).values()
    unclosed = query._replace(stage="to_close")
    # Without this count, a search of the past would miss what has ended but is not closed.
    counts_unclosed = bool(leading) or tab is _PAST
    form = past.dates if past else Form()
    filters = {"all": str(int(shows_all)), "q": text, "kind": kind, **narrowing}
    form.first |= {**filters, "status": chosen or ""}
    unclosed_query = urlencode({name: value for name, value in filters.items() if value})
    return show(
        "publishing/activities.html",
        title=str(tab.label),
        tab=tab,
        tabs=[
            Link(item.href, str(item.label), item is tab) for item in (_UPCOMING, _TO_CLOSE, _PAST)
        ],
        rows=[_build_row(activity, now, starts_by) for activity in counted],
        attended=_count_attended(counted, context),
        status=form.status,
        form=form,
        past=past,
        scope=str(int(shows_all)),
        is_organiser=bool(paths),
        is_filtered=bool(text or kind or chosen or page or narrowing),
        stages=[(stage, _STAGE_LABELS[stage]) for stage in tab.choices],
        kinds=_list_kind_options(paths, kind, context),
        shortened=[(stage, _STAGE_LABELS[stage]) for stage in listing.shortened],
        to_close=queries.count_in_stage(owner, unclosed) if counts_unclosed else 0,
        to_close_url=f"{_TO_CLOSE.href}?{unclosed_query}",
        page=page,
        has_next_page=listing.has_next_page,
    )


def _read_page_number() -> int:
    """Return the requested page, counted from 0. Anything but one to four digits means page 0."""
    number = request.args.get("page", "0")
    return int(number) if number.isdecimal() and len(number) < 5 else 0


def _count_attended(activities: Iterable[CountedActivity], context: Context) -> dict[str, int]:
    """Count the attendance of each activity that has shifts but no places to fill."""
    ids = [
        activity["activity_id"]
        for activity in activities
        if activity["numbers"]["shifts"] and not activity["numbers"]["staffing"].places
    ]
    return context.store.organiser_queries.count_attended(ids) if ids else {}


def _list_kind_options(paths: list[str], chosen: str, context: Context) -> list[tuple[str, str]]:
    """Return (value, label) for the kinds that these organisations use, and for the chosen kind."""
    used = context.store.organiser_queries.kinds(paths) if paths else []
    return [(name, name) for name in dict.fromkeys([*used, chosen]) if name]


def _load(
    owner: Document,
    query: StageQuery,
    leading: tuple[tuple[Stage, int], ...],
    page: int,
    context: Context,
) -> _Listing:
    find = context.store.organiser_queries.list_in_stage
    rows: list[Activity] = []
    shortened = []
    for stage, limit in leading:
        first = find(owner, query._replace(stage=stage), limit + 1)
        rows += first[:limit]
        if len(first) > limit:
            shortened.append(stage)
    rest = find(owner, query, PAGE_SIZE + 1, skip=page * PAGE_SIZE)
    return _Listing([*rows, *rest[:PAGE_SIZE]], len(rest) > PAGE_SIZE, shortened)


def _build_row(activity: CountedActivity, now: datetime, starts_by: datetime) -> Row:
    url = f"/organise/{activity['activity_id']}"
    numbers = activity["numbers"]
    open_shifts = [
        shift
        for shift in activity["shifts"]
        if shift["cancelled"] is None and shift["start"] <= starts_by and shift["end"] > now
    ]
    stage = stage_of(activity, now, is_voided=activity["voided"], is_running=bool(open_shifts))
    badges: list[tuple[object, str]] = [badge_of(stage, activity["shifts"], now)]
    if stage in ("published", "running"):
        if missing := numbers["missing"]:
            unit = "人次" if numbers["shifts"] > 1 else "人"
            badges.append((t(f"缺{missing}{unit}", f"{missing} more needed"), "warning"))
        if waiting := numbers["waiting"]:
            badges.append((t(f"候补 {waiting} 人", f"{waiting} waiting"), "secondary"))
    if activity["needs_somebody"]:
        badges.append((t("需要负责人", "No person in charge"), "warning"))
    actions = _pending_tasks(activity) if stage in ("published", "running", "ended") else []
    if stage == "running":
        label = t("现场签到", "Take attendance")
        actions += [
            Action(
                f"/onsite/{shift['shift_id']}",
                f"{label} {clock(shift['start'])}" if len(open_shifts) > 1 else label,
            )
            for shift in open_shifts
        ]
    elif stage == "draft":
        actions.append(Action(f"{url}/edit", t("继续填写", "Continue editing")))
    elif stage == "ended":
        actions.append(Action(f"{url}/close", t("去结项", "Close activity")))
    days, hours = _describe_time(activity)
    return Row(
        activity=activity,
        href=f"{url}/archive" if stage == "closed" and not activity["shifts"] else url,
        days=days,
        hours=hours,
        badges=badges,
        actions=actions,
    )


def _describe_time(activity: CountedActivity) -> tuple[str, str]:
    """Return the first day, and its hours or else the last day."""
    start = activity["starts_at"]
    end = activity["ends_at"]
    shifts = len(activity["shifts"])
    if start is None or end is None:
        return t("还没有场次", "No shifts yet"), ""
    if dates := describe_held_dates(activity):
        return dates, ""
    hours = f"{clock(start)}–{clock(end)}" if day(start) == day(end) else t("至 ", "to ") + day(end)
    return day(start), hours + (t(f" · 共{shifts}场", f" · {shifts} shifts") if shifts > 1 else "")


def _pending_tasks(activity: CountedActivity) -> list[Action]:
    url = f"/organise/{activity['activity_id']}"
    numbers = activity["numbers"]
    # Each is (count, URL suffix, Chinese, English). ``agree`` keeps "[s]" only for a plural.
    tasks = (
        (
            numbers["applied"],
            "?status=applied#people",
            "%d 份报名待审核",
            "%d application[s] to review",
        ),
        (numbers["still_in"], "/close#people", "%d 人未签退", "%d not checked out"),
        (
            numbers["forgotten"],
            "/close#people",
            "%d 人忘记签退，请核对",
            "Review %d missed check-out[s]",
        ),
    )
    return [
        Action(url + path, t(zh, agree(en, count)) % count)
        for count, path, zh, en in tasks
        if count
    ]
