"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.hours.reporting.person_totals.domain.table import GROUPINGS, SCOPES
from shared.web.schemas import Input


class TableChoices(Input):
    """The choices that the page and the API share."""

    scope = fields.String(
        load_default=None,
        validate=validate.OneOf(SCOPES),
        metadata={
            "description": "`hosted`: hours that the organisation and those below it recorded. "
            "`members`: hours of their volunteers anywhere, which is the default for a village."
        },
    )
    group_by = fields.String(load_default=None, validate=validate.OneOf(GROUPINGS))
