"""The event by which a visit to a family earns hours. It names neither family nor village."""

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
