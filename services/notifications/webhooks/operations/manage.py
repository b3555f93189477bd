"""Commands on endpoints. Each needs an administrator of the organisation, and is logged.

A retried command changes nothing. A new secret is shown only to the command that made it, and to
that command's retries for ten minutes.

After a failed delivery, an endpoint is not tried again before ``wait_until``. Clearing that field
lets the worker send at once, and ``HEALTHY`` also resets the count of failures. ``cipher`` holds
the encrypted secrets, and ``version`` names their key. ``dropped_at`` is when an event was last
dropped because too many were pending.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import NamedTuple
from urllib.parse import urlsplit

from pymongo.client_session import ClientSession

from services.notifications.channels.operations.confirm_live import require_live
from services.notifications.context import Context
from services.notifications.webhooks.domain.destinations import is_same_url
from services.notifications.webhooks.domain.payloads import TEST_TYPE, TOPICS, Payload
from services.notifications.webhooks.domain.records import (
    MAX_ENDPOINTS,
    Action,
    Attempt,
    Delivery,
    Endpoint,
    PreviousSecretInUse,
    TooManyWebhooks,
    WebhookDeliveryNotFound,
    WebhookNotFound,
    WebhookUrlInUse,
)
from services.notifications.webhooks.operations.send import attempt_delivery
from services.notifications.webhooks.senders import find_destination, new_secret, resolve_host
from services.notifications.webhooks.store import HEALTHY, new_delivery, secret_revision
from shared.contracts.envelope import format_instant
from shared.ids import command_id
from shared.json_types import JsonDict
from shared.refusal import Changed
from shared.security.auth import Identity
from shared.security.keyring import KeyMissing
from shared.storage.mongo import transaction
from shared.storage.repeats import is_retry

_SECRET_REPEATED_FOR = timedelta(minutes=10)


@dataclass(frozen=True, slots=True)
class NewEndpoint:
    name: str
    url: str
    organisation_id: str
    topics: Sequence[str]


class IssuedSecret(NamedTuple):
    """An endpoint with its new secret, which a late retry no longer gets."""

    endpoint: Endpoint
    secret: str | None


class Pause(NamedTuple):
    endpoint: Endpoint
    was_paused: bool


def add_endpoint(new: NewEndpoint, *, by: Identity, context: Context) -> IssuedSecret:
    """Add an endpoint. The caller holds the edit lock of ``ENDPOINTS``.

    Raises NotFound, OutOfScope, TooManyWebhooks, WebhookUrlInUse and the errors of the URL.
    """
    endpoints = context.store.webhook_endpoints
    key = command_id()
    now = context.clock()
    organisation = context.store.replicas.known_organisation(new.organisation_id)
    by.must_reach("administrator", organisation["path"])
    # The endpoint's id is the command id, so an existing one means that this is a retry.
    if endpoints.get(key):
        return _issued(get_endpoint(key, by, context), key, context)
    if len(existing := endpoints.list_all()) >= MAX_ENDPOINTS:
        raise TooManyWebhooks
    find_destination(new.url, context.settings, resolve_host)
    for other in existing:
        if other["organisation_id"] == new.organisation_id and is_same_url(other["url"], new.url):
            raise WebhookUrlInUse(field="url", name=other["name"])
    encrypted = endpoints.vault.encrypt({"current": new_secret()}, key)
    endpoint = Endpoint(
        _id=key,
        name=new.name,
        url=new.url,
        organisation_id=new.organisation_id,
        organisation_path=organisation["path"],
        topics=[topic for topic in TOPICS if topic in new.topics],
        created_at=now,
        state="active",
        pause_reason=None,
        cipher=encrypted["cipher"],
        version=encrypted["version"],
        secret_at=now,
        secret_command=key,
        failures=0,
        failing_since=None,
        wait_until=None,
        dropped_at=None,
    )

    def work(session: ClientSession) -> None:
        if not endpoints.get(key, session):
            endpoints.insert(endpoint, session)
            _log("create", endpoint, by, context, session)

    transaction(context.store.database, work)
    return _issued(get_endpoint(key, by, context), key, context)


def rotate_secret(
    endpoint_id: str, revision: str | None, *, by: Identity, context: Context
) -> IssuedSecret:
    """Replace the secret. The one before it also signs for a day, and any earlier one ends.

    ``revision`` is the ``secret_revision`` that the caller saw. Raises Changed if it is stale, and
    PreviousSecretInUse if it is missing although a secret would end.
    """
    endpoints = context.store.webhook_endpoints
    key = command_id()
    vault = endpoints.vault

    def change(endpoint: Endpoint, _: ClientSession) -> JsonDict:
        if revision not in (None, secret_revision(endpoint)):
            raise Changed
        if revision is None and endpoints.previous_secret_until(endpoint, context.clock()):
            raise PreviousSecretInUse
        secrets = {"current": new_secret()}
        # If the encryption key is lost, rotation still works, but the old secret ends at once.
        with suppress(KeyMissing):
            secrets["previous"] = vault.decrypt(endpoint, endpoint_id)["current"]
        encrypted = vault.encrypt(secrets, endpoint_id)
        return {**encrypted, "secret_at": context.clock(), "secret_command": key}

    return _issued(_apply("rotate", endpoint_id, change, by, context), key, context)


def pause_endpoint(endpoint_id: str, *, by: Identity, context: Context) -> Pause:
    """Stop sending. Events are still queued. A paused endpoint keeps its reason."""
    was_paused = False

    def change(endpoint: Endpoint, _: ClientSession) -> JsonDict | None:
        nonlocal was_paused
        was_paused = endpoint["state"] == "paused"
        return None if was_paused else {"state": "paused", "pause_reason": "administrator"}

    endpoint = _apply("pause", endpoint_id, change, by, context)
    return Pause(endpoint, was_paused)


def resume_endpoint(endpoint_id: str, *, by: Identity, context: Context) -> Endpoint:
    """Send all pending deliveries now, also those that wait for a retry."""
    if is_retry(endpoint := get_endpoint(endpoint_id, by, context)):
        return endpoint
    requeued = context.store.webhook_deliveries.requeue_postponed(endpoint_id, context.clock())

    def change(current: Endpoint, _: ClientSession) -> JsonDict | None:
        has_effect = current["state"] == "paused" or current["failures"] or requeued
        return {"state": "active", "pause_reason": None, **HEALTHY} if has_effect else None

    return _apply("resume", endpoint_id, change, by, context)


def resend_failed(endpoint_id: str, *, by: Identity, context: Context) -> Endpoint:
    if not is_retry(get_endpoint(endpoint_id, by, context)):
        context.store.webhook_deliveries.requeue_failed(endpoint_id, context.clock())
    return _apply("resend_failed", endpoint_id, lambda *_: {"wait_until": None}, by, context)


def resend(endpoint_id: str, delivery_id: str, *, by: Identity, context: Context) -> Delivery:
    """Queue a delivery again, with the same id. Raises WebhookDeliveryNotFound."""

    def change(_: Endpoint, session: ClientSession) -> JsonDict:
        _get_delivery(endpoint_id, delivery_id, context)
        context.store.webhook_deliveries.requeue(delivery_id, context.clock(), session)
        return {"wait_until": None}

    _apply("resend", endpoint_id, change, by, context)
    return _get_delivery(endpoint_id, delivery_id, context)


def send_test(endpoint_id: str, *, by: Identity, context: Context) -> Delivery:
    """Send a test now, even to a paused endpoint, and return the result. It is not retried."""
    deliveries = context.store.webhook_deliveries
    test_id = command_id()
    now = context.clock()
    endpoint = get_endpoint(endpoint_id, by, context)
    if not is_retry(endpoint):
        # A restored backup may send nothing until it is confirmed as the live installation.
        require_live(context.store)
        data = {"endpoint_id": endpoint_id, "test_id": test_id}
        payload = Payload(type=TEST_TYPE, timestamp=format_instant(now), data=data)
        delivery = new_delivery(endpoint_id, test_id, payload, now)
        reply = attempt_delivery(endpoint, delivery, context)
        delivery["state"] = "delivered" if reply.is_success else "failed"
        delivery["due_at"] = None
        delivery["attempts"] = [Attempt(at=now, status=reply.status, failure=reply.failure)]

        def change(current: Endpoint, session: ClientSession) -> JsonDict:
            deliveries.insert(delivery, session)
            return {"wait_until": None if reply.is_success else current["wait_until"]}

        _apply("test", endpoint_id, change, by, context)
    if stored := deliveries.find_test(endpoint_id, test_id):
        return stored
    raise WebhookDeliveryNotFound


def delete_endpoint(endpoint_id: str, *, by: Identity, context: Context) -> None:
    """Delete an endpoint with its secrets and deliveries."""
    _apply("delete", endpoint_id, lambda *_: {"state": "deleted", "url": ""}, by, context)
    context.store.webhook_deliveries.delete_of(endpoint_id)


def get_endpoint(
    endpoint_id: str, by: Identity, context: Context, session: ClientSession | None = None
) -> Endpoint:
    """Return an endpoint that the caller manages. Raises WebhookNotFound or OutOfScope."""
    endpoint = context.store.webhook_endpoints.get(endpoint_id, session)
    if endpoint is None:
        raise WebhookNotFound
    by.must_reach("administrator", context.store.replicas.path_of(endpoint))
    # A deleted endpoint's record remains, so that a retry of the deletion still succeeds.
    if endpoint["state"] == "deleted" and not is_retry(endpoint):
        raise WebhookNotFound
    return endpoint


def _get_delivery(endpoint_id: str, delivery_id: str, context: Context) -> Delivery:
    if delivery := context.store.webhook_deliveries.get(endpoint_id, delivery_id):
        return delivery
    raise WebhookDeliveryNotFound


def _apply(
    action: Action,
    endpoint_id: str,
    change: Callable[[Endpoint, ClientSession], JsonDict | None],
    by: Identity,
    context: Context,
) -> Endpoint:
    """Save the fields that ``change`` returns, if any, with an audit entry. A retry saves none."""
    endpoints = context.store.webhook_endpoints

    def work(session: ClientSession) -> Endpoint:
        endpoint = get_endpoint(endpoint_id, by, context, session)
        if not is_retry(endpoint) and (changes := change(endpoint, session)):
            endpoints.update(endpoint_id, changes, session)
            _log(action, endpoint, by, context, session)
        return endpoints.get(endpoint_id, session) or endpoint

    return transaction(context.store.database, work)


def _log(
    action: Action, endpoint: Endpoint, by: Identity, context: Context, session: ClientSession
) -> None:
    details = {
        "action": action,
        "by_name": by.name,
        "endpoint_id": endpoint["_id"],
        "endpoint_name": endpoint["name"],
        "host": urlsplit(endpoint["url"]).hostname,  # the path or query may hold a token
    }
    context.store.webhook_endpoints.log.append(by.volunteer_id, context.clock(), details, session)


def _issued(endpoint: Endpoint, command: str, context: Context) -> IssuedSecret:
    is_fresh = context.clock() - endpoint["secret_at"] < _SECRET_REPEATED_FOR
    if not (is_fresh and endpoint["secret_command"] == command and "cipher" in endpoint):
        return IssuedSecret(endpoint, None)
    secrets = context.store.webhook_endpoints.vault.decrypt(endpoint, endpoint["_id"])
    return IssuedSecret(endpoint, secrets["current"])
