"""The route that lists the assignees of a plan item."""

from typing import get_args

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.notices_and_returns.views.assignments import (
    AssignmentState,
    list_assignments,
)
from services.registers.plans.api.items import (
    MadeItem,
    PlanIndicatorTarget,
    TargetAnswer,
    serialise_targets,
)
from services.registers.plans.cases.items import TASKS
from shared.cases import CaseRepository
from shared.json_types import JsonDict
from shared.web import allow, current


class ItemAssignment(MadeItem):
    """An assignee's copy of a plan item, with its state and progress."""

    organisation = fields.String(required=True)
    successor_id = fields.String(required=True, allow_none=True)
    return_id = fields.String(required=True, allow_none=True)
    state = fields.String(required=True, validate=validate.OneOf(get_args(AssignmentState)))
    is_late = fields.Boolean(required=True)
    targets = fields.List(fields.Nested(TargetAnswer()), required=True)
    indicator_targets = fields.List(fields.Nested(PlanIndicatorTarget()), required=True)


class ItemAssignments(Schema):
    items = fields.List(fields.Nested(ItemAssignment()), required=True)


def assignment_routes(context: Context) -> Blueprint:
    routes = Blueprint(
        "item_assignments", __name__, url_prefix="/api/v1/tasks", description="Assigned plan items"
    )

    @routes.get("/<string:key>/assignments")
    @allow("organiser")
    @routes.response(200, ItemAssignments())
    def list_item_assignments(key: str) -> JsonDict:
        """List the organisations that a plan item was assigned to, each with its state."""
        item = CaseRepository(TASKS, context).get(key, by=current())
        return {
            "items": [
                {
                    **row.item,
                    **serialise_targets(row.progress),
                    "organisation": row.organisation["name"],
                    "successor_id": row.successor and row.successor["_id"],
                    "return_id": row.record and row.record["_id"],
                    "state": row.state,
                    "is_late": row.is_late,
                }
                for row in list_assignments(item, current(), context)
            ]
        }

    return routes
