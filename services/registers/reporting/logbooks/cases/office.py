"""The venue and project registers, whose columns are the fields of their case kinds.

A venue's yes/no criteria share one column, such as "5/7". The key ``own`` holds the values of an
office's custom fields. The ``_EXPORTED`` tables give the English wording of downloads and the API,
which programs rely on, where the pages differ.
"""

from collections.abc import Mapping
from functools import partial

from services.registers.context import Context
from services.registers.core.case_forms.cases.form_settings import load_form, resolve_form
from services.registers.core.documents.cases import cell_of
from services.registers.core.figures.views.figures import FigureScope
from services.registers.planning.plans.domain import Target
from services.registers.records.projects.cases.projects import PROJECTS
from services.registers.records.venues.cases.venues import VENUES
from services.registers.records.venues.views import USAGE_FIGURES, venue_usage
from services.registers.reporting.logbooks.cases.definition import MAX_ROWS, UNIT, Register, Row
from services.registers.reporting.logbooks.domain import Column
from services.registers.reporting.logbooks.store import active_during
from shared.cases import SYSTEM, CaseField, CaseRepository, CaseType, Record
from shared.cases.custom_fields import FormSettings
from shared.cases.display import format_state
from shared.cases.names import Names, PageNames

_EXCLUDED = ("opened_on", "model_on", "organisation", "yes", "point", "map", "radius", "budget")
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


def _rows(kind: CaseType, use: bool, scope: FigureScope) -> list[Row]:
    """Return the cases active during the period; ``use`` adds their activity figures."""
    store = scope.context.store
    period = scope.period
    units = {organisation["_id"]: organisation["name"] for organisation in scope.members}
    # The caller may read this organisation's year, including members that have since moved away.
    records = CaseRepository(kind, scope.context).find(
        active_during(units, period), by=SYSTEM, limit=MAX_ROWS
    )
    names = Names(kind, records, scope.context)
    page_names = PageNames(kind, records, scope.context)
    form_settings = store.forms.by_organisation(kind.collection)
    forms = {
        path: resolve_form(path, form_settings)
        for path in {row["organisation_path"] for row in records}
    }
    usage = (
        venue_usage([row["_id"] for row in records], period, context=scope.context) if use else {}
    )
    return [
        {
            **usage.get(row["_id"], {}),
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
    where = active_during((row["_id"] for row in scope.members), scope.period)
    return CaseRepository(kind, scope.context).count(where, by=SYSTEM)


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
    kind: CaseType, zh: str, en: str, use: Mapping[str, Target] | None = None
) -> Register:
    """Build a case kind's register; ``use`` adds columns for activity figures."""
    head, *others = (_field_column(field) for field in _column_fields(kind))
    others += [_CRITERIA] if _criteria_fields(kind) else []
    for name, target in (use or {}).items():
        # The table's footnote then says that this number is a manual head count.
        source = "counted" if name == "people" else ""
        others.append(Column(name, target.zh, target.en.capitalize(), source=source))
    # The first field is the name. ``synonyms`` match the headings of an office's own template. UNIT
    # is the column of the organisation.
    columns = (head._replace(synonyms=("名称",)), UNIT, *others, _STATUS)
    return Register(
        (zh, en),
        columns,
        partial(_rows, kind, bool(use)),
        partial(_custom_columns, kind),
        summed=("yuan", "own_yuan", *(use or ())),
        count_records=partial(_count, kind),
    )


VENUES_REGISTER = _register(VENUES, "阵地台账", "Venues", USAGE_FIGURES)._replace(exported="Places")
PROJECTS_REGISTER = _register(PROJECTS, "项目台账", "Projects")
