"""The event by which past attendance is submitted as a batch of back-entries."""

from marshmallow import Schema, fields, validate

from shared.contracts.envelope import Contract, Instant, integer, text

CORRECTION_ACTIONS = ("replace", "remove", "revise", "restore")


class CorrectedAttendance(Schema):
    """The attendance that a line corrects, with its earlier times."""

    attendance_id = text()
    action = fields.String(
        required=True,
        validate=validate.OneOf(CORRECTION_ACTIONS),
        metadata={
            "description": "`replace` credits the line instead, and `remove` credits nothing. "
            "`revise` and `restore` concern a check-in, whose next revision has the line's times."
        },
    )
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)


class MovedShift(Schema):
    """A past shift whose times the batch corrects once it is approved."""

    shift_id = text()
    start = Instant(required=True)
    end = Instant(required=True)
    previous_start = Instant(required=True)
    previous_end = Instant(required=True)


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
    corrects = fields.Nested(CorrectedAttendance())
    has_overtime = fields.Boolean(
        metadata={"description": "A coordinator approved that the times count outside the shift."}
    )


class BackEntriesSubmitted(Contract):
    """An organiser recorded past attendance, which the hours service now holds for a decision."""

    type = "activities.back_entries_submitted"
    batch_id = text()
    activity_id = fields.String(metadata={"description": "A correction's first activity."})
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
    benefits_submitter = fields.Boolean(
        metadata={"description": "It lengthens a session at which the submitter was a trainee."}
    )
    absent = integer(metadata={"description": "The number of planned people who did not come."})
    lines = fields.List(
        fields.Nested(SubmittedLine()),
        required=True,
        metadata={"description": "Empty if a correction only has `moved_shifts` to be approved."},
    )
    moved_shifts = fields.List(
        fields.Nested(MovedShift()),
        metadata={"description": "Present, though possibly empty, if the batch is a correction."},
    )
