"""List API keys and their use, for the administrators of their organisations."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from typing import TypedDict

from services.volunteers.context import Context
from services.volunteers.staff.api_keys.domain import RENEWAL, ApiKey, Cause, Status, status_of
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.paging import CursorPage

URL = "/office/settings/keys"


class KeyRow(TypedDict):
    key_id: str
    name: str
    organisation_id: str
    organisation: str
    permissions: list[str]
    status: Status
    created_by: str
    creator: str
    created_at: datetime
    expires_on: date
    last_used_at: datetime | None
    revoked_at: datetime | None
    revoked_by: str | None
    revocation_cause: Cause | None


def list_keys(by: Identity, *, context: Context) -> list[KeyRow]:
    """List the keys of organisations that are now in the caller's scope: active, then newest."""
    keys = context.store.api_keys.list_all()
    units = context.store.organisations.find_many(key["organisation_id"] for key in keys)
    in_scope = {unit["_id"] for unit in units if by.reaches("administrator", unit["path"])}
    rows = serialise_keys([key for key in keys if key["organisation_id"] in in_scope], context)
    return sorted(rows, key=lambda row: row["status"] != "active")


def serialise_keys(keys: Sequence[ApiKey], context: Context) -> list[KeyRow]:
    units = context.store.organisations.find_many(key["organisation_id"] for key in keys)
    unit_names = {unit["_id"]: unit["name"] for unit in units}
    names = context.store.people.names(key["created_by"] for key in keys)
    rows = []
    for key in keys:
        revocation = key.get("revocation")
        rows.append(
            KeyRow(
                key_id=key["_id"],
                name=key["name"],
                organisation_id=key["organisation_id"],
                organisation=unit_names[key["organisation_id"]],
                permissions=key["permissions"],
                status=status_of(key, context.clock()),
                created_by=key["created_by"],
                creator=names[key["created_by"]],
                created_at=key["created_at"],
                expires_on=key["expires_at"].astimezone(context.zone).date() - timedelta(days=1),
                last_used_at=key.get("last_used_at"),
                revoked_at=revocation["at"] if revocation else None,
                revoked_by=revocation["by"] if revocation else None,
                revocation_cause=revocation["cause"] if revocation else None,
            )
        )
    return rows


def list_keys_to_replace(by: Identity, *, context: Context) -> list[KeyRow]:
    """List the keys that soon expire or were lately revoked by the system.

    A newer key with the same name and organisation replaces one.
    """
    if not by.has("administrator"):
        return []
    rows = sorted(list_keys(by, context=context), key=lambda row: row["created_at"])
    newest = {(row["name"], row["organisation_id"]): row for row in rows}
    return [row for row in newest.values() if _needs_replacing(row, context)]


def _needs_replacing(row: KeyRow, context: Context) -> bool:
    if row["expires_on"] < context.today:
        return False
    if row["revoked_at"]:
        return not row["revoked_by"] and context.clock() - row["revoked_at"] <= RENEWAL
    return row["status"] == "active" and row["expires_on"] - context.today <= RENEWAL


def list_uses(
    key: ApiKey, cursor: str | None, limit: int, context: Context
) -> CursorPage[Document]:
    """Return a page of the key's log, newest first. Raises CursorInvalid."""
    rows, next_cursor = context.store.api_keys.uses.newest({"key_id": key["_id"]}, cursor, limit)
    return {"items": rows, "next_cursor": next_cursor}
