"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.hours.oversight.anomalies.domain.explanations import KINDS
from shared.web.schemas import CursorArgs, Id


class FindingArgs(CursorArgs):
    """Anomaly filters. ``organisation_id`` includes sub-organisations and defaults to the caller's
    whole scope.
    """

    organisation_id = Id(load_default=None)
    kind = fields.String(load_default=None, validate=validate.OneOf(KINDS))
    status = fields.String(
        load_default=None, validate=validate.OneOf(("open", "dismissed", "frozen", "declined"))
    )
