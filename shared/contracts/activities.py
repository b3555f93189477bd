"""What the activities service tells the others."""

from marshmallow import Schema, fields, validate

from shared.contracts.activity_fields import GIVES
from shared.contracts.envelope import Contract, Instant, text, whole

# ``offline``: an organiser's tap that her phone kept while it had no network.
CHECK_WAYS = (
    "code", "qr", "roll_call", "location", "system", "correction", "walk_in", "offline",
)  # fmt: skip


class ShiftTimes(Schema):
    shift_id = text()
    start = Instant(required=True)
    end = Instant(required=True)
    gives = fields.List(
        fields.String(validate=validate.OneOf(GIVES)),
        metadata={"description": "What its roles give; absent where all give service."},
    )


class PlaceOnEarth(Schema):
    """Degrees (WGS 84), and the metres around within which a phone is there."""

    latitude = fields.Float(required=True)
    longitude = fields.Float(required=True)
    radius = whole(allow_none=True)


class CourseTerms(Schema):
    """Passed at this share of the lessons, which gives a qualification for so many months."""

    qualification = fields.String(required=True, allow_none=True)
    share = whole(metadata={"description": "Per cent."})
    months = whole(allow_none=True, metadata={"description": "Null: it does not end."})


class Results(Schema):
    """What an activity came to, as its organiser counted it at closing."""

    guests = whole(metadata={"description": "The audience: people without a sign-up."})
    goods = fields.Dict(
        keys=fields.String(),
        values=fields.Integer(strict=True),
        required=True,
        metadata={"description": "What was handed out, by its name."},
    )
    fen = whole(metadata={"description": "Money handed out, in 分."})


class ActivityState(Contract):
    """The public state of an activity; the highest ``revision`` is the truth."""

    activity_id = text()
    title = text()
    kind = text()
    organisation_id = text()
    organisation_path = text()
    person_in_charge_id = text()
    address = text()
    status = fields.String(
        required=True,
        validate=validate.OneOf(("draft", "published", "cancelled", "ended", "closed")),
    )
    shifts = fields.List(fields.Nested(ShiftTimes()), required=True)
    held_at = Instant(
        allow_none=True,
        metadata={"description": "The day, of one without shifts: an old list said no more."},
    )
    place = fields.Nested(PlaceOnEarth(), allow_none=True)
    revision = whole()
    belongs_to = fields.List(
        fields.String(), metadata={"description": "Cases: an item of the year's plan, a project."}
    )
    place_id = fields.String(
        allow_none=True, metadata={"description": "The case of the place where it is held."}
    )
    team_ids = fields.List(
        fields.String(), metadata={"description": "Whose members it is for; empty: everybody."}
    )
    course = fields.Nested(
        CourseTerms(),
        allow_none=True,
        metadata={"description": "Null: it is none. Its shifts are the lessons."},
    )
    results = fields.Nested(Results(), allow_none=True)
    voided = fields.Boolean(
        metadata={"description": "True: not even past shifts count. False: it was just restored."}
    )


class ActivityPublished(ActivityState):
    type = "activities.activity_published"


class ActivityChanged(ActivityState):
    """A published activity changed. ``changes`` names the fields, for the messages."""

    type = "activities.activity_changed"
    changes = fields.List(fields.String(), required=True)


class ActivityCancelled(ActivityState):
    type = "activities.activity_cancelled"
    reason = text()
    cancelled_at = Instant(metadata={"description": "If absent, the time of the event."})


class ActivityClosed(ActivityState):
    type = "activities.activity_closed"


class MessageSent(Contract):
    """The organiser wrote to somebody who signed up; one event a person, however many of the
    activity's shifts she is in (then it is the first of them)."""

    type = "activities.message_sent"
    message_id = text()
    sign_up_id = text()
    activity_id = text()
    activity_title = text()
    shift_id = text()
    volunteer_id = text()
    start = Instant(required=True)
    end = Instant(required=True)
    message = text(metadata={"description": "As the organiser typed it, in whatever language."})
    sender = text(metadata={"description": "Her name."})


class PersonEntered(Contract):
    """An organiser entered somebody by her name alone, who had neither phone nor papers with her;
    ``volunteer_id`` is hers from now on. Who she is, the office completes later."""

    type = "activities.person_entered"
    volunteer_id = text()
    name = text()
    sex = fields.String(required=True, validate=validate.OneOf(("female", "male")))
    birth_date = text(metadata={"description": "YYYY-MM-DD; of many only the year is known."})
    phone = fields.String(required=True, allow_none=True, metadata={"description": "E.164"})
    organisation_id = text()
    entered_by = text()


class AttendanceRecorded(Contract):
    """One closed interval of presence, or its correction; the highest ``revision`` is the truth.

    ``check_out_at`` is never before ``check_in_at``; both are server time, but for ``offline``
    ones, which a phone kept. ``void`` takes the interval back: it counts nothing.
    """

    type = "activities.attendance_recorded"
    attendance_id = text(metadata={"description": "One in/out pair; stable over corrections."})
    sign_up_id = text()
    activity_id = text()
    activity_title = text()
    kind = text()
    organisation_id = text()
    organisation_path = text()
    shift_id = text()
    role = text()
    volunteer_id = text()
    shift_start = Instant(required=True)
    shift_end = Instant(required=True)
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)
    checked_in_by = fields.String(required=True, validate=validate.OneOf(CHECK_WAYS))
    checked_out_by = fields.String(required=True, validate=validate.OneOf(CHECK_WAYS))
    recorded_by = fields.String(required=True, allow_none=True)
    reason = fields.String(required=True, allow_none=True)
    void = fields.Boolean(required=True)
    device = fields.String(
        validate=validate.Length(max=64),
        metadata={"description": "A keyed hash of the mark her phone sent at check-in, if it did."},
    )
    identified = fields.Boolean(
        metadata={"description": "False: she was entered by name, and nobody knows yet who she is."}
    )
    distance = fields.Integer(
        strict=True,
        metadata={"description": "Metres from the place, where she checked in by location."},
    )
    gives = fields.String(
        validate=validate.OneOf([*GIVES]),
        metadata={"description": "What her role gives; left out: service."},
    )
    team_ids = fields.List(
        fields.String(), metadata={"description": "The teams she was in when it was recorded."}
    )
    revision = whole()
