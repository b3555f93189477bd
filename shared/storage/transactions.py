"""Run MongoDB transactions, and retry them for a limited time."""

import random
import time
from collections.abc import Callable
from typing import Any, TypeVar

from pymongo import ReadPreference, WriteConcern
from pymongo.client_session import ClientSession
from pymongo.database import Database
from pymongo.errors import ConnectionFailure, OperationFailure
from pymongo.read_concern import ReadConcern

from shared.refusal import TooMany
from shared.storage.read_cache import cached_reads

Result = TypeVar("Result")

RETRY_TIMEOUT_SECONDS = 8.0
_LIFETIME_EXCEEDED = 290
_TOO_LARGE_FOR_CACHE = 388
_TOO_LARGE_CODES = {_LIFETIME_EXCEEDED, _TOO_LARGE_FOR_CACHE}  # a retry would fail too
_MAX_BACKOFF_SECONDS = 0.1


class Busy(TooMany):
    """Raised when a transaction times out under contention or is too large for this machine.

    Callers that process batches can retry with half the batch.
    """

    zh = "当前访问人数较多，请稍后再试。"
    en = "The system is busy. Please try again in a moment."


def transaction(
    database: Database[Any],
    work: Callable[[ClientSession], Result],
    *,
    patience: float = RETRY_TIMEOUT_SECONDS,
) -> Result:
    """Run ``work`` in a transaction, retrying on transient errors such as write conflicts.

    ``work`` may run several times, and its exceptions propagate. Raises Busy after ``patience``
    seconds of conflicts.
    """
    deadline = time.monotonic() + patience
    pause = 0.002
    with database.client.start_session() as session:
        while True:
            try:
                return _run_attempt(session, work)
            except (OperationFailure, ConnectionFailure) as error:
                code = error.code if isinstance(error, OperationFailure) else None
                if code in _TOO_LARGE_CODES:
                    raise Busy(seconds=2) from error
                if not error.has_error_label("TransientTransactionError"):
                    raise
                if time.monotonic() >= deadline:
                    if isinstance(error, OperationFailure):
                        raise Busy(seconds=2) from error
                    raise
            time.sleep(random.uniform(0, pause))
            pause = min(pause * 2, _MAX_BACKOFF_SECONDS)


def _run_attempt(session: ClientSession, work: Callable[[ClientSession], Result]) -> Result:
    session.start_transaction(
        read_concern=ReadConcern("snapshot"),
        write_concern=WriteConcern("majority"),
        read_preference=ReadPreference.PRIMARY,
    )
    with cached_reads(is_transaction=True):
        try:
            result = work(session)
        except BaseException:
            if session.in_transaction:
                session.abort_transaction()
            raise
        _commit(session)
    return result


def _commit(session: ClientSession) -> None:
    """Commit, retrying if the result is unknown. Committing twice is safe."""
    for _ in range(5):
        try:
            session.commit_transaction()
            return
        except (OperationFailure, ConnectionFailure) as error:
            if not _may_have_committed(error):
                raise
            last_error = error
            time.sleep(0.2)
    raise last_error


def _may_have_committed(error: OperationFailure | ConnectionFailure) -> bool:
    """Include the end of the lifetime, which also interrupts a commit that waits for the disk."""
    is_interrupted = isinstance(error, OperationFailure) and error.code == _LIFETIME_EXCEEDED
    return is_interrupted or error.has_error_label("UnknownTransactionCommitResult")
