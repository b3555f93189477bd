"""The event by which past attendance is submitted as a batch of back-entries."""

from marshmallow import Schema, fields

from shared.contracts.envelope import Contract, Instant, integer, text


class SubmittedLine(Schema):
    """One volunteer's time at one shift."""

    back_entry_id = text()
    volunteer_id = text()
    activity_id = text()
    activity_title = text()
    activity_kind = text()
    organisation_id = text()
    organisation_path = text()
    shift_id = text()
    shift_start = Instant(required=True)
    shift_end = Instant(required=True)
    role = text()
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)


class BackEntriesSubmitted(Contract):
    """An organiser recorded past attendance, which the hours service now holds for a decision."""

    type = "activities.back_entries_submitted"
    batch_id = text()
    title = text()
    organisation_id = text()
    organisation_path = text()
    filed_by = text()
    filed_number = text()
    reason = fields.String(required=True, metadata={"description": "May be empty with a photo."})
    photo_ids = fields.List(
        fields.String(),
        required=True,
        metadata={"description": "Photos of the sheet that the submitter has uploaded."},
    )
    decides_alone = fields.Boolean(
        required=True,
        metadata={
            "description": "The submitter is a coordinator who asks to approve the batch herself, "
            "with `reason` if it has her own hours. That happens only if nobody else could decide."
        },
    )
    absent = integer(metadata={"description": "The number of planned people who did not come."})
    lines = fields.List(fields.Nested(SubmittedLine()), required=True)
