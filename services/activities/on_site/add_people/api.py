"""The API route with which organisers add people to a shift, in advance or on site."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate, validates_schema

from services.activities.context import Context
from services.activities.core.sign_ups.domain.roster_rows import format_phone
from services.activities.on_site.add_people.operations.entry import EnterPeople, enter_people
from services.activities.on_site.add_people.operations.lines import LineOutcome, PersonLine
from shared.json_types import JsonDict
from shared.people.details import WhoIsThat
from shared.people.lists import MAX_PEOPLE
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input, Prose, YesNo


class PersonInput(Input):
    """A person to add, by ``volunteer_id`` or ``written`` (name, phone or volunteer number). For a
    new person, include gender and age: "Mary Li f 62". ``new`` ignores existing matches.
    """

    written = Prose(
        max=100,
        metadata={
            "description": "A name, phone or volunteer number. A key can send only a number."
        },
    )
    volunteer_id = Id(metadata={"description": "A registered volunteer, instead of `written`."})
    new = YesNo(
        metadata={"description": "Register `written` even if someone matches it. Not for keys."}
    )

    @validates_schema
    def _require_one_identifier(self, data: JsonDict, **_: Any) -> None:
        if len({"written", "volunteer_id"} & set(data)) != 1:
            raise WhoIsThat(field="people")


class EntriesInput(Input):
    """People to add. ``word`` is how they consented, e.g. "by phone". ``here`` checks them in."""

    people = fields.List(
        fields.Nested(PersonInput()), required=True, validate=validate.Length(1, MAX_PEOPLE)
    )
    word = Prose(
        required=True,
        max=100,
        metadata={"description": "How the people agreed to come, such as `by phone`."},
    )
    role_id = Id(
        load_default=None,
        allow_none=True,
        metadata={"description": "Required if the shift has several roles."},
    )
    here = YesNo(
        load_default=False,
        metadata={"description": "Also check them in now. A key needs `attendance:write`."},
    )
    over_places = YesNo(
        load_default=False, metadata={"description": "Add them even if the role is full."}
    )
    dry_run = YesNo(load_default=False, metadata={"description": "Preview without saving."})


class FoundAnswer(Schema):
    """A matching volunteer. ``identified`` is false until their identity is confirmed."""

    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    number = fields.String(required=True)
    phone = fields.String(required=True, allow_none=True, metadata={"description": "Masked."})
    identified = fields.Boolean(required=True)


class EntryAnswer(Schema):
    """The outcome for one person: done, repeated (already accepted), choose (pick a match from
    ``found``), unknown (more details needed) or refused.
    """

    row = fields.Integer(required=True, metadata={"description": "Zero-based index."})
    outcome = fields.String(
        required=True,
        validate=validate.OneOf(("done", "repeated", "choose", "unknown", "refused")),
    )
    person = fields.Nested(FoundAnswer(), required=True, allow_none=True)
    new = fields.Boolean(metadata={"description": "The row registers a new person."})
    found = fields.List(fields.Nested(FoundAnswer()), required=True)
    problem = fields.String(required=True, allow_none=True)
    reason = fields.String(required=True, allow_none=True)


class EntriesAnswer(Schema):
    """The outcomes for all the people submitted, in order."""

    rows = fields.List(fields.Nested(EntryAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Blueprint("entries", __name__, url_prefix="/api/v1")

    @routes.post("/shifts/<string:shift_id>/entries")
    @allow("volunteer")
    @routes.arguments(EntriesInput())
    @routes.response(200, EntriesAnswer())
    def add_people_to_shift(body: JsonDict, shift_id: str) -> JsonDict:
        """Add people to a shift, with an outcome for each.

        Unregistered people are recorded by name; the office completes their profiles later.
        A key adds only registered volunteers of its organisation.
        """
        people = [PersonLine(**person, is_literal=True) for person in body.pop("people")]
        message = EnterPeople(shift_id, people, current(), **body)
        outcomes = enter_people(message, context=context)
        return {
            "rows": [serialise_outcome(index, outcome) for index, outcome in enumerate(outcomes)]
        }

    return routes


def serialise_outcome(row: int, outcome: LineOutcome) -> JsonDict:
    """Serialise one person's outcome in the request's language."""
    return {
        "row": row,
        "outcome": outcome.status,
        "person": _serialise_person(outcome.person) if outcome.person else None,
        "new": outcome.is_new,
        "found": [_serialise_person(person) for person in outcome.candidates],
        "problem": outcome.refusal and outcome.refusal.problem_type,
        "reason": outcome.refusal and outcome.refusal.text(language()),
    }


def _serialise_person(person: Any) -> JsonDict:
    return {
        "volunteer_id": person["_id"],
        "name": person["name"],
        "number": person["number"],
        "phone": format_phone(person["phone"], whole=False),
        "identified": person.get("identified", True),
    }
