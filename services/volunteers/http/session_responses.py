"""Response schemas for sessions and two-step verification."""

from marshmallow import Schema, fields

from shared.web.schemas import Instant


class SignedAnswer(Schema):
    volunteer_id = fields.String(required=True)
    access_token = fields.String(required=True)
    expires_at = Instant(required=True)
    refresh_token = fields.String(required=True)


class SessionAnswer(Schema):
    session_id = fields.String(required=True)
    device = fields.String(required=True)
    began_at = Instant(required=True)
    used_at = Instant(required=True)
    current = fields.Boolean(required=True)


class SessionsAnswer(Schema):
    items = fields.List(fields.Nested(SessionAnswer()), required=True)


class SecondFactorAnswer(Schema):
    secret = fields.String(required=True, metadata={"description": "Base32 secret, shown once."})
    address = fields.String(
        required=True, metadata={"description": ("otpauth:// URI for a QR code.")}
    )
