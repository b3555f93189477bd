"""The check that the security baseline's request logs can be written."""

import tempfile
from pathlib import Path

from shared.baseline import read_baseline
from shared.contracts.catalogue import SERVICES
from shared.health.checks import Status
from shared.observability.daily_log import require_space
from shared.pages import Bilingual
from shared.settings import environment

TITLE = Bilingual("访问日志", "Request logs")


def examine(data_folder: Path) -> tuple[Status, Bilingual] | None:
    """Try to write beside each service's log. Return None without the baseline."""
    if not (baseline := read_baseline(environment())):
        return None
    if not (baseline.log_folder or (data_folder / "logs").exists()):
        return "warning", Bilingual(
            "此处未设置 REQUEST_LOG_FOLDER，无法检查。请自行确认各服务的访问日志已留存。",
            "They cannot be checked, as REQUEST_LOG_FOLDER is not set here. "
            "Make sure that each service's request log is kept.",
        )
    folder = baseline.log_folder or data_folder / "logs" / "requests"
    try:
        existing = next(path for path in (folder, *folder.parents) if path.exists())
        require_space(existing)
        for log_folder in (existing, *(folder / name for name in SERVICES)):
            if log_folder.exists():
                tempfile.TemporaryFile(dir=log_folder).close()
    except OSError as error:
        return "failing", Bilingual(
            f"无法写入 {folder}（{error.strerror}）。请清理磁盘或检查目录权限。",
            f"Cannot write to {folder}: {error.strerror}. Free space or correct its permissions.",
        )
    days = baseline.log_days
    return "ok", Bilingual(
        f"保存在 {folder}，留存 {days} 天。", f"Kept in {folder} for {days} days."
    )
