"""Request and response schemas for back-entries and correction requests."""

from marshmallow import Schema, fields, validate

from shared.imports.http import File
from shared.web.conditions import unmet_conditions_field
from shared.web.schemas import CursorArgs, Id, Input, Instant, Prose, Text

_MAX_STRUCK = 1_000
_BACK_ENTRY_STATES = ("filed", "approved", "declined", "withdrawn")
_CORRECTION_STATES = ("filed", "checked", "accepted", "declined", "withdrawn")


class BackEntryBody(Input):
    """A back-entry for a volunteer who could not check in. ``role`` describes their work if the
    activity title does not.
    """

    shift_id = Id(required=True)
    volunteer_id = Id(required=True)
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)
    role = Text(load_default="", min=0, max=100)
    reason = Prose(required=True, min=2, max=500)


class BackEntriesArgs(CursorArgs):
    """Back-entry filters. ``waiting`` selects those the caller can decide now."""

    organisation_id = Id(load_default=None)
    status = fields.String(load_default=None, validate=validate.OneOf(_BACK_ENTRY_STATES))
    waiting = fields.Boolean(load_default=False)


class ApproveBody(Input):
    """An approval. ``proof_sha256`` is the hash of the evidence reviewed; the response is 412 if it
    has since been replaced.
    """

    proof_sha256 = fields.String(
        required=True, validate=validate.Regexp(r"[0-9a-f]{64}\Z", error="Enter 64 hex digits.")
    )


class DeclineBody(Input):
    """The reason for rejecting a back-entry."""

    reason = Prose(required=True, min=2, max=500)


class ProofForm(Input):
    """A PDF of at most 10 MB, or a photo (JPEG, PNG, HEIC, WebP) of at most 30 MB."""

    file = File(required=True)


class Proof(Schema):
    """The metadata of an evidence file or written statement."""

    kind = fields.String(
        metadata={"description": ("Media type; text/plain for a written statement.")}
    )
    bytes = fields.Integer()
    sha256 = fields.String()
    at = Instant()


class Decision(Schema):
    """A decision on a request, with its author, time and reason."""

    by = fields.String()
    reason = fields.String(allow_none=True)
    at = Instant()


class Presence(Schema):
    """A claimed attendance. ``names`` maps the ids of the people involved to their names, or null
    if unknown.
    """

    volunteer_id = fields.String()
    activity_id = fields.String()
    activity_title = fields.String()
    organisation_id = fields.String()
    shift_id = fields.String()
    shift_start = Instant()
    shift_end = Instant()
    role = fields.String()
    check_in_at = Instant()
    check_out_at = Instant()
    has_overtime = fields.Boolean(
        metadata={"description": "The times count outside the shift too. False if absent."}
    )
    filed_by = fields.String()
    filed_at = Instant()
    status = fields.String()
    proof = fields.Nested(Proof(), allow_none=True)
    decision = fields.Nested(Decision(), allow_none=True)
    names = fields.Dict(keys=fields.String(), values=fields.String(allow_none=True))
    unmet_conditions = unmet_conditions_field()


class CorrectedAttendance(Schema):
    """The attendance that a batch's line corrects, with its earlier times.

    `action` is replace, remove, revise or restore. Only a line that replaces is credited itself.
    """

    attendance_id = fields.String()
    action = fields.String()
    check_in_at = Instant()
    check_out_at = Instant()


class BackEntry(Presence):
    """A back-entry and its review status."""

    back_entry_id = fields.String(attribute="_id")
    reason = fields.String()
    batch_id = fields.String(metadata={"description": "The batch it is a line of, if any."})
    correction_id = fields.String(
        metadata={"description": "The correction request it came from, if any."}
    )
    corrects = fields.Nested(CorrectedAttendance())
    is_reversed = fields.Boolean(
        dump_default=False,
        metadata={"description": "It was reversed with its batch. `status` stays approved."},
    )


class BackEntries(Schema):
    """A page of back-entries."""

    items = fields.List(fields.Nested(BackEntry()))
    next_cursor = fields.String(allow_none=True)


class CorrectionBody(Input):
    """A correction request: the wrong entry (``journal_id``) or the shift with no entry
    (``shift_id``), the correct times and an explanation.
    """

    journal_id = fields.String(load_default=None, validate=validate.Length(max=40))
    shift_id = Id(load_default=None)
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)
    text = Prose(required=True, min=2, max=1000)
    has_overtime = fields.Boolean(
        load_default=False,
        metadata={"description": "Asks that the times count outside the shift too."},
    )


class CorrectionsArgs(CursorArgs):
    """Correction filters. ``waiting`` selects those awaiting the caller's decision."""

    organisation_id = Id(load_default=None)
    status = fields.String(load_default=None, validate=validate.OneOf(_CORRECTION_STATES))
    waiting = fields.Boolean(load_default=False)


class CheckBody(Input):
    """The result of the organiser's check, shown to the volunteer."""

    finding = Prose(required=True, min=2, max=1000)


class DecideBody(Input):
    """A decision on a correction request. The approved times may differ from those requested."""

    decision = fields.String(required=True, validate=validate.OneOf(("accept", "decline")))
    reason = Prose(required=True, min=2, max=500)
    check_in_at = Instant(load_default=None)
    check_out_at = Instant(load_default=None)


class Check(Schema):
    """The organiser's check of a correction request."""

    by = fields.String()
    finding = fields.String()
    at = Instant()


class CorrectionRequest(Presence):
    """A correction request and its review status."""

    correction_id = fields.String(attribute="_id")
    journal_id = fields.String(allow_none=True)
    text = fields.String()
    check = fields.Nested(Check(), allow_none=True)
    back_entry_id = fields.String(metadata={"description": "The resulting back-entry, if any."})


class CorrectionRequests(Schema):
    """A page of correction requests."""

    items = fields.List(fields.Nested(CorrectionRequest()))
    next_cursor = fields.String(allow_none=True)


class BackEntryBatchApproval(Input):
    """An approval of all waiting lines but those to `strike`, which needs a `reason`.

    `proof_sha256` is the batch's as you read it; the response is 412 if a photo was added since.
    """

    proof_sha256 = fields.String(
        required=True, validate=validate.Regexp(r"[0-9a-f]{64}\Z", error="Enter 64 hex digits.")
    )
    strike = fields.List(Id(), load_default=list, validate=validate.Length(max=_MAX_STRUCK))
    reason = Prose(load_default="", min=0, max=500)


class ReverseBody(Input):
    """The reason for reversing a credit, shown to the volunteer."""

    reason = Prose(required=True, min=2, max=500)
