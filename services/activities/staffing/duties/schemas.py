"""Request and response schemas of duties. The pages' forms use the same requests."""

from datetime import date
from typing import Any

from marshmallow import Schema, fields, validate

from services.activities.staffing.duties.domain.copying import Omission
from services.activities.staffing.duties.domain.filling import MAX_PEOPLE, Obstacle
from services.activities.staffing.duties.domain.pattern import MAX_PLACES, MAX_TIMES
from shared.contracts.volunteer_fields import WEEKDAYS
from shared.impacts.schemas import ConsentInput
from shared.rotas.reading import MAX_CHARACTERS
from shared.web.schemas import Id, Input, Instant, PastedText, Prose, Text, WholeNumber, YesNo

_MAX_MONTHLY_LIMIT = 31 * MAX_TIMES
DATE_RANGE = validate.Range(min=date(2000, 1, 1), max=date(2199, 12, 31))


def _time() -> Text:
    return Text(required=True, max=5, validate=validate.Regexp(r"([01][0-9]|2[0-3]):[0-5][0-9]\Z"))


def _weekdays(least: int, *, required: bool = False) -> fields.List[str]:
    weekday = fields.String(validate=validate.OneOf(list(WEEKDAYS)))
    return fields.List(weekday, required=required, validate=validate.Length(min=least, max=7))


class DutyTimeInput(Input):
    """A shift of each day, as HH:MM in the office's time zone."""

    start = _time()
    end = _time()


class DutyInput(Input):
    """A duty's settings. An edit sends only those that change."""

    title = Prose(required=True, max=100)
    address = Prose(min=0, max=200, metadata={"description": "Needed unless the venue has one."})
    place_id = Id(allow_none=True)
    risks = Prose(required=True, max=2000)
    weekdays = _weekdays(1, required=True)
    times = fields.List(
        fields.Nested(DutyTimeInput()),
        required=True,
        validate=validate.Length(min=1, max=MAX_TIMES),
    )
    places = WholeNumber(required=True, min=1, max=MAX_PLACES)
    on_holidays = YesNo()
    starts_on = fields.Date(
        validate=DATE_RANGE,
        metadata={"description": "Up to a year ago. Past days are created too, for back-entries."},
    )
    ends_on = fields.Date(allow_none=True, validate=DATE_RANGE)
    monthly_limit = WholeNumber(allow_none=True, min=1, max=_MAX_MONTHLY_LIMIT)
    kind = Text(max=50)
    description = Prose(min=0, max=5000)
    qualifications = fields.List(Text(max=50), validate=validate.Length(max=10))
    person_in_charge_id = Id()
    plan_item_id = Id(
        allow_none=True,
        metadata={"description": "Links all its days in the item's year, past ones too."},
    )


class NewDuty(DutyInput):
    organisation_id = Id(required=True)


class DutyChanges(DutyInput, ConsentInput):
    """The settings to change. ``times`` replaces the whole list.

    They apply from ``from_day``, by default today, also where a later change is already set. The
    days before it stay as they are. ``starts_on`` and ``ends_on`` have no such day.
    """

    from_day = fields.Date(validate=DATE_RANGE)

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        for field in self.fields.values():
            field.required = False


class DutyPeopleInput(Input):
    """People by id, a team's members, or everyone in the duty's organisation but the caller."""

    volunteer_ids = fields.List(Id(), validate=validate.Length(max=MAX_PEOPLE))
    team_id = Id()
    everyone = YesNo()


class DutyMemberInput(Input):
    """No ``weekdays``: as in her profile. A ``monthly_limit`` of null: the duty's."""

    weekdays = _weekdays(0)
    monthly_limit = WholeNumber(allow_none=True, min=0, max=_MAX_MONTHLY_LIMIT)


class DutyLeavePeriod(Input):
    first_day = fields.Date(required=True, validate=DATE_RANGE)
    last_day = fields.Date(load_default=None, validate=DATE_RANGE)


class DutyLeaveInput(DutyLeavePeriod):
    """Without ``last_day`` the leave lasts one day."""

    volunteer_id = Id(required=True)


class DutyClosureInput(DutyLeavePeriod, ConsentInput):
    """Without ``last_day`` the closure lasts one day. Volunteers can read the ``reason``."""

    reason = Prose(min=0, max=100, load_default="")


class CalendarChangeArgs(Input):
    """Without ``working``, the day's exception is deleted."""

    day = fields.Date(required=True, validate=DATE_RANGE)
    working = fields.Boolean(load_default=None)


class DutySeatInput(Input):
    shift_id = Id(required=True)
    role_id = Id(load_default=None)
    volunteer_id = Id(required=True)


class DutyAssignmentInput(DutySeatInput):
    repeat = fields.String(
        load_default="once", validate=validate.OneOf(["once", "weekly", "fortnightly"])
    )


class DutyRemovalInput(DutySeatInput):
    """``onwards`` also takes her off this shift in all later weeks."""

    onwards = YesNo(load_default=False)


class DutyReplacementInput(DutySeatInput):
    """``replacement_id`` takes the volunteer's place on this shift only."""

    replacement_id = Id(required=True)


class DutySwapInput(DutySeatInput):
    """The other shift is of the same month. Without its volunteer, she moves to a free place."""

    other_shift_id = Id(required=True)
    other_role_id = Id(load_default=None)
    other_volunteer_id = Id(load_default=None)


class DutyConfirmationInput(Input):
    """With the month's ``version``, a draft that has changed since is refused."""

    version = Id(load_default=None)


class DutyTimeResponse(Schema):
    start = fields.String(required=True)
    end = fields.String(required=True)


class DutyDatedSettings(Schema):
    """The settings that an edit changes from a day on."""

    title = fields.String(required=True)
    address = fields.String(required=True)
    place_id = fields.String(required=True, allow_none=True, dump_default=None)
    risks = fields.String(required=True)
    kind = fields.String(required=True)
    description = fields.String(required=True)
    qualifications = fields.List(fields.String(), required=True)
    weekdays = fields.List(fields.String(), required=True)
    times = fields.List(fields.Nested(DutyTimeResponse()), required=True)
    places = fields.Integer(required=True)
    on_holidays = fields.Boolean(required=True)
    monthly_limit = fields.Integer(required=True, allow_none=True)


class DutyPeriod(Schema):
    last_day = fields.String(required=True)
    settings = fields.Nested(DutyDatedSettings(), required=True)


class DutyClosure(Schema):
    closure_id = fields.String(required=True)
    first_day = fields.String(required=True)
    last_day = fields.String(required=True)
    reason = fields.String(required=True)


class DutyResponse(DutyDatedSettings):
    """A duty with its latest settings. ``earlier`` has those before a change, the oldest first."""

    duty_id = fields.String(required=True, attribute="_id")
    organisation_id = fields.String(required=True)
    person_in_charge_id = fields.String(required=True)
    plan_item_id = fields.String(required=True, allow_none=True, dump_default=None)
    starts_on = fields.String(required=True)
    ends_on = fields.String(required=True, allow_none=True)
    earlier = fields.List(fields.Nested(DutyPeriod()), required=True, dump_default=list)
    closures = fields.List(fields.Nested(DutyClosure()), required=True, dump_default=list)
    revision = fields.Integer(required=True)


class DutyList(Schema):
    items = fields.List(fields.Nested(DutyResponse()), required=True)


class DutyLeave(Schema):
    leave_id = fields.String(required=True, attribute="_id")
    first_day = fields.String(required=True)
    last_day = fields.String(required=True)


class DutyMember(Schema):
    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    weekdays = fields.List(fields.String(), required=True)
    monthly_limit = fields.Integer(required=True, allow_none=True)
    leave = fields.List(fields.Nested(DutyLeave()), required=True)


class DutyMemberList(Schema):
    items = fields.List(fields.Nested(DutyMember()), required=True)


class DutySeat(Schema):
    """A drafted person with a ``problem`` takes no place and will not be confirmed."""

    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    state = fields.String(
        required=True, validate=validate.OneOf(["confirmed", "drafted", "removing"])
    )
    sign_up_id = fields.String(required=True, allow_none=True)
    is_standing = fields.Boolean(required=True)
    seeks_stand_in = fields.Boolean(required=True)
    children_along = fields.Integer(required=True)
    problem = fields.String(required=True, allow_none=True)


class DutyMonthShift(Schema):
    """One role of one shift. ``gap`` is why none of the duty's people can take a free place."""

    activity_id = fields.String(required=True)
    shift_id = fields.String(required=True)
    role_id = fields.String(required=True)
    role = fields.String(required=True)
    start = Instant(required=True)
    end = Instant(required=True)
    address = fields.String(required=True)
    places = fields.Integer(required=True)
    missing = fields.Integer(required=True)
    gap = fields.String(
        required=True, allow_none=True, validate=validate.OneOf([*map(str, Obstacle), "nobody"])
    )
    people = fields.List(fields.Nested(DutySeat()), required=True)


class DutyMonth(Schema):
    duty_id = fields.String(required=True)
    month = fields.String(required=True)
    version = fields.String(required=True)
    has_draft = fields.Boolean(required=True)
    lacks_holiday_schedule = fields.Boolean(
        required=True,
        metadata={"description": "Only statutory holidays and entered days off are skipped."},
    )
    shifts = fields.List(fields.Nested(DutyMonthShift()), required=True)


class DutyLeftOut(Schema):
    """A person of the month before who does not have the matching shift of this month."""

    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    earlier_shift_id = fields.String(required=True)
    shift_id = fields.String(
        required=True, allow_none=True, metadata={"description": "The matching shift, if any."}
    )
    reason = fields.String(
        required=True, validate=validate.OneOf([*map(str, Omission), *map(str, Obstacle)])
    )
    covered_for_id = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "With the reason `cover`: whose shift it usually is."},
    )


class DutyCopiedMonth(DutyMonth):
    left_out = fields.List(fields.Nested(DutyLeftOut()), required=True)


class DutyRotaText(Input):
    """A message, or cells that were copied from a table."""

    text = PastedText(required=True, max=MAX_CHARACTERS)


class DutyRotaInput(Input):
    rota_id = Id(required=True)


class DutyRotaAnswer(DutyRotaInput):
    """The `value` of one of a question's options.

    A question about a person also takes any volunteer's id, or her name or number as `person`.
    A question that lists `days` also takes those of them that count, without a `value`.
    With none of these, a skipped question, or one of the rota's `people`, is asked again.
    """

    key = Id(required=True)
    value = Text(load_default="", min=0, max=200)
    person = Text(load_default="", min=0, max=200)
    days = fields.List(fields.Date(), load_default=list, validate=validate.Length(max=31))


class DutySheetNameInput(Input):
    """Whether the duty's sheets name one of the month's people."""

    volunteer_id = Id(required=True)
    is_named = YesNo(required=True)
