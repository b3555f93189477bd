"""Request schemas for activities and sign-ups."""

from typing import Any, ClassVar

from marshmallow import fields, post_load, validate

from services.activities.domain import courses
from shared.contracts.activity_fields import CREDIT_TYPES, FIELDS
from shared.coordinates import MAP_DESCRIPTION, MAPS, to_wgs84
from shared.numbers import METRES, MONTHS, PERCENT
from shared.web.schema_fields import input_field, patch_field
from shared.web.schemas import (
    CursorArgs,
    Id,
    Input,
    Instant,
    Prose,
    QueryNumber,
    Text,
    WholeNumber,
    YesNo,
)

STATUSES = ("draft", "published", "cancelled", "ended", "closed")
_MAX_PLACES = 100_000


class Degrees(fields.Float):
    """Degrees, as a JSON number."""

    def __init__(self, limit: int) -> None:
        super().__init__(required=True, allow_nan=False, validate=validate.Range(-limit, limit))

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> float:
        if isinstance(value, bool | str):
            raise self.make_error("invalid", input=value)
        degrees: float = super()._deserialize(value, attr, data, **kwargs)
        return degrees


class PointInput(Input):
    """Coordinates. ``map`` says which map they came from, so that they can be converted."""

    latitude = Degrees(90)
    longitude = Degrees(180)
    map = fields.String(validate=validate.OneOf([*MAPS]), metadata={"description": MAP_DESCRIPTION})

    @post_load
    def _convert(self, data: dict[str, Any], **_: Any) -> dict[str, float]:
        latitude, longitude = to_wgs84(data["latitude"], data["longitude"], data.get("map"))
        return {"latitude": latitude, "longitude": longitude}


def _minimum_field() -> WholeNumber:
    """Build the field for a role's minimum head count."""
    text = "Minimum number of people needed. Organisers see which roles fall short."
    return WholeNumber(min=0, max=_MAX_PLACES, allow_none=True, metadata={"description": text})


def _gives_field() -> fields.String:
    """Build the field for what a role earns: service hours, training or nothing."""
    text = "Only service is credited. Defaults to the current value, or service for a new role."
    return fields.String(validate=validate.OneOf([*CREDIT_TYPES]), metadata={"description": text})


class RoleInput(Input):
    """A role in a shift. Omit ``role_id`` for a new role."""

    role_id = Id()
    name = Text(required=True, max=50)
    places = WholeNumber(required=True, min=1, max=_MAX_PLACES)
    minimum = _minimum_field()
    gives = _gives_field()


class ShiftInput(Input):
    """A shift. Omit ``shift_id`` for a new shift."""

    shift_id = Id()
    start = Instant(required=True)
    end = Instant(required=True)
    roles = fields.List(
        fields.Nested(RoleInput()), required=True, validate=validate.Length(min=1, max=50)
    )


class CheckInInput(Input):
    """Location check-in, with ``radius`` in metres. Codes and roll call are always allowed."""

    location = YesNo(required=True)
    radius = WholeNumber(unit=METRES, load_default=None, allow_none=True, min=20, max=5000)


class CourseInput(Input):
    """Course settings. Attending ``share`` per cent of the lessons earns ``qualification``."""

    qualification = Text(load_default=None, allow_none=True, max=50)
    share = WholeNumber(unit=PERCENT, load_default=courses.DEFAULT_TERMS["share"], min=1, max=100)
    months = WholeNumber(unit=MONTHS, load_default=None, allow_none=True, min=1, max=600)


class ActivityFields(Input):
    """The editable fields of an activity. Fields omitted from a new draft take their defaults."""

    class Meta(Input.Meta):
        include: ClassVar = {
            field.name: patch_field(field) for field in FIELDS if field.kind != "other"
        }

    point = fields.Nested(PointInput(), allow_none=True)
    check_in = fields.Nested(CheckInInput())
    course = fields.Nested(CourseInput(), allow_none=True)
    shifts = fields.List(fields.Nested(ShiftInput()), validate=validate.Length(max=200))


class NewRole(Input):
    """A role in a new activity. ``places`` is its capacity and ``gives`` its credit type."""

    name = Text(required=True, max=50)
    places = WholeNumber(required=True, min=1, max=_MAX_PLACES)
    minimum = _minimum_field()
    gives = _gives_field()


class NewShift(Input):
    start = Instant(required=True)
    end = Instant(required=True)
    roles = fields.List(
        fields.Nested(NewRole()), required=True, validate=validate.Length(min=1, max=50)
    )


class NewActivity(ActivityFields):
    class Meta(Input.Meta):
        include: ClassVar = {field.name: input_field(field) for field in FIELDS if field.needed}

    shifts = fields.List(fields.Nested(NewShift()), validate=validate.Length(max=200))


class Reason(Input):
    """A request body with the required reason for an action."""

    reason = Prose(required=True, max=500)


class OptionalReason(Input):
    reason = Prose(load_default=None, allow_none=True, max=500)


class DeclineInput(OptionalReason):
    """A decision to decline. ``again`` allows the volunteer to sign up again; it defaults to true
    for accepted volunteers and false for applicants.
    """

    again = YesNo(load_default=None, allow_none=True)


class MoveInput(Input):
    """The target of a move within an activity. ``shift_id`` defaults to the current shift."""

    shift_id = Id(load_default=None, allow_none=True)
    role_id = Id(load_default=None, allow_none=True)
    over_places = YesNo(load_default=False)


class ActivitiesArgs(CursorArgs):
    """Filters for the activity list. ``from`` defaults to now. Only organisers can see drafts."""

    from_ = Instant(data_key="from", load_default=None)
    to = Instant(load_default=None)
    kind = Text(load_default=None, max=50)
    organisation_id = Id(load_default=None)
    place_id = Id(load_default=None)
    q = Text(load_default=None, max=50)
    latitude = fields.Float(load_default=None, validate=validate.Range(-90, 90))
    longitude = fields.Float(load_default=None, validate=validate.Range(-180, 180))
    radius = QueryNumber(load_default=5000, min=1, max=200_000)
    free = fields.Boolean(load_default=False)
    status = fields.String(load_default="published", validate=validate.OneOf(STATUSES))


class MineArgs(CursorArgs):
    """Filters for the caller's sign-ups. ``past`` selects finished shifts, latest first."""

    past = fields.Boolean(load_default=False)
