"""Create and revoke API keys, and log their use."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime, time, timedelta
from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.core.people.domain import roles
from services.volunteers.staff.api_keys.domain import (
    MAX_ACTIVE,
    MAX_DAYS,
    ApiKey,
    Cause,
    ExpiryInvalid,
    KeyNameTaken,
    Revocation,
    TooManyKeys,
    find_void_cause,
    is_due_for_renewal,
    status_of,
)
from shared.contracts.envelope import Event
from shared.ids import command_id
from shared.parsing.identity_numbers import redact
from shared.refusal import NotFound
from shared.security.api_keys import PERMISSIONS, generate_key, parse_key
from shared.security.auth import Identity, OutOfScope


class IssuedKey(NamedTuple):
    key: ApiKey
    text: str | None  # None for a retry, as the text is stored nowhere


def create_key(
    name: str,
    organisation_id: str,
    permissions: Sequence[str],
    expires_on: date,
    *,
    actor: Identity,
    context: Context,
) -> IssuedKey:
    """Create a key that works until the end of ``expires_on``.

    The caller holds the edit lock of ``COLLECTION``.

    Raises OutOfScope, OrganisationClosed, ExpiryInvalid, TooManyKeys, KeyNameTaken.
    """
    store = context.store
    now = context.clock()
    key_id = command_id()
    organisation = store.organisations.get_active(organisation_id, field="organisation_id")
    creator = store.people.get_actor(actor.volunteer_id)
    if not roles.can_grant(creator["grants"], "administrator", organisation["path"]):
        raise OutOfScope(field="organisation_id")
    if earlier := store.api_keys.find(key_id):
        return IssuedKey(earlier, None)
    if not 0 <= (expires_on - context.today).days <= MAX_DAYS:
        raise ExpiryInvalid(field="expires_on")
    active = [row for row in store.api_keys.list_unrevoked() if status_of(row, now) == "active"]
    siblings = [row for row in active if row["organisation_id"] == organisation_id]
    name = redact(name)
    if len(siblings) >= MAX_ACTIVE:
        raise TooManyKeys(most=MAX_ACTIVE)
    namesakes = [row for row in siblings if row["name"].casefold() == name.casefold()]
    if not all(is_due_for_renewal(row, now) for row in namesakes):
        raise KeyNameTaken(field="name")
    text = generate_key(key_id, now)
    key = ApiKey(
        _id=key_id,
        name=name,
        secret_hash=parse_key(text).secret_hash,
        organisation_id=organisation_id,
        permissions=[permission for permission in PERMISSIONS if permission in permissions],
        created_by=creator["_id"],
        creator_number=creator["number"],
        created_at=now,
        expires_at=datetime.combine(expires_on + timedelta(days=1), time(), context.zone),
        is_revoked=False,
        revision=1,
    )
    return IssuedKey(key, text if store.api_keys.add(key) else None)


def get_managed_key(key_id: str, actor: Identity, context: Context) -> ApiKey:
    """Return a key whose organisation the caller administers. Raises NotFound, OutOfScope."""
    if not (key := context.store.api_keys.find(key_id)):
        raise NotFound
    path = context.store.organisations.get(key["organisation_id"])["path"]
    actor.must_reach("administrator", path)
    return key


def revoke_key(key_id: str, *, actor: Identity, context: Context) -> None:
    """Revoke a key. Idempotent. Raises NotFound, OutOfScope."""
    revocation = Revocation(cause="administrator", by=actor.volunteer_id, at=context.clock())
    context.store.api_keys.revoke(get_managed_key(key_id, actor, context), revocation)


def revoke_void_keys(*, context: Context) -> None:
    """Revoke the active keys whose creator could no longer create them."""
    store = context.store
    now = context.clock()
    for key in store.api_keys.list_unrevoked():
        if status_of(key, now) == "active" and (cause := _load_void_cause(key, context)):
            store.api_keys.revoke(key, Revocation(cause=cause, by=None, at=now))


def has_key_ended(key_id: str, *, context: Context) -> bool:
    """Return whether the key is unknown, revoked, or void but not yet revoked by the worker."""
    key = context.store.api_keys.find(key_id)
    return key is None or key["is_revoked"] or _load_void_cause(key, context) is not None


def _load_void_cause(key: ApiKey, context: Context) -> Cause | None:
    creator = context.store.people.get(key["created_by"])
    return find_void_cause(key, creator, context.store.organisations.get(key["organisation_id"]))


def log_key_uses(events: Iterable[Event], *, context: Context) -> None:
    """Store each event under its own id, so that a redelivery adds nothing."""
    for event in events:
        at = datetime.fromisoformat(event["time"])
        context.store.api_keys.record_use(event["id"], dict(event["data"]), at)
