"""Request and response schemas for hour balances, statements and totals, in whole minutes."""

from marshmallow import Schema, fields, validate

from shared.web.schemas import CursorArgs, Id, Input, Instant, Prose

_MONTH = validate.Regexp(
    r"(19|20|21)[0-9]{2}-(0[1-9]|1[0-2])\Z", error="Enter a month like 2026-05."
)


class StatementArgs(CursorArgs):
    """Pagination of a statement."""


class TotalsArgs(Input):
    """A totals query. The period is inclusive and at most 120 months."""

    organisation_id = Id(load_default=None)
    first = fields.String(required=True, data_key="from", validate=_MONTH)
    last = fields.String(required=True, data_key="to", validate=_MONTH)
    by = fields.String(load_default="month", validate=validate.OneOf(("month", "organisation")))


class ReverseBody(Input):
    """The reason for reversing a credit, shown to the volunteer."""

    reason = Prose(required=True, min=2, max=500)


class NextStar(Schema):
    """The next star rating that the volunteer can reach."""

    star = fields.Integer()
    minutes = fields.Integer(metadata={"description": "Minutes still needed to reach it."})


class Balance(Schema):
    """A volunteer's total hours, attendances and star rating."""

    volunteer_id = fields.String()
    minutes = fields.Integer()
    back_minutes = fields.Integer(metadata={"description": "Minutes that are back-entries."})
    imported_minutes = fields.Integer(metadata={"description": "The imported part, if any."})
    attendances = fields.Integer(metadata={"description": "Shifts attended (人次)."})
    star = fields.Integer()
    next_star = fields.Nested(NextStar(), allow_none=True)
    may_apply_for = fields.Integer(
        allow_none=True, metadata={"description": "The star the volunteer can apply for, if any."}
    )
    waiting_minutes = fields.Integer(
        metadata={"description": "Minutes held until the volunteer's identity is recorded."}
    )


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
    rules_version = fields.String()
    back_entry = fields.Nested(
        Evidence(), allow_none=True, metadata={"description": "Null unless this is a back-entry."}
    )


class ImportedHours(Schema):
    """Hours imported from earlier records."""

    date = fields.String(allow_none=True, metadata={"description": "2019-03-05, 2019-03 or 2019"})
    title = fields.String(allow_none=True)
    source = fields.String()
    honorary = fields.Boolean(metadata={"description": "Listed as 荣誉时数 in the source."})
    minutes = fields.Integer()


class ImportedEntry(ImportedHours):
    """A credit of imported hours or, with negative minutes, its reversal."""

    journal_id = fields.String()
    kind = fields.String(metadata={"description": "import or import_reversal"})
    import_id = fields.String()
    organisation_id = fields.String()
    reason = fields.String(allow_none=True)
    at = Instant()


class Statement(Schema):
    """A page of a volunteer's hour entries."""

    items = fields.List(fields.Nested(Line()))
    imported = fields.List(
        fields.Nested(ImportedEntry()), metadata={"description": "On the first page, if any."}
    )
    next_cursor = fields.String(allow_none=True)


class Sums(Schema):
    """Total minutes and attendances."""

    minutes = fields.Integer()
    back_minutes = fields.Integer(metadata={"description": "Minutes that are back-entries."})
    imported_minutes = fields.Integer(metadata={"description": "The imported part, if any."})
    attendances = fields.Integer()


class TotalLine(Sums):
    """The totals for one month or one organisation."""

    month = fields.String(metadata={"description": "2026-05; 2026 for hours imported by year."})
    organisation_id = fields.String()
    name = fields.String(allow_none=True)
    level = fields.String(allow_none=True)
    path = fields.String()


class Totals(Schema):
    """Totals by month or organisation, and their grand total."""

    items = fields.List(fields.Nested(TotalLine()))
    total = fields.Nested(Sums())
