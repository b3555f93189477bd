"""Request and response schemas for public notices, objections and statutory deadlines.

Public notice is the period in which members can object to credited hours before they become final.
A duty is a pending staff task with a statutory deadline.
"""

from marshmallow import Schema, fields

from shared.web.schemas import CursorArgs, Id, Input, Instant


class NoticeArgs(CursorArgs):
    """Public notice filters. The organisation defaults to the caller's own."""

    organisation_id = Id(load_default=None)


class NoticeLine(Schema):
    """An hour entry on public notice."""

    journal_id = fields.String()
    name = fields.String(allow_none=True)
    number = fields.String(allow_none=True)
    activity_id = fields.String()
    activity_title = fields.String()
    organisation_id = fields.String()
    day = fields.Date(metadata={"description": "The local day of the shift."})
    minutes = fields.Integer()
    back_entered = fields.Boolean()
    until = Instant(metadata={"description": "When the entry becomes final."})
    held = fields.Boolean(metadata={"description": "An objection is open."})


class Notice(Schema):
    """A page of hour entries on public notice."""

    items = fields.List(fields.Nested(NoticeLine()))
    next_cursor = fields.String(allow_none=True)


class Objection(Schema):
    """An objection to an hour entry on public notice."""

    objection_id = fields.String(attribute="_id")
    journal_id = fields.String()
    activity_id = fields.String()
    activity_title = fields.String()
    organisation_id = fields.String()
    reason = fields.String()
    at = Instant()
    status = fields.String(metadata={"description": "open, upheld or dismissed"})
    decided_at = Instant(attribute="decision.at", allow_none=True, dump_default=None)
    decision_reason = fields.String(attribute="decision.reason", allow_none=True, dump_default=None)


class DutyArgs(Input):
    """Deadline filters: an organisation subtree, by default the caller's whole scope."""

    organisation_id = Id(load_default=None)


class Duty(Schema):
    """A pending task with a deadline."""

    kind = fields.String()
    about = fields.String(metadata={"description": "The id of the pending record."})
    title = fields.String()
    organisation_id = fields.String()
    turn = fields.String(metadata={"description": "organiser or coordinator"})
    person_id = fields.String(allow_none=True)
    person = fields.String(allow_none=True)
    since = Instant()
    due = fields.Date(metadata={"description": "The due date, in local time."})
    working_days_left = fields.Integer(metadata={"description": "Negative if overdue."})
    late = fields.Boolean()


class Duties(Schema):
    """The list of pending tasks with deadlines."""

    items = fields.List(fields.Nested(Duty()))
    late = fields.Integer()
    more = fields.Boolean()
    warning = fields.String(allow_none=True)
