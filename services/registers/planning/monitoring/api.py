"""API routes for monitored indicators, their results and one year's values."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.core.case_forms.api import FormArgs
from services.registers.core.figures.domain.indicators import MAX_VALUE
from services.registers.core.replicas.views import resolve_organisation
from services.registers.planning.monitoring.cases import MONITORED, enter_values
from services.registers.planning.monitoring.domain import MAX_MONITORED
from services.registers.planning.monitoring.views import monitored_in, monitoring_rows
from shared.cases.routes import routes
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schema_fields import Measure
from shared.web.schemas import Id, Input


class MonitoringYear(Schema):
    year = fields.Integer()
    value = fields.Float(allow_none=True)
    is_met = fields.Boolean(
        allow_none=True,
        metadata={"description": "Null without a value, or while a count may yet pass its limit."},
    )


class MonitoringResult(Schema):
    monitored_indicator_id = fields.String(attribute="id")
    title = fields.String()
    area = fields.String()
    unit = fields.String()
    baseline = fields.Float(allow_none=True)
    direction = fields.String()
    target = fields.Float(allow_none=True)
    department = fields.String()
    results = fields.List(fields.Nested(MonitoringYear))


class MonitoringResults(Schema):
    items = fields.List(fields.Nested(MonitoringResult))


class MonitoringValue(Input):
    monitored_indicator_id = Id(required=True)
    value = Measure(required=True, allow_none=True, validate=validate.Range(0, MAX_VALUE))


class MonitoringValues(Input):
    values = fields.List(
        fields.Nested(MonitoringValue), required=True, validate=validate.Length(max=MAX_MONITORED)
    )


def blueprints(context: Context) -> list[Blueprint]:
    plans = Blueprint("monitoring", __name__, url_prefix="/api/v1/plans")
    rule = "/<int(min=2000, max=2100):year>/monitoring"

    @plans.get(rule)
    @allow("coordinator")
    @plans.arguments(FormArgs(), location="query")
    @plans.response(200, MonitoringResults())
    def get_monitoring(args: JsonDict, year: int) -> JsonDict:
        """List the monitored indicators of the plans that include a year, with all results."""
        home = resolve_organisation(args["organisation_id"], current(), context=context)
        records = monitored_in(home, year, context)
        return {"items": monitoring_rows(records, home, current(), context)}

    @plans.post(f"{rule}/values")
    @allow("coordinator")
    @plans.arguments(MonitoringValues())
    @plans.response(204)
    def post_values(body: JsonDict, year: int) -> None:
        """Enter a year's values of monitored indicators, all or none. Null removes a value."""
        values = {row["monitored_indicator_id"]: row["value"] for row in body["values"]}
        enter_values(year, values, current(), context)

    return [plans, routes(MONITORED, context, "monitored-indicators")]
