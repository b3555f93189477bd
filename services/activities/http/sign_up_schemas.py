"""Schemas for sign-up forms, the responses to them, and family and series sign-ups."""

from marshmallow import Schema, fields, post_load, validate

from services.activities.context import Context
from services.activities.domain import questions
from services.activities.domain.families import MAX_CHILDREN
from services.activities.operations.sign_ups.children import choose_children
from services.activities.operations.sign_ups.series_sign_up import MAX_DATES
from services.activities.operations.sign_ups.sign_up import SignUpRequest
from shared.json_types import JsonDict
from shared.phones import parse_phone
from shared.web import current
from shared.web.schemas import Id, Input, Prose, Text, YesNo


class QuestionInput(Input):
    """A question. With ``options`` the volunteer chooses one; without, they write freely."""

    text = Prose(required=True, max=100)
    options = fields.List(
        Prose(max=50), load_default=list, validate=validate.Length(max=questions.MAX_OPTIONS)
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
        validate=validate.Length(max=questions.MAX_QUESTIONS),
    )
    emergency_contact = fields.Nested(EmergencyContactInput(), load_default=None, allow_none=True)


class SignUpInput(ResponsesInput):
    """``role_id`` may be left out when the shift has one role.

    The caller and the children in ``child_ids`` are signed up together, all or none.
    """

    role_id = Id(load_default=None, allow_none=True)
    child_ids = fields.List(Id(), load_default=list, validate=validate.Length(max=MAX_CHILDREN))


class SeriesSignUpInput(SignUpInput):
    """``shift_ids`` selects some of the dates; the default is all of them."""

    shift_ids = fields.List(Id(), load_default=None, validate=validate.Length(min=1, max=MAX_DATES))


class SignUpQuestion(Schema):
    question_id = fields.String(required=True)
    text = fields.String(required=True)
    options = fields.List(fields.String(), required=True)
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
    """Build the caller's request from a loaded SignUpInput. Raises NotYourChild."""
    return SignUpRequest(
        shift_id,
        current().volunteer_id,
        body["role_id"],
        responses=to_responses(body),
        children=choose_children(body["child_ids"], current(), context),
    )
