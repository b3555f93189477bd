"""Schemas of sign-ups: the form, its responses, decisions, and a sign-up as the API returns it."""

from typing import ClassVar

from marshmallow import Schema, fields, post_load, validate

from services.activities.context import Context
from services.activities.core.programme.schemas import OptionalReason
from services.activities.core.sign_ups.domain import questions
from services.activities.core.sign_ups.domain.companions import MAX_CHILDREN_ALONG
from services.activities.core.sign_ups.domain.families import MAX_CHILDREN
from services.activities.core.sign_ups.domain.roster_rows import EXTRA_FIELDS, STATUS_LABELS
from services.activities.core.sign_ups.operations.form import choose_children, read_new_children
from services.activities.core.sign_ups.operations.series import MAX_DATES
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from shared.contracts.activity_fields import CREDIT_TYPES
from shared.json_types import JsonDict
from shared.parsing.phones import parse_phone
from shared.time.dates import ADULT_AGE
from shared.web import current
from shared.web.schema_fields import response_field
from shared.web.schemas import CursorArgs, Id, Input, Instant, Prose, Text, WholeNumber, YesNo


class QuestionInput(Input):
    """A question. With ``options`` the volunteer chooses one; without, they write freely.

    To reword a question or its options, send ``question_id`` or ``option_ids`` (null for a new
    option). Without them, changed text is a new question or option.
    """

    question_id = Id(load_default=None, allow_none=True)
    text = Prose(required=True, max=100)
    options = fields.List(
        Prose(max=50), load_default=list, validate=validate.Length(max=questions.MAX_OPTIONS)
    )
    option_ids = fields.List(
        Id(allow_none=True), load_default=list, validate=validate.Length(max=questions.MAX_OPTIONS)
    )
    required = YesNo(load_default=False)


class SignUpFormInput(Input):
    emergency_contact = fields.String(
        required=True, validate=validate.OneOf(questions.CONTACT_MODES)
    )
    questions = fields.List(
        fields.Nested(QuestionInput()),
        required=True,
        validate=validate.Length(max=questions.MAX_QUESTIONS),
    )


class EmergencyContactInput(Input):
    """A person to call. A number outside mainland China starts with + and its country code."""

    name = Text(required=True, max=50)
    phone = Text(required=True, max=30)
    relation = Text(load_default=None, allow_none=True, max=20)

    @post_load
    def normalise_phone(self, data: JsonDict, **_: object) -> JsonDict:
        return data | {"phone": parse_phone(data["phone"], "CN", field="emergency_contact.phone")}


class ResponsesInput(Input):
    """Responses to the activity's sign-up form; ``answers`` is keyed by question id."""

    answers = fields.Dict(
        keys=Id(),
        values=Prose(min=0, max=200),
        load_default=dict,
        validate=validate.Length(max=questions.MAX_ANSWERS),
    )
    emergency_contact = fields.Nested(EmergencyContactInput(), load_default=None, allow_none=True)


class NewChildInput(Input):
    """A child of the caller's. She gets a profile, unless one of this name is linked already."""

    name = Text(required=True, max=50)
    age = WholeNumber(required=True, min=0, max=ADULT_AGE - 1, unit="岁|周岁")


class SignUpInput(ResponsesInput):
    """``role_id`` may be left out when the shift has one role.

    The caller, ``child_ids`` and ``new_children`` are signed up together, all or none.
    ``agreement_version`` accepts the activity's service agreement for all of them. An adult must
    send it if there is one; a minor's is ignored.
    """

    role_id = Id(load_default=None, allow_none=True)
    child_ids = fields.List(Id(), load_default=list, validate=validate.Length(max=MAX_CHILDREN))
    new_children = fields.List(
        fields.Nested(NewChildInput()),
        load_default=list,
        validate=validate.Length(max=MAX_CHILDREN),
    )
    agreement_version = WholeNumber(load_default=None, allow_none=True, min=1)


class SeriesSignUpInput(SignUpInput):
    """``shift_ids`` selects some of the dates; the default is all of them."""

    shift_ids = fields.List(Id(), load_default=None, validate=validate.Length(min=1, max=MAX_DATES))


class SignUpQuestion(Schema):
    question_id = fields.String(required=True)
    text = fields.String(required=True)
    options = fields.List(fields.String(), required=True)
    option_ids = fields.List(fields.String(), required=True)
    required = fields.Boolean(required=True)


class SignUpFormResponse(Schema):
    questions = fields.List(fields.Nested(SignUpQuestion()), required=True)
    emergency_contact = fields.String(required=True)


class AnsweredQuestion(Schema):
    """An answer, with the question as it was worded at the time."""

    question_id = fields.String(required=True)
    question = fields.String(required=True)
    answer = fields.String(required=True)


class EmergencyContactResponse(Schema):
    name = fields.String(required=True)
    phone = fields.String(required=True)
    relation = fields.String(required=True, allow_none=True)


class OwnResponses(Schema):
    answers = fields.List(fields.Nested(AnsweredQuestion()), required=True)
    emergency_contact = fields.Nested(EmergencyContactResponse(), required=True, allow_none=True)


def to_responses(body: JsonDict) -> questions.Responses:
    return questions.Responses(body["answers"], body["emergency_contact"])


def to_request(body: JsonDict, shift_id: str, context: Context) -> SignUpRequest:
    """Build the caller's request from a loaded SignUpInput. Raises errors about the children."""
    return SignUpRequest(
        shift_id,
        current().volunteer_id,
        body["role_id"],
        responses=to_responses(body),
        agreement_version=body["agreement_version"],
        children=choose_children(body["child_ids"], current(), context),
        new_children=read_new_children(body["new_children"], current(), context),
    )


class DeclineInput(OptionalReason):
    """A decision to decline. ``again`` allows the volunteer to sign up again; it defaults to true
    for accepted volunteers and false for applicants.
    """

    again = YesNo(load_default=None, allow_none=True)


class ChildrenAlongInput(Input):
    """The number of children who come along. They take no place and earn no hours."""

    count = WholeNumber(required=True, min=0, max=MAX_CHILDREN_ALONG)


class MoveInput(Input):
    """The target of a move within an activity. ``shift_id`` defaults to the current shift."""

    shift_id = Id(load_default=None, allow_none=True)
    role_id = Id(load_default=None, allow_none=True)
    over_places = YesNo(load_default=False)


class MineArgs(CursorArgs):
    """Filters for the caller's sign-ups. ``past`` selects finished shifts, latest first."""

    past = fields.Boolean(load_default=False)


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
    the cancellation deadline. ``overlaps`` is null unless rescheduling caused a clash with a shift
    that you may see.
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
    children_along = fields.Integer(required=True, dump_default=0)


class SignUpsAnswer(Schema):
    items = fields.List(fields.Nested(SignUpAnswer()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)


class AttendanceLine(Schema):
    """One check-in and its check-out, within a roster row."""

    attendance_id = fields.String(required=True)
    check_in_at = Instant(required=True)
    checked_in_by = fields.String(required=True)
    check_out_at = Instant(required=True, allow_none=True)
    checked_out_by = fields.String(required=True, allow_none=True)
    void = fields.Boolean(required=True)
    revision = fields.Integer(required=True, metadata={"description": "0 until check-out."})


class RosterLine(Schema):
    """A roster row: one volunteer's sign-up and attendance for one shift."""

    class Meta(Schema.Meta):
        include: ClassVar = {field.name: response_field(field) for field in EXTRA_FIELDS}

    sign_up_id = fields.String(required=True)
    activity_id = fields.String(required=True)
    activity_title = fields.String(required=True)
    shift_id = fields.String(required=True)
    start = Instant(required=True)
    end = Instant(required=True)
    role_id = fields.String(required=True)
    role = fields.String(required=True)
    gives = fields.String(required=True, validate=validate.OneOf([*CREDIT_TYPES]))
    volunteer_id = fields.String(required=True)
    number = fields.String(required=True)
    name = fields.String(required=True)
    phone = fields.String(required=True, allow_none=True)
    team_ids = fields.List(fields.String(), required=True)
    town = fields.String(
        metadata={"description": "The volunteer's town, or her organisation if that is in none."}
    )
    status = fields.String(required=True, validate=validate.OneOf(list(STATUS_LABELS)))
    marks = fields.List(fields.String(), required=True)
    answers = fields.List(fields.Nested(AnsweredQuestion()), required=True)
    guardian = fields.String(
        required=True, allow_none=True, metadata={"description": "The name, in a family sign-up."}
    )
    children_along = fields.Integer(required=True, dump_default=0)
    signed_up_at = Instant(required=True)
    present = fields.Boolean(required=True, metadata={"description": "Currently checked in."})
    check_in_at = Instant(required=True, allow_none=True)
    minutes_present = fields.Integer(required=True)
    minutes_credited = fields.Integer(
        required=True,
        allow_none=True,
        metadata={"description": "Null until the hours service has credited the attendance."},
    )
    attendances = fields.List(fields.Nested(AttendanceLine()), required=True)
