"""The event that tells the state of a batch of back-entries."""

from marshmallow import Schema, fields, validate

from shared.contracts.envelope import Contract, Instant, integer, text

BATCH_STATUSES = ("filed", "approved", "declined", "withdrawn", "reversed")


class DecidedLine(Schema):
    """The state of one line of a batch."""

    back_entry_id = text()
    attendance_id = text(metadata={"description": "The id under which it is or will be credited."})
    status = fields.String(required=True, validate=validate.OneOf(BATCH_STATUSES))
    decided_by = fields.String(metadata={"description": "Who approved or rejected the line."})
    decided_alone = fields.Boolean(
        metadata={"description": "True for a logged sole decision in an office of one."}
    )


class SingleEntry(Schema):
    """The submission of a batch of one, which did not pass through the activities service."""

    shift_id = text()
    organisation_id = text()
    filed_by = text()
    filed_at = Instant(required=True)


class BackEntryBatchChanged(Contract):
    """A batch or one of its lines was decided. The highest ``revision`` is current."""

    type = "hours.back_entry_batch_changed"
    batch_id = text()
    status = fields.String(required=True, validate=validate.OneOf(BATCH_STATUSES))
    lines = fields.List(fields.Nested(DecidedLine()), required=True)
    reason = fields.String(metadata={"description": "Why the batch was reversed, if it was."})
    single_entry = fields.Nested(SingleEntry())
    revision = integer()
