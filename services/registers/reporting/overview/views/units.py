"""Find the units that recorded any work."""

from collections.abc import Collection
from functools import cache

from services.registers.context import Context
from services.registers.core.figures.domain.figures import FOUNDED_TYPES, Figure, Period
from services.registers.core.figures.domain.rows import ROW_TYPES, day_of
from services.registers.core.figures.domain.work import WORK_FIGURES
from services.registers.core.figures.store.indicators import at_paths
from services.registers.core.figures.store.row_filters import (
    all_of,
    any_of,
    build_filter,
    only_readable,
)
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.year_tree import YearTree
from services.registers.reporting.overview.domain import split_by_year, unit_of
from shared.replicas.records import OrganisationReplica

# Attendance is counted from the series. The rest say who exists or was honoured, not what was done.
_NOT_WORK = {"presence", "learner", "volunteer", "star", "honour", "seat", *FOUNDED_TYPES}
_WORK_TYPES = tuple(name for name in ROW_TYPES if name not in _NOT_WORK)


class UnitFinder:
    """Finds the unit under which a fact row counts, in the tree of the row's year."""

    def __init__(self, organisation: OrganisationReplica, context: Context) -> None:
        self._root_id = organisation["_id"]
        self._tree_of = cache(lambda year: YearTree([organisation], int(year), context))

    def find(self, path: str, day: str) -> str:
        return unit_of(self._tree_of(day[:4]).path_then(path), self._root_id)


def list_working_units(scope: FigureScope, known_ids: Collection[str] = ()) -> set[str]:
    """Return the units with a record other than hours, such as an activity or a home visit.

    The units in ``known_ids`` need not be searched, which spares reading nearly all the rows.
    """
    store = scope.context.store
    paths = {
        member["path"]
        for year, _ in split_by_year(scope.period)
        for member in store.replicas.within_year([scope.organisation["path"]], year)
        if unit_of(member["year_path"], scope.organisation["_id"]) not in known_ids
    }
    if not paths:
        return set()
    period = scope.period.until(scope.context.today.isoformat())
    so_far = FigureScope(scope.organisation, period, scope.by, scope.context)
    match = any_of(*(so_far.sums.row_filter(Figure(filters={"what": row})) for row in _WORK_TYPES))
    # A village's having any record must not tell that somebody there asked for help.
    confidential = store.indicators.confidential_keys()
    match = only_readable(match, confidential, scope.by.paths("coordinator"))
    if known_ids:
        match = all_of(at_paths(paths), match)
    units = UnitFinder(scope.organisation, scope.context)
    found = store.lines.sums.list_paths_by_year(match)
    idle_paths = paths - {path for path, _ in found}
    found += [(path, period.last) for path in _list_teaching_paths(so_far, idle_paths)]
    return {units.find(path, day) for path, day in found}


def _list_teaching_paths(scope: FigureScope, paths: Collection[str]) -> set[str]:
    """Return those of the paths that had a lesson of a course which ends after the period.

    A course has one fact row, on its last day. Courses that end after the next year are missed.
    """
    context = scope.context
    first, last = scope.period
    later = Period(last, f"{int(last[:4]) + 1}-12-31")
    match = build_filter(WORK_FIGURES["courses"], later, at_paths(paths))
    rows = context.store.lines.sums.list_placed(match)
    path_of = {row["activity_id"]: row["path"] for row in rows}
    return {
        path_of[key]
        for key, course in context.store.activities.get_many(path_of).items()
        for lesson in course["shifts"]
        if first <= day_of(lesson["start"], context.zone) <= last
    }
