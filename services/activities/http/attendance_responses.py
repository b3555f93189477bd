"""Response schemas for check-in, check-out and roll call. Times are RFC 3339 with an offset."""

import re
from collections.abc import Sequence
from typing import Any

from marshmallow import Schema, fields, validate

from services.activities.domain.roll import Outcome
from shared.refusal import Refusal
from shared.web.schemas import Instant


class PresenceAnswer(Schema):
    """A check-in. ``checked_in_by`` is the method used, not a person."""

    sign_up_id = fields.String(required=True)
    shift_id = fields.String(required=True)
    attendance_id = fields.String(required=True)
    check_in_at = Instant(required=True)
    checked_in_by = fields.String(required=True)


class AttendanceAnswer(PresenceAnswer):
    """A check-in with its check-out. ``checked_out_by`` is the method used."""

    check_out_at = Instant(required=True)
    checked_out_by = fields.String(required=True)
    void = fields.Boolean(required=True)
    revision = fields.Integer(required=True)


class CodeAnswer(Schema):
    """The current check-in code as a URL, QR image and six digits. It changes at ``next_at``."""

    url = fields.String(required=True)
    svg = fields.String(required=True, metadata={"description": "The QR code as SVG."})
    digits = fields.String(required=True)
    at = Instant(required=True)
    next_at = Instant(required=True)
    valid_until = Instant(required=True)


class CalledAnswer(PresenceAnswer):
    """An attendance recorded by roll call, with the check-out if there is one."""

    check_out_at = Instant()
    checked_out_by = fields.String()
    void = fields.Boolean()
    revision = fields.Integer()


class OutcomeAnswer(Schema):
    """The result of one roll call row: the attendance recorded, or the error."""

    row = fields.Integer(required=True, metadata={"description": "Zero-based index."})
    outcome = fields.String(required=True, validate=validate.OneOf(("done", "repeated", "refused")))
    attendance = fields.Nested(CalledAnswer(), allow_none=True, required=True)
    problem = fields.String(required=True, allow_none=True)
    reason = fields.String(required=True, allow_none=True)


class RollAnswer(Schema):
    """A roll call's results, with totals. ``repeated`` counts rows already recorded."""

    done = fields.Integer(required=True)
    repeated = fields.Integer(required=True)
    refused = fields.Integer(required=True)
    rows = fields.List(fields.Nested(OutcomeAnswer()), required=True)


def problem_slug(error: Refusal) -> str:
    """Return the last segment of an error's problem type, e.g. ``too-early``."""
    return re.sub(r"(?<!^)(?=[A-Z])", "-", type(error).__name__).lower()


def serialise_roll_call(outcomes: Sequence[Outcome], language: str) -> dict[str, Any]:
    """Serialise roll call outcomes with totals, giving error messages in ``language``."""
    statuses = [outcome.status for outcome in outcomes]
    rows = [
        {
            "row": index,
            "outcome": outcome.status,
            "attendance": outcome.attendance or None,
            "problem": outcome.refusal and problem_slug(outcome.refusal),
            "reason": outcome.refusal and outcome.refusal.text(language),
        }
        for index, outcome in enumerate(outcomes)
    ]
    return {
        **{status: statuses.count(status) for status in ("done", "repeated", "refused")},
        "rows": rows,
    }
