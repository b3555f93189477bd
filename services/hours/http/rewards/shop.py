"""API routes for rewards (offers) and their reservations.

A reservation is a reward that has been paid for, to be collected with a code.
"""

from typing import Any

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.http.rewards import shop_schemas as schemas
from services.hours.operations.rewards.change_offer import change_offer
from services.hours.operations.rewards.create_offer import create_offer
from services.hours.operations.rewards.hand_over import hand_over
from services.hours.operations.rewards.refund_reservation import refund_reservation
from services.hours.operations.rewards.reserve_offer import reserve_offer
from services.hours.views.rewards.shop import (
    list_available_offers,
    list_organisation_offers,
    list_organisation_reservations,
    list_own_reservations,
)
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import CursorArgs


def offers_blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/offers."""
    routes = Blueprint("offers", __name__, url_prefix="/api/v1/offers", description="Rewards")

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, schemas.Offers())
    def get_offers(args: dict[str, Any]) -> dict[str, Any]:
        """List the rewards available to you."""
        return list_available_offers(current(), **args, context=context)

    @routes.get("/all")
    @allow("organiser")
    @routes.arguments(schemas.OfferedArgs(), location="query")
    @routes.response(200, schemas.Offers())
    def get_all_offers(args: dict[str, Any]) -> dict[str, Any]:
        """List all of an organisation's rewards, past and present."""
        return list_organisation_offers(
            args.pop("organisation_id"), current(), **args, store=context.store
        )

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(schemas.OfferBody())
    @routes.response(201, schemas.Offer())
    def post_offer(body: dict[str, Any]) -> dict[str, Any]:
        """Create a reward for an organisation and its sub-organisations."""
        return create_offer(body.pop("organisation_id"), body, by=current(), context=context)

    def load(offer_id: str) -> dict[str, Any]:
        offer = context.store.offers.get(offer_id)
        current().must_reach("organiser", context.store.copies.path_of(offer))
        return offer

    @routes.get("/<string:offer_id>")
    @allow("organiser")
    @routes.response(200, schemas.Offer())
    def get_offer(offer_id: str) -> Tagged:
        """Get a reward, with the ETag for editing it."""
        offer = load(offer_id)
        return offer, etag(offer)

    @routes.patch("/<string:offer_id>")
    @allow("coordinator")
    @routes.arguments(schemas.OfferChanges())
    @routes.response(200, schemas.Offer())
    @if_match(load)
    def patch_offer(body: dict[str, Any], offer_id: str) -> Tagged:
        """Edit a reward. Existing reservations keep their price."""
        offer = change_offer(offer_id, body, body.pop("more"), by=current(), store=context.store)
        return offer, etag(offer)

    @routes.post("/<string:offer_id>/reservations")
    @allow("volunteer")
    @routes.arguments(schemas.ReserveBody())
    @routes.response(201, schemas.Reservation())
    def post_reservation(body: dict[str, Any], offer_id: str) -> dict[str, Any]:
        """Reserve a reward for collection. Credits are deducted immediately."""
        by = current()
        return reserve_offer(offer_id, **body, by=by, context=context)

    return routes


def reservations_blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/reservations."""
    routes = Blueprint(
        "reservations", __name__, url_prefix="/api/v1/reservations", description="Reservations"
    )

    @routes.get("")
    @allow("organiser")
    @routes.arguments(schemas.ReservationsArgs(), location="query")
    @routes.response(200, schemas.AllTaken())
    def get_reservations(args: dict[str, Any]) -> dict[str, Any]:
        """List an organisation's reservations."""
        filters = (args.pop("organisation_id"), args.pop("status"))
        return list_organisation_reservations(*filters, current(), **args, store=context.store)

    @routes.get("/mine")
    @allow("volunteer")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, schemas.Reservations())
    def get_my_reservations(args: dict[str, Any]) -> dict[str, Any]:
        """List your reservations with their collection codes."""
        return list_own_reservations(current(), **args, store=context.store)

    @routes.post("/<string:reservation_id>/hand-over")
    @allow("organiser")
    @routes.arguments(schemas.HandOverBody())
    @routes.response(200, schemas.Reserved())
    def post_collection(body: dict[str, Any], reservation_id: str) -> dict[str, Any]:
        """Confirm collection using the volunteer's code."""
        return hand_over(reservation_id, body["code"], by=current(), context=context)

    @routes.post("/<string:reservation_id>/give-back")
    @allow("volunteer")
    @routes.arguments(schemas.GiveBackBody())
    @routes.response(200, schemas.Reserved())
    def post_cancellation(body: dict[str, Any], reservation_id: str) -> dict[str, Any]:
        """Cancel your reservation and get a refund.

        A coordinator who gives a reason can also refund a collected reward.
        """
        return refund_reservation(reservation_id, body["reason"], by=current(), context=context)

    return routes
