"""Derive a service's health status and its explanation from heartbeats and queue snapshots."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from shared.pages import Bilingual
from shared.storage.kernel import is_publishing_stalled
from shared.storage.mongo import Document

UNRESPONSIVE_AFTER = timedelta(seconds=150)
BACKLOG_THRESHOLD = 1_000
_BACKLOG_DELAY_SECONDS = 60


@dataclass(frozen=True, slots=True)
class State:
    """A health status: badge style (a Bootstrap colour), badge label and explanation."""

    style: str
    label: Bilingual
    text: Bilingual


_GREEN = Bilingual("正常", "Healthy")
_YELLOW = Bilingual("注意", "Warning")
_RED = Bilingual("故障", "Error")
HEALTHY = State(
    "success", _GREEN, Bilingual("运行正常，无需处理。", "Working normally, with nothing to do.")
)
WORKING = State(
    "secondary",
    Bilingual("处理中", "In progress"),
    Bilingual(
        "正在处理刚才的改动，无需操作。",
        "Recent changes are being processed. There is nothing to do.",
    ),
)
UNRESPONSIVE = State(
    "danger",
    _RED,
    Bilingual(
        "后台程序无响应，通知和时长会延误，但不会丢失，网页可照常使用。"
        "如几分钟后仍未恢复，请重启爱心计时。",
        "The background worker is not responding. Pages still work. Notifications and hours "
        "are delayed, but not lost. If this lasts more than a few minutes, restart Kindhours.",
    ),
)
BROKER_UNREACHABLE = State(
    "danger",
    _RED,
    Bilingual(
        "消息队列暂时无法连接，通知和时长会延误，恢复后将自动补上。如持续出现，请重启爱心计时。",
        "The message broker cannot be reached. Messages are kept and will be sent "
        "automatically when it is back. If this continues, restart Kindhours.",
    ),
)
STALLED = State(
    "danger",
    _RED,
    Bilingual(
        "消息已超过一分钟未能发出，紧急提醒也会延误。通常是服务器磁盘或内存不足。"
        "请运维人员清理磁盘或释放内存，之后消息将自动补发。",
        "Messages have not been sent for over a minute, which also delays danger alerts. Usually "
        "the broker is blocked because the server is short of disk space or memory. Free some, "
        "and they will be sent automatically.",
    ),
)
UNDELIVERED = State(
    "danger",
    _RED,
    Bilingual(
        "有短信、邮件或群消息未能发出或未确认送达，可能包括紧急提醒。"
        "请检查短信余额和发送设置，并电话通知值班人员。",
        "Some SMS, email or group messages could not be sent or are not confirmed as delivered, "
        "possibly including danger alerts. "
        "Check the SMS balance and the sending settings, and phone the staff on duty.",
    ),
)
STOPPED = State(
    "danger",
    _RED,
    Bilingual(
        "一项后台任务因连续出错已停止。请在“系统状态”中查看失败原因，排除后重启爱心计时。",
        "A task stopped after too many failures in one minute. Find the cause under System "
        "status, fix it and restart Kindhours.",
    ),
)
STUCK = State(
    "danger",
    _RED,
    Bilingual(
        "一项后台任务没有进展，相关的通知或时长会延误。如几分钟后仍未恢复，请重启爱心计时。",
        "The background worker is running, but a task is making no progress and its messages are "
        "queued. If this lasts more than a few minutes, restart Kindhours.",
    ),
)
RETRYING = State(
    "danger",
    _RED,
    Bilingual(
        "一项后台任务正在重试，可能是数据库暂时无法写入。恢复后将自动继续，数据不会丢失。"
        "如持续出现，请检查磁盘空间并查看日志。",
        "A task is retrying, possibly because the database is unavailable. It will "
        "resume automatically and no messages are lost. If this continues, check the disk "
        "space and the log.",
    ),
)
LATE = State(
    "danger",
    _RED,
    Bilingual(
        "消息处理出现延误，可能包括紧急提醒，请电话通知值班人员。消息不会丢失。"
        "如几分钟后仍未恢复，请运维人员检查服务器负载和消息队列。",
        "Messages are arriving late, possibly including danger alerts: phone the staff on duty. "
        "Nothing is lost. If this lasts more than a few minutes, check the server's load and the "
        "message broker.",
    ),
)
HAS_DEAD_LETTERS = State(
    "danger",
    _RED,
    Bilingual(
        "部分消息处理失败，需人工处理：请系统管理员在“系统状态”中重试或搁置。其他消息不受影响。",
        "Some messages failed. An administrator needs to retry them or set them aside under "
        "System status. Other messages are not affected.",
    ),
)
BACKLOGGED = State(
    "warning",
    _YELLOW,
    Bilingual(
        "待处理的数据较多，通知和时长可能稍有延迟，无需操作。",
        "A backlog is being processed, so notifications and hours may be a little late.",
    ),
)
_REASONS: Sequence[tuple[str, Bilingual]] = (
    ("not JSON", Bilingual("无法解析", "cannot be read")),
    ("version", Bilingual("来自更新的版本，请先更新本服务", "from a newer release; upgrade first")),
    ("rejected by", Bilingual("多次投递均未处理成功", "failed after repeated deliveries")),
    ("breaks its contract", Bilingual("消息格式不符", "invalid message format")),
    ("not an event", Bilingual("消息格式不符", "invalid message format")),
)
_FAILED = Bilingual("处理时出错", "processing failed")


def state_of(
    snapshot: Mapping[str, Any] | None,
    heartbeats: Sequence[Document],
    now: datetime,
    *,
    undelivered: bool = False,
) -> State:
    """Return the most severe status that applies.

    ``snapshot`` describes the queues (bus_store.py); its ``trouble`` is a broker error. Each
    heartbeat lists a worker's handlers that are ``stopped`` after too many failures, ``stuck``
    without progress, ``held`` to retry, or ``late``. ``undelivered`` says that mail or SMS is
    failing.
    """
    if not heartbeats or snapshot is None or now - snapshot["at"] > UNRESPONSIVE_AFTER:
        return UNRESPONSIVE
    if snapshot["trouble"] or not any(worker.get("broker") for worker in heartbeats):
        return BROKER_UNREACHABLE
    waiting = sum(queue["waiting"] for queue in snapshot["queues"])
    conditions = (
        (STALLED, is_publishing_stalled(snapshot, now)),
        (STOPPED, any(worker.get("stopped") for worker in heartbeats)),
        (STUCK, any(worker.get("stuck") for worker in heartbeats)),
        (UNDELIVERED, undelivered),
        (RETRYING, any(worker.get("held") for worker in heartbeats)),
        (LATE, any(worker.get("late") for worker in heartbeats)),
        (HAS_DEAD_LETTERS, any(queue["dead"] for queue in snapshot["queues"])),
        (BACKLOGGED, max(waiting, snapshot["unsent"]) >= BACKLOG_THRESHOLD),
        (BACKLOGGED, longest_delay(heartbeats) >= _BACKLOG_DELAY_SECONDS),
        (WORKING, waiting or snapshot["unsent"]),
    )
    return next((state for state, applies in conditions if applies), HEALTHY)


def longest_delay(heartbeats: Sequence[Document]) -> int:
    """Return the longest delay of an event that any worker reports, in seconds."""
    return max((worker.get("delay_seconds", 0) for worker in heartbeats), default=0)


def explain_reason(reason: str) -> Bilingual:
    """Return a non-technical explanation of a dead letter's reason."""
    return next((text for prefix, text in _REASONS if reason.startswith(prefix)), _FAILED)
