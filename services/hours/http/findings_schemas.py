"""Request and response schemas for anomalies (findings).

A finding is a stored anomaly: a suspicious pattern of hours that a coordinator must review.
"""

from marshmallow import Schema, fields, validate

from services.hours.domain.findings.explanations import KINDS
from shared.web.schemas import CursorArgs, Id, Instant


class FindingArgs(CursorArgs):
    """Anomaly filters. ``organisation_id`` includes sub-organisations and defaults to the caller's
    whole scope.
    """

    organisation_id = Id(load_default=None)
    kind = fields.String(load_default=None, validate=validate.OneOf(KINDS))
    status = fields.String(
        load_default=None, validate=validate.OneOf(("open", "dismissed", "frozen"))
    )


class Concerned(Schema):
    """A person involved in an anomaly."""

    volunteer_id = fields.String()
    name = fields.String(allow_none=True)
    number = fields.String(allow_none=True)


class Explanation(Schema):
    """An anomaly's description in Chinese and English."""

    zh = fields.String()
    en = fields.String()


class Finding(Schema):
    """An anomaly flagged for review. It has no automatic consequences."""

    finding_id = fields.String()
    kind = fields.String(validate=validate.OneOf(KINDS))
    explanation = fields.Nested(Explanation())
    organisation_id = fields.String(allow_none=True)
    people = fields.List(
        fields.Nested(Concerned()),
        metadata={"description": ("The volunteers credited with the hours.")},
    )
    recorders = fields.List(
        fields.Nested(Concerned()),
        metadata={"description": ("The people who recorded or approved the hours.")},
    )
    evidence = fields.List(
        fields.String(), metadata={"description": "Journal ids: the first 200 of ``size``."}
    )
    size = fields.Integer()
    found_at = Instant()
    status = fields.String(metadata={"description": "open, dismissed or frozen"})
    again_after = fields.String(
        allow_none=True,
        metadata={
            "description": ("The resolved anomaly that this one reopens with more evidence.")
        },
    )
    settled_by = fields.String(
        allow_none=True, metadata={"description": ("The reviewer's volunteer number.")}
    )
    settled_at = Instant(allow_none=True)
    reason = fields.String(allow_none=True)
    frozen = fields.List(
        fields.String(),
        metadata={"description": ("The volunteers whose wallets were frozen as a result.")},
    )


class EvidenceLine(Schema):
    """An hour entry that an anomaly is based on."""

    journal_id = fields.String()
    activity_title = fields.String()
    check_in_at = Instant()


class FindingInFull(Finding):
    """An anomaly with its evidence."""

    journals = fields.List(fields.Nested(EvidenceLine()))


class Findings(Schema):
    """A page of anomalies."""

    items = fields.List(fields.Nested(Finding()))
    next_cursor = fields.String(allow_none=True)
    looked_at = Instant(allow_none=True, metadata={"description": "When the detectors last ran."})


class Asked(Schema):
    """The acknowledgement of a scan request."""

    asked_at = Instant()
