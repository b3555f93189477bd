"""Observe which collections the services use and change, by listening to the MongoDB driver."""

from collections import Counter

from pymongo import monitoring

from tests.support.databases import Collection

_WRITES = frozenset({"insert", "update", "delete", "findAndModify"})


class WriteListener(monitoring.CommandListener):
    """Collects changed collections in ``changed``. A transaction counts once it has committed.

    ``used`` collects the names of all collections that a command addresses, and ``commands``
    counts those commands. A collection's entry in ``versions`` rises whenever its documents may
    have changed. ``statements`` counts the updates and deletes within the commands, and ``written``
    the documents that all writes have matched or inserted.
    """

    def __init__(self) -> None:
        self.changed: set[Collection] = set()
        self.used: set[str] = set()
        self.commands: Counter[str] = Counter()
        self.statements: Counter[Collection] = Counter()
        self.written: Counter[Collection] = Counter()
        self.versions: Counter[Collection] = Counter()
        self._running: dict[int, tuple[Collection, bool]] = {}
        self._uncommitted: set[Collection] = set()

    def take(self) -> set[Collection]:
        """Return the collections that changed since the last call."""
        changed, self.changed = self.changed, set()
        return changed

    def started(self, event):
        if isinstance(name := event.command[event.command_name], str):
            self.used.add(name)
            self.commands[name] += 1
        if event.command.get("startTransaction"):
            self._uncommitted = set()
        if event.command_name in _WRITES:
            collection = (event.database_name, name)
            for kind in ("updates", "deletes"):
                self.statements[collection] += len(event.command.get(kind, ()))
            self._running[event.request_id] = (collection, "autocommit" in event.command)

    def succeeded(self, event):
        if event.command_name == "commitTransaction":
            self.changed |= self._uncommitted
            self.versions.update(self._uncommitted)
        if not (write := self._running.pop(event.request_id, None)):
            return
        collection, is_in_transaction = write
        self.written[collection] += event.reply.get("n", 0)
        if _had_effect(event.reply):
            (self._uncommitted if is_in_transaction else self.changed).add(collection)
            self.versions[collection] += 1

    def failed(self, event):
        self._running.pop(event.request_id, None)


def _had_effect(reply) -> bool:
    """Return whether a write changed a document, judging by its reply."""
    matched = reply.get("lastErrorObject", reply).get("n")
    return bool(reply.get("nModified", matched) or reply.get("upserted"))
