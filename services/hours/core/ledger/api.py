"""The response schema of one ledger entry."""

from marshmallow import Schema, fields

from shared.web.schemas import Instant


class Evidence(Schema):
    """A back-entry's submitter, approver and evidence hash."""

    back_entry_id = fields.String()
    filed_by = fields.String()
    approved_by = fields.String()
    proof_sha256 = fields.String()


class Line(Schema):
    """A statement entry."""

    journal_id = fields.String()
    kind = fields.String(metadata={"description": "credit or reversal"})
    minutes = fields.Integer(metadata={"description": "Negative in a reversal."})
    explanation = fields.String()
    state = fields.String(metadata={"description": "notice, held (by an objection) or final"})
    notice_until = Instant(allow_none=True)
    reason = fields.String(allow_none=True)
    reverses = fields.String(allow_none=True)
    at = Instant()
    volunteer_id = fields.String()
    attendance_id = fields.String()
    activity_id = fields.String()
    activity_title = fields.String()
    activity_kind = fields.String()
    organisation_id = fields.String()
    shift_id = fields.String()
    role = fields.String()
    shift_start = Instant()
    shift_end = Instant()
    check_in_at = Instant()
    check_out_at = Instant()
    checked_in_by = fields.String()
    checked_out_by = fields.String()
    api_key = fields.String(
        allow_none=True, metadata={"description": "The name of the API key that recorded it."}
    )
    rules_version = fields.String()
    back_entry = fields.Nested(
        Evidence(), allow_none=True, metadata={"description": "Null unless this is a back-entry."}
    )
