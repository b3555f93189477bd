"""The venue and project registers, whose columns are the fields of their case kinds.

A venue's yes/no criteria share one column, such as "5/7". The key ``own`` holds the values of an
office's custom fields. The ``_EXPORTED`` tables give the English wording of downloads and the API,
which programs rely on, where the pages differ.
"""

from collections.abc import Callable, Sequence
from functools import partial

from services.registers.context import Context
from services.registers.core.case_forms.cases.form_settings import load_form, resolve_form
from services.registers.core.documents.cases import cell_of
from services.registers.core.figures.views.figures import FigureScope
from services.registers.records.projects.cases.projects import PROJECTS
from services.registers.records.projects.domain.rules import end_of, status_on
from services.registers.records.venues.cases import dates as venue_dates
from services.registers.records.venues.cases.venues import VENUES
from services.registers.records.venues.views import USAGE_FIGURES, venue_usage
from services.registers.reporting.logbooks.cases.definition import MAX_ROWS, UNIT, Register, Row
from services.registers.reporting.logbooks.domain import Column
from services.registers.reporting.logbooks.store import (
    dated_during_or_among,
    dated_outside,
    not_void,
)
from shared.cases import SYSTEM, CaseField, CaseRepository, CaseType, Record
from shared.cases.context import Filter
from shared.cases.custom_fields import FormSettings
from shared.cases.display import format_state
from shared.cases.names import Names, PageNames
from shared.fields import Words

_InPeriod = Callable[[Sequence[Record], FigureScope], list[Record]]
_EXCLUDED = (
    *("organisation", "yes"),
    *("opened_on", "model_on", "keeper_since", "point", "map", "radius", "budget"),
)
"""Field types and names that get no column."""
_EXPORTED_HEADINGS = {
    "rooms": "Rooms",
    "keeper_id": "Keeper",
    "level": "Model place of",
    "until": "Model place until",
    "starts": "First day",
    "check_on": "Day of the midway check",
    "ends": "Day of closing",
    "own_yuan": "Own funds in it (yuan)",
    "fund": "Where the money comes from",
}
_EXPORTED_CELLS = {
    "type": {"Parenting school": "School for parents"},
    "level": {"County": "the county", "City": "the city", "Province": "the province"},
}
_CRITERIA = Column("standard", "达标项数", "Criteria met", exported="Points of the standard")
_SPENT = Column(
    "spent", "本期支出（元）", "Spent in period (yuan)", synonyms=("支出", "支出金额", "已用经费")
)
_STATUS = Column(
    "state",
    "状态",
    "Status",
    exported="State",
    exported_cells={
        "Out of use": "No longer used",
        "In progress": "Under way",
        "Mid-term review passed": "Past the midway check",
    },
)


def _column_fields(kind: CaseType) -> list[CaseField]:
    """Return the fields that get a column."""
    return [
        field
        for field in kind.fields
        if field.kind not in _EXCLUDED and field.name not in _EXCLUDED
    ]


def _criteria_fields(kind: CaseType) -> list[str]:
    return [field.name for field in kind.fields if field.kind == "yes"]


def _criteria_met(kind: CaseType, row: Record, form: FormSettings) -> str:
    """Return "met/total" for the venue criteria that the organisation's form includes."""
    # An office can hide built-in criteria and add yes/no fields of its own.
    criteria = [row[name] for name in _criteria_fields(kind) if name not in form.hidden]
    criteria += [
        row.get("own", {}).get(field.name, False) for field in form.custom if field.kind == "yes"
    ]
    return f"{sum(criteria)}/{len(criteria)}"


def _active_filter(kind: CaseType, scope: FigureScope) -> Filter:
    """Match the cases of the period: by their own dates, or by a session or expense in it."""
    # The caller may read this organisation's year, including members that have since moved away.
    own = not_void(organisation["_id"] for organisation in scope.members)
    others = CaseRepository(kind, scope.context).iterate(
        own | dated_outside(scope.period), by=SYSTEM
    )
    used = scope.context.store.lines.linked_within((row["_id"] for row in others), scope.period)
    return own | dated_during_or_among(scope.period, used)


def _venues_in_period(venues: Sequence[Record], scope: FigureScope) -> list[Record]:
    """Return the venues as at the period's end, with their use in it."""
    context = scope.context
    day = scope.period.last
    usage = venue_usage([venue["_id"] for venue in venues], scope.period, context=context)
    return [
        {
            **venue,
            **venue_dates.level_on(venue, day),
            "status": venue_dates.status_on(venue, day),
            "figures": usage[venue["_id"]],
        }
        for venue in venues
    ]


def _projects_in_period(projects: Sequence[Record], scope: FigureScope) -> list[Record]:
    """Return the projects as at the period's end, with their expenses in it."""
    day = scope.period.last
    is_past = day < scope.context.today.isoformat()
    keys = [project["_id"] for project in projects]
    spent = scope.context.store.projects.spending_by_project(keys, scope.period)
    if is_past:
        projects = [{**project, "status": status_on(project, day)} for project in projects]
    return [
        {**project, "ends": end_of(project), "figures": {_SPENT.name: spent.get(project["_id"])}}
        for project in projects
    ]


def _rows(kind: CaseType, in_period: _InPeriod, scope: FigureScope) -> list[Row]:
    store = scope.context.store
    units = {organisation["_id"]: organisation["name"] for organisation in scope.members}
    cases = CaseRepository(kind, scope.context).as_on(scope.period.last)
    records = in_period(cases.find(_active_filter(kind, scope), by=SYSTEM, limit=MAX_ROWS), scope)
    names = Names(kind, records, scope.context)
    page_names = PageNames(kind, records, scope.context)
    form_settings = store.forms.by_organisation(kind.collection)
    forms = {
        path: resolve_form(path, form_settings)
        for path in {row["organisation_path"] for row in records}
    }
    return [
        {
            **row["figures"],
            **{
                field.name: cell_of(field, row.get(field.stored_name), names)
                for field in _column_fields(kind)
            },
            # A project has ``starts``. A venue has ``since``, or its founding date as it was
            # stated.
            "day": row.get("starts") or row.get("since_period", row["since"]),
            "organisation": units[row["organisation_id"]],
            "standard": _criteria_met(kind, row, form),
            **{
                f"own.{field.name}": cell_of(field, value, names)
                for field, value in form.values_of(row)
            },
            "state": format_state(kind, row),
            # Paper and files add each person's number; a screen does so only for namesakes.
            "screen_texts": {
                cell_of(field, person_id, names): cell_of(field, person_id, page_names)
                for field in _column_fields(kind)
                if field.kind == "person" and (person_id := row.get(field.stored_name))
            },
        }
        for row in records
        for form in [forms[row["organisation_path"]]]
    ]


def _count(kind: CaseType, scope: FigureScope) -> int:
    return CaseRepository(kind, scope.context).count(_active_filter(kind, scope), by=SYSTEM)


def _custom_columns(kind: CaseType, path: str, context: Context) -> list[Column]:
    """Return the columns for the organisation's custom fields."""
    custom = load_form(kind.collection, path, context).custom
    return [Column(f"own.{field.name}", field.name, field.name) for field in custom]


def _field_column(field: CaseField) -> Column:
    return Column(
        field.name,
        *field.words,
        exported=_EXPORTED_HEADINGS.get(field.name, ""),
        exported_cells=_EXPORTED_CELLS.get(field.name),
    )


def _register(
    kind: CaseType, title: Words, in_period: _InPeriod, last_columns: Sequence[Column]
) -> Register:
    """Build a case kind's register. ``last_columns`` are its status and its figures."""
    head, *others = (_field_column(field) for field in _column_fields(kind))
    others += [_CRITERIA] if _criteria_fields(kind) else []
    # The first field is the name. ``synonyms`` match the headings of an office's own template. UNIT
    # is the column of the organisation.
    columns = (head._replace(synonyms=("名称",)), UNIT, *others, *last_columns)
    return Register(
        title,
        columns,
        partial(_rows, kind, in_period),
        partial(_custom_columns, kind),
        summed=("yuan", "own_yuan", _SPENT.name, *USAGE_FIGURES),
        count_records=partial(_count, kind),
    )


_USAGE = [
    # The table's footnote says that the people are counted by hand.
    Column(name, target.zh, target.en.capitalize(), source="counted" if name == "people" else "")
    for name, target in USAGE_FIGURES.items()
]
VENUES_REGISTER = _register(
    VENUES, ("阵地台账", "Venues"), _venues_in_period, [*_USAGE, _STATUS]
)._replace(exported="Places")
PROJECTS_REGISTER = _register(
    PROJECTS, ("项目台账", "Projects"), _projects_in_period, [_STATUS, _SPENT]
)
