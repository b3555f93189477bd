"""Response schemas for imported hours, as statements and certificates list them."""

from marshmallow import Schema, fields

from shared.web.schemas import Instant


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
    overlap_minutes = fields.Integer(
        metadata={"description": "The row's minutes that other service has, and so are left out."}
    )
    held_minutes = fields.Integer(
        metadata={"description": "The minutes that may be recorded service, until an answer."}
    )
    reason = fields.String(allow_none=True)
    at = Instant()
