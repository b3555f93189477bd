"""Handlers that take turns never overlap, unless one of them is stuck."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event

import pytest

from shared.messaging import turns
from shared.messaging.batch import Batch, Handler
from shared.messaging.outcomes import Done, Hold

BATCH = Batch([])


@contextmanager
def while_first_works():
    """Yield the second of two handlers, an executor, and the signal that ends the first."""
    has_started, may_end = Event(), Event()

    def first(_):
        has_started.set()
        may_end.wait()

    second = Handler(lambda _: [may_end.is_set()])
    handlers = turns.take_turns({"first": Handler(first), "second": second})
    with ThreadPoolExecutor(2) as executor:
        executor.submit(handlers["first"].work, BATCH)
        has_started.wait()
        try:
            yield handlers["second"], executor, may_end
        finally:
            may_end.set()


def test_a_handler_waits_for_the_batch_of_another():
    with while_first_works() as (second, executor, may_end):
        waiting = executor.submit(second.work, BATCH)
        with pytest.raises(TimeoutError):
            waiting.result(timeout=0.1)
        may_end.set()

        assert waiting.result() == [True]


def test_a_stuck_handler_does_not_stop_the_others(monkeypatch):
    monkeypatch.setattr(turns, "MAX_WAIT_SECONDS", 0)
    with while_first_works() as (second, _, _):
        assert second.work(BATCH) == [False]


def test_a_held_batch_gives_up_its_turn(monkeypatch):
    def hold(_):
        raise Hold("later")

    monkeypatch.setattr(turns, "MAX_WAIT_SECONDS", 3_600)
    other = Handler(lambda _: [Done()], gathers=True)
    handlers = turns.take_turns({"held": Handler(hold), "other": other})
    with pytest.raises(Hold):
        handlers["held"].work(BATCH)

    assert handlers["other"].work(BATCH) == [Done()]
    assert handlers["other"].gathers
