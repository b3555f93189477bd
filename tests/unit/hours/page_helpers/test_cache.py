"""What takes long is counted by one thread, and the others read what was counted last."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from itertools import count as numbers
from threading import Event

import pytest

from services.hours.page_helpers.pages.cache import TtlCache

START, LASTING = datetime(2026, 11, 22, tzinfo=UTC), timedelta(seconds=10)


class Time:
    """A clock that stands until it is moved."""

    def __init__(self) -> None:
        self.now = START

    def __call__(self) -> datetime:
        return self.now


class Slow:
    """A count that has begun and lasts until it is let go."""

    def __init__(self) -> None:
        self.begun, self.let_go = Event(), Event()

    def __call__(self) -> str:
        self.begun.set()
        assert self.let_go.wait(10)
        return "new"


@pytest.fixture
def time() -> Time:
    return Time()


@pytest.fixture
def each() -> Iterator[int]:
    """1, 2, 3 …: what a count says that is made anew each time."""
    return numbers(1)


def test_value_is_cached_with_its_time_until_it_expires(
    time: Time, each: Iterator[int]
) -> None:
    kept = TtlCache(time, LASTING)
    assert kept.get_or_compute("a", lambda: next(each)) == (1, START)
    time.now += LASTING - timedelta(milliseconds=1)
    assert kept.get_or_compute("a", lambda: next(each)) == (1, START)
    assert kept.get_or_compute("b", lambda: next(each)).value == 2, (
        "another thing is counted by itself"
    )
    time.now += timedelta(milliseconds=1)
    assert kept.get_or_compute("a", lambda: next(each)) == (3, START + LASTING)


def test_setting_the_clock_back_invalidates_the_value(time: Time, each: Iterator[int]) -> None:
    kept = TtlCache(time, LASTING)
    kept.get_or_compute("a", lambda: next(each))
    time.now -= timedelta(hours=1)
    assert kept.get_or_compute("a", lambda: next(each)).value == 2


def test_readers_get_the_stale_value_during_a_refresh(time: Time) -> None:
    kept, slow = TtlCache(time, LASTING), Slow()
    kept.get_or_compute("a", lambda: "old")
    time.now += LASTING
    with ThreadPoolExecutor(1) as beside:
        first = beside.submit(kept.get_or_compute, "a", slow)
        assert slow.begun.wait(10)
        assert kept.get_or_compute("a", lambda: "a second count").value == "old"
        slow.let_go.set()
        assert first.result().value == "new"
    assert kept.get_or_compute("a", lambda: "a third count").value == "new"


def test_readers_wait_for_the_refresh_of_a_very_old_value(time: Time) -> None:
    kept, slow = TtlCache(time, LASTING), Slow()
    kept.get_or_compute("a", lambda: "of yesterday")
    time.now += timedelta(days=1)
    with ThreadPoolExecutor(2) as beside:
        first = beside.submit(kept.get_or_compute, "a", slow)
        assert slow.begun.wait(10)
        second = beside.submit(kept.get_or_compute, "a", lambda: "a second count")
        slow.let_go.set()
        assert (first.result().value, second.result().value) == ("new", "new")


def test_cache_size_is_bounded(time: Time, each: Iterator[int]) -> None:
    kept = TtlCache(time, LASTING)
    for key in range(201):
        kept.get_or_compute(key, lambda: next(each))
    assert kept.get_or_compute(0, lambda: next(each)).value == 202, "the first were let go"
    assert kept.get_or_compute(200, lambda: next(each)).value == 201
