"""Ask about records that were set aside for longer than a backup may be kept.

They may be somebody's only copy, so nothing deletes them unasked.
"""

from datetime import datetime
from pathlib import Path

from deploy.backup.catalogue import RETENTION
from deploy.data_folder import removal
from shared.health.checks import SET_ASIDE, Check, Status
from shared.pages import Bilingual

TITLE = Bilingual("移存的旧数据", "Data set aside")
_OVERDUE = Bilingual(
    f"数据文件夹的 {removal.SET_ASIDE} 中有存放超过 {RETENTION.days} 天的旧数据，"
    "其中可能还有此后已销毁或删除的记录。"
    "请取出仍需要的内容，再运行 kindhours delete-data --set-aside。",
    f"Earlier data has been in the data folder's {removal.SET_ASIDE} for over {RETENTION.days} "
    "days, and may hold records that were destroyed or erased since. Take out what you still "
    "need, then run kindhours delete-data --set-aside.",
)


def examine(folder: Path, now: datetime) -> tuple[Status, Bilingual] | None:
    if removal.has_records_set_aside(folder, before=(now - RETENTION).date()):
        return "failing", _OVERDUE
    return None


def check(folder: Path, now: datetime) -> Check | None:
    finding = examine(folder, now)
    return Check(SET_ASIDE, TITLE, *finding) if finding else None
