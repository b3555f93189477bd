"""Events about the ledger entries of imported hours, one per import and volunteer."""

from marshmallow import fields

from shared.contracts.envelope import integer, text
from shared.contracts.volunteers_imports import DatedAmount, ImportEvent


class EarlierEntry(DatedAmount):
    """A ledger entry and the minutes that it now counts: 0 after a reversal."""

    journal_id = text(
        metadata={"description": "Ends in a sequence number: even for credits, odd for reversals."}
    )
    supplementary = fields.Boolean(
        metadata={"description": "Set on honorary or overlapping hours that add to an attendance."}
    )
    overlap_minutes = fields.Integer(
        metadata={"description": "The row's minutes that other service has, and so are left out."}
    )


class _LedgerEvent(ImportEvent):
    minutes = integer(metadata={"description": "The total credited or reversed."})
    entries = fields.List(fields.Nested(EarlierEntry()), required=True)
    merged_ids = fields.List(
        fields.String(),
        metadata={"description": "Set if a merge of these records moved the hours."},
    )
    summarised = fields.Boolean(
        metadata={"description": "The minutes only move between her entries, so she is not told."}
    )


class EarlierHoursCredited(_LedgerEvent):
    """Imported hours were credited to a volunteer."""

    type = "hours.earlier_hours_credited"
    star = integer(allow_none=True, metadata={"description": "A star rating newly reached."})


class EarlierHoursReversed(_LedgerEvent):
    """Imported hours were taken off a volunteer's record."""

    type = "hours.earlier_hours_reversed"
    reason = text()
