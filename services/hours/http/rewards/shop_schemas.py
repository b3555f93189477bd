"""Request and response schemas for rewards and reservations.

An offer is a reward that volunteers can buy with time credits. A reservation is a reward that has
been paid for, to be collected with a code.
"""

from marshmallow import Schema, fields, validate

from services.hours.domain.rewards.shop import GIVEN_BACK, HANDED_OVER, RESERVED
from shared.numbers import DAYS, MINUTES
from shared.web.schemas import CursorArgs, Id, Input, Instant, Prose, Text, WholeNumber

_MAX_MINUTES, _MAX_STOCK = 1_500 * 60, 1_000_000


class _Terms(Input):
    """The reward fields shared by the create and edit requests."""

    title = Prose(max=100)
    description = Prose(min=0, max=2000)
    place = Prose(max=200, metadata={"description": "The collection point."})
    minutes = WholeNumber(
        unit=MINUTES, min=1, max=_MAX_MINUTES, metadata={"description": "The price in minutes."}
    )
    keep_days = WholeNumber(
        unit=DAYS, min=1, max=90, metadata={"description": "Days allowed for collection."}
    )
    opens_at = Instant()
    closes_at = Instant(allow_none=True)


class OfferBody(_Terms):
    """A new reward. ``opens_at`` defaults to now; without ``closes_at`` it has no end date."""

    organisation_id = Id(required=True)
    title = Prose(required=True, max=100)
    description = Prose(load_default="", min=0, max=2000)
    place = Prose(required=True, max=200)
    minutes = WholeNumber(unit=MINUTES, required=True, min=1, max=_MAX_MINUTES)
    stock = WholeNumber(required=True, min=0, max=_MAX_STOCK)
    keep_days = WholeNumber(unit=DAYS, load_default=7, min=1, max=90)
    opens_at = Instant(load_default=None, allow_none=True)
    closes_at = Instant(load_default=None, allow_none=True)


class OfferChanges(_Terms):
    """Changes to a reward. ``more`` adds to the stock, or subtracts if negative."""

    more = WholeNumber(load_default=0, min=-_MAX_STOCK, max=_MAX_STOCK)


class OfferedArgs(CursorArgs):
    """The organisation whose rewards to list, with pagination."""

    organisation_id = Id(required=True)


class ReserveBody(Input):
    """A reservation request. It fails if ``minutes``, the price displayed, is out of date."""

    minutes = WholeNumber(unit=MINUTES, load_default=None, allow_none=True)


class ReservationsArgs(OfferedArgs):
    """Filters for an organisation's reservations."""

    status = fields.String(
        load_default=None, validate=validate.OneOf((RESERVED, HANDED_OVER, GIVEN_BACK))
    )


class HandOverBody(Input):
    """A request to confirm that a reward was collected."""

    code = Text(required=True, max=10, metadata={"description": "The collection code."})


class GiveBackBody(Input):
    """A request to cancel and refund a reservation. Coordinators must give a reason."""

    reason = Prose(load_default=None, allow_none=True, min=2, max=500)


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


class Reservations(Schema):
    """A page of a volunteer's own reservations."""

    items = fields.List(fields.Nested(Reservation()))
    next_cursor = fields.String(allow_none=True)


class AllTaken(Schema):
    """A page of an organisation's reservations, as shown to staff."""

    items = fields.List(fields.Nested(Taken()))
    next_cursor = fields.String(allow_none=True)
