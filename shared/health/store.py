"""Check results that operator-side code records in the database of the status page's service.

bus_seen   _id "check:<name>", name, title [zh, en], status, text [zh, en], at,
           until: when the result stops counting, or None
"""

from dataclasses import astuple, dataclass, replace
from datetime import datetime, timedelta

from shared.health.checks import WATCH, Check, worst_first
from shared.pages import Bilingual
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db, Document

SERVICE = "hours"
VALID_FOR = timedelta(minutes=5)
"""How long a result of ``kindhours watch`` counts."""
_OUT_OF_DATE = Bilingual(
    "这项检查没有按时运行，结果已过期。"
    "请在服务器上运行 kindhours doctor，并确认 kindhours watch 正在运行。",
    "This result is out of date. Run kindhours doctor on the server, and make sure that "
    "kindhours watch is running.",
)
WATCH_TITLE = Bilingual("自动检查", "Automatic checks")
_NOT_COVERED = Bilingual(
    "系统不会检查磁盘和网站证书，出现故障也不会通知系统管理员；除录入了真实人员的试用外，也不会自动备份。"
    "正式使用时请在服务器上启动 kindhours watch；示例和试用不需要。",
    "The disk and certificate are not checked, nobody gets a message about a fault, and only a "
    "trial with real people is backed up. For real use, start kindhours watch on the server; an "
    "example or a trial runs without it.",
)
_NEVER_RAN = Check(
    WATCH,
    WATCH_TITLE,
    "warning",
    Bilingual(
        f"自动检查从未运行：{_NOT_COVERED.zh}",
        f"The automatic checks have never run. {_NOT_COVERED.en}",
    ),
)
_STARTING = Check(WATCH, WATCH_TITLE, "ok", Bilingual("正在启动。", "They are starting."))
_STOPPED = Check(
    WATCH,
    WATCH_TITLE,
    "failing",
    Bilingual(
        f"自动检查已停止：{_NOT_COVERED.zh}",
        f"The automatic checks have stopped. {_NOT_COVERED.en}",
    ),
)


@dataclass(frozen=True, slots=True)
class Report:
    """All results, worst first, and the time of the last round of ``kindhours watch``."""

    checks: list[Check]
    checked_at: datetime | None

    @property
    def has_fault(self) -> bool:
        return any(check.is_fault for check in self.checks)


def record(database: Db, check: Check, now: datetime, valid_for: timedelta | None) -> None:
    """Store a result. Unless it is renewed within ``valid_for``, it becomes unknown."""
    document = {
        "name": check.name,
        "title": astuple(check.title),
        "status": check.status,
        "text": astuple(check.text),
        "at": now,
        "until": None if valid_for is None else now + valid_for,
    }
    database[BUS_STATUS].replace_one({"_id": f"check:{check.name}"}, document, upsert=True)


def record_watch_start(database: Db, now: datetime) -> None:
    """Drop the results of the last run, or of a restored backup, until the first round."""
    database[BUS_STATUS].delete_many({"_id": {"$regex": "^check:"}, "until": {"$ne": None}})
    record(database, _STARTING, now, VALID_FOR)


def forget(database: Db, name: str) -> None:
    """Remove the result of a check that does not apply."""
    database[BUS_STATUS].delete_one({"_id": f"check:{name}"})


def load(database: Db, now: datetime) -> list[Check]:
    """Return the recorded results, worst first."""
    return _to_checks(_find_results(database), now)


def _find_results(database: Db) -> list[Document]:
    return list(database[BUS_STATUS].find({"_id": {"$regex": "^check:"}}))


def _to_checks(rows: list[Document], now: datetime) -> list[Check]:
    checks = []
    for row in rows:
        check = Check(row["name"], Bilingual(*row["title"]), row["status"], Bilingual(*row["text"]))
        if row["until"] and now > row["until"] and check.status != "failing":
            check = replace(check, status="unknown", text=_OUT_OF_DATE)
        checks.append(check)
    return worst_first(checks)


def load_report(database: Db, now: datetime) -> Report:
    """Return the recorded results, and a warning if ``kindhours watch`` has never run.

    If it has stopped, one failure that says so replaces all the outdated results.
    """
    rows = _find_results(database)
    checks = _to_checks(rows, now)
    last_round = next((row for row in rows if row["name"] == WATCH), None)
    if last_round is None:
        return Report(worst_first([_NEVER_RAN, *checks]), None)
    if now > last_round["until"]:
        checks = [_STOPPED, *(check for check in checks if check.text != _OUT_OF_DATE)]
    return Report(checks, last_round["at"])
