"""API routes for offering a place to a stand-in and taking it."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.core.programme.views import get_visible_activity
from services.activities.core.sign_ups.schemas import SignUpAnswer
from services.activities.core.sign_ups.views import SignUpView, serialise_sign_up
from services.activities.core.stand_ins import operations
from services.activities.core.stand_ins.schemas import StandInInput
from services.activities.core.stand_ins.web import to_request
from shared.json_types import JsonDict
from shared.web import allow, current, current_or_none
from shared.web.schemas import Instant


class OfferArgs(Schema):
    offer_id = fields.String(load_default=None, metadata={"description": "The id in a link."})


class OfferTimes(Schema):
    """Until ``open_at`` only people on the waitlist can take the place."""

    offer_id = fields.String(required=True)
    open_at = Instant(required=True)


class OwnStandInOffer(OfferTimes):
    link = fields.String(required=True)


class OfferedPlace(OfferTimes):
    """``claim_at`` is when the caller may take the place."""

    shift_id = fields.String(required=True)
    role_id = fields.String(required=True)
    role = fields.String(required=True)
    start = Instant(required=True)
    end = Instant(required=True)
    claim_at = Instant(required=True)
    needs_approval = fields.Boolean(required=True)


class OfferedPlaceList(Schema):
    items = fields.List(fields.Nested(OfferedPlace()), required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("stand_ins", __name__, url_prefix="/api/v1")

    @routes.post("/sign-ups/<string:sign_up_id>/stand-in-offer")
    @allow("volunteer", provisional=True)
    @routes.response(200, OwnStandInOffer())
    def offer_place(sign_up_id: str) -> JsonDict:
        """Offer your place, and get a link for a friend. You keep the place until it is taken."""
        row = operations.offer_place(sign_up_id, current(), context=context)
        return {**row["stand_in_offer"], "link": operations.build_link(row, context)}

    @routes.delete("/sign-ups/<string:sign_up_id>/stand-in-offer")
    @allow("volunteer", provisional=True)
    @routes.response(204)
    def withdraw_offer(sign_up_id: str) -> None:
        """Withdraw your offer and keep the place."""
        operations.withdraw_offer(sign_up_id, current().volunteer_id, context=context)

    @routes.get("/activities/<string:activity_id>/stand-in-offers")
    @allow("public")
    @routes.arguments(OfferArgs(), location="query")
    @routes.response(200, OfferedPlaceList())
    def list_offered_places(args: JsonDict, activity_id: str) -> JsonDict:
        """List the places for which a stand-in is wanted.

        Before the cancellation deadline a place shows only to the waitlist, or with its `offer_id`.
        """
        caller = current_or_none()
        activity = get_visible_activity(activity_id, caller, context)
        volunteer_id = caller.volunteer_id if caller else None
        offers = operations.list_offers(
            activity, volunteer_id, context, link_id=args["offer_id"], may_be_waiting=bool(caller)
        )
        return {"items": offers}

    @routes.post("/shifts/<string:shift_id>/stand-in-offers/<string:offer_id>/take")
    @allow("volunteer", provisional=True)
    @routes.arguments(StandInInput())
    @routes.response(200, SignUpAnswer())
    def take_place(body: JsonDict, shift_id: str, offer_id: str) -> SignUpView:
        """Take an offered place.

        If the organiser selects volunteers this is an application, and accepting it hands over
        the place.
        """
        row = operations.take_place(offer_id, to_request(body, shift_id), context=context)
        return serialise_sign_up(row, context=context, now=context.clock())

    return routes
