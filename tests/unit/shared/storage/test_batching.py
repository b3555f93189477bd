"""Concurrent callers share a batch, and each gets its own outcome.

``batcher.submit(key, item, process)`` queues an item, and returns its outcome once ``process`` has
handled a batch of calls with that key. ``in_one_batch(batcher, key, *requests)`` keeps the key busy
until all requests wait, and returns their futures.
"""

from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pytest

from shared.context import command_key
from shared.storage import batching
from shared.storage.batching import Batcher
from shared.storage.mongo import Busy
from tests.support.batches import in_one_batch


def test_waiting_callers_form_batches_in_order_of_arrival(monkeypatch):
    monkeypatch.setattr(batching, "MAX_BATCH", 3)
    batcher, batches = Batcher(), []

    def double(calls):
        batches.append([call.item for call in calls])
        return [ValueError() if call.item == 1 else 2 * call.item for call in calls]

    futures = in_one_batch(
        batcher, "k", *(partial(batcher.submit, "k", n, double) for n in range(5))
    )
    assert batches == [[0, 1, 2], [3, 4]]
    assert isinstance(futures.pop(1).exception(), ValueError)
    assert [future.result() for future in futures] == [0, 4, 6, 8]
    assert batcher._queues == {}


def test_each_item_is_processed_with_its_callers_command_id():
    batcher = Batcher()

    def request(key):
        command_key.set(key)
        return batcher.submit("k", 0, lambda calls: [call.run(command_key.get) for call in calls])

    futures = in_one_batch(batcher, "k", partial(request, "a"), partial(request, "b"))
    assert [future.result() for future in futures] == ["a", "b"]


@pytest.mark.parametrize(("failure", "others"), [(OSError, OSError), (SystemExit, Busy)])
def test_a_failed_batch_fails_its_callers_and_frees_the_key(failure, others):
    batcher = Batcher()

    def fail(_):
        raise failure

    futures = in_one_batch(batcher, "k", *[partial(batcher.submit, "k", 0, fail)] * 3)
    assert [type(future.exception()) for future in futures] == [failure, others, others]
    assert batcher.submit("k", 0, lambda _: ["next"]) == "next"


def test_a_caller_whose_turn_does_not_come_is_refused_unprocessed(monkeypatch):
    monkeypatch.setattr(batching, "RETRY_TIMEOUT_SECONDS", 0.01)
    batcher, processed = Batcher(), []

    def stall(_):
        with ThreadPoolExecutor(1) as pool:
            return [[pool.submit(batcher.submit, "k", 1, processed.extend).exception()]]

    [error] = batcher.submit("k", 0, stall)
    assert isinstance(error, Busy)
    assert (processed, batcher._queues) == ([], {})


def test_no_outcome_is_lost_or_mixed_up_under_load():
    batcher = Batcher()

    def request(number):
        return batcher.submit(str(number % 2), number, lambda calls: [call.item for call in calls])

    with ThreadPoolExecutor(32) as pool:
        assert list(pool.map(request, range(2000))) == list(range(2000))
