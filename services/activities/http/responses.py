"""Response schemas for activities and sign-ups. Times are RFC 3339 in UTC."""

from typing import ClassVar

from marshmallow import Schema, fields

from shared.contracts.activity_fields import FIELDS
from shared.web.schema_fields import response_field
from shared.web.schemas import Instant


class RoleAnswer(Schema):
    """A role with its sign-up counts. ``places`` is its capacity, ``gives`` its credit type."""

    role_id = fields.String(required=True)
    name = fields.String(required=True)
    places = fields.Integer(required=True)
    minimum = fields.Integer(metadata={"description": "Minimum number of people needed, if set."})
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
    """A shift. ``cancelled`` is the cancellation reason, or null."""

    shift_id = fields.String(required=True)
    start = Instant(required=True)
    end = Instant(required=True)
    cancelled = fields.String(required=True, allow_none=True)
    roles = fields.List(fields.Nested(RoleAnswer()), required=True)


class PointAnswer(Schema):
    """The coordinates of an activity's location."""

    latitude = fields.Float(required=True)
    longitude = fields.Float(required=True)


class CheckInAnswer(Schema):
    """Whether check-in by location is allowed, and within how many metres."""

    location = fields.Boolean(required=True)
    radius = fields.Integer(required=True, allow_none=True)


class PersonAnswer(Schema):
    """The person in charge of an activity."""

    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)


class ResultsAnswer(Schema):
    """Results: people reached (``guests``), goods, and money in ``fen`` (0.01 yuan)."""

    guests = fields.Integer(required=True)
    goods = fields.Dict(keys=fields.String(), values=fields.Integer(), required=True)
    fen = fields.Integer(required=True)


class CourseAnswer(Schema):
    """Course terms: attending ``share`` per cent earns a qualification valid for ``months``."""

    qualification = fields.String(required=True, allow_none=True)
    share = fields.Integer(
        required=True, metadata={"description": ("Percentage of lessons to pass.")}
    )
    months = fields.Integer(required=True, allow_none=True)


class ActivityAnswer(Schema):
    """An activity with its shifts. ``take_back_until`` is the deadline to undo the last edit."""

    class Meta(Schema.Meta):
        include: ClassVar = {
            field.name: response_field(field)
            for field in FIELDS
            if field.kind not in ("other", "person")
        }

    activity_id = fields.String(required=True)
    status = fields.String(required=True)
    point = fields.Nested(PointAnswer(), required=True, allow_none=True)
    organisation = fields.String(required=True, metadata={"description": "Organisation name."})
    person_in_charge = fields.Nested(PersonAnswer(), required=True)
    check_in = fields.Nested(CheckInAnswer(), required=True)
    shifts = fields.List(fields.Nested(ShiftAnswer()), required=True)
    course = fields.Nested(
        CourseAnswer(),
        required=True,
        allow_none=True,
        metadata={"description": "Null unless the activity has a training role."},
    )
    results = fields.Nested(
        ResultsAnswer(),
        required=True,
        allow_none=True,
        dump_default=None,
        metadata={"description": "Null until results have been entered."},
    )
    starts_at = Instant(required=True, allow_none=True)
    ends_at = Instant(required=True, allow_none=True)
    reason = fields.String(required=True, allow_none=True)
    voided = fields.Boolean(
        required=True, metadata={"description": "Cancelled, including its past shifts."}
    )
    copied_from = fields.String(required=True, allow_none=True)
    published_at = Instant(required=True, allow_none=True)
    take_back_until = Instant(
        required=True,
        allow_none=True,
        metadata={"description": "Deadline for undoing the last edit or cancellation."},
    )
    revision = fields.Integer(required=True, metadata={"description": "Also sent as the ETag."})


class ActivitiesAnswer(Schema):
    items = fields.List(fields.Nested(ActivityAnswer()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)


class OverlappedAnswer(Schema):
    """A volunteer and their other shift that would overlap."""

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
    """The effects of an update. ``people`` would be notified. ``overlapping`` of them would have a
    clash with another shift; ``named`` lists up to 50. ``ineligible`` people would no longer meet
    the requirements. ``affected`` lists up to 50 people, the ineligible first.
    """

    people = fields.Integer(required=True)
    ineligible = fields.Integer(required=True)
    affected = fields.List(fields.Nested(AffectedAnswer()), required=True)
    overlapping = fields.Integer(required=True)
    named = fields.List(fields.Nested(OverlappedAnswer()), required=True)


class ContactAnswer(Schema):
    """The contact for an activity, shown to accepted volunteers."""

    name = fields.String(required=True)
    phone = fields.String(required=True)


class OverlapAnswer(Schema):
    """An overlapping sign-up of the same volunteer, who must choose between the two."""

    sign_up_id = fields.String(required=True)
    activity_title = fields.String(required=True, attribute="title")
    start = Instant(required=True)
    end = Instant(required=True)


class SignUpAnswer(Schema):
    """A sign-up. ``position`` is the waitlist position, from 1. ``withdraw_until`` is null after
    the cancellation deadline. ``overlaps`` is null unless rescheduling caused a clash.
    """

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
