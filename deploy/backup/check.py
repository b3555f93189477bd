"""The "last backup" health check, which reads the document described in ``status.py``.

There, ``failure`` means that writing the backup failed, and ``later_failures`` that it was written
but copying or pruning failed. ``attempts`` rises when a run starts and returns to 0 after a
flawless one. A recent first or second attempt without a failure is taken to be still running.
"""

import os
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from rich.filesize import decimal

from deploy.backup import status
from deploy.backup.failures import INTERRUPTED
from deploy.backup.status import BackupStatus
from shared.health.checks import Status
from shared.pages import Bilingual
from shared.settings import DEFAULT_TIMEZONE
from shared.storage.mongo import Db

TITLE = Bilingual("最近一次备份", "Last backup")
_MAX_AGE = timedelta(hours=36)
_USUAL_DURATION = timedelta(hours=1)
_CLOCK_SKEW = timedelta(minutes=5)
_RETRY = Bilingual(
    "系统会自动重试；也可在服务器上运行 kindhours backup --nightly 立即重试。",
    "Kindhours will try again; to try now, run kindhours backup --nightly on the server.",
)
_OVERDUE = Bilingual(
    "已超过 36 小时没有成功备份。请在服务器上运行 kindhours backup --nightly，并重启系统。",
    "No backup has succeeded for over 36 hours. Run kindhours backup --nightly on the server, and "
    "restart Kindhours.",
)
_SWITCHED_OFF = Bilingual(
    "每晚自动备份已关闭（BACKUP_NIGHTLY=no），请确保另有备份。",
    "Nightly backups are switched off (BACKUP_NIGHTLY=no). Make sure that you have others.",
)
_RUNNING = Bilingual("正在备份。", "A backup is being made.")
_FUTURE = Bilingual(
    "备份时间晚于现在，请检查服务器时间。",
    "This backup is dated in the future: check the server's clock.",
)
_SAME_DISK = Bilingual(
    "存放备份副本的文件夹在服务器自身的磁盘上，请确认外接磁盘或网络存储已挂载。",
    "The copy folder is on the server's own disk: check that its disk is mounted.",
)
_NO_COPY = Bilingual(
    "备份仅存于本服务器，服务器损坏时会一同丢失。"
    "请设置异地副本（BACKUP_COPY_FOLDER 或 BACKUP_S3_ENDPOINT）。",
    "It is only on this server, and would be lost with it. Set up a copy elsewhere "
    "(BACKUP_COPY_FOLDER or BACKUP_S3_ENDPOINT).",
)


def examine(database: Db, now: datetime) -> tuple[Status, Bilingual] | None:
    """Judge the recorded status by its age. Returns None before set-up, or without ``watch``."""
    state = status.load(database)
    if state is None:
        return None
    if not state["is_enabled"]:
        return "warning", _SWITCHED_OFF
    result, advice = _judge(state, now)
    last = _describe_last(state, now)
    texts = [*advice, last] if result == "failing" else [last, *advice]
    return result, Bilingual(
        "".join(text.zh for text in texts), " ".join(text.en for text in texts)
    )


def _judge(state: BackupStatus, now: datetime) -> tuple[Status, list[Bilingual]]:
    last = state.get("last")
    attempts = state.get("attempts", 0)
    age = now - (last["at"] if last else state["since"])
    if failure := state.get("failure"):
        cause = Bilingual(*failure)
        is_minor = cause == INTERRUPTED and attempts <= 2 and age <= _MAX_AGE
        failed = Bilingual("最近一次尝试失败：", "The latest attempt failed.")
        return "warning" if is_minor else "failing", [failed, cause, _RETRY]
    # A restored status includes the attempt that wrote the backup.
    is_starting = attempts in (1, 2) and abs(now - state["attempted_at"]) < _USUAL_DURATION
    if age > _MAX_AGE and not is_starting:
        return "failing", [_OVERDUE]
    if failures := state.get("later_failures"):
        return "failing", [*(Bilingual(*cause) for cause in failures), _RETRY]
    if not last or age > _MAX_AGE:
        return "warning", [_RUNNING]
    if age < -_CLOCK_SKEW:
        return "warning" if is_starting else "failing", [_FUTURE]
    return _judge_copies(state, is_running=is_starting)


def _judge_copies(state: BackupStatus, *, is_running: bool) -> tuple[Status, list[Bilingual]]:
    if state.get("is_copy_on_same_disk"):
        return "warning", [_SAME_DISK]
    if addresses := state.get("copied_to"):
        return "ok", [
            Bilingual(f"已复制到 {'、'.join(addresses)}。", f"Copied to {' and '.join(addresses)}.")
        ]
    return ("ok", [_RUNNING]) if is_running else ("warning", [_NO_COPY])


def _describe_last(state: BackupStatus, now: datetime) -> Bilingual:
    if not (last := state.get("last")):
        return Bilingual("尚无备份。", "There is no backup yet.")
    zone = ZoneInfo(os.environ.get("TIMEZONE") or DEFAULT_TIMEZONE)
    at = f"{last['at'].astimezone(zone):%Y-%m-%d %H:%M}"
    size = decimal(last["size"])
    hours = max(0, (now - last["at"]) // timedelta(hours=1))
    if hours >= 48:
        age = Bilingual(f"{hours // 24} 天前", f"{hours // 24} days ago")
    elif hours:
        age = Bilingual(f"{hours} 小时前", f"{hours} h ago")
    else:
        age = Bilingual("1 小时内", "within the last hour")
    return Bilingual(
        f"{at}（{age.zh}）备份并通过校验，{size}。",
        f"Written and checked at {at} ({age.en}), {size}.",
    )
