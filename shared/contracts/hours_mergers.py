"""The event that merges one organisation into another, published by the hours service."""

from marshmallow import fields

from shared.contracts.envelope import Contract, integer, text


class SuccessorChanged(Contract):
    """A merger with ``hands_over`` was recorded or revoked.

    The organisation's highest ``revision`` is current.
    """

    type = "hours.successor_changed"
    organisation_id = text()
    successor_id = fields.String(
        required=True, allow_none=True, metadata={"description": "Null after a revocation."}
    )
    by = fields.String(metadata={"description": "The administrator's volunteer id."})
    revision = integer()
