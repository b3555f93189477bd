"""Request and response schemas for activities.

Times in responses are RFC 3339 in UTC.
"""

from typing import Any, ClassVar

from marshmallow import Schema, fields, missing, post_load, validate

from services.activities.core.programme.domain import courses
from services.activities.core.programme.domain.co_hosts import read_co_hosts
from shared.contracts.activity_fields import (
    CREDIT_TYPES,
    FIELDS,
    FIELDS_BY_NAME,
    PRIVATE_FIELD_NAMES,
)
from shared.fields import RecordField
from shared.parsing.coordinates import MAP_DESCRIPTION, MAPS, to_wgs84
from shared.parsing.numbers import METRES, MONTHS, PERCENT
from shared.web.schema_fields import SchemaField, input_field, patch_field, response_field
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


class CoHostNames(fields.List[str]):
    """The co-hosts' names. An item that lists several is divided, and a repeat is dropped."""

    def __init__(self, **options: Any) -> None:
        definition = FIELDS_BY_NAME["co_hosts"]
        super().__init__(
            Prose(max=definition.longest),
            validate=validate.Length(max=definition.maximum),
            metadata={"description": definition.about},
            **options,
        )

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> list[Any]:
        if not isinstance(value, list) or not all(isinstance(item, str) for item in value):
            raise self.make_error("invalid")
        return [self.inner.deserialize(name) for name in read_co_hosts(value)]


class ActivityFields(Input):
    """The editable fields of an activity. Fields omitted from a new draft take their defaults."""

    class Meta(Input.Meta):
        include: ClassVar = {
            field.name: patch_field(field) for field in FIELDS if field.kind != "other"
        } | {"co_hosts": CoHostNames()}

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
        include: ClassVar = {field.name: input_field(field) for field in FIELDS if field.required}

    shifts = fields.List(fields.Nested(NewShift()), validate=validate.Length(max=200))


class Reason(Input):
    """A request body with the required reason for an action."""

    reason = Prose(required=True, max=500)


class OptionalReason(Input):
    reason = Prose(load_default=None, allow_none=True, max=500)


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


def _answer_field(definition: RecordField) -> SchemaField:
    """Build a response field. A private one is left out if the view has removed its value."""
    field = response_field(definition)
    if definition.name in PRIVATE_FIELD_NAMES:
        field.required = False
        field.dump_default = missing
    return field


class ActivityAnswer(Schema):
    """An activity with its shifts. ``take_back_until`` is the deadline to undo the last edit."""

    class Meta(Schema.Meta):
        include: ClassVar = {
            field.name: _answer_field(field)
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
    held_in = fields.List(
        fields.String(),
        metadata={
            "description": "The first and last month (YYYY-MM) or year (YYYY) of an imported "
            "activity whose days are not known. starts_at and ends_at then only bound them."
        },
    )
    reason = fields.String(required=True, allow_none=True)
    voided = fields.Boolean(
        required=True, metadata={"description": "Cancelled, including its past shifts."}
    )
    picture_id = fields.String(
        required=True,
        allow_none=True,
        dump_default=None,
        metadata={"description": "Once published, it is at /news/pictures/{picture_id}.jpg."},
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
    """A volunteer and their other shift that would overlap. If you may not see that shift,
    ``activity_title`` is empty and the times are those of your own shift.
    """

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
