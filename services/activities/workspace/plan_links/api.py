"""API routes to list the activities that wait for a plan item, and to link several at once."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.workspace.plan_links.operations import link_activities
from services.activities.workspace.plan_links.schemas import PlanLinksArgs, PlanLinksInput
from services.activities.workspace.plan_links.views import list_rows, read_page
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schemas import Instant


class PlanLinkResponse(Schema):
    """An activity, or a duty's latest day. `item_ids` are the plan items that it can join."""

    activity_id = fields.String(required=True)
    duty_id = fields.String(required=True, allow_none=True)
    title = fields.String(required=True)
    nature = fields.String(required=True)
    suggested_nature = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "Set if it counts as service, but its title suggests otherwise."},
    )
    starts_at = Instant(required=True)
    organisation_id = fields.String(required=True)
    item_id = fields.String(required=True, allow_none=True)
    outside_plan = fields.Boolean(required=True)
    proposed_item_id = fields.String(required=True, allow_none=True)
    item_ids = fields.List(fields.String(), required=True)


class PlanLinkList(Schema):
    items = fields.List(fields.Nested(PlanLinkResponse()), required=True)
    has_more = fields.Boolean(required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("plan_links", __name__, url_prefix="/api/v1/activities/plan-links")

    @routes.get("")
    @allow("organiser")
    @routes.arguments(PlanLinksArgs(), location="query")
    @routes.response(200, PlanLinkList())
    def list_plan_links(args: JsonDict) -> JsonDict:
        """List a year's activities and duties that wait to be linked to a plan item."""
        year = args["year"] or context.today.year
        is_decided = None if args["all"] else args["decided"]
        page = read_page(year, current(), context=context, is_decided=is_decided, page=args["page"])
        return {"items": list_rows(page, current(), context), "has_more": page.has_more}

    @routes.post("")
    @allow("organiser")
    @routes.arguments(PlanLinksInput())
    @routes.response(204)
    def save_plan_links(body: JsonDict) -> None:
        """Link activities and duties to plan items, or say that they are outside the plan.

        `natures` corrects what they count as. All are saved, or none. Their projects and other
        years' items stay.
        """
        link_activities(
            body["year"], body["links"], current(), context=context, natures=body["natures"]
        )

    return routes
