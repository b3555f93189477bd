"""API routes to correct past shifts: their times, one attendance's times, and who came."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, ValidationError, fields, validate, validates_schema

from services.activities.context import Context
from services.activities.past.back_entries.api import AttendanceBatch
from services.activities.past.back_entries.domain.lines import MAX_LINES, Line, Problem
from services.activities.past.back_entries.operations.submission import LinesRefused
from services.activities.past.past_corrections.domain.changes import Edit
from services.activities.past.past_corrections.domain.entries import explain_unlisted
from services.activities.past.past_corrections.domain.refusals import ChangedMeanwhile
from services.activities.past.past_corrections.operations import saving
from services.activities.past.past_corrections.operations.proposals import (
    Correction,
    ProposedCorrection,
)
from services.activities.past.past_corrections.web import measure_effect
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input, Instant, Prose, Text, YesNo

_MAX_SHIFTS = 200


class CorrectedShiftInput(Input):
    """A past shift. Give `start` or `end` to correct it for everyone who served all of it."""

    shift_id = Id(required=True)
    start = Instant(load_default=None)
    end = Instant(load_default=None)


class CorrectedLineInput(Input):
    """An attendance to correct, by `attendance_id`; or a person to add, by `volunteer_id`.

    An added person needs a `shift_id`, and without times served all of it. An attendance that was
    removed counts again unless `is_absent` is true. A new time outside the shift counts once the
    batch is approved. With `has_overtime`, so do the times at which she checked in and out.
    """

    attendance_id = Id(load_default=None)
    shift_id = Id(load_default=None)
    volunteer_id = Id(load_default=None)
    is_absent = YesNo(load_default=False)
    check_in_at = Instant(load_default=None)
    check_out_at = Instant(load_default=None)
    despite_status = YesNo(load_default=False)
    has_overtime = YesNo(load_default=False)

    @validates_schema
    def _check_combination(self, line: JsonDict, **_: Any) -> None:
        seat = (line["shift_id"], line["volunteer_id"])
        if any(seat) if line["attendance_id"] else not all(seat):
            message = "Provide either attendance_id, or shift_id and volunteer_id."
            raise ValidationError(message, "attendance_id")
        if line["is_absent"] and (any(seat) or line["check_in_at"] or line["check_out_at"]):
            raise ValidationError("An absence has only attendance_id.", "is_absent")


class PastCorrectionInput(Input):
    """A correction of `shifts`, which must include the shift of every line.

    Adding a person needs a `reason`. With the `fingerprint` of a preview, the request is refused
    if it would now change anything else.
    """

    shifts = fields.List(
        fields.Nested(CorrectedShiftInput()),
        required=True,
        validate=validate.Length(min=1, max=_MAX_SHIFTS),
    )
    lines = fields.List(
        fields.Nested(CorrectedLineInput()),
        load_default=list,
        validate=validate.Length(max=MAX_LINES),
    )
    reason = Prose(load_default="", min=0, max=500)
    fingerprint = Text(load_default="", min=0, max=64)

    @validates_schema
    def _check_references(self, body: JsonDict, **_: Any) -> None:
        shift_ids = {shift["shift_id"] for shift in body["shifts"]}
        if len(shift_ids) < len(body["shifts"]):
            raise ValidationError("Name each shift once.", "shifts")
        if any(line["shift_id"] not in (None, *shift_ids) for line in body["lines"]):
            raise ValidationError("List the shift of every line.", "shifts")
        ids = [line["attendance_id"] for line in body["lines"] if line["attendance_id"]]
        if len({*ids}) < len(ids):
            raise ValidationError("Name each attendance once.", "lines")


class PreviewedLine(Schema):
    """A line as it would be saved. `attendance_id` is null for a person who is added."""

    attendance_id = fields.String(allow_none=True)
    shift_id = fields.String()
    volunteer_id = fields.String()
    is_absent = fields.Boolean()
    check_in_at = Instant()
    check_out_at = Instant()
    minutes = fields.Integer(metadata={"description": "What the line would count."})


class PastCorrectionPreview(Schema):
    """The effect of a correction, including the attendances that follow their shift."""

    lines = fields.List(fields.Nested(PreviewedLine()))
    differences = fields.Dict(
        keys=fields.String(),
        values=fields.Integer(),
        metadata={"description": "The minutes that each volunteer gains or loses, by her id."},
    )
    fingerprint = fields.String()


def _build_proposal(body: JsonDict, context: Context) -> ProposedCorrection:
    """Return the proposal if it can be saved. Raises ValidationError, which names each problem."""
    by = current()
    shifts = saving.require_shifts([row["shift_id"] for row in body["shifts"]], by, context)
    stored = {shift.shift_id: shift.past.shift for shift in shifts}
    times = {}
    for row in body["shifts"]:
        shift = stored[row["shift_id"]]
        times[row["shift_id"]] = (row["start"] or shift["start"], row["end"] or shift["end"])
    edits = {}
    added = []
    for index, values in enumerate(body["lines"]):
        line = {**values}
        has_overtime = line.pop("has_overtime") or None
        if attendance_id := line.pop("attendance_id"):
            came = not line["is_absent"]
            edits[attendance_id] = Edit(
                came, line["check_in_at"], line["check_out_at"], has_overtime
            )
        else:
            added.append(Line(str(index), **line))
    unlisted = {key: Problem(reason) for key in edits if (reason := explain_unlisted(shifts, key))}
    if unlisted:
        raise ValidationError(_name_problems(LinesRefused(unlisted), body))
    proposal = ProposedCorrection(
        shifts, Correction(by, times, edits, added, reason=body["reason"]), context
    )
    try:
        saving.check_proposal(proposal)
    except LinesRefused as refusal:
        raise ValidationError(_name_problems(refusal, body)) from None
    return proposal


def _name_problems(refusal: LinesRefused, body: JsonDict) -> JsonDict:
    """Place each problem at its input. One of an attendance that only follows gets its id."""
    paths: dict[str, tuple[str, int | str]] = {}
    for index, shift in enumerate(body["shifts"]):
        paths[shift["shift_id"]] = ("shifts", index)
    for index, line in enumerate(body["lines"]):
        paths[line["attendance_id"] or str(index)] = ("lines", index)
    messages: JsonDict = {}
    for key, problem in refusal.problems.items():
        name, position = paths.get(key, ("attendances", key))
        messages.setdefault(name, {})[position] = [problem.reason.text(language())]
    return messages


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("past_corrections", __name__, url_prefix="/api/v1/attendances/corrections")

    @routes.post("/preview")
    @allow("organiser")
    @routes.arguments(PastCorrectionInput())
    @routes.response(200, PastCorrectionPreview())
    def preview_past_correction(body: JsonDict) -> JsonDict:
        """Show what a correction would change, and save nothing."""
        proposal = _build_proposal(body, context)
        effect = measure_effect(proposal, context)
        lines = [
            {
                "attendance_id": change.corrects["attendance_id"] if change.corrects else None,
                "shift_id": change.line.shift_id,
                "volunteer_id": change.line.volunteer_id,
                "is_absent": change.line.is_absent,
                "check_in_at": change.line.check_in_at,
                "check_out_at": change.line.check_out_at,
                "minutes": effect.minutes[change.line.key],
            }
            for change in proposal.changes
        ]
        return {
            "lines": lines,
            "differences": effect.differences,
            "fingerprint": proposal.fingerprint,
        }

    @routes.post("")
    @allow("organiser")
    @routes.arguments(PastCorrectionInput())
    @routes.response(201, AttendanceBatch())
    def correct_past_shifts(body: JsonDict) -> Any:
        """Correct past shifts with one batch, which is decided under `back-entries/batches`.

        The earlier times and hours count until it is approved. An office of one approves it at
        once. If any line is faulty, the response names each such line and nothing is stored.
        """
        if original := saving.find_saved(context):
            return original
        proposal = _build_proposal(body, context)
        if body["fingerprint"] not in ("", proposal.fingerprint):
            raise ChangedMeanwhile
        differences = measure_effect(proposal, context).differences
        return saving.save_correction(proposal, differences, context=context)

    @routes.post("/<string:batch_id>/undo")
    @allow("organiser")
    @routes.response(201, AttendanceBatch())
    def undo_past_correction(batch_id: str) -> Any:
        """Submit the opposite of a correction that is in effect, as a new batch."""
        return saving.undo_correction(batch_id, current(), context=context)

    return routes
