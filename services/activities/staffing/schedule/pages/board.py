"""The schedule by day, week and month.

``?shift=`` opens one shift in a side panel.

A ``Selection`` is the period and filters in the URL. A ``Scope`` has the caller's organisations by
path: ``tops`` are her highest ones, and ``roots`` those that the page shows, whose children are the
grid's rows.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, request

from services.activities.context import Context
from services.activities.core.rosters.pages.filters import BASE_PATH as ROSTER_PATH
from services.activities.staffing.schedule.domain import ScheduledShift
from services.activities.staffing.schedule.operations import read_day_names
from services.activities.staffing.schedule.pages import grid
from services.activities.staffing.schedule.pages.cards import Card, build_cards
from services.activities.staffing.schedule.pages.panel import build_panel, open_shift
from services.activities.staffing.schedule.pages.scope import Scope, load_scope
from services.activities.staffing.schedule.pages.selection import (
    PATHS,
    Selection,
    Span,
    read_selection,
)
from services.activities.staffing.schedule.pages.timeline import Timeline, build_timeline
from services.activities.staffing.schedule.views import MAX_SHIFTS, list_shifts, list_short_shifts
from shared.pages import Bilingual, Form, Pages, show, t
from shared.replicas.records import TeamReplica
from shared.security.auth import Identity
from shared.time.public_holidays import official_calendar
from shared.web import allow, current

_MAX_COMING = 6
_MAX_EMPTY_ROWS = 6


class _Names(NamedTuple):
    title: Bilingual
    previous: Bilingual
    current: Bilingual
    next: Bilingual


SPAN_NAMES = {
    "day": _Names(
        Bilingual("日排班", "Day schedule"),
        Bilingual("前一天", "Previous day"),
        Bilingual("今天", "Today"),
        Bilingual("后一天", "Next day"),
    ),
    "week": _Names(
        Bilingual("周排班", "Week schedule"),
        Bilingual("上一周", "Previous week"),
        Bilingual("本周", "This week"),
        Bilingual("下一周", "Next week"),
    ),
    "month": _Names(
        Bilingual("月排班", "Month schedule"),
        Bilingual("上个月", "Previous month"),
        Bilingual("本月", "This month"),
        Bilingual("下个月", "Next month"),
    ),
}


class Chips(NamedTuple):
    """The filters' current values and options."""

    form: Form
    kept: dict[str, str]  # query parameters that stay when a filter changes
    short_count: int
    organisations: list[tuple[str, str]]
    teams: list[tuple[str, str]]
    kinds: list[tuple[str, str]]


class Coming(NamedTuple):
    """Next week's first short shifts, their total and the link to all of them."""

    cards: list[Card]
    total: int
    href: str


@dataclass(frozen=True, slots=True)
class Board:
    chips: Chips
    days: list[grid.Day]
    weeks: list[list[grid.Day | None]]
    rows: list[grid.Row]
    timeline: Timeline | None  # only for a day, like the next two
    now_x: float | None  # the position of the present time on the timeline
    names: dict[str, list[str]]  # the volunteers' names, by shift id
    is_empty: bool
    is_filtered: bool
    earlier_days: int  # the past days that a phone folds away
    warning: str
    notes: list[str]
    roster_query: str


def pages(context: Context) -> Pages:
    routes = Pages("schedule", __name__)

    @routes.get(PATHS["day"])
    @allow("organiser")
    def show_day() -> Response:
        return _render("day", current(), context)

    @routes.get(PATHS["week"])
    @allow("organiser")
    def show_week() -> Response:
        return _render("week", current(), context)

    @routes.get(PATHS["month"])
    @allow("organiser")
    def show_month() -> Response:
        return _render("month", current(), context)

    return routes


def _render(span: Span, caller: Identity, context: Context) -> Response:
    """Render the page. A shift that cannot be opened leaves its refusal above the grid."""
    shift_id = request.args.get("shift", "")
    lookup = Form()  # only holds the opened shift, or the error
    is_open = bool(shift_id) and lookup.attempt(lambda: open_shift(shift_id, caller, context))
    day = lookup.result.shift.start.astimezone(context.zone).date() if is_open else context.today
    selection = read_selection(span, day)
    board = _build_board(selection, shift_id, caller, context)
    role_id = request.args.get("role", "")
    tab_queries = dict.fromkeys(PATHS.values(), selection.query()) | {
        ROSTER_PATH: board.roster_query
    }
    return show(
        "schedule/schedule.html",
        title=str(SPAN_NAMES[span].title),
        status=lookup.status,
        lookup=lookup,
        selection=selection,
        names=SPAN_NAMES[span],
        tab_queries=tab_queries,
        board=board,
        panel=build_panel(lookup.result, role_id, selection, caller, context) if is_open else None,
        coming=None if is_open else _find_coming(selection, caller, context),
    )


def _build_board(selection: Selection, shift_id: str, caller: Identity, context: Context) -> Board:
    store = context.store
    shift_filter = selection.shift_filter
    today = context.today
    since, until = selection.period(context.zone)
    shifts, is_complete = list_shifts(
        caller, since, until, selection.organisation_id, context=context
    )
    scope = load_scope(caller, selection.organisation_id, store)
    team_ids = {key for shift in shifts for key in shift.team_ids}
    teams = store.replicas.teams(
        team_ids | ({shift_filter.team_id} if shift_filter.team_id else set())
    )
    cards = build_cards(shift_filter.apply(shifts), selection, shift_id, context.zone)
    days = grid.build_days(cards, selection, today, context.store.calendar.days())
    rows = []
    notes = []
    is_filtered = any((shift_filter.team_id, shift_filter.kind, shift_filter.only_short))
    if selection.span != "month" and selection.filters.get("rows") == "team":
        rows = grid.build_team_rows(cards, selection, teams)
    elif selection.span != "month":
        # Organisations without shifts get empty rows in a week if they are few, or else a note.
        idle = (
            _find_idle_children(cards, scope) if cards and is_complete and not is_filtered else {}
        )
        if selection.span == "day" or len(idle) > _MAX_EMPTY_ROWS:
            listed = t("、", ", ").join(idle.values())
            notes = [t("未安排场次的单位：", "No shifts: ") + listed] if idle else []
            idle = {}
        rows = grid.build_organisation_rows(cards, selection, scope, list(idle), store)
    timeline = None
    names = {}
    if selection.span == "day":
        shown = [card.shift for card in cards]
        timeline = build_timeline(shown, selection.day, context.zone)
        names = read_day_names(shown, (since, until), scope.roots, caller, context=context)
    too_many = t(
        f"仅显示最早的{MAX_SHIFTS}个场次。请选择组织，或按周查看。",
        f"Only the first {MAX_SHIFTS:,} shifts are shown. Choose an organisation or a week.",
    )
    return Board(
        chips=_build_chips(
            shifts, selection, scope, context.store.replicas.team_choices(teams.values())
        ),
        days=days,
        weeks=grid.arrange_weeks(days),
        rows=rows,
        timeline=timeline,
        now_x=timeline.position(context.clock()) if timeline else None,
        names=names,
        is_empty=not cards,
        is_filtered=is_filtered,
        earlier_days=_count_earlier_days(days),
        warning="" if is_complete else too_many,
        notes=notes + _note_unknown_holidays(selection.first, selection.last),
        roster_query=_build_roster_query(selection, scope, teams, caller),
    )


def _count_earlier_days(days: Sequence[grid.Day]) -> int:
    """Count the days before today, if there are shifts both before it and from then on."""
    past = sum(day.is_past for day in days)
    has_both = all(any(day.cell.cards for day in part) for part in (days[:past], days[past:]))
    return past if has_both else 0


def _build_chips(
    shifts: Sequence[ScheduledShift],
    selection: Selection,
    scope: Scope,
    teams: Sequence[tuple[str, str]],
) -> Chips:
    shift_filter = selection.shift_filter
    kinds = {shift.kind for shift in shifts} | {shift_filter.kind or ""}
    return Chips(
        form=Form(selection.filters),
        kept={"date": selection.day.isoformat()}
        | ({"short": "1"} if shift_filter.only_short else {}),
        short_count=len(replace(shift_filter, only_short=True).apply(shifts)),
        organisations=scope.options(),
        teams=sorted(teams, key=lambda row: row[1]),
        kinds=[(kind, kind) for kind in sorted(kinds) if kind],
    )


def _find_idle_children(cards: Sequence[Card], scope: Scope) -> dict[str, str]:
    """Return the names of the towns or villages without shifts, by path."""
    busy = {scope.row_path(card.shift.organisation_path) for card in cards}
    return {row["path"]: row["name"] for row in scope.children() if row["path"] not in busy}


def _note_unknown_holidays(first: date, last: date) -> list[str]:
    return [
        t(
            f"尚无{year}年的放假安排，节假日未标出。",
            f"Public holidays are not marked for {year}: its schedule is not installed.",
        )
        for year in official_calendar().unscheduled_years(first, last)
    ]


def _build_roster_query(
    selection: Selection, scope: Scope, teams: Mapping[str, TeamReplica], caller: Identity
) -> str:
    """Return the roster's filters for the same period, organisation and team."""
    params = {"from": str(selection.first), "to": str(selection.last), "sort": "start"}
    if selection.organisation_id:
        params["organisation_id"] = selection.organisation_id
    # The roster requires a caller with a site-wide role ("/") to name an organisation.
    elif "/" in caller.paths("organiser") and scope.tops:
        params["organisation_id"] = scope.organisations[scope.tops[0]]["_id"]
    team = teams.get(selection.shift_filter.team_id or "")
    if team and caller.reaches("organiser", team["organisation_path"]):
        params["team_id"] = team["_id"]
    return urlencode(params)


def _find_coming(selection: Selection, caller: Identity, context: Context) -> Coming | None:
    """Return next week's short shifts while this week is shown without filters."""
    if selection.span != "week" or selection.filters or context.today not in selection.days:
        return None
    next_week = selection.moved(1)
    shifts = list_short_shifts(caller, *next_week.period(context.zone), context=context)
    cards = build_cards(shifts[:_MAX_COMING], next_week, "", context.zone)
    return Coming(cards, len(shifts), next_week.url(short="1")) if shifts else None
