"""What may be sent about activities and sign-ups."""

from typing import Any, ClassVar

from marshmallow import fields, post_load, validate

from services.activities.domain import courses
from shared.contracts.activity_fields import FIELDS, GIVES
from shared.coordinates import MAP_DESCRIPTION, MAPS, to_wgs84
from shared.numbers import METRES, MONTHS, PERCENT
from shared.web.described import changed, taken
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
_PLACES = 100_000


class Degrees(fields.Float):
    """Degrees, as a JSON number."""

    def __init__(self, most: int) -> None:
        super().__init__(required=True, allow_nan=False, validate=validate.Range(-most, most))

    def _deserialize(self, value: Any, attr: Any, data: Any, **more: Any) -> float:
        if isinstance(value, bool | str):
            raise self.make_error("invalid", input=value)
        found: float = super()._deserialize(value, attr, data, **more)
        return found


class PointInput(Input):
    latitude = Degrees(90)
    longitude = Degrees(180)
    map = fields.String(validate=validate.OneOf([*MAPS]), metadata={"description": MAP_DESCRIPTION})

    @post_load
    def _convert(self, data: dict[str, Any], **_: Any) -> dict[str, float]:
        latitude, longitude = to_wgs84(data["latitude"], data["longitude"], data.get("map"))
        return {"latitude": latitude, "longitude": longitude}


def _minimum() -> WholeNumber:
    text = "So many people are needed; organisers see which roles are below."
    return WholeNumber(min=0, max=_PLACES, allow_none=True, metadata={"description": text})


def _gives() -> fields.String:
    text = "Only service is credited. Left out: what it gave, or service."
    return fields.String(validate=validate.OneOf([*GIVES]), metadata={"description": text})


class RoleInput(Input):
    """``role_id`` names a role that exists; a new one has none."""

    role_id = Id()
    name = Text(required=True, max=50)
    places = WholeNumber(required=True, min=1, max=_PLACES)
    minimum = _minimum()
    gives = _gives()


class ShiftInput(Input):
    """``shift_id`` names a shift that exists; a new one has none."""

    shift_id = Id()
    start = Instant(required=True)
    end = Instant(required=True)
    roles = fields.List(
        fields.Nested(RoleInput()), required=True, validate=validate.Length(min=1, max=50)
    )


class CheckInInput(Input):
    """Codes and roll call are always allowed. ``radius``: metres around the point."""

    location = YesNo(required=True)
    radius = WholeNumber(unit=METRES, load_default=None, allow_none=True, min=20, max=5000)


class CourseInput(Input):
    """Passed at so many per cent of the lessons; ``qualification`` is what that gives."""

    qualification = Text(load_default=None, allow_none=True, max=50)
    share = WholeNumber(unit=PERCENT, load_default=courses.USUAL["share"], min=1, max=100)
    months = WholeNumber(unit=MONTHS, load_default=None, allow_none=True, min=1, max=600)


class ActivityFields(Input):
    """All of them may be changed; what is left out of a draft has its default."""

    class Meta(Input.Meta):
        include: ClassVar = {one.name: changed(one) for one in FIELDS if one.kind != "other"}

    point = fields.Nested(PointInput(), allow_none=True)
    check_in = fields.Nested(CheckInInput())
    course = fields.Nested(CourseInput(), allow_none=True)
    shifts = fields.List(fields.Nested(ShiftInput()), validate=validate.Length(max=200))


class NewRole(Input):
    name = Text(required=True, max=50)
    places = WholeNumber(required=True, min=1, max=_PLACES)
    minimum = _minimum()
    gives = _gives()


class NewShift(Input):
    start = Instant(required=True)
    end = Instant(required=True)
    roles = fields.List(
        fields.Nested(NewRole()), required=True, validate=validate.Length(min=1, max=50)
    )


class NewActivity(ActivityFields):
    class Meta(Input.Meta):
        include: ClassVar = {one.name: taken(one) for one in FIELDS if one.needed}

    shifts = fields.List(fields.Nested(NewShift()), validate=validate.Length(max=200))


class Reason(Input):
    reason = Prose(required=True, max=500)


class OptionalReason(Input):
    reason = Prose(load_default=None, allow_none=True, max=500)


class DeclineInput(OptionalReason):
    """``again``: whether she may sign up once more; left out: yes where she had a place, no where
    she had applied."""

    again = YesNo(load_default=None, allow_none=True)


class MoveInput(Input):
    """``shift_id``: another shift of the activity; left out, the same one."""

    shift_id = Id(load_default=None, allow_none=True)
    role_id = Id(load_default=None, allow_none=True)
    over_places = YesNo(load_default=False)


class SignUpInput(Input):
    """``role_id`` may be left out when the shift has one role."""

    role_id = Id(load_default=None, allow_none=True)


class ActivitiesArgs(CursorArgs):
    """Filters of the public list. Without ``from`` it begins now; drafts are for organisers."""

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
    """``past``: sign-ups of shifts that are over, the last first."""

    past = fields.Boolean(load_default=False)
