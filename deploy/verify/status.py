"""The state of the automatic data check, stored in MongoDB, and its line on the status page."""

import os
from datetime import datetime
from typing import NotRequired, TypedDict, cast
from zoneinfo import ZoneInfo

from deploy.verify.scope import Checkpoint
from services.hours.core.ledger.domain.blocks import Head
from shared.health.checks import Status
from shared.pages import Bilingual
from shared.settings import DEFAULT_TIMEZONE
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db

TITLE = Bilingual("数据核对", "Data check")
_ID = {"_id": "data_check"}
_MAX_ATTEMPTS = 24
_RUN_FIELDS = ("target", "passed", "failed", "attempts", "is_restored")
_SEE_DETAILS = Bilingual(
    "请在服务器上运行 kindhours verify 查看详情。",
    "Run kindhours verify on the server for details.",
)


class StoredCheckpoint(TypedDict):
    at: datetime
    heads: list[tuple[str, int, bytes]]


class CheckStatus(TypedDict):
    """The stored state. ``checkpoint`` says how far the data is verified.

    The keys from ``target`` on describe a check that has not succeeded yet. When it does, its
    ``target`` becomes the checkpoint and those keys are removed.
    """

    since: datetime
    checkpoint: NotRequired[StoredCheckpoint]
    checked_at: NotRequired[datetime]
    target: NotRequired[StoredCheckpoint]
    passed: NotRequired[list[str]]
    """The names of the checks that need not be repeated."""
    failed: NotRequired[list[str]]
    """The invariants that the latest attempt found violated."""
    attempts: NotRequired[int]
    is_restored: NotRequired[bool]


def load(database: Db) -> CheckStatus | None:
    return cast("CheckStatus | None", database[BUS_STATUS].find_one(_ID))


def register(database: Db, now: datetime) -> CheckStatus:
    """Note since when checks are expected, and return the status."""
    status = database[BUS_STATUS].find_one_and_update(
        _ID, {"$min": {"since": now}}, upsert=True, return_document=True
    )
    return cast("CheckStatus", status)


def record_restore(database: Db, now: datetime) -> None:
    """Forget the backup's checkpoint, so that a full check is due."""
    database[BUS_STATUS].replace_one(_ID, {"since": now, "is_restored": True}, upsert=True)


def record_attempt(database: Db) -> None:
    database[BUS_STATUS].update_one(_ID, {"$inc": {"attempts": 1}})


def record_target(database: Db, target: Checkpoint) -> None:
    database[BUS_STATUS].update_one(_ID, {"$set": {"target": _encode(target)}})


def record_passed(database: Db, name: str) -> None:
    database[BUS_STATUS].update_one(_ID, {"$addToSet": {"passed": name}})


def record_failed(database: Db, invariants: list[str]) -> None:
    database[BUS_STATUS].update_one(_ID, {"$set": {"failed": invariants}})


def record_success(database: Db, checkpoint: Checkpoint, now: datetime) -> None:
    change = {
        "$set": {"checkpoint": _encode(checkpoint), "checked_at": now},
        "$min": {"since": now},
        "$unset": dict.fromkeys(_RUN_FIELDS, ""),
    }
    database[BUS_STATUS].update_one(_ID, change, upsert=True)


def decode(stored: StoredCheckpoint | None) -> Checkpoint | None:
    if stored is None:
        return None
    return Checkpoint(
        stored["at"], {chain: Head(number, digest) for chain, number, digest in stored["heads"]}
    )


def _encode(checkpoint: Checkpoint) -> StoredCheckpoint:
    heads = [(chain, head.number, head.digest) for chain, head in checkpoint.heads.items()]
    return {"at": checkpoint.at, "heads": heads}


def examine(database: Db) -> tuple[Status, Bilingual] | None:
    """Describe the latest check, or return None before the first."""
    if (state := load(database)) is None:
        return None
    if failed := state.get("failed"):
        return "failing", Bilingual(
            f"发现数据不一致（{'、'.join(failed)}）。{_SEE_DETAILS.zh}",
            f"The data is inconsistent ({', '.join(failed)}). {_SEE_DETAILS.en}",
        )
    if state.get("attempts", 0) > _MAX_ATTEMPTS:
        return "failing", Bilingual(
            f"多次核对均未能完成。{_SEE_DETAILS.zh}",
            f"The check has repeatedly failed to finish. {_SEE_DETAILS.en}",
        )
    if state.get("is_restored"):
        return "warning", Bilingual(
            "正在全面核对恢复的数据，期间可正常使用。",
            "The restored data is being checked in full. You can work meanwhile.",
        )
    if "checked_at" not in state:
        return None
    zone = ZoneInfo(os.environ.get("TIMEZONE") or DEFAULT_TIMEZONE)
    at = f"{state['checked_at'].astimezone(zone):%Y-%m-%d %H:%M}"
    return "ok", Bilingual(f"{at} 核对无误。", f"No faults were found at {at}.")
