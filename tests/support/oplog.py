"""Learn from MongoDB's oplog which collections were written to.

The server logs every change there, whichever process or command made it, so no write is missed.
"""

from collections import defaultdict

from bson import Timestamp
from pymongo import MongoClient
from pymongo.read_concern import ReadConcern

from shared.storage.mongo import Document

# The oplog files commands such as drop, renameCollection and createIndexes under this name.
COMMANDS = "$cmd"

_GROUP_BY_NAMESPACE = (
    # A transaction or a batch of writes is one entry that lists its operations.
    {"$project": {"ts": 1, "ns": {"$ifNull": ["$o.applyOps.ns", "$ns"]}}},
    {"$unwind": {"path": "$ns", "preserveNullAndEmptyArrays": True}},
    {"$group": {"_id": "$ns", "first": {"$min": "$ts"}, "last": {"$max": "$ts"}}},
)


class OplogReader:
    """The time of the last write to each collection of one server, by database and collection."""

    def __init__(self) -> None:
        self.last_writes: defaultdict[str, dict[str, Timestamp]] = defaultdict(dict)
        self.position = Timestamp(0, 0)

    def catch_up(self, client: MongoClient[Document]) -> bool:
        """Read the new entries. Return False if some are unknown.

        That is so at the first call, and when the server has discarded entries before this one.
        """
        oplog = client.local.get_collection("oplog.rs", read_concern=ReadConcern("local"))
        if self.position.time:
            new_entries = {"$match": {"ts": {"$gte": self.position}}}
            groups = list(oplog.aggregate([new_entries, *_GROUP_BY_NAMESPACE]))
            if any(group["first"] == self.position for group in groups):
                self._note(groups)
                return True
        self.last_writes.clear()
        self.position = next(oplog.find().sort("$natural", -1).limit(1))["ts"]
        return False

    def _note(self, groups: list[Document]) -> None:
        for group in groups:
            database, _, collection = (group["_id"] or "").partition(".")
            self.last_writes[database][collection] = group["last"]
            self.position = max(self.position, group["last"])
