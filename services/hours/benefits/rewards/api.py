"""API routes and schemas for rewards (offers) and their reservations."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.hours.benefits.rewards.domain import GIVEN_BACK, HANDED_OVER, RESERVED
from services.hours.benefits.rewards.operations.offers import change_offer, create_offer
from services.hours.benefits.rewards.operations.reservations import (
    hand_over,
    refund_reservation,
    reserve_offer,
    with_conditions,
)
from services.hours.benefits.rewards.schemas import (
    GiveBackBody,
    HandOverBody,
    OfferBody,
    OfferChanges,
    ReserveBody,
)
from services.hours.benefits.rewards.views import (
    list_available_offers,
    list_organisation_offers,
    list_organisation_reservations,
    list_own_reservations,
)
from services.hours.context import Context
from shared.web import allow, current
from shared.web.conditions import unmet_conditions_field
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import CursorArgs, Id, Instant


class OfferedArgs(CursorArgs):
    """The organisation whose rewards to list, with pagination."""

    organisation_id = Id(required=True)


class ReservationsArgs(OfferedArgs):
    """Filters for an organisation's reservations."""

    status = fields.String(
        load_default=None, validate=validate.OneOf((RESERVED, HANDED_OVER, GIVEN_BACK))
    )


class Offer(Schema):
    """A reward that volunteers can redeem."""

    offer_id = fields.String(attribute="_id")
    organisation_id = fields.String()
    title = fields.String()
    description = fields.String()
    place = fields.String()
    minutes = fields.Integer()
    stock = fields.Integer(metadata={"description": "Items in stock."})
    keep_days = fields.Integer()
    opens_at = Instant()
    closes_at = Instant(allow_none=True)


class Offers(Schema):
    """A page of rewards."""

    items = fields.List(fields.Nested(Offer()))
    next_cursor = fields.String(allow_none=True)


class HandedOver(Schema):
    """The collection of a reward, with the staff member and time."""

    by = fields.String()
    at = Instant()


class GivenBack(Schema):
    """The refund of a reservation, with its author, time and reason."""

    by = fields.String(allow_none=True, metadata={"description": "Null if not collected in time."})
    at = Instant()
    reason = fields.String(allow_none=True)


class Reserved(Schema):
    """The reservation fields shown to both the volunteer and staff."""

    reservation_id = fields.String(attribute="_id")
    offer_id = fields.String()
    organisation_id = fields.String()
    volunteer_id = fields.String()
    title = fields.String()
    place = fields.String()
    minutes = fields.Integer(metadata={"description": "The price paid."})
    until = Instant(metadata={"description": "When it is cancelled if not collected."})
    at = Instant()
    status = fields.String()
    handed = fields.Nested(HandedOver(), allow_none=True)
    back = fields.Nested(GivenBack(), allow_none=True)


class Reservation(Reserved):
    """A reservation as shown to the volunteer."""

    code = fields.String(metadata={"description": "The code to show on collection."})


class Taken(Reserved):
    """A reservation as shown to staff."""

    name = fields.String(allow_none=True)
    number = fields.String(allow_none=True)
    unmet_conditions = unmet_conditions_field()


class Reservations(Schema):
    """A page of a volunteer's own reservations."""

    items = fields.List(fields.Nested(Reservation()))
    next_cursor = fields.String(allow_none=True)


class AllTaken(Schema):
    """A page of an organisation's reservations, as shown to staff."""

    items = fields.List(fields.Nested(Taken()))
    next_cursor = fields.String(allow_none=True)


def offers_blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/offers."""
    routes = Blueprint("offers", __name__, url_prefix="/api/v1/offers", description="Rewards")

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, Offers())
    def get_offers(args: dict[str, Any]) -> dict[str, Any]:
        """List the rewards available to you."""
        return list_available_offers(current(), **args, context=context)

    @routes.get("/all")
    @allow("organiser")
    @routes.arguments(OfferedArgs(), location="query")
    @routes.response(200, Offers())
    def get_all_offers(args: dict[str, Any]) -> dict[str, Any]:
        """List all of an organisation's rewards, past and present."""
        return list_organisation_offers(
            args.pop("organisation_id"), current(), **args, store=context.store
        )

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(OfferBody())
    @routes.response(201, Offer())
    def post_offer(body: dict[str, Any]) -> dict[str, Any]:
        """Create a reward for an organisation and its sub-organisations."""
        return create_offer(body.pop("organisation_id"), body, by=current(), context=context)

    def load(offer_id: str) -> dict[str, Any]:
        offer = context.store.offers.get(offer_id)
        current().must_reach("organiser", context.store.replicas.path_of(offer))
        return offer

    @routes.get("/<string:offer_id>")
    @allow("organiser")
    @routes.response(200, Offer())
    def get_offer(offer_id: str) -> Tagged:
        """Get a reward, with the ETag for editing it."""
        offer = load(offer_id)
        return offer, etag(offer)

    @routes.patch("/<string:offer_id>")
    @allow("coordinator")
    @routes.arguments(OfferChanges())
    @routes.response(200, Offer())
    @if_match(load)
    def patch_offer(body: dict[str, Any], offer_id: str) -> Tagged:
        """Edit a reward. Existing reservations keep their price."""
        offer = change_offer(offer_id, body, body.pop("more"), by=current(), store=context.store)
        return offer, etag(offer)

    @routes.post("/<string:offer_id>/reservations")
    @allow("volunteer")
    @routes.arguments(ReserveBody())
    @routes.response(201, Reservation())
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
    @routes.arguments(ReservationsArgs(), location="query")
    @routes.response(200, AllTaken())
    def get_reservations(args: dict[str, Any]) -> dict[str, Any]:
        """List an organisation's reservations."""
        filters = (args.pop("organisation_id"), args.pop("status"))
        page = list_organisation_reservations(*filters, current(), **args, store=context.store)
        return {**page, "items": with_conditions(page["items"], context)}

    @routes.get("/mine")
    @allow("volunteer")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, Reservations())
    def get_my_reservations(args: dict[str, Any]) -> dict[str, Any]:
        """List your reservations with their collection codes."""
        return list_own_reservations(current(), **args, context=context)

    @routes.post("/<string:reservation_id>/hand-over")
    @allow("organiser")
    @routes.arguments(HandOverBody())
    @routes.response(200, Reserved())
    def post_collection(body: dict[str, Any], reservation_id: str) -> dict[str, Any]:
        """Confirm collection using the volunteer's code."""
        return hand_over(reservation_id, body["code"], by=current(), context=context)

    @routes.post("/<string:reservation_id>/give-back")
    @allow("volunteer")
    @routes.arguments(GiveBackBody())
    @routes.response(200, Reserved())
    def post_cancellation(body: dict[str, Any], reservation_id: str) -> dict[str, Any]:
        """Cancel your reservation and get a refund.

        A coordinator who gives a reason can also refund a collected reward.
        """
        return refund_reservation(reservation_id, body["reason"], by=current(), context=context)

    return routes
