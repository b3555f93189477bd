"""Events about hours imported from earlier records, one per import and volunteer.

The volunteers service reads the spreadsheet, because only it can look up an ID number. The hours
service posts the approved rows to the ledger.
"""

from marshmallow import EXCLUDE, Schema, fields, validate

from shared.contracts.envelope import Contract, integer, text


class _DatedAmount(Schema):
    class Meta:
        unknown = EXCLUDE

    date = fields.String(
        required=True,
        allow_none=True,
        validate=validate.Regexp(r"[0-9]{4}(-[0-9]{2}){0,2}\Z"),
        metadata={"description": "A day, month or year (2019-03-05, 2019-03, 2019), if known."},
    )
    title = text(allow_none=True)
    minutes = integer(validate=validate.Range(min=0))


class EarlierRow(_DatedAmount):
    """One amount from the spreadsheet."""

    key = text(metadata={"description": "Identifies the row among this volunteer's rows."})
    source = text()
    honorary = fields.Boolean(required=True, metadata={"description": "Listed as 荣誉时数."})


class EarlierEntry(_DatedAmount):
    """A ledger entry and the minutes that it now counts: 0 after a reversal."""

    journal_id = text(
        metadata={"description": "Ends in a sequence number: even for credits, odd for reversals."}
    )


class _ImportEvent(Contract):
    import_id = text()
    volunteer_id = text()
    organisation_id = text()
    organisation_path = text()
    source = text(metadata={"description": "The system or register that the hours come from."})


class EarlierHoursDecided(_ImportEvent):
    """A volunteer's rows of an import were approved or, with a ``reason``, reversed for good."""

    type = "volunteers.earlier_hours_decided"
    rows = fields.List(fields.Nested(EarlierRow()), required=True)
    submitted_by = text()
    approved_by = text()
    reason = text(allow_none=True)


class _LedgerEvent(_ImportEvent):
    minutes = integer(metadata={"description": "The total credited or reversed."})
    entries = fields.List(fields.Nested(EarlierEntry()), required=True)
    merged_ids = fields.List(
        fields.String(),
        metadata={"description": "Set if a merge of these records moved the hours."},
    )


class EarlierHoursCredited(_LedgerEvent):
    """Imported hours were credited to a volunteer."""

    type = "hours.earlier_hours_credited"
    star = integer(allow_none=True, metadata={"description": "A star rating newly reached."})


class EarlierHoursReversed(_LedgerEvent):
    """Imported hours were taken off a volunteer's record."""

    type = "hours.earlier_hours_reversed"
    reason = text()
