"""API routes to record past attendance as a batch of back-entries."""

from dataclasses import replace
from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, ValidationError, fields, validate, validates_schema

from services.activities.context import Context
from services.activities.on_site.add_people.operations.lines import PersonLine
from services.activities.past.back_entries.domain.lines import MAX_LINES, Line
from services.activities.past.back_entries.operations.naming import WrittenLine
from services.activities.past.back_entries.operations.sheets import Sheet, open_shift
from services.activities.past.back_entries.operations.submission import (
    LinesRefused,
    PreparedBatch,
    Submission,
)
from shared.json_types import JsonDict
from shared.office.back_entry_links import MAX_SHEET_PHOTOS
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input, Instant, Prose, Text, YesNo


class AttendanceLineInput(Input):
    """One person at one past shift: by `volunteer_id`, or by `person` as written on the sheet.

    A `person` whom nobody matches is refused, unless `new` registers her as an adult. Without
    times she served the whole shift. `despite_status` confirms the line of a volunteer who has
    since been suspended, left or died. `has_overtime` confirms times outside the shift.
    """

    shift_id = Id(required=True)
    volunteer_id = Id(load_default=None)
    person = Text(load_default="", min=0, max=200)
    new = YesNo(load_default=False)
    is_absent = YesNo(load_default=False)
    replaces_id = Id(load_default=None, metadata={"description": "The planned person."})
    check_in_at = Instant(load_default=None)
    check_out_at = Instant(load_default=None)
    despite_status = YesNo(load_default=False)
    has_overtime = YesNo(load_default=False, attribute="allows_overtime")

    @validates_schema
    def _check_combination(self, line: JsonDict, **_: Any) -> None:
        if bool(line["volunteer_id"]) == bool(line["person"]):
            raise ValidationError("Provide either volunteer_id or person.", "volunteer_id")
        details = ("person", "replaces_id", "check_in_at", "check_out_at")
        if line["is_absent"] and any(line[name] for name in details):
            raise ValidationError("An absence has only shift_id and volunteer_id.", "is_absent")


class AttendanceBatchInput(Input):
    """Past attendance, with photos of the sheet or a `reason` in their place.

    An office of one that adds `alone_reason` also approves the batch. It then needs no `reason`.
    With a photo, `alone_reason` may be empty, unless the batch has the caller's own hours.
    """

    lines = fields.List(
        fields.Nested(AttendanceLineInput()),
        required=True,
        validate=validate.Length(min=1, max=MAX_LINES),
    )
    reason = Prose(load_default="", min=0, max=500)
    photo_ids = fields.List(Id(), load_default=list, validate=validate.Length(max=MAX_SHEET_PHOTOS))


class AttendanceBatch(Schema):
    """A submitted batch. Its `status` is "sent" until the hours service has it."""

    batch_id = fields.String(attribute="_id")
    status = fields.String()
    at = Instant()
    present = fields.Integer()
    absent = fields.Integer()
    decides_alone = fields.Boolean()


class AttendancePlace(Schema):
    """One person at a shift. `state` is attended, pending, open or coming.

    For an open place, `came` is the page's proposal, and `note` may say why: unscanned, absent,
    struck or reversed; or by an imported rota listed, unlisted or excused.
    """

    volunteer_id = fields.String()
    name = fields.String()
    state = fields.String()
    is_planned = fields.Boolean()
    came = fields.Boolean()
    note = fields.String()
    replaces_id = fields.String(allow_none=True)


class AttendanceShift(Schema):
    """A shift with its places, in the order of the printed sheet."""

    shift_id = fields.String()
    start = Instant()
    end = Instant()
    can_be_recorded = fields.Boolean()
    places = fields.List(fields.Nested(AttendancePlace()))


class AttendanceToRecord(Schema):
    """The recorded attendance of some shifts, and the batches submitted for them."""

    shifts = fields.List(fields.Nested(AttendanceShift()))
    batches = fields.List(fields.Nested(AttendanceBatch()))


def serialise_sheet(sheet: Sheet) -> JsonDict:
    """Return the data of an ``AttendanceToRecord``."""
    names = ("volunteer_id", "state", "is_planned", "came", "note", "replaces_id")
    shifts = []
    for row in sheet.shifts:
        places = [
            {name: getattr(place, name) for name in names}
            | {"name": sheet.people[place.volunteer_id]["name"]}
            for place in row.places
        ]
        shifts.append({**row.shift, "can_be_recorded": row.refusal is None, "places": places})
    return {"shifts": shifts, "batches": sheet.batches}


def _read_submission(body: JsonDict) -> Submission:
    by = current()
    lines = []
    written = []
    for index, values in enumerate(body["lines"]):
        text = values.pop("person")
        is_new = values.pop("new")
        line = Line(str(index), **values)
        if text:
            person = PersonLine(text, new=is_new, is_adult=True, doubt="unknown", is_literal=True)
            written.append(WrittenLine(replace(line, volunteer_id=""), person))
        else:
            lines.append(line)
    reason_schema = AttendanceBatchInput(only=["reason"])
    alone_reason = reason_schema.load({"reason": by.alone_reason or ""})
    reason = " ".join(dict.fromkeys(filter(None, (body["reason"], alone_reason["reason"]))))
    reason_schema.load({"reason": reason})  # a batch has one reason, so both must fit it together
    decides_alone = by.alone_reason is not None
    return Submission(by, lines, written, reason, body["photo_ids"], decides_alone)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("attendance_batches", __name__, url_prefix="/api/v1")

    @routes.get("/shifts/<string:shift_id>/attendance")
    @allow("organiser")
    @routes.response(200, AttendanceToRecord())
    def get_shift_attendance(shift_id: str) -> JsonDict:
        """Get what is recorded for a shift, and which places wait. The read is logged."""
        return serialise_sheet(open_shift(shift_id, current(), context=context))

    @routes.post("/attendances/batches")
    @allow("organiser")
    @routes.arguments(AttendanceBatchInput())
    @routes.response(201, AttendanceBatch())
    def submit_attendance_batch(body: JsonDict) -> Any:
        """Record past attendance as one batch of back-entries.

        It is decided under `back-entries/batches`. If any line is faulty, the response names each
        such line and nothing is stored.
        """
        try:
            return PreparedBatch(_read_submission(body), context).submit()
        except LinesRefused as refusal:
            messages = {
                int(key): [problem.reason.text(language())]
                for key, problem in refusal.problems.items()
            }
            raise ValidationError({"lines": messages}) from None

    return routes
