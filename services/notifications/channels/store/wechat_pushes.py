"""Store the delivery results that WeChat pushes to us. The records name nobody, and expire.

wechat_results     _id = the message's result key, status, at, is_pending: True until a failure has
                   been acted on. A result may arrive before its message is recorded as sent.
wechat_signatures  _id = a used signature that does not cover its content, digest, at

In WeChat's "plain" mode, a signature covers only a time and a nonce. Remembering each signature
with its body's digest prevents it from being replayed with another body.
"""

import hashlib
from datetime import datetime, timedelta

from pymongo import IndexModel, ReturnDocument

from services.notifications.channels.domain.channels import WECHAT
from services.notifications.channels.domain.wechat_pushes import MAX_PUSH_AGE, SendResult
from shared.storage.expiry import ExpiryIndex
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db
from shared.storage.writes import insert_new

RESULTS = "wechat_results"
SIGNATURES = "wechat_signatures"
_PENDING = {"is_pending": True}
INDEXES: Indexes = {
    RESULTS: [
        ExpiryIndex("at", 2 * WECHAT.max_age // timedelta(seconds=1)),
        IndexModel("is_pending", name="pending", partialFilterExpression=_PENDING),
    ],
    # A timestamp is accepted for MAX_PUSH_AGE on either side, so this outlasts its signature.
    SIGNATURES: [ExpiryIndex("at", 3 * MAX_PUSH_AGE // timedelta(seconds=1))],
}


class WeChatPushes:
    """The received results and the used signatures."""

    def __init__(self, database: Db) -> None:
        self._results = database[RESULTS]
        self._signatures = database[SIGNATURES]

    def bind_signature(self, signature: str, content: bytes, now: datetime) -> bool:
        """Tie a signature to its first content. Return False if it came with another before."""
        digest = hashlib.sha256(content).hexdigest()
        row = self._signatures.find_one_and_update(
            {"_id": signature},
            {"$setOnInsert": {"digest": digest, "at": now}},
            upsert=True,
            return_document=ReturnDocument.AFTER,
        )
        return row is not None and row["digest"] == digest

    def add_result(self, result: SendResult, now: datetime) -> None:
        """Store a message's first result. Later ones change nothing."""
        values = {"status": result.status, "at": now, "is_pending": not result.is_delivered}
        insert_new(self._results, [{"_id": result.key, **values}])

    def list_failures(self) -> list[tuple[SendResult, datetime]]:
        """List the failures that have not been acted on, with their times of arrival."""
        rows = self._results.find(_PENDING)
        return [(SendResult(row["_id"], row["status"]), row["at"]) for row in rows]

    def record_handled(self, result: SendResult) -> None:
        self._results.update_one({"_id": result.key}, {"$set": {"is_pending": False}})
