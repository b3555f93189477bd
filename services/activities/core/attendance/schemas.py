"""Schemas and validation errors for check-in, check-out, roll call and corrections.

Times are RFC 3339 with an offset.
"""

import re
from collections.abc import Sequence
from typing import Any

from marshmallow import Schema, fields, validate, validates_schema

from services.activities.core.attendance.domain.codes import DIGITS, TOKEN_LENGTH
from services.activities.core.attendance.domain.roll_call import Outcome
from services.activities.core.attendance.domain.scan_readings import ACTIONS
from services.activities.core.attendance.operations.arrival_list import MAX_ACCEPTED_AT_ONCE
from services.activities.core.sign_ups.schemas import ResponsesInput
from shared.refusal import Invalid
from shared.web.schemas import Id, Input, Instant, Prose, Text, TypedCode, WholeNumber, YesNo

MAX_ROLL_CALL_ROWS = 500
_TOKEN_IN_URL = re.compile(r"/c/([A-Za-z0-9_-]+)\s*$")


class NoProof(Invalid):
    """Raised when a request has no proof of attendance, or more than one kind."""

    zh = "请提交 token；或 shift_id 和 digits；或 shift_id、latitude、longitude（可附 accuracy）。"
    en = (
        "Send token; or shift_id and digits; or shift_id, latitude and longitude, with "
        "optional accuracy."
    )


class NotSixDigits(Invalid):
    zh = "请输入6位数字。"
    en = "Enter the six-digit code."


class NobodyNamed(Invalid):
    zh = "每行请用 sign_up_id、volunteer_id、number 之一指明一人；现场报名不能用 sign_up_id。"
    en = (
        "Each row needs exactly one of sign_up_id, volunteer_id or number. A walk-in "
        "cannot use sign_up_id."
    )


class NothingCorrected(Invalid):
    zh = "请填写更正后的时间；如此人未参加，请改为作废（void）。两者只能选一项。"
    en = "Enter the corrected times, or void the attendance, but not both."


class Number(fields.Float):
    """A finite JSON number; true and "3" are refused."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        if isinstance(value, bool | str):
            raise self.make_error("invalid")
        return super()._deserialize(value, attr, data, **kwargs)


class Token(fields.String):
    """A check-in token, or the scanned URL that contains it. read_token verifies it later."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        text = str(super()._deserialize(value, attr, data, **kwargs))
        match = _TOKEN_IN_URL.search(text)
        return match[1] if match else text


class Digits(TypedCode):
    """A six-digit check-in code."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        digits = super()._deserialize(value, attr, data, **kwargs)
        if len(digits) != DIGITS or not (digits.isascii() and digits.isdigit()):
            raise NotSixDigits(field="digits")
        return digits


class ClaimInput(Input):
    """Proof of attendance: ``token``, or ``shift_id`` with either ``digits`` or coordinates."""

    token = Token(
        validate=validate.Length(1, 500),
        metadata={"description": f"{TOKEN_LENGTH} characters, or the QR code's URL."},
    )
    shift_id = Id()
    digits = Digits(max=20)
    latitude = Number(validate=validate.Range(-90, 90))
    longitude = Number(validate=validate.Range(-180, 180))
    accuracy = Number(
        validate=validate.Range(0, 1_000_000),
        metadata={"description": "In metres, as reported by the device."},
    )

    device = fields.String(
        validate=validate.Length(8, 64),
        metadata={"description": "A random device ID. Only a keyed hash is stored."},
    )
    choice = fields.String(
        validate=validate.OneOf(tuple(ACTIONS)),
        metadata={"description": "What she came to do, if she has several shifts at the site."},
    )

    @validates_schema
    def _require_one_proof(self, data: dict[str, Any], **_: Any) -> None:
        valid_combinations = (
            {"token"},
            {"shift_id", "digits"},
            {"shift_id", "latitude", "longitude"},
        )
        if set(data) - {"accuracy", "device", "choice"} not in valid_combinations or (
            "accuracy" in data and "latitude" not in data
        ):
            raise NoProof(field="token")


class JoiningInput(ResponsesInput):
    """The part of a sign-up form that somebody who joins at the door fills in."""

    role_id = Id(load_default=None, allow_none=True)
    agreement_version = WholeNumber(load_default=None, allow_none=True, min=1)
    device = fields.String(
        load_default=None,
        validate=validate.Length(8, 64),
        metadata={"description": "A random device ID. Only a keyed hash is stored."},
    )
    check_out_elsewhere = YesNo(
        load_default=False,
        metadata={
            "description": "If the caller is still checked in to a shift that clashes with this "
            "one, check her out there at the time of her arrival here."
        },
    )


class CallInput(Input):
    """A roll call row, identified by ``sign_up_id``, ``volunteer_id`` or ``number``."""

    action = fields.String(required=True, validate=validate.OneOf(("in", "out")))
    sign_up_id = Id()
    volunteer_id = Id()
    number = Text(max=40)
    walk_in = YesNo(metadata={"description": "Add the volunteer if they have not signed up."})
    role_id = Id(metadata={"description": "A walk-in's role, where the shift has several."})
    over_places = YesNo(metadata={"description": "Add a walk-in even if the role is full."})

    @validates_schema
    def _require_one_identifier(self, data: dict[str, Any], **_: Any) -> None:
        if len({"sign_up_id", "volunteer_id", "number"} & set(data)) != 1:
            raise NobodyNamed(field="rows")
        if data.get("walk_in") and "sign_up_id" in data:
            raise NobodyNamed(field="rows")


class RollInput(Input):
    """A roll call: the volunteers whom an organiser checks in or out."""

    rows = fields.List(
        fields.Nested(CallInput()), required=True, validate=validate.Length(1, MAX_ROLL_CALL_ROWS)
    )


class CorrectionInput(Input):
    """A correction: new times, ``void`` or ``confirm``. An outdated ``revision`` returns 412.

    ``confirm`` vouches for an attendance that is held because its volunteer recorded it herself.
    """

    reason = Prose(required=True, min=2, max=500)
    check_in_at = Instant()
    check_out_at = Instant()
    void = YesNo()
    confirm = YesNo()
    revision = WholeNumber(min=1)

    @validates_schema
    def _require_times_or_void(self, data: dict[str, Any], **_: Any) -> None:
        times = {"check_in_at", "check_out_at"} & set(data)
        requested = [bool(times), data.get("void", False), data.get("confirm", False)]
        if requested.count(True) != 1:
            raise NothingCorrected(field="check_out_at")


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


class AcceptArrivalsInput(Input):
    """The sign-ups of the people to accept, from the shift's list of arrivals."""

    sign_up_ids = fields.List(
        Id(), required=True, validate=validate.Length(1, MAX_ACCEPTED_AT_ONCE)
    )


class ListedMatchInput(Input):
    """Whether the volunteer at the door and the listed record are one person.

    Null takes the answer back.
    """

    same = YesNo(required=True, allow_none=True)


class RollAnswer(Schema):
    """A roll call's results, with totals. ``repeated`` counts rows already recorded."""

    done = fields.Integer(required=True)
    repeated = fields.Integer(required=True)
    refused = fields.Integer(required=True)
    rows = fields.List(fields.Nested(OutcomeAnswer()), required=True)


def serialise_roll_call(outcomes: Sequence[Outcome], language: str) -> dict[str, Any]:
    """Serialise roll call outcomes with totals, giving error messages in ``language``."""
    statuses = [outcome.status for outcome in outcomes]
    rows = [
        {
            "row": index,
            "outcome": outcome.status,
            "attendance": outcome.attendance or None,
            "problem": outcome.refusal and outcome.refusal.problem_type,
            "reason": outcome.refusal and outcome.refusal.text(language),
        }
        for index, outcome in enumerate(outcomes)
    ]
    return {
        **{status: statuses.count(status) for status in ("done", "repeated", "refused")},
        "rows": rows,
    }
