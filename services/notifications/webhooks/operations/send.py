"""Send due deliveries. Each endpoint has its own thread, so a slow one delays nothing else."""

import threading
from datetime import timedelta

from services.notifications.context import Context
from services.notifications.webhooks.domain import retries
from services.notifications.webhooks.domain.destinations import (
    Resolver,
    WebhookHostUnknown,
)
from services.notifications.webhooks.domain.payloads import encode
from services.notifications.webhooks.domain.records import (
    ROTATION_OVERLAP,
    Attempt,
    Delivery,
    Endpoint,
)
from services.notifications.webhooks.domain.retries import Reply
from services.notifications.webhooks.senders import find_destination, post, resolve_host
from shared.observability.logs import logger
from shared.refusal import Invalid
from shared.security.keyring import KeyMissing
from shared.storage import restore_hold

LEASE = timedelta(minutes=1)
"""Longer than an attempt. A crash delays the one delivery in flight by this much."""


class WebhookSender:
    """The worker's sender. ``threads`` holds the running thread of each endpoint, by its id."""

    def __init__(self, context: Context, resolve: Resolver = resolve_host) -> None:
        self._context = context
        self._resolve = resolve
        self.threads: dict[str, threading.Thread] = {}

    def start_due(self) -> None:
        """Start sending to each endpoint that is not busy, and return without waiting."""
        self.threads = {key: thread for key, thread in self.threads.items() if thread.is_alive()}
        for endpoint in self._context.store.webhook_endpoints.list_all():
            if (key := endpoint["_id"]) not in self.threads and self._is_ready(endpoint):
                self.threads[key] = threading.Thread(target=self._run, args=[key], daemon=True)
                self.threads[key].start()

    def _is_ready(self, endpoint: Endpoint) -> bool:
        is_waiting = retries.is_waiting(endpoint, self._context.clock())
        return endpoint["state"] == "active" and not is_waiting

    def _run(self, endpoint_id: str) -> None:
        try:
            if restore_hold.is_held(self._context.store.database):
                return
            while self._send_next(endpoint_id):
                pass
        except Exception as error:
            logger().warning("webhook sender failed", endpoint=endpoint_id, reason=error)

    def _send_next(self, endpoint_id: str) -> bool:
        """Send one delivery, and return whether to go on. A pause takes effect in between."""
        store = self._context.store
        now = self._context.clock()
        endpoint = store.webhook_endpoints.get(endpoint_id)
        if not (endpoint and self._is_ready(endpoint)):
            return False
        if not (delivery := store.webhook_deliveries.lease(endpoint_id, now, now + LEASE)):
            return False
        reply = attempt_delivery(endpoint, delivery, self._context, self._resolve)
        now = self._context.clock()
        attempt = Attempt(at=now, status=reply.status, failure=reply.failure)
        if reply.is_success:
            store.webhook_deliveries.record_attempt(delivery, attempt, "delivered", None)
            if endpoint["failures"]:
                store.webhook_endpoints.record_success(endpoint_id)
            return True
        wait_until = retries.backoff_until(endpoint, reply, now)
        pause = retries.pause_reason(endpoint, reply, now)
        store.webhook_endpoints.record_failure(endpoint, now, wait_until, pause)
        due_at = retries.next_attempt_at(delivery["tries"], reply, now)
        store.webhook_deliveries.record_attempt(
            delivery, attempt, "pending" if due_at else "failed", due_at
        )
        logger().warning(
            "webhook_not_delivered", endpoint=endpoint_id, result=reply.status or reply.failure
        )
        return False


def attempt_delivery(
    endpoint: Endpoint, delivery: Delivery, context: Context, resolve: Resolver = resolve_host
) -> Reply:
    """Check the URL's current addresses, and post to one of those."""
    try:
        secrets = context.store.webhook_endpoints.vault.decrypt(endpoint, endpoint["_id"])
        destination = find_destination(endpoint["url"], context.settings, resolve)
    except KeyMissing:
        return Reply(failure="secret_lost")
    except WebhookHostUnknown:
        return Reply(failure="host_unknown")
    except Invalid:
        return Reply(failure="not_allowed")
    keys = [secrets["current"]]
    if "previous" in secrets and context.clock() < endpoint["secret_at"] + ROTATION_OVERLAP:
        keys.append(secrets["previous"])
    return post(destination, delivery["_id"], encode(delivery["payload"]), keys)
