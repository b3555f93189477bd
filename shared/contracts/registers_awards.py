"""Events of award rounds, from the registers service."""

from marshmallow import fields, validate

from shared.contracts.envelope import Contract, integer, text
from shared.contracts.hours_rewards import LEVELS


class VolunteerNominated(Contract):
    """Someone else nominated a volunteer for an award, and publication needs their consent."""

    type = "registers.volunteer_nominated"
    nomination_id = text()
    volunteer_id = text()
    title = text()


class ServiceSummaryRequested(Contract):
    """A nomination needs the current service record of its nominee, or of a group's members."""

    type = "registers.service_summary_requested"
    nomination_id = text()
    volunteer_ids = fields.List(fields.String(), required=True)
    request = integer(metadata={"description": "Counts the nomination's requests, from 1."})


class HonourDecided(Contract):
    """A volunteer won an award or, with a ``revocation_reason``, lost it. Revocation is final."""

    type = "registers.honour_decided"
    honour_id = text(metadata={"description": "Also the id of the nomination."})
    volunteer_id = text()
    title = text()
    unit = text(metadata={"description": "The awarding body."})
    level = fields.String(required=True, validate=validate.OneOf(LEVELS))
    date = text()
    for_year = fields.Integer(
        allow_none=True, metadata={"description": "The year in which it counts, if stated."}
    )
    organisation_id = fields.String(
        metadata={"description": "Her organisation when she was nominated, in which it counts."}
    )
    year_correction = fields.Integer(
        metadata={"description": "Counts the corrections of `for_year`. The highest is current."}
    )
    revocation_reason = fields.String(required=True, allow_none=True)
