"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from shared.web.schemas import Id, Input


class ExportArgs(Input):
    """Export parameters. The period is inclusive and at most one year."""

    organisation_id = Id(required=True)
    first = fields.Date(required=True, data_key="from")
    last = fields.Date(required=True, data_key="to")
    format = fields.String(load_default="xlsx", validate=validate.OneOf(("csv", "xlsx")))
