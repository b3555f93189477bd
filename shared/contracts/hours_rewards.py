"""What the hour bank tells of its shop, of honours and of stars that were applied for."""

from marshmallow import fields, validate

from shared.contracts.envelope import Contract, text, whole

LEVELS = ("village", "town", "county", "city", "province", "nation")


class ReservationFact(Contract):
    """``minutes``: the price, in time currency."""

    reservation_id = text()
    volunteer_id = text()
    title = text()
    place = text()
    minutes = whole()


class OfferReserved(ReservationFact):
    """``last_day``: "2026-11-28", the last one to fetch it; ``code`` is shown then."""

    type = "hours.offer_reserved"
    code = text()
    last_day = text()


class OfferFetched(ReservationFact):
    type = "hours.offer_fetched"


class OfferReturned(ReservationFact):
    """The minutes are back in her wallet."""

    type = "hours.offer_returned"
    reason = fields.String(required=True, allow_none=True)


class HonourFact(Contract):
    """``title``: the honour's name; ``unit``: who gives it; ``date``: "2026-11-21"."""

    honour_id = text()
    volunteer_id = text()
    title = text()
    unit = text()
    date = text()
    level = fields.String(
        allow_none=True,
        validate=validate.OneOf(LEVELS),
        metadata={"description": "Of who gave it; null: nobody said."},
    )
    organisation_id = fields.String(metadata={"description": "Hers."})
    organisation_path = fields.String()


class HonourAwarded(HonourFact):
    type = "hours.honour_awarded"


class HonourRevoked(HonourFact):
    type = "hours.honour_revoked"
    reason = text()


class TrainingDecision(Contract):
    """The office's decision on a training record. The highest ``decision`` is current."""

    training_id = text(metadata={"description": "The pass_id of the course."})
    volunteer_id = text()
    title = text()
    reason = text()
    decision = whole(metadata={"description": "Counts the decisions on this record, from 1."})


class TrainingRevoked(TrainingDecision):
    """The office revoked a course's training, and with it any qualification it gave."""

    type = "hours.training_revoked"


class TrainingReinstated(TrainingDecision):
    """The office undid its revocation of a course's training."""

    type = "hours.training_reinstated"


class StarDeclined(Contract):
    """A star she applied for is not given."""

    type = "hours.star_declined"
    volunteer_id = text()
    star = whole()
    reason = text()
