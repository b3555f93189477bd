"""API routes for a shift's day: "everyone is here", adding a pasted list, and its pairs."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate, validates_schema

from services.activities.context import Context
from services.activities.on_site.add_people.api import EntryAnswer, serialise_outcome
from services.activities.on_site.day.operations import pairs
from services.activities.on_site.day.operations.everyone import (
    Arrivals,
    check_in_everyone,
    undo_everyone,
)
from services.activities.on_site.day.operations.pasted_list import (
    NEW,
    SKIP,
    UPDATE,
    AddPastedList,
    EntryDecision,
    add_pasted_list,
)
from services.activities.on_site.day.schemas import UndoEveryoneInput
from shared.json_types import JsonDict
from shared.people.group_notes import MAX_TEXT_LENGTH
from shared.people.lists import MAX_PEOPLE
from shared.refusal import Invalid
from shared.web import allow, current
from shared.web.schemas import Id, Input, Instant, Prose, WholeNumber, YesNo


class ConflictingChoice(Invalid):
    zh = "每行只能选择一项：volunteer_id、new 或 skip。"
    en = "Choose only one of volunteer_id, new and skip for a row."


class ArrivalsAnswer(Schema):
    """The result of checking everyone in. ``at`` is null if there was nobody to check in."""

    checked_in = fields.Integer(required=True)
    refused = fields.Integer(required=True)
    skipped_self = fields.Boolean(
        required=True, metadata={"description": "The caller is on the list and was left out."}
    )
    at = Instant(required=True, allow_none=True)


class UndoEveryoneAnswer(Schema):
    """The number of check-ins undone."""

    undone = fields.Integer(required=True)


class PastedChoiceInput(Input):
    """The answer for one row of the preview."""

    row = WholeNumber(required=True, min=0, max=MAX_PEOPLE - 1)
    volunteer_id = Id()
    new = YesNo(metadata={"description": "Register the person even if someone matches."})
    skip = YesNo()
    role_id = Id(metadata={"description": "Needed if there are several and the row names none."})
    organisation_id = Id(metadata={"description": "The village of a new person."})
    updates = YesNo(
        metadata={"description": "With `volunteer_id`: give her the row's phone and village."}
    )

    @validates_schema
    def _require_one_answer(self, data: JsonDict, **_: Any) -> None:
        if sum(bool(data.get(name)) for name in ("volunteer_id", NEW, SKIP)) > 1:
            raise ConflictingChoice(field="choices")


class PastedListInput(Input):
    """A WeChat 接龙 or other list. ``word`` is how the people agreed, such as "in the group"."""

    text = fields.String(required=True, validate=validate.Length(1, MAX_TEXT_LENGTH))
    word = Prose(required=True, max=100)
    choices = fields.List(
        fields.Nested(PastedChoiceInput()),
        load_default=list,
        validate=validate.Length(max=MAX_PEOPLE),
    )
    adults = YesNo(
        load_default=False,
        metadata={"description": "State that the new people without an age are adults."},
    )
    here = YesNo(load_default=False, metadata={"description": "Also check them in now."})
    over_places = YesNo(
        load_default=False, metadata={"description": "Add them even if the role is full."}
    )
    updates = YesNo(
        load_default=False,
        metadata={
            "description": (
                "Give the list's phones and villages to the profiles of rows without a choice, "
                "taking each for its only namesake. It needs a coordinator, and changes nobody "
                "who has an account or a role."
            )
        },
    )
    dry_run = YesNo(load_default=False, metadata={"description": "Preview without saving."})


class PastedRowAnswer(EntryAnswer):
    """One person of a pasted list: what was read, and the outcome as for entries, or skipped."""

    outcome = fields.String(
        required=True,
        validate=validate.OneOf(("done", "repeated", "choose", "unknown", "refused", "skipped")),
    )
    line = fields.String(required=True)
    role_id = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "A preview proposes one if the line names none."},
    )
    village = fields.String(required=True, allow_none=True)
    remark = fields.String(required=True, allow_none=True)


class PastedListAnswer(Schema):
    """The people of a pasted list in order, and the headings and notes that were not used."""

    rows = fields.List(fields.Nested(PastedRowAnswer()), required=True)
    unused = fields.List(fields.String(), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Blueprint("day", __name__, url_prefix="/api/v1/shifts/<string:shift_id>")

    @routes.post("/roll-call/everyone")
    @allow("volunteer")
    @routes.response(200, ArrivalsAnswer())
    def check_in_everyone_awaited(shift_id: str) -> Arrivals:
        """Check in every accepted volunteer who has not come yet, except the caller."""
        return check_in_everyone(shift_id, current(), context=context)

    @routes.post("/roll-call/everyone/undo")
    @allow("volunteer")
    @routes.arguments(UndoEveryoneInput())
    @routes.response(200, UndoEveryoneAnswer())
    def undo_everyone_checked_in(body: JsonDict, shift_id: str) -> JsonDict:
        """Undo the caller's check-in of everyone, within ten minutes."""
        return {"undone": undo_everyone(shift_id, body["at"], current(), context=context)}

    @routes.post("/pasted-list")
    @allow("volunteer")
    @routes.arguments(PastedListInput())
    @routes.response(200, PastedListAnswer())
    def add_people_from_text(body: JsonDict, shift_id: str) -> JsonDict:
        """Add the people of a pasted WeChat 接龙 to a shift.

        A line's role, village, phone and remark are read as such. A row with the outcome
        ``choose`` is not added: send the same text again with an answer in ``choices``.
        """
        choices = {choice["row"]: _read_choice(choice) for choice in body.pop("choices")}
        message = AddPastedList(shift_id, by=current(), choices=choices, **body)
        result = add_pasted_list(message, context=context)
        rows = [
            serialise_outcome(index, line.outcome)
            | {
                "line": line.entry.line,
                "role_id": line.role_id,
                "village": line.entry.village or None,
                "remark": line.entry.remark or None,
            }
            for index, line in enumerate(result.lines)
        ]
        return {"rows": rows, "unused": result.unused}

    return routes


def _read_choice(choice: JsonDict) -> EntryDecision:
    who = next((name for name in (NEW, SKIP) if choice.get(name)), choice.get("volunteer_id", ""))
    if choice.get("updates") and "volunteer_id" in choice:
        who = UPDATE + who
    return EntryDecision(who, choice.get("role_id"), home_id=choice.get("organisation_id", ""))


class PairedPeople(Schema):
    volunteer_ids = fields.List(fields.String(), required=True)


def pairs_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("pairs", __name__, url_prefix="/api/v1/shifts")

    @routes.get("/<string:shift_id>/pairs")
    @allow("volunteer")
    @routes.response(200, PairedPeople())
    def list_paired(shift_id: str) -> JsonDict:
        """List the people on a shift who may have both an account and a listed profile."""
        return {"volunteer_ids": pairs.list_paired(shift_id, current(), context=context)}

    @routes.post("/<string:shift_id>/pairs/<string:volunteer_id>/check")
    @allow("volunteer")
    @routes.response(204)
    def open_check(shift_id: str, volunteer_id: str) -> None:
        """Start checking a pair in person.

        Give the answer within 15 minutes, with `PUT /volunteers/{volunteer_id}/pair-check`.
        """
        pairs.open_check(shift_id, volunteer_id, current(), context=context)

    return routes
