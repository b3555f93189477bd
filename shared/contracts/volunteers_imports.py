"""Events about hours imported from earlier records, one per import and volunteer.

The volunteers service reads the spreadsheet, because only it can look up an ID number. The hours
service posts the approved rows to the ledger.
"""

from marshmallow import EXCLUDE, Schema, fields

from shared.contracts.envelope import Contract, integer, text


class DatedAmount(Schema):
    class Meta:
        unknown = EXCLUDE

    date = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "A day, month or year (2019-03-05, 2019-03, 2019), if known."},
    )
    title = text(allow_none=True)
    minutes = integer()


class EarlierRow(DatedAmount):
    """One amount from the spreadsheet."""

    key = text(metadata={"description": "Identifies the row among this volunteer's rows."})
    source = text()
    honorary = fields.Boolean(required=True, metadata={"description": "Listed as 荣誉时数."})
    spans = fields.List(
        fields.List(fields.Integer()),
        metadata={"description": "Each start and end, in minutes from the day's local midnight."},
    )
    is_other_service = fields.Boolean(
        metadata={"description": "Set if the office was asked. False: it is its day's attendance."}
    )
    attendance_ids = fields.List(
        fields.String(), metadata={"description": "The attendances that this answer is about."}
    )


class CarriedBalance(Schema):
    """The change to a wallet from an earlier time bank: the deposits less the spending."""

    class Meta:
        unknown = EXCLUDE

    key = text(metadata={"description": "Equal accounts of merged profiles count once."})
    deposited_minutes = integer()
    spent_minutes = integer()
    frozen_for = fields.String(metadata={"description": "Why the wallet was frozen at Move out."})
    months = fields.Dict(
        keys=fields.String(),
        values=fields.Integer(),
        metadata={"description": "The balance at Move out, by the month in which it was received."},
    )


class ImportEvent(Contract):
    import_id = text()
    volunteer_id = text()
    organisation_id = text()
    organisation_path = text()
    source = text(metadata={"description": "The system or register that the hours come from."})


class EarlierHoursDecided(ImportEvent):
    """A volunteer's rows of an import were approved or, with a ``reason``, reversed for good."""

    type = "volunteers.earlier_hours_decided"
    rows = fields.List(fields.Nested(EarlierRow()), required=True)
    passed_keys = fields.List(
        fields.String(),
        metadata={"description": "The rows that pass from a reversed import to a later one."},
    )
    submitted_by = text()
    approved_by = text()
    time_credits = fields.Boolean(metadata={"description": "The rows also earn time credits."})
    bank = fields.Nested(
        CarriedBalance(), metadata={"description": "Opens the wallet. It changes no hours."}
    )
    decided_alone = fields.Boolean(
        metadata={"description": "No second person existed, so the approver may be involved."}
    )
    reason = text(allow_none=True)
