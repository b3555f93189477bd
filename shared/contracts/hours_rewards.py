"""Events about rewards, honours, training and star applications, from the hours service.

Classes named ``...Fact`` are bases that hold shared fields. An offer is a reward that volunteers
can redeem with time credits.
"""

from marshmallow import fields, validate

from shared.contracts.envelope import Contract, integer, merge_origin, text

LEVELS = ("village", "town", "county", "city", "province", "nation")


class ReservationFact(Contract):
    """The fields common to reservation events. ``minutes`` is the price in time credits."""

    reservation_id = text()
    volunteer_id = text()
    merged_from = merge_origin()
    title = text()
    place = text()
    minutes = integer()


class OfferReserved(ReservationFact):
    """A volunteer redeemed time credits for a reward, which is now reserved.

    The volunteer collects it with ``code`` by ``last_day`` (YYYY-MM-DD).
    """

    type = "hours.offer_reserved"
    code = text()
    last_day = text()


class OfferFetched(ReservationFact):
    """A volunteer collected a reserved reward."""

    type = "hours.offer_fetched"


class OfferReturned(ReservationFact):
    """A reservation was cancelled or expired, or the reward was returned; credits are refunded."""

    type = "hours.offer_returned"
    reason = fields.String(required=True, allow_none=True)


class HonourFact(Contract):
    """The fields common to honour events. ``unit`` is the awarding body.

    ``date`` is YYYY-MM-DD or, if an imported list gave no more, YYYY-MM or YYYY.
    """

    honour_id = text()
    volunteer_id = text()
    merged_from = merge_origin()
    title = text()
    unit = text()
    date = text()
    level = fields.String(
        allow_none=True,
        validate=validate.OneOf(LEVELS),
        metadata={"description": "Level of the awarding body; null if not specified."},
    )
    for_year = fields.Integer(
        strict=True, metadata={"description": "The year in which it counts; else that of `date`."}
    )
    organisation_id = fields.String(metadata={"description": "The volunteer's organisation."})
    organisation_path = fields.String()


class HonourAwarded(HonourFact):
    """The office recorded an honour awarded to a volunteer."""

    type = "hours.honour_awarded"


class HonourYearCorrected(HonourFact):
    """An honour counts in another year. The highest ``year_correction`` is current."""

    type = "hours.honour_year_corrected"
    year_correction = integer(metadata={"description": "Counts the corrections, from 1."})


class HonourRevoked(HonourFact):
    """The office revoked a volunteer's honour."""

    type = "hours.honour_revoked"
    reason = text()


class TrainingDecision(Contract):
    """The office's decision on a training record. The highest ``decision`` is current."""

    training_id = text(metadata={"description": "The pass_id of the course."})
    volunteer_id = text()
    title = text()
    reason = text()
    decision = integer(metadata={"description": "Counts the decisions on this record, from 1."})


class TrainingRevoked(TrainingDecision):
    """The office revoked a course's training, and with it any qualification it gave."""

    type = "hours.training_revoked"


class TrainingReinstated(TrainingDecision):
    """The office undid its revocation of a course's training."""

    type = "hours.training_reinstated"


class StarDeclined(Contract):
    """A volunteer's application for a star rating was rejected."""

    type = "hours.star_declined"
    volunteer_id = text()
    merged_from = merge_origin()
    star = integer()
    reason = text()


class ServiceSummarised(Contract):
    """The totals that a nomination requested. Personal details are null for several people."""

    type = "hours.service_summarised"
    nomination_id = text()
    request = integer()
    minutes = integer()
    training_minutes = integer()
    trainings = fields.List(fields.String(), required=True)
    star = fields.Integer(strict=True, required=True, allow_none=True)
    sex = fields.String(required=True, allow_none=True)
    birth_date = fields.String(required=True, allow_none=True)
