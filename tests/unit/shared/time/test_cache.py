"""One thread refreshes a cached value while the others read the previous one."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from itertools import count as numbers
from threading import Event

import pytest

from shared.time.cache import TtlCache

START, TTL = datetime(2026, 11, 22, tzinfo=UTC), timedelta(seconds=10)


class FakeClock:
    """A clock that moves only when the test sets it."""

    def __init__(self) -> None:
        self.now = START

    def __call__(self) -> datetime:
        return self.now


class BlockedComputation:
    """A computation that blocks until the test releases it."""

    def __init__(self) -> None:
        self.begun, self.release = Event(), Event()

    def __call__(self) -> str:
        self.begun.set()
        assert self.release.wait(10)
        return "new"


@pytest.fixture
def clock() -> FakeClock:
    return FakeClock()


@pytest.fixture
def counter() -> Iterator[int]:
    """Count from 1, so that every computation has a new value."""
    return numbers(1)


def test_value_is_cached_with_its_time_until_it_expires(
    clock: FakeClock, counter: Iterator[int]
) -> None:
    cache = TtlCache(clock, TTL)
    assert cache.get_or_compute("a", lambda: next(counter)) == (1, START)
    clock.now += TTL - timedelta(milliseconds=1)
    assert cache.get_or_compute("a", lambda: next(counter)) == (1, START)
    assert cache.get_or_compute("b", lambda: next(counter)).value == 2, "keys are cached separately"
    clock.now += timedelta(milliseconds=1)
    assert cache.get_or_compute("a", lambda: next(counter)) == (3, START + TTL)


def test_setting_the_clock_back_invalidates_the_value(
    clock: FakeClock, counter: Iterator[int]
) -> None:
    cache = TtlCache(clock, TTL)
    cache.get_or_compute("a", lambda: next(counter))
    clock.now -= timedelta(hours=1)
    assert cache.get_or_compute("a", lambda: next(counter)).value == 2


def test_readers_get_the_stale_value_during_a_refresh(clock: FakeClock) -> None:
    cache, slow = TtlCache(clock, TTL), BlockedComputation()
    cache.get_or_compute("a", lambda: "old")
    clock.now += TTL
    with ThreadPoolExecutor(1) as pool:
        first = pool.submit(cache.get_or_compute, "a", slow)
        assert slow.begun.wait(10)
        assert cache.get_or_compute("a", lambda: "a second count").value == "old"
        slow.release.set()
        assert first.result().value == "new"
    assert cache.get_or_compute("a", lambda: "a third count").value == "new"


def test_readers_wait_for_the_refresh_of_a_very_old_value(clock: FakeClock) -> None:
    cache, slow = TtlCache(clock, TTL), BlockedComputation()
    cache.get_or_compute("a", lambda: "of yesterday")
    clock.now += timedelta(days=1)
    with ThreadPoolExecutor(2) as pool:
        first = pool.submit(cache.get_or_compute, "a", slow)
        assert slow.begun.wait(10)
        second = pool.submit(cache.get_or_compute, "a", lambda: "a second count")
        slow.release.set()
        assert (first.result().value, second.result().value) == ("new", "new")


def test_cache_size_is_bounded(clock: FakeClock, counter: Iterator[int]) -> None:
    cache = TtlCache(clock, TTL)
    for key in range(201):
        cache.get_or_compute(key, lambda: next(counter))
    assert cache.get_or_compute(0, lambda: next(counter)).value == 202, (
        "the oldest keys were evicted"
    )
    assert cache.get_or_compute(200, lambda: next(counter)).value == 201
