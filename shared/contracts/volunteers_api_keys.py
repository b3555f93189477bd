"""Events about API keys. They never contain a key, only its hash."""

from typing import Literal

from marshmallow import fields

from shared.contracts.envelope import Contract, Instant, integer, text

Effect = Literal["read", "saved", "preview", "unchanged"]


class ApiKeyChanged(Contract):
    """An API key was created or revoked. The highest ``revision`` is current."""

    type = "volunteers.api_key_changed"
    key_id = text()
    name = text(metadata={"description": "The program that uses the key."})
    secret_hash = text(metadata={"description": "SHA-256 of the key, in hex."})
    organisation_id = text()
    permissions = fields.List(fields.String(), required=True)
    created_by = text()
    creator_number = text()
    expires_at = Instant(required=True)
    is_revoked = fields.Boolean(required=True)
    revision = integer()


class KeyUse(Contract):
    """A successful request with an API key: every write, and each hour's first read of a route."""

    key_id = text()
    method = text()
    path = text()
    effect = fields.String(
        metadata={"description": "read, saved, preview (a dry run) or unchanged (no row was done)."}
    )


class VolunteersKeyUsed(KeyUse):
    """An API key was used in the volunteers service."""

    type = "volunteers.volunteers_key_used"
