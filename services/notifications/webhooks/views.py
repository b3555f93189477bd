"""Endpoints and their audit log as an administrator sees them, and the tasks for Today."""

from datetime import datetime
from typing import NamedTuple

from services.notifications.context import Context
from services.notifications.webhooks.domain.records import Endpoint, has_dropped_events
from shared.office.tasks import Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.paging import CursorPage

PAGE = "/office/settings/webhooks"
_TASK = TaskKind("webhook_stopped", Bilingual("事件推送", "Webhooks"), PAGE, "broadcast")
_PAUSE_REASONS = {
    "gone": Bilingual(
        "对方系统回复不再接收，推送已自动暂停。请向对方的技术人员核实。",
        "Paused because the receiver asked us to stop.",
    ),
    "failing": Bilingual(
        "连续三天推送失败，已自动暂停。", "Paused after three days of failed deliveries."
    ),
    "restore": Bilingual(
        "系统已从备份恢复，推送已自动暂停。备份之后删除的地址和换掉的密钥也会还原，"
        "请核实后再恢复推送，不再使用的请删除。",
        "Paused because the system was restored from a backup, which also brings back deleted "
        "endpoints and replaced secrets. Check this one, then resume or delete it.",
    ),
}
_DROPPED = Bilingual(
    "待发送的推送太多，有一部分已被丢弃。请通知对方系统的技术人员核对数据。",
    "The backlog was full and some events were dropped. Ask the receiver to check its data.",
)


class EndpointView(NamedTuple):
    endpoint: Endpoint
    organisation: str
    is_merged: bool
    pending: int
    failed: int
    problems: list[str]
    previous_secret_until: datetime | None


def describe_endpoint(endpoint: Endpoint, context: Context) -> EndpointView:
    organisation = context.store.replicas.organisation(endpoint["organisation_id"]) or {}
    return EndpointView(
        endpoint,
        organisation=organisation.get("name", ""),
        is_merged=bool(organisation.get("successor_id")),
        pending=context.store.webhook_deliveries.count(endpoint["_id"], "pending"),
        failed=context.store.webhook_deliveries.count(endpoint["_id"], "failed"),
        problems=_list_problems(endpoint, context),
        previous_secret_until=context.store.webhook_endpoints.previous_secret_until(
            endpoint, context.clock()
        ),
    )


def list_endpoints(user: Identity, context: Context) -> list[EndpointView]:
    return [describe_endpoint(endpoint, context) for endpoint in _managed_by(user, context)]


def list_log(
    user: Identity, cursor: str | None, limit: int, context: Context
) -> CursorPage[Document]:
    """Return a page of the audit log, which includes deleted endpoints. Raises CursorInvalid."""
    ids = [endpoint["_id"] for endpoint in _managed_by(user, context, with_deleted=True)]
    return context.store.webhook_endpoints.list_log(ids, cursor, limit)


def list_tasks(user: Identity, *, context: Context) -> list[Task]:
    """List the endpoints that were paused automatically or have lost events."""
    return _TASK.shorten(
        _TASK.task(
            endpoint["_id"],
            t(f"事件推送异常：{endpoint['name']}", f"Check the webhook “{endpoint['name']}”"),
            *problems,
            href=f"{PAGE}/{endpoint['_id']}",
            urgency="soon",
        )
        for endpoint in _managed_by(user, context)
        if (problems := _list_problems(endpoint, context))
    )


def _managed_by(user: Identity, context: Context, *, with_deleted: bool = False) -> list[Endpoint]:
    endpoints = context.store.webhook_endpoints.list_all(with_deleted=with_deleted)
    path_of = context.store.replicas.path_of
    return [row for row in endpoints if user.reaches("administrator", path_of(row))]


def _list_problems(endpoint: Endpoint, context: Context) -> list[str]:
    paused = _PAUSE_REASONS.get(endpoint["pause_reason"] or "")
    dropped = _DROPPED if has_dropped_events(endpoint, context.clock()) else None
    return [str(problem) for problem in (paused, dropped) if problem]
