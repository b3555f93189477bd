"""API for a figure and its fact rows (/api/v1/figures), and for confidential cases' statistics.

In the query, ``take`` selects the aggregate.
"""

import re
from datetime import date

from flask_smorest import Blueprint
from marshmallow import Schema, ValidationError, fields, validate

from services.registers.context import Context
from services.registers.figures.cases.reported import REPORTED
from services.registers.figures.domain.figures import (
    DENOMINATORS,
    SCHEDULED_TYPES,
    SUM_FIELDS,
    Figure,
    Period,
    PeriodTurned,
    period_of,
)
from services.registers.figures.domain.indicators import KINDS, RATIO, VALUE, Indicator
from services.registers.figures.domain.privacy import UnknownCaseType
from services.registers.figures.domain.rows import ROW_TYPES
from services.registers.figures.views.case_statistics import (
    SCOPES,
    CaseStatistics,
    CaseTable,
    build_table,
)
from services.registers.figures.views.confidential_types import counted_types
from services.registers.figures.views.figures import FigureScope
from services.registers.figures.views.indicators import Reading
from services.registers.replicas.views import resolve_organisation
from shared.cases import CaseRepository
from shared.cases.schemas import response_schema
from shared.json_types import JsonDict
from shared.security.auth import Identity
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Id, Input, QueryNumber, Text

_DATE_RANGE = validate.Range(date(1950, 1, 1), date(2199, 12, 31))
AGGREGATES = ("rows", *(f"sum:{name}" for name in SUM_FIELDS), "different:who", VALUE, RATIO)


def _validate_aggregate(take: str) -> None:
    """Accept a standard aggregate, or the sum of one type of goods."""
    if take not in AGGREGATES and not re.fullmatch(r"sum:goods[.].{1,50}", take):
        raise ValidationError(f"Must be one of: {', '.join(AGGREGATES)}, sum:goods.<word>.")


class FigureArgs(CursorArgs):
    """The figure, organisation and period to query. Dates are local and inclusive."""

    organisation_id = Id(
        load_default=None, metadata={"description": ("Defaults to your organisation.")}
    )
    first = fields.Date(required=True, validate=_DATE_RANGE)
    last = fields.Date(required=True, validate=_DATE_RANGE)
    take = fields.String(load_default="rows", validate=_validate_aggregate)
    when = fields.String(
        load_default="in",
        validate=validate.OneOf(("in", "standing")),
        metadata={"description": "standing: count what exists on the last day."},
    )
    what = fields.String(required=True, validate=validate.OneOf(ROW_TYPES))
    kind = Text(max=50)
    level = Text(max=20)
    share = fields.String(
        load_default="",
        validate=validate.OneOf(("", *DENOMINATORS)),
        metadata={"description": "Return a percentage of this total."},
    )
    ids = Id(metadata={"description": "An activity, team, plan item, project or venue."})


class LineAnswer(Schema):
    """One row counted in a figure."""

    id = fields.String(required=True)
    what = fields.String(required=True)
    kind = fields.String()
    day = fields.String(required=True)
    until = fields.String()
    people = fields.Integer()
    minutes = fields.Integer()
    fen = fields.Integer()
    value = fields.String(metadata={"description": "A reported value, as an exact decimal."})
    meaning = fields.String()
    first = fields.String(metadata={"description": "The first day that a value covers."})
    is_total = fields.Boolean()
    is_replaced = fields.Boolean(
        metadata={"description": "Present if the row adds nothing to an indicator's value."}
    )
    included_in = fields.String(
        allow_none=True,
        metadata={"description": "The organisation whose total or later entry replaces the row."},
    )
    url = fields.String(metadata={"description": "The page of a value that came with a return."})
    goods = fields.Dict(keys=fields.String(), values=fields.Integer())
    level = fields.String()
    organisation = fields.String(required=True)
    organisation_id = fields.String(required=True)
    volunteer_id = fields.String(required=True, allow_none=True)
    activity_id = fields.String()
    title = fields.String()


class FigureAnswer(Schema):
    """A figure with a page of its rows. ``value`` gives time in hours and money in yuan."""

    value = fields.Float(required=True)
    has_value = fields.Boolean(
        required=True,
        metadata={"description": "False for an indicator that is unanswered or unknown."},
    )
    items = fields.List(fields.Nested(LineAnswer()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)
    from_cases = fields.Float(
        required=True,
        metadata={"description": "The amount counted from confidential cases, which has no rows."},
    )
    register_url = fields.String(
        metadata={"description": "The page of a custom register's rows, which are not in items."}
    )
    withheld = fields.String(
        required=True,
        validate=validate.OneOf(("nothing", "rows", "rows_and_value")),
        metadata={
            "description": "rows: other organisations' help requests are counted but not listed. "
            "rows_and_value: they are not counted either, as the period is not whole half-years."
        },
    )


class IndicatorValuesArgs(Input):
    organisation_id = Id(
        load_default=None, metadata={"description": "Defaults to your organisation."}
    )
    year = QueryNumber(
        load_default=None, min=2000, max=2099, metadata={"description": "Defaults to this year."}
    )
    half = QueryNumber(
        load_default=None, min=1, max=2, metadata={"description": "Defaults to the whole year."}
    )


class IndicatorValue(Schema):
    """An indicator with its value for an organisation, including those below it."""

    key = fields.String(required=True, metadata={"description": "The ``fact`` of its entries."})
    zh = fields.String(required=True)
    en = fields.String(required=True)
    unit = fields.String(required=True)
    kind = fields.String(required=True, validate=validate.OneOf([*KINDS]))
    confidential = fields.Boolean(required=True)
    is_retired = fields.Boolean(required=True)
    value = fields.Float(
        required=True,
        allow_none=True,
        metadata={"description": "Null if unanswered, suppressed or unknown."},
    )
    is_suppressed = fields.Boolean(required=True)
    is_unknown = fields.Boolean(
        required=True, metadata={"description": "The first half-year cannot be subtracted."}
    )


class IndicatorValues(Schema):
    items = fields.List(fields.Nested(IndicatorValue()), required=True)


def read_usable_indicators(
    args: JsonDict, by: Identity, context: Context
) -> tuple[FigureScope, list[tuple[Indicator, Reading]]]:
    """Read an organisation's indicators, also retired ones. Raises NoOrganisation, OutOfScope."""
    organisation = resolve_organisation(args["organisation_id"], by, context=context)
    period = period_of(args["year"] or context.today.year, args["half"])
    scope = FigureScope(organisation, period, by, context)
    readings = scope.readings(scope.indicators)
    return scope, [(indicator, readings[key]) for key, indicator in scope.indicators.items()]


def reported_schema() -> Schema:
    """Build an entry's response, in which ``number`` is an integer as in earlier releases."""
    exact = {"type": "string", "description": "The exact value. ``number`` drops any decimals."}
    generated = response_schema(REPORTED)
    schema_fields = generated.declared_fields | {
        "number": fields.Integer(required=True),
        "value": fields.Function(
            lambda entry: entry.get("value") or str(entry["number"]), metadata=exact
        ),
    }
    return Schema.from_dict(schema_fields, name=type(generated).__name__)()


def figures_blueprint(context: Context) -> Blueprint:
    """Build the figures route."""
    routes = Blueprint("figures", __name__, url_prefix="/api/v1/figures")

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(FigureArgs(), location="query")
    @routes.response(200, FigureAnswer())
    def get_figure(args: JsonDict) -> JsonDict:
        """Get a figure and its underlying rows, newest first."""
        definition, scope = parse_figure_query(args, current(), context)
        return scope.page(definition, args["cursor"], args["limit"])

    @routes.get("/indicators")
    @allow("coordinator")
    @routes.arguments(IndicatorValuesArgs(), location="query")
    @routes.response(200, IndicatorValues())
    def get_indicator_values(args: JsonDict) -> JsonDict:
        """List the presets and the organisation's own indicators, with their values."""
        _, readings = read_usable_indicators(args, current(), context)
        return {"items": [row._asdict() | reading._asdict() for row, reading in readings]}

    return routes


def parse_figure_query(
    args: JsonDict, by: Identity, context: Context
) -> tuple[Figure, FigureScope]:
    """Return the figure and its scope. Raises PeriodTurned, NoOrganisation, OutOfScope."""
    if args["last"] < args["first"]:
        raise PeriodTurned(field="last")
    organisation = resolve_organisation(args["organisation_id"], by, context=context)
    filters: JsonDict = {
        name: args[name] for name in ("what", "kind", "level", "ids") if name in args
    }
    period = Period(args["first"].isoformat(), args["last"].isoformat())
    if args["what"] in SCHEDULED_TYPES:
        period = period.until(context.today.isoformat())
    definition = Figure(args["take"], filters, args["when"], args["share"])
    return definition, FigureScope(organisation, period, by, context)


class CaseStatisticsArgs(Input):
    type = Text(load_default=None, max=50, metadata={"description": "Defaults to help requests."})
    organisation_id = Id(
        load_default=None, metadata={"description": "Defaults to your desk or organisation."}
    )
    year = QueryNumber(
        load_default=None, min=2000, max=2099, metadata={"description": "Defaults to this year."}
    )
    half = QueryNumber(
        load_default=None, min=1, max=2, metadata={"description": "Defaults to the whole year."}
    )
    scope = fields.String(
        load_default=None,
        validate=validate.OneOf([*SCOPES]),
        metadata={"description": "desk: your own cases, live. area: frozen county totals."},
    )


class CaseStatisticsRow(Schema):
    """``share`` of the total and ``change`` on the ``previous`` year are percentages."""

    name = fields.String(required=True)
    label = fields.String(required=True)
    count = fields.Integer(required=True, allow_none=True)
    share = fields.Float(required=True, allow_none=True)
    previous = fields.Integer(required=True, allow_none=True)
    change = fields.Float(required=True, allow_none=True)


class CaseStatisticsTable(Schema):
    """An area has ``categories`` only for a whole year. A null count is included in "other"."""

    scope = fields.String(required=True)
    totals = fields.List(fields.Nested(CaseStatisticsRow()), required=True)
    categories = fields.List(fields.Nested(CaseStatisticsRow()), required=True, allow_none=True)


def case_statistics_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("case_statistics", __name__, url_prefix="/api/v1/figures/cases")

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(CaseStatisticsArgs(), location="query")
    @routes.response(200, CaseStatisticsTable())
    def get_case_statistics(args: JsonDict) -> CaseTable:
        """Get the totals and categories of help requests or incidents."""
        return build_table(parse_statistics_query(args, context), args["scope"])

    return routes


def parse_statistics_query(args: JsonDict, context: Context) -> CaseStatistics:
    """Raises UnknownCaseType, NoOrganisation, OutOfScope."""
    by = current()
    types = counted_types()
    entry = types.get(args["type"] or next(iter(types), ""))
    if entry is None:
        raise UnknownCaseType(field="type", types=", ".join(types))
    desks = CaseRepository(entry.case_type, context).handled_organisations(by=by)
    organisation_id = args["organisation_id"] or min(desks, default=None)
    organisation = resolve_organisation(organisation_id, by, context=context)
    period = period_of(args["year"] or context.today.year, args["half"])
    return CaseStatistics(entry, organisation, period, by, context)
