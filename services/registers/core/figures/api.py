"""API for a figure and its fact rows (/api/v1/figures), and for confidential cases' statistics.

In the query, ``take`` selects the aggregate.
"""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.core.figures.cases.reported import REPORTED
from services.registers.core.figures.domain.indicators import KINDS
from services.registers.core.figures.schemas import (
    CaseStatisticsArgs,
    FigureArgs,
    IndicatorValuesArgs,
)
from services.registers.core.figures.views.case_statistics import (
    CaseTable,
    build_table,
)
from services.registers.core.figures.views.figure_rows import read_figure_rows
from services.registers.core.figures.views.queries import (
    parse_figure_query,
    parse_statistics_query,
    read_usable_indicators,
)
from shared.cases.schemas import response_schema
from shared.json_types import JsonDict
from shared.web import allow, current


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
    own_value = fields.Float(
        allow_none=True,
        metadata={"description": "What the caller's own organisation entered, if confidential."},
    )
    is_suppressed = fields.Boolean(required=True)
    is_unknown = fields.Boolean(
        required=True, metadata={"description": "The first half-year cannot be subtracted."}
    )


class IndicatorValues(Schema):
    items = fields.List(fields.Nested(IndicatorValue()), required=True)


def reported_schema() -> Schema:
    """Build an entry's response, which also gives ``number`` as exact text."""
    exact = {"description": "``number`` as exact text."}
    generated = response_schema(REPORTED)
    schema_fields = generated.declared_fields | {
        # A Float field would turn 80 into 80.0, which a typed client may refuse.
        "number": fields.Raw(required=True, metadata={"type": "number"}),
        "value": fields.String(metadata=exact),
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
        return read_figure_rows(scope, definition, args["cursor"], args["limit"])

    @routes.get("/indicators")
    @allow("coordinator")
    @routes.arguments(IndicatorValuesArgs(), location="query")
    @routes.response(200, IndicatorValues())
    def get_indicator_values(args: JsonDict) -> JsonDict:
        """List the presets and the organisation's own indicators, with their values."""
        _, readings = read_usable_indicators(args, current(), context)
        return {"items": [row._asdict() | reading._asdict() for row, reading in readings]}

    return routes


class CaseStatisticsRow(Schema):
    """``share`` of the total and ``change`` on the ``previous`` year are percentages."""

    name = fields.String(required=True)
    label = fields.String(required=True)
    count = fields.Integer(required=True, allow_none=True)
    share = fields.Float(required=True, allow_none=True)
    previous = fields.Integer(required=True, allow_none=True)
    change = fields.Float(required=True, allow_none=True)


class CaseStatisticsTable(Schema):
    """An area has ``categories`` only for a whole year. A null count is included in "other",
    or in ``totals`` is withheld.
    """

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
        return build_table(parse_statistics_query(args, current(), context), args["scope"])

    return routes
