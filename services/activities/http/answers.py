"""What is answered about activities and sign-ups. Times are RFC 3339 in UTC."""

from typing import ClassVar

from marshmallow import Schema, fields

from shared.contracts.activity_fields import FIELDS
from shared.web.described import answered
from shared.web.schemas import Instant


class RoleAnswer(Schema):
    role_id = fields.String(required=True)
    name = fields.String(required=True)
    places = fields.Integer(required=True)
    minimum = fields.Integer(metadata={"description": "Where so many people are needed."})
    gives = fields.String(
        required=True,
        dump_default="service",
        metadata={"description": "service, training or nothing: only service is credited."},
    )
    taken = fields.Integer(required=True)
    free = fields.Integer(required=True)
    waiting = fields.Integer(required=True)
    applied = fields.Integer(required=True)


class ShiftAnswer(Schema):
    """``cancelled`` is the reason of a cancelled shift, null for one that is held."""

    shift_id = fields.String(required=True)
    start = Instant(required=True)
    end = Instant(required=True)
    cancelled = fields.String(required=True, allow_none=True)
    roles = fields.List(fields.Nested(RoleAnswer()), required=True)


class PointAnswer(Schema):
    latitude = fields.Float(required=True)
    longitude = fields.Float(required=True)


class CheckInAnswer(Schema):
    location = fields.Boolean(required=True)
    radius = fields.Integer(required=True, allow_none=True)


class PersonAnswer(Schema):
    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)


class ResultsAnswer(Schema):
    guests = fields.Integer(required=True)
    goods = fields.Dict(keys=fields.String(), values=fields.Integer(), required=True)
    fen = fields.Integer(required=True)


class CourseAnswer(Schema):
    qualification = fields.String(required=True, allow_none=True)
    share = fields.Integer(required=True, metadata={"description": "per cent of the lessons"})
    months = fields.Integer(required=True, allow_none=True)


class ActivityAnswer(Schema):
    class Meta(Schema.Meta):
        include: ClassVar = {
            one.name: answered(one) for one in FIELDS if one.kind not in ("other", "person")
        }

    activity_id = fields.String(required=True)
    status = fields.String(required=True)
    point = fields.Nested(PointAnswer(), required=True, allow_none=True)
    organisation = fields.String(required=True, metadata={"description": "the unit's name"})
    person_in_charge = fields.Nested(PersonAnswer(), required=True)
    check_in = fields.Nested(CheckInAnswer(), required=True)
    shifts = fields.List(fields.Nested(ShiftAnswer()), required=True)
    course = fields.Nested(
        CourseAnswer(),
        required=True,
        allow_none=True,
        metadata={"description": "null unless a role gives training"},
    )
    results = fields.Nested(
        ResultsAnswer(),
        required=True,
        allow_none=True,
        dump_default=None,
        metadata={"description": "what it came to; null until somebody counted"},
    )
    starts_at = Instant(required=True, allow_none=True)
    ends_at = Instant(required=True, allow_none=True)
    reason = fields.String(required=True, allow_none=True)
    voided = fields.Boolean(
        required=True, metadata={"description": "cancelled, and not even its past shifts count"}
    )
    copied_from = fields.String(required=True, allow_none=True)
    published_at = Instant(required=True, allow_none=True)
    take_back_until = Instant(
        required=True,
        allow_none=True,
        metadata={"description": "until when the last change or cancellation can be taken back"},
    )
    revision = fields.Integer(required=True, metadata={"description": "also the ETag"})


class ActivitiesAnswer(Schema):
    items = fields.List(fields.Nested(ActivityAnswer()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)


class OverlappedAnswer(Schema):
    """Somebody in the activity, and the other place she would have at the same time."""

    sign_up_id = fields.String(required=True)
    name = fields.String(required=True)
    activity_title = fields.String(required=True)
    start = Instant(required=True)
    end = Instant(required=True)


class AffectedAnswer(Schema):
    """A volunteer who would be notified; ``unmet``: requirements that would no longer be met."""

    sign_up_id = fields.String(required=True)
    name = fields.String(required=True)
    start = Instant(required=True)
    unmet = fields.List(fields.String(), required=True)


class EffectsAnswer(Schema):
    """``people`` would be told of it; ``overlapping`` of them would have another place at the same
    time and be asked. Up to 50 of these are ``named``. ``ineligible`` people would no longer
    meet the requirements; ``affected`` names up to 50 people, those first."""

    people = fields.Integer(required=True)
    ineligible = fields.Integer(required=True)
    affected = fields.List(fields.Nested(AffectedAnswer()), required=True)
    overlapping = fields.Integer(required=True)
    named = fields.List(fields.Nested(OverlappedAnswer()), required=True)


class ContactAnswer(Schema):
    """Whom to call; the phone is told to those who have a place."""

    name = fields.String(required=True)
    phone = fields.String(required=True)


class OverlapAnswer(Schema):
    """Another place of the same person at the same time: she has to choose."""

    sign_up_id = fields.String(required=True)
    activity_title = fields.String(required=True, attribute="title")
    start = Instant(required=True)
    end = Instant(required=True)


class SignUpAnswer(Schema):
    """``position``: the place on the waitlist, from 1; ``withdraw_until``: null when too late;
    ``overlaps``: null unless a change of times put two places of hers at the same time."""

    sign_up_id = fields.String(required=True)
    status = fields.String(required=True)
    position = fields.Integer(required=True, allow_none=True)
    activity_id = fields.String(required=True)
    activity_title = fields.String(required=True)
    address = fields.String(required=True)
    shift_id = fields.String(required=True)
    role_id = fields.String(required=True)
    role = fields.String(required=True)
    volunteer_id = fields.String(required=True)
    start = Instant(required=True)
    end = Instant(required=True)
    reason = fields.String(required=True, allow_none=True)
    withdraw_until = Instant(required=True, allow_none=True)
    contact = fields.Nested(ContactAnswer(), required=True, allow_none=True)
    signed_up_at = Instant(required=True)
    overlaps = fields.Nested(OverlapAnswer(), required=True, allow_none=True)


class SignUpsAnswer(Schema):
    items = fields.List(fields.Nested(SignUpAnswer()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)
