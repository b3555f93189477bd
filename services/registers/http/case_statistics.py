"""API for the statistics of confidential cases (/api/v1/figures/cases)."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.domain.figures import period_of
from services.registers.domain.refusals import UnknownCaseType
from services.registers.views.case_statistics import CaseStatistics
from services.registers.views.case_table import SCOPES, CaseTable, build_table
from services.registers.views.confidential_types import counted_types
from services.registers.views.organisations import resolve_organisation
from shared.cases import CaseRepository
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schemas import Id, Input, QueryNumber, Text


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


def blueprint(context: Context) -> Blueprint:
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
    by, types = current(), counted_types()
    entry = types.get(args["type"] or next(iter(types), ""))
    if entry is None:
        raise UnknownCaseType(field="type", types=", ".join(types))
    desks = CaseRepository(entry.case_type, context).handled_organisations(by=by)
    organisation_id = args["organisation_id"] or min(desks, default=None)
    organisation = resolve_organisation(organisation_id, by, context=context)
    period = period_of(args["year"] or context.today.year, args["half"])
    return CaseStatistics(entry, organisation, period, by, context)
