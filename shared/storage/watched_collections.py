"""A collection whose writes invalidate the read caches, so that no caller has to remember to."""

from collections.abc import Callable, Iterable
from functools import partial
from typing import Any, TypeVar

from pymongo.client_session import ClientSession
from pymongo.collection import Collection
from pymongo.database import Database
from pymongo.results import (
    BulkWriteResult,
    DeleteResult,
    InsertManyResult,
    InsertOneResult,
    UpdateResult,
)

from shared.storage import cache_version
from shared.storage.read_cache import current_scope, forget_reads
from shared.storage.transactions import transaction

Document = dict[str, Any]
Result = TypeVar("Result")


class WatchedCollection(Collection[Document]):
    """A collection that makes the current scope forget its reads after each write.

    If it ``is_versioned``, a write also replaces the collection's token. Both happen in one
    transaction, the caller's if there is one, so a crash cannot leave new data under an old token.
    """

    def __init__(
        self, database: Database[Document], name: str, *, is_versioned: bool, **options: Any
    ) -> None:
        super().__init__(database, name, **options)
        self.is_versioned = is_versioned

    def with_options(self, *arguments: Any, **named: Any) -> Any:
        plain = super().with_options(*arguments, **named)
        return WatchedCollection(
            self.database, self.name, is_versioned=self.is_versioned, **options_of(plain)
        )

    def insert_one(self, *arguments: Any, **named: Any) -> InsertOneResult:
        return self._watch(super().insert_one, *arguments, **named)

    def insert_many(
        self, documents: Iterable[Any], *arguments: Any, **named: Any
    ) -> InsertManyResult:
        if self.is_versioned:
            documents = list(documents)  # the transaction may run more than once
        return self._watch(super().insert_many, documents, *arguments, **named)

    def replace_one(self, *arguments: Any, **named: Any) -> UpdateResult:
        return self._watch(super().replace_one, *arguments, **named)

    def update_one(self, *arguments: Any, **named: Any) -> UpdateResult:
        return self._watch(super().update_one, *arguments, **named)

    def update_many(self, *arguments: Any, **named: Any) -> UpdateResult:
        return self._watch(super().update_many, *arguments, **named)

    def delete_one(self, *arguments: Any, **named: Any) -> DeleteResult:
        return self._watch(super().delete_one, *arguments, **named)

    def delete_many(self, *arguments: Any, **named: Any) -> DeleteResult:
        return self._watch(super().delete_many, *arguments, **named)

    def bulk_write(self, *arguments: Any, **named: Any) -> BulkWriteResult:
        return self._watch(super().bulk_write, *arguments, **named)

    def find_one_and_update(self, *arguments: Any, **named: Any) -> Document | None:
        return self._watch(super().find_one_and_update, *arguments, **named)

    def find_one_and_replace(self, *arguments: Any, **named: Any) -> Document | None:
        return self._watch(super().find_one_and_replace, *arguments, **named)

    def find_one_and_delete(self, *arguments: Any, **named: Any) -> Document | None:
        return self._watch(super().find_one_and_delete, *arguments, **named)

    def drop(self, *arguments: Any, **named: Any) -> None:
        if self.is_versioned:
            self.delete_many({})  # a transaction cannot drop a collection
        super().drop(*arguments, **named)
        forget_reads()

    def _watch(self, method: Callable[..., Result], *arguments: Any, **named: Any) -> Result:
        session = named.get("session")
        is_in_transaction = session is not None and session.in_transaction
        try:
            if not self.is_versioned:
                return method(*arguments, **named)
            write = partial(self._write_with_token, partial(method, *arguments, **named))
            if is_in_transaction:
                return write(named["session"])
            return transaction(self.database, write)
        finally:
            # Also after an error: a duplicate key shows that someone else has written.
            if is_in_transaction and (scope := current_scope.get()):
                scope.note_write_in_transaction()
            else:
                forget_reads()

    def _write_with_token(self, write: "partial[Result]", session: ClientSession) -> Result:
        result = write(session=session)
        if _has_changed(result, is_upsert=write.keywords.get("upsert", False)):
            cache_version.record_change(self.database, self.name, session)
        return result


def options_of(source: Collection[Any] | Database[Any]) -> dict[str, Any]:
    """Return the arguments that give a new collection or database the same options."""
    return {
        "codec_options": source.codec_options,
        "read_preference": source.read_preference,
        "write_concern": source.write_concern,
        "read_concern": source.read_concern,
    }


def _has_changed(result: object, *, is_upsert: bool) -> bool:
    """Return whether a write may have changed a document. A replayed event changes none."""
    if isinstance(result, UpdateResult):
        return result.modified_count > 0 or result.upserted_id is not None
    if isinstance(result, DeleteResult):
        return result.deleted_count > 0
    if isinstance(result, BulkWriteResult):
        added = result.inserted_count + result.upserted_count
        return added + result.modified_count + result.deleted_count > 0
    # A find_one_and_… call returns None if nothing matched, even if it then inserted a document.
    return result is not None or is_upsert
