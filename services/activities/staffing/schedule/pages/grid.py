"""Arrange a period's shifts by day, and in rows by organisation or team.

The *roots* are the organisations on display, such as a county, and their *children* are those
directly below, such as its towns.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from services.activities.staffing.schedule.pages.cards import Card
from services.activities.staffing.schedule.pages.scope import Scope, parent_path
from services.activities.staffing.schedule.pages.selection import Selection
from services.activities.store import Store
from shared.pages import t
from shared.pages.words import on_day, weekday_name
from shared.replicas.records import TeamReplica
from shared.time.working_days import WorkingDays

# The most cards shown for a day in one row, and for a day overall, by view. None is no limit.
_PER_CELL = {"day": None, "week": 4, "month": 3}
_PER_DAY = {"day": None, "week": 12, "month": 3}


class Cell(NamedTuple):
    """Some shifts of one day. ``href`` leads to all of them, including the ``hidden`` ones."""

    cards: list[Card]
    hidden: int
    hidden_short: int
    href: str


class Day(NamedTuple):
    day: date
    label: str
    weekday: str
    mark: str  # names a public holiday or a make-up working day
    is_holiday: bool
    is_today: bool
    is_past: bool
    cell: Cell


class Row(NamedTuple):
    name: str
    note: str
    href: str  # narrows the schedule to this row
    cells: list[Cell]


def build_days(
    cards: Sequence[Card], selection: Selection, today: date, calendar: WorkingDays
) -> list[Day]:
    by_day = _group_by_day(cards)
    days = []
    for day in selection.days:
        is_exception = day in calendar.free or day in calendar.worked or day in calendar.overrides
        is_holiday = is_exception and not calendar.is_working_day(day)
        mark = t("休", "Holiday") if is_holiday else t("班", "Workday") * is_exception
        href = selection.url("day", date=day.isoformat())
        cell = _build_cell(by_day[day], _PER_DAY[selection.span], href)
        days.append(
            Day(
                day,
                on_day(day),
                weekday_name(day),
                mark,
                is_holiday,
                day == today,
                day < today,
                cell,
            )
        )
    return days


def arrange_weeks(days: Sequence[Day]) -> list[list[Day | None]]:
    """Return the days in rows from Monday to Sunday."""
    slots: list[Day | None] = [*[None] * days[0].day.weekday(), *days]
    slots += [None] * (-len(slots) % 7)
    return [slots[index : index + 7] for index in range(0, len(slots), 7)]


def build_organisation_rows(
    cards: Sequence[Card], selection: Selection, scope: Scope, idle: Sequence[str], store: Store
) -> list[Row]:
    """Return a row for each root and child that has shifts, and for the paths in ``idle``.

    A shift that the user leads elsewhere stands in its own organisation's row.
    """
    by_path: dict[str, list[Card]] = defaultdict(list, {path: [] for path in idle})
    for card in cards:
        by_path[scope.row_path(card.shift.organisation_path)].append(card)
    ids = {path: path.rstrip("/").rpartition("/")[2] for path in sorted(by_path)}
    others = store.replicas.organisations(
        key for path, key in ids.items() if path not in scope.organisations
    )
    parents = set(map(parent_path, scope.organisations))
    rows = []
    for path, key in ids.items():
        organisation = scope.organisations.get(path) or others.get(key, {})
        is_child = path in scope.organisations and path not in scope.roots
        narrower = {"organisation_id": key} if is_child else {}
        rows.append(
            Row(
                organisation.get("name", "–"),
                t("本级", "own") if path in scope.roots and path in parents else "",
                selection.url(None, **narrower) if is_child and path in parents else "",
                _build_cells(by_path[path], selection, narrower),
            )
        )
    return rows


def build_team_rows(
    cards: Sequence[Card], selection: Selection, teams: Mapping[str, TeamReplica]
) -> list[Row]:
    """Return a row for each team with shifts reserved for it, and one for the other shifts."""
    by_team: dict[str, list[Card]] = defaultdict(list)
    for card in cards:
        for key in card.shift.team_ids or [""]:
            by_team[key].append(card)
    open_to_all = by_team.pop("", [])
    chosen = selection.shift_filter.team_id
    rows = [
        Row(
            teams.get(key, {}).get("name", "–"),
            "",
            "",
            _build_cells(group, selection, {"team_id": key}),
        )
        for key, group in by_team.items()
        if chosen in (None, key)
    ]
    rows.sort(key=lambda row: row.name)
    if open_to_all:
        rows.append(
            Row(t("不限服务队", "Open to all"), "", "", _build_cells(open_to_all, selection, {}))
        )
    return rows


def _group_by_day(cards: Sequence[Card]) -> dict[date, list[Card]]:
    by_day: dict[date, list[Card]] = defaultdict(list)
    for card in cards:
        by_day[card.day].append(card)
    return by_day


def _build_cells(
    cards: Sequence[Card], selection: Selection, narrower: dict[str, str]
) -> list[Cell]:
    by_day = _group_by_day(cards)
    limit = _PER_CELL[selection.span]
    return [
        _build_cell(by_day[day], limit, selection.url("day", date=day.isoformat(), **narrower))
        for day in selection.days
    ]


def _build_cell(cards: list[Card], limit: int | None, href: str) -> Cell:
    """Keep at most ``limit`` cards in time order, preferring the selected and the short ones."""
    if limit is None or len(cards) <= limit:
        return Cell(cards, 0, 0, href)
    ranked = sorted(
        cards,
        key=lambda card: (not card.is_selected, not card.shift.is_short, not card.shift.is_held),
    )
    shown = sorted(ranked[:limit], key=lambda card: card.shift.start)
    hidden = ranked[limit:]
    return Cell(shown, len(hidden), sum(card.shift.is_short for card in hidden), href)
