"""/shifts/{id}/entries: an organiser enters people, before the shift or on site."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate, validates_schema

from services.activities.context import Context
from services.activities.domain.roster_lines import phone_as_shown
from services.activities.http.presence_answers import slug_of
from services.activities.operations.presence.admission import Entered, Person
from services.activities.operations.presence.enter_people import EnterPeople, enter_people
from shared.people.details import WhoIsThat
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input, Prose, YesNo

Plain = dict[str, Any]
MOST = 200


class PersonInput(Input):
    """``written``: name, phone or volunteer number; to enter her for the first time also sex and
    age, as in "Mary Li f 62". ``volunteer_id``: one who was found. ``new``: none of those is."""

    written = Prose(max=100)
    volunteer_id = Id()
    new = YesNo()

    @validates_schema
    def _one_way(self, data: Plain, **_: Any) -> None:
        if len({"written", "volunteer_id"} & set(data)) != 1:
            raise WhoIsThat(field="people")


class EntriesInput(Input):
    """``word``: how they agreed, as in "by phone". ``here``: they are there and are checked in."""

    people = fields.List(
        fields.Nested(PersonInput()), required=True, validate=validate.Length(1, MOST)
    )
    word = Prose(required=True, max=100)
    role_id = Id(load_default=None, allow_none=True)
    here = YesNo(load_default=False)
    over_places = YesNo(load_default=False)
    dry_run = YesNo(load_default=False, metadata={"description": "Preview: enter nobody."})


class FoundAnswer(Schema):
    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    number = fields.String(required=True)
    phone = fields.String(required=True, allow_none=True, metadata={"description": "Masked."})
    identified = fields.Boolean(required=True)


class EntryAnswer(Schema):
    """``outcome``: done, repeated (she had a place), choose (among ``found``), unknown (say more of
    her) or refused."""

    row = fields.Integer(required=True, metadata={"description": "Counted from 0."})
    outcome = fields.String(
        required=True,
        validate=validate.OneOf(("done", "repeated", "choose", "unknown", "refused")),
    )
    person = fields.Nested(FoundAnswer(), required=True, allow_none=True)
    new = fields.Boolean(metadata={"description": "The line registers a new person."})
    found = fields.List(fields.Nested(FoundAnswer()), required=True)
    problem = fields.String(required=True, allow_none=True)
    reason = fields.String(required=True, allow_none=True)


class EntriesAnswer(Schema):
    rows = fields.List(fields.Nested(EntryAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Open to a person in charge without a role too."""
    routes = Blueprint("entries", __name__, url_prefix="/api/v1")

    @routes.post("/shifts/<string:shift_id>/entries")
    @allow("volunteer")
    @routes.arguments(EntriesInput())
    @routes.response(200, EntriesAnswer())
    def enter(body: Plain, shift_id: str) -> Plain:
        """Give several people a place, each with an outcome; who is nobody's volunteer yet is
        entered by her name, and the office completes who she is."""
        people = [Person(**one) for one in body.pop("people")]
        message = EnterPeople(shift_id, people, current(), **body)
        outcomes = enter_people(message, context=context)
        return {"rows": [shown(at, one) for at, one in enumerate(outcomes)]}

    return routes


def shown(row: int, one: Entered) -> Plain:
    """An outcome in the reader's language."""
    return {
        "row": row,
        "outcome": one.word,
        "person": _person(one.person) if one.person else None,
        "new": one.is_new,
        "found": [_person(person) for person in one.found],
        "problem": one.refusal and slug_of(one.refusal),
        "reason": one.refusal and one.refusal.text(language()),
    }


def _person(person: Any) -> Plain:
    return {
        "volunteer_id": person["_id"],
        "name": person["name"],
        "number": person["number"],
        "phone": phone_as_shown(person["phone"], whole=False),
        "identified": person.get("identified", True),
    }
