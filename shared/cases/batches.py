"""Write hundreds of cases all or nothing, without a transaction that lasts for all their checks.

Each write takes several queries, and MongoDB ends a transaction after a few seconds. A batch first
rehearses its writes, a few at a time, in transactions that it rolls back, and keeps the resulting
documents. The caller's transaction then stores those in bulk. Until then, nothing is stored.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import TypeVar

from pymongo import InsertOne, UpdateOne
from pymongo.client_session import ClientSession

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext
from shared.cases.repository import CaseRepository
from shared.cases.storage import CaseStorage
from shared.storage import outbox
from shared.storage.mongo import Busy, Document

Result = TypeVar("Result")
Write = Callable[[CaseRepository], object]
_WRITES_PER_REHEARSAL = 10
_ATTEMPTS = 3


class BatchOutdatedError(Exception):
    """Raised when the records that a batch was prepared from have changed."""


class _RollBackError(Exception):
    """Raised to end a rehearsal without committing it."""


def retry_outdated(prepare_and_commit: Callable[[], Result]) -> Result:
    """Run a function again while it raises BatchOutdatedError. Raises Busy in the end."""
    for _ in range(_ATTEMPTS):
        with suppress(BatchOutdatedError):
            return prepare_and_commit()
    raise Busy(seconds=2)


class CaseBatch:
    """Rehearsed writes, by the id of their case, with their history and events.

    What hooks write to other records is rolled back, and a hook need not see the batch's other
    cases. The caller repeats such writes and checks when it commits.

    The constructor runs the rehearsals, so it raises whatever a write raises.
    """

    def __init__(
        self, case_type: CaseType, context: CaseContext, writes: Mapping[str, Write]
    ) -> None:
        if case_type.confidential or case_type.number_prefix:
            raise ValueError("a rehearsal would lose the cases' keys or numbers")
        self._type = case_type
        self._context = context
        self._writes = writes
        self._before: dict[str, Document] = {}
        self._after: dict[str, Document] = {}
        self._history: list[Document] = []
        ids = [*writes]
        for start in range(0, len(ids), _WRITES_PER_REHEARSAL):
            with suppress(_RollBackError):
                chunk = ids[start : start + _WRITES_PER_REHEARSAL]
                context.store.transaction(partial(self._rehearse, chunk))

    def commit(self, session: ClientSession) -> None:
        """Store the results. Raises BatchOutdatedError if one of the cases has changed."""
        storage = CaseStorage(self._type, self._context, session)
        current = storage.load_with_events([*self._writes])
        operations: list[InsertOne[Document] | UpdateOne] = []
        for key, after in self._after.items():
            before = self._before.get(key, {})
            if _without_events(current.get(key, {})) != _without_events(before):
                raise BatchOutdatedError
            operations.append(_update(before, after) if before else InsertOne(after))
        storage.write_in_bulk(operations, self._history)

    def _rehearse(self, ids: Sequence[str], session: ClientSession) -> None:
        storage = CaseStorage(self._type, self._context, session)
        before = storage.load_with_events(ids)
        known = {entry["_id"] for entry in storage.stored_history(ids)}
        for key in ids:
            self._writes[key](CaseRepository(self._type, self._context, session))
        after = storage.load_with_events(ids)
        history = storage.stored_history(ids)
        self._before |= before
        self._after |= {key: after[key] for key in ids}
        self._history += [entry for entry in history if entry["_id"] not in known]
        raise _RollBackError


def _without_events(document: Document) -> Document:
    return {name: value for name, value in document.items() if name != outbox.FIELD}


def _update(before: Document, after: Document) -> UpdateOne:
    """Append only the new events, because the relay may have published the others meanwhile."""
    events = after.get(outbox.FIELD, [])[len(before.get(outbox.FIELD, [])) :]
    operators = {
        "$set": _without_events(after),
        "$unset": dict.fromkeys(before.keys() - after.keys(), ""),
        "$push": {outbox.FIELD: {"$each": events}} if events else {},
    }
    return UpdateOne({"_id": after["_id"]}, {name: op for name, op in operators.items() if op})
