"""The reminder to store the secrets away from the server, and its confirmation.

bus_seen               _id "secrets", digest: identifies the secrets that ``kindhours watch`` saw
secrets_confirmations  the audit log: _id, the digest; by, a volunteer id or "operator"; at

A restore needs the secrets, and backups do not contain them. A confirmation is for one digest, so
the reminder returns when a key changes.
"""

from datetime import datetime
from typing import TypedDict

from shared.health import store
from shared.health.checks import Check
from shared.pages import Bilingual
from shared.refusal import Conflict
from shared.storage.audit import AuditLog
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db

COLLECTION = "secrets_confirmations"
OPERATOR = "operator"
_NAME = "secrets"
_TITLE = Bilingual("密钥保管", "Stored secrets")
_CONFIRMED = Bilingual(
    "系统管理员已确认密钥文件保存在服务器之外。",
    "An administrator has confirmed that the secrets are stored safely.",
)
_NEVER_STORED = Bilingual(
    "恢复备份时必须用到密钥文件，而备份中不含这个文件。",
    "Backups do not contain the secrets and cannot be restored without them.",
)
_CHANGED = Bilingual(
    "密钥已更换，请重新下载并保存密钥文件；旧的密钥文件再保留 30 天。",
    "The keys have changed: store them again, and keep the old file for 30 more days.",
)
_WHERE = Bilingual(
    "请系统管理员在“设置 › 初始设置”中下载密钥文件，与服务器和备份分开存放。",
    "An administrator downloads them under Settings › Getting started, and keeps the file away "
    "from the server and the backups.",
)


class SecretsNotChecked(Conflict):
    """Raised when ``watch`` has not yet recorded which secrets are in use."""

    zh = "尚未检查密钥，请运维人员先开启自动检查。"
    en = "The secrets are not checked yet. Ask whoever runs the server to start the checks."


class Confirmation(TypedDict):
    """``confirmed`` is None until ``watch`` has run."""

    confirmed: bool | None
    by: str | None
    at: datetime | None


def remind(database: Db, digest: str, now: datetime) -> None:
    """Record the secrets in use, and the check that asks for them to be stored."""
    database[BUS_STATUS].replace_one({"_id": _NAME}, {"digest": digest}, upsert=True)
    check = Check(_NAME, _TITLE, "ok", _CONFIRMED)
    if not load(database)["confirmed"]:
        reason = _CHANGED if database[COLLECTION].find_one() else _NEVER_STORED
        text = Bilingual(reason.zh + _WHERE.zh, f"{reason.en} {_WHERE.en}")
        check = Check(_NAME, _TITLE, "warning", text)
    store.record(database, check, now, None)


def confirm(database: Db, by: str, now: datetime, digest: str | None = None) -> None:
    """Confirm ``digest``, or else the secrets in use. Idempotent. Raises SecretsNotChecked."""
    if not (digest := digest or _digest_in_use(database)):
        raise SecretsNotChecked
    AuditLog(database, COLLECTION).append_once(digest, by, now, {})
    if confirmed_at := load(database)["at"]:
        store.record(database, Check(_NAME, _TITLE, "ok", _CONFIRMED), confirmed_at, None)


def load(database: Db) -> Confirmation:
    """Return whether, by whom and when the secrets in use were confirmed."""
    if not (digest := _digest_in_use(database)):
        return Confirmation(confirmed=None, by=None, at=None)
    entry = database[COLLECTION].find_one({"_id": digest}) or {}
    return Confirmation(confirmed=bool(entry), by=entry.get("by"), at=entry.get("at"))


def _digest_in_use(database: Db) -> str | None:
    record = database[BUS_STATUS].find_one({"_id": _NAME})
    return record["digest"] if record else None
