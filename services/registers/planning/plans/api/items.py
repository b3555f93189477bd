"""API to read a work plan (/api/v1/plans) and to copy or assign its items (/api/v1/tasks)."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.planning.plans.api.document import requested_plan
from services.registers.planning.plans.cases.assignment import assign_item
from services.registers.planning.plans.cases.copying import copy_plan
from services.registers.planning.plans.cases.items import TASKS
from services.registers.planning.plans.cases.targets import set_targets
from services.registers.planning.plans.domain import TARGETS, Progress, suggested_points
from services.registers.planning.plans.schemas import PlanArgs, PlanItemTargets
from services.registers.planning.plans.views.ties import doubtful_ties
from shared.cases import CaseRepository
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import Id, Input, WholeNumber

_BY_YEAR = {"description": "In a plan of several years, each year's result. Null if it has none."}


class CopiedPlan(Input):
    """A request to copy the previous year's plan into ``year``."""

    organisation_id = Id(required=True)
    year = WholeNumber(
        required=True, min=2001, max=2100, metadata={"description": "The year to copy into."}
    )


class HandedTo(Input):
    """A request naming the lower organisations to assign a plan item to."""

    organisation_ids = fields.List(Id(), required=True, validate=validate.Length(min=1, max=200))
    shares = fields.Dict(
        keys=fields.String(),
        values=fields.Float(),
        load_default=dict,
        metadata={
            "description": "Each organisation's target by measure, or 0 for none. "
            "By default they share equally what is not yet assigned."
        },
    )


class MadeItem(Schema):
    """The identifying fields of a plan item."""

    task_id = fields.String(required=True, attribute="_id")
    organisation_id = fields.String(required=True)
    year = fields.Integer(required=True)
    title = fields.String(required=True)


class MadeItems(Schema):
    """The plan items that a copy or assignment created."""

    items = fields.List(fields.Nested(MadeItem()), required=True)


class TargetAnswer(Schema):
    """Progress towards a target. ``reached`` is the value so far, ``arranged`` includes scheduled
    activities, and ``behind`` is the shortfall against the pro-rata target.
    """

    name = fields.String(required=True, validate=validate.OneOf(TARGETS))
    wanted = fields.Integer(required=True)  # the target value
    reached = fields.Integer(required=True)
    arranged = fields.Integer(required=True)
    behind = fields.Integer(required=True)
    may_have_unlinked = fields.Boolean(
        required=True,
        metadata={"description": "Unlinked activities could count for it, so `behind` is 0."},
    )
    last_year = fields.Integer(
        allow_none=True, metadata={"description": "The result of the item it was copied from."}
    )
    by_year = fields.List(fields.Integer(allow_none=True), metadata=_BY_YEAR)
    lines = fields.String(
        required=True, metadata={"description": "The URL of the underlying rows."}
    )


class PlanIndicatorTarget(Schema):
    """Progress towards a goal in an indicator. ``reached`` is null without a figure to show."""

    indicator = fields.String(required=True)
    unit = fields.String(required=True)
    wanted = fields.Float(required=True)
    reached = fields.Float(required=True, allow_none=True)
    by_year = fields.List(fields.Float(allow_none=True), metadata=_BY_YEAR)


class DoubtfulTieAnswer(Schema):
    """A target whose measure does not agree with the words of the plan that state its number."""

    measure = fields.String(required=True, attribute="progress.name")
    words = fields.String(required=True)
    better_measure = fields.String(
        attribute="better.key", metadata={"description": "Absent if no measure agrees."}
    )


class PlannedItem(MadeItem):
    """A plan item with its progress; ``chapter`` is its section, ``unit`` the body responsible."""

    chapter = fields.String(required=True)
    first_month = fields.Integer(required=True)
    last_month = fields.Integer(required=True)
    unit = fields.String(required=True)
    weight = fields.Integer(required=True, allow_none=True)
    points = fields.Float(
        required=True,
        metadata={"description": "Suggested assessment points: weight × completion rate."},
    )
    is_scored = fields.Boolean(
        required=True,
        metadata={
            "description": "False if the 0 points are no score: the item has no weight, or has no "
            "targets and is unfinished. Once completed, the latter earns its full weight."
        },
    )
    status = fields.String(required=True)
    targets = fields.List(fields.Nested(TargetAnswer()), required=True)
    indicator_targets = fields.List(fields.Nested(PlanIndicatorTarget()), required=True)
    doubtful_ties = fields.List(fields.Nested(DoubtfulTieAnswer()), required=True)
    part_of = fields.String(
        required=True, allow_none=True, metadata={"description": "The id of its long-term item."}
    )


class PlanAnswer(Schema):
    items = fields.List(fields.Nested(PlannedItem()), required=True)


def _indicator_target(progress: Progress) -> dict[str, Any]:
    reached = progress.reached if progress.has_value else None
    names = {"indicator": progress.name, "unit": progress.target.unit}
    return {**names, "wanted": progress.wanted, "reached": reached, "by_year": progress.by_year}


def serialise_targets(progress: list[Progress]) -> dict[str, Any]:
    return {
        "targets": [row for row in progress if not row.indicator],
        "indicator_targets": [_indicator_target(row) for row in progress if row.indicator],
    }


def annual_plan_blueprint(context: Context) -> Blueprint:
    """Build the route that reads a year's plan."""
    routes = Blueprint("years", __name__, url_prefix="/api/v1/plans")

    @routes.get("/<int(min=2000, max=2100):year>")
    @allow("organiser")
    @routes.arguments(PlanArgs(), location="query")
    @routes.response(200, PlanAnswer())
    def get_plan(_args: dict[str, Any], year: int) -> dict[str, Any]:
        """Get a year's work plan with progress towards each target."""
        plan = requested_plan(context)
        doubts = doubtful_ties(plan)
        return {
            "items": [
                {
                    **item,
                    "unit": item["unit"] or plan.home["name"],
                    **serialise_targets(progress),
                    "doubtful_ties": doubts.get(item["_id"], []),
                    "part_of": item.get("part_of"),
                    "points": points or 0,
                    "is_scored": points is not None,
                }
                for item, progress in plan.rows
                for points in [suggested_points(item, progress)]
            ]
        }

    return routes


def blueprint(context: Context) -> Blueprint:
    """Build the routes that copy and assign plan items."""
    routes = Blueprint("plans", __name__, url_prefix="/api/v1/tasks")

    @routes.post("/copies")
    @allow("coordinator")
    @routes.arguments(CopiedPlan())
    @routes.response(201, MadeItems())
    def copy_previous_plan(body: dict[str, Any]) -> dict[str, Any]:
        """Copy the previous year's plan items, skipping those already copied."""
        return {"items": copy_plan(**body, by=current(), context=context)}

    @routes.post("/<string:key>/hand-down")
    @allow("coordinator")
    @routes.arguments(HandedTo())
    @routes.response(201, MadeItems())
    def assign_plan_item(body: dict[str, Any], key: str) -> dict[str, Any]:
        """Assign a plan item to lower organisations, splitting its targets."""
        created = assign_item(key, **body, by=current(), context=context)
        return {"items": created}

    @routes.put("/<string:key>/targets")
    @allow("organiser")
    @routes.arguments(PlanItemTargets())
    @routes.response(200, MadeItem())
    @if_match(lambda key: CaseRepository(TASKS, context).get(key, by=current()))
    def put_item_targets(body: dict[str, Any], key: str) -> Tagged:
        """Replace a plan item's targets in indicators, and the long-term item it belongs to."""
        item = set_targets(key, **body, by=current(), context=context)
        return item, etag(item)

    return routes
