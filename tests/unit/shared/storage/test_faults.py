"""Errors caused by an event's data make it a dead letter; all others are retried.

A dead letter (the outcome ``Poison``) is set apart for an administrator. ``Hold`` retries the whole
batch later. The numbers are MongoDB's error codes, and ``star_event`` is just a valid sample event.
"""

from typing import Any

import pytest
from pymongo.errors import (
    AutoReconnect,
    BulkWriteError,
    ConfigurationError,
    DocumentTooLarge,
    DuplicateKeyError,
    OperationFailure,
    PyMongoError,
)

from shared.messaging.batch import Batch, Handler, process_events
from shared.messaging.outcomes import Hold, Poison
from shared.refusal import Conflict, NotYet
from shared.storage.faults import is_data_error
from shared.storage.mongo import Busy
from tests.unit.shared.primitives_helpers import star_event

HANDLER = "notifications.tell_volunteer"


def bulk(codes: list[int], concerns: list[Any] | None = None) -> BulkWriteError:
    """Return a bulk write error with these write error codes and write concern errors."""
    faults = [{"index": place, "code": code} for place, code in enumerate(codes)]
    return BulkWriteError({"writeErrors": faults, "writeConcernErrors": concerns or []})


@pytest.mark.parametrize(
    ("trouble", "of_the_data"),
    [
        (AutoReconnect("away"), False),
        (OperationFailure("stepped down", 189), False),
        (OperationFailure("disk full", 14031), False),
        (OperationFailure("a transaction's life is over", 290), False),
        (OperationFailure("killed by an operator", 11601), False),
        (OperationFailure("temporarily unavailable", 365), False),
        (OperationFailure("the password was changed", 18), False),
        (OperationFailure("a later release's error", 99_999), False),
        (OperationFailure("no code at all"), False),
        (OperationFailure("the hint names no index", 2), False),
        (ConfigurationError("no such host"), False),
        (OperationFailure("document too large", 10334), True),
        (DuplicateKeyError("twice", 11000), True),
        (bulk([11000]), True),
        (bulk([11000, 14031]), False),
        (bulk([], [{"code": 64, "errmsg": "no majority in time"}]), False),
    ],
)
def test_only_known_errors_are_blamed_on_the_data(trouble: PyMongoError, of_the_data: bool) -> None:
    assert is_data_error(trouble) is of_the_data


def process_batch(raised: Exception, count: int = 1) -> Any:
    """Return the outcome of a batch whose first event raises this error."""
    events: list[Any] = [star_event() for _ in range(count)]

    def work(batch: Batch) -> None:
        if events[0] in batch.events:
            raise raised

    return process_events(HANDLER, Handler(work), events)


@pytest.mark.parametrize(
    "own",
    [KeyError("name"), ValueError("x"), Conflict(), DocumentTooLarge("x"), RecursionError()],
    ids=repr,
)
def test_only_the_faulty_event_becomes_a_dead_letter(own: Exception) -> None:
    assert [isinstance(outcome, Poison) for outcome in process_batch(own, 5)] == [True] + [
        False
    ] * 4


@pytest.mark.parametrize(
    "passing",
    [
        OperationFailure("new", 99_999),
        OSError(28, "No space left on device"),
        MemoryError(),
        NotYet(),
        RuntimeError("whatever it is"),
    ],
    ids=repr,
)
@pytest.mark.parametrize("count", [1, 5])
def test_any_other_error_holds_the_batch(passing: Exception, count: int) -> None:
    with pytest.raises(Hold):
        process_batch(passing, count)


def test_an_oversized_batch_is_halved() -> None:
    events: list[Any] = [star_event() for _ in range(20)]
    sizes = []

    def work(batch: Batch) -> None:
        if len(batch.events) > 5:
            raise Busy()
        sizes.append(len(batch.events))

    process_events(HANDLER, Handler(work), events)
    assert sizes == [5, 5, 5, 5]
