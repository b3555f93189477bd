"""API for the table of the work, and for a year's hours, active volunteers and retention."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.registers.context import Context
from services.registers.core.replicas.views import resolve_organisation
from services.registers.reporting.overview.domain import WorkTable
from services.registers.reporting.overview.schemas import BY_HOME, VolunteeringArgs, WorkArgs
from services.registers.reporting.overview.views.measures import OverviewFigures
from services.registers.reporting.overview.views.table import read_work_table
from shared.json_types import JsonDict
from shared.office.overview.measures import Overview
from shared.office.overview.schemas import OverviewAnswer
from shared.time.period_keys import checked_days
from shared.web import allow, current

_UNCOUNTED = "Null if it would be zero only because head counts are missing."
_WITHOUT_AMOUNT = "Null if it would be zero only because amounts are missing."
_CARE = "Absent for organisers. Null if a typed figure cannot be divided by this period or row."


class WorkFigures(Schema):
    """The figures of the work report. Money is in yuan."""

    activities = fields.Integer(required=True)
    reached = fields.Integer(required=True, allow_none=True, metadata={"description": _UNCOUNTED})
    courses = fields.Integer(required=True)
    learners = fields.Integer(required=True, allow_none=True, metadata={"description": _UNCOUNTED})
    consoled = fields.Integer(allow_none=True, metadata={"description": f"{_CARE} {_UNCOUNTED}"})
    consolation_money = fields.Float(
        allow_none=True, metadata={"description": f"{_CARE} {_WITHOUT_AMOUNT}"}
    )
    duty_days = fields.Integer(required=True)
    volunteers = fields.Integer(required=True)
    hours = fields.Float(required=True)


class WorkOfOrganisation(Schema):
    """An organisation's work, with all below it unless `is_own`."""

    organisation_id = fields.String(required=True)
    name = fields.String(required=True)
    level = fields.String(required=True)
    is_own = fields.Boolean(required=True)
    current = fields.Nested(WorkFigures(), required=True)
    previous = fields.Nested(WorkFigures(), required=True, allow_none=True)
    has_records = fields.Boolean(
        required=True, metadata={"description": "Any work was recorded, such as a home visit."}
    )
    without_head_count = fields.Integer(
        required=True, metadata={"description": "Activities and classes with nobody counted."}
    )
    without_amount = fields.Integer(
        required=True,
        metadata={"description": "Support visits with neither money nor goods. 0 for organisers."},
    )
    undated_activities = fields.Integer(
        required=True,
        metadata={"description": "Left out: imported for a month or year that the period cuts."},
    )


class WorkPeriod(Schema):
    """An inclusive range of local dates."""

    first = fields.String(required=True, data_key="from")
    last = fields.String(required=True, data_key="to")


class WorkAnswer(Schema):
    """The table of the work. `rows` is empty for an organisation with none below it."""

    period = fields.Nested(WorkPeriod(), required=True)
    previous_period = fields.Nested(
        WorkPeriod(),
        required=True,
        allow_none=True,
        metadata={"description": "Ends a year ago today at the latest. Null beyond one year."},
    )
    total = fields.Nested(WorkOfOrganisation(), required=True)
    rows = fields.List(fields.Nested(WorkOfOrganisation()), required=True)
    undated_hours = fields.Float(
        required=True,
        metadata={"description": "Left out: imported for a month or year that the period cuts."},
    )
    previous_undated_hours = fields.Float(required=True)
    previous_undated_activities = fields.Integer(required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("overview", __name__, url_prefix="/api/v1/overview")
    figures = OverviewFigures(context)

    @routes.get("/work")
    @allow("organiser")
    @routes.arguments(WorkArgs(), location="query")
    @routes.response(200, WorkAnswer())
    def get_work(args: JsonDict) -> WorkTable:
        """Get the work of an organisation and of each one directly below it, against last year."""
        by = current()
        home = resolve_organisation(args["organisation_id"], by, context=context, role="organiser")
        days = checked_days(args["first"], args["last"])
        return read_work_table(home, days, by, context, by_home=args["by"] == BY_HOME)

    @routes.get("/volunteering")
    @allow("organiser")
    @routes.arguments(VolunteeringArgs(), location="query")
    @routes.response(200, OverviewAnswer())
    def get_volunteering(args: JsonDict) -> Overview:
        """Compare a year's hours, active volunteers and retention with the year before."""
        by_home = args["by"] == BY_HOME
        return figures.overview(args["organisation_id"], args["year"], current(), by_home=by_home)

    return routes
