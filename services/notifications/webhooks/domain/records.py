"""Endpoints, deliveries and audit entries, and the errors of managing them."""

from datetime import datetime, timedelta
from typing import Literal, NotRequired, TypedDict

from services.notifications.webhooks.domain.payloads import Payload, Topic
from shared.refusal import Conflict, NotFound

MAX_ENDPOINTS = 20
MAX_PENDING = 50_000
"""The deliveries that may wait for one endpoint. Further events are dropped."""
RETENTION = timedelta(days=30)
ROTATION_OVERLAP = timedelta(days=1)
_DROP_REPORTED_FOR = timedelta(days=7)

EndpointState = Literal["active", "paused", "deleted"]
PauseReason = Literal["administrator", "gone", "failing", "restore"]
DeliveryState = Literal["pending", "delivered", "failed"]
Action = Literal["create", "pause", "resume", "rotate", "test", "resend", "resend_failed", "delete"]
Failure = Literal[
    "timeout",
    "connection",
    "tls",
    "response",
    "host_unknown",
    "not_allowed",
    "secret_lost",
    "proxy",
]


class Endpoint(TypedDict):
    """An endpoint. A deleted one stays, without its secrets and URL, to scope its audit entries."""

    _id: str
    name: str
    url: str
    organisation_id: str
    organisation_path: str
    """The path when it was added. Access and routing use the current tree."""
    topics: list[Topic]
    created_at: datetime
    state: EndpointState
    pause_reason: PauseReason | None
    cipher: NotRequired[bytes]
    """The encrypted ``current`` secret and, after a rotation, the ``previous`` one."""
    version: NotRequired[int]
    secret_at: datetime
    secret_command: str
    """The command that made the current secret. Only its retry shows the secret again."""
    failures: int
    """The attempts that have failed since the last success."""
    failing_since: datetime | None
    wait_until: datetime | None
    dropped_at: datetime | None
    """When an event was last dropped because of ``MAX_PENDING``."""


class Attempt(TypedDict):
    """A request's result: the HTTP ``status``, or else the ``failure``."""

    at: datetime
    status: int | None
    failure: Failure | None


class Delivery(TypedDict):
    _id: str
    """The ``webhook-id``. It sorts by the time of the event."""
    endpoint_id: str
    payload: Payload
    state: DeliveryState
    due_at: datetime | None
    """The next attempt. A lease moves it to the lease's end, so that a crash releases it."""
    claim: str | None
    """The id of the current lease."""
    tries: int
    """The position in the retry schedule, which resending resets."""
    attempts: list[Attempt]


def has_dropped_events(endpoint: Endpoint, now: datetime) -> bool:
    dropped_at = endpoint["dropped_at"]
    return dropped_at is not None and now - dropped_at < _DROP_REPORTED_FOR


class WebhookNotFound(NotFound):
    zh = "没有找到该接收地址。"
    en = "This endpoint could not be found."


class WebhookDeliveryNotFound(NotFound):
    zh = "没有找到这条推送记录。"
    en = "This delivery could not be found."


class WebhookUrlInUse(Conflict):
    zh = "该组织已添加过这个网址（“{name}”）。请使用原有的接收地址，或先将其删除。"
    en = (
        "This organisation already has an endpoint with this URL, “{name}”. Use or delete that one."
    )


class PreviousSecretInUse(Conflict):
    zh = "上一个密钥仍然有效，再次更换会使其立即失效。如确需更换，请在 If-Match 中提交 ETag。"
    en = (
        "The previous secret still works, and another replacement ends it at once. To confirm, "
        "send the endpoint's ETag as If-Match."
    )


class TooManyWebhooks(Conflict):
    zh = f"本系统最多可有 {MAX_ENDPOINTS} 个接收地址，请先删除不再使用的。"
    en = f"This site can have at most {MAX_ENDPOINTS} endpoints. Delete one that is not in use."
