"""Events about the hours that a visit to a family earns. They name neither family nor village."""

from marshmallow import fields

from shared.contracts.envelope import Contract, Instant, integer, text


class VisitHoursDecided(Contract):
    """A coordinator confirmed a visit's times, or confirmed hours were withdrawn (``void``).

    The highest ``revision`` is current. In the resulting hours events, ``attendance_id`` and
    ``shift_id`` are the visit's id, and ``activity_id`` is 24 zeros.
    """

    type = "registers.visit_hours_decided"
    visit_id = text()
    volunteer_id = text()
    organisation_id = text(metadata={"description": "The town or higher level that records it."})
    organisation_path = text()
    started_at = Instant(required=True)
    ended_at = Instant(required=True)
    confirmed_by = text()
    void = fields.Boolean(required=True)
    revision = integer()


class VisitHoursRejected(Contract):
    """A coordinator rejected a visit's hours, or voided someone else's timed visit.

    The reason may name the family, so it stays in the visit's history.
    """

    type = "registers.visit_hours_rejected"
    visit_id = text()
    volunteer_id = text()
    number = text()
    date = text()


class PairingConfirmed(Contract):
    """A visitor whose pairing was suspended may read the family's record and visit again."""

    type = "registers.pairing_confirmed"
    volunteer_id = text()
    number = text()
