"""The district codes are loaded safely by concurrent threads."""

import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

import pytest

from services.volunteers.core.organisations.store import districts

THREADS = 8


@pytest.fixture
def _frequent_thread_switches() -> Iterator[None]:
    """Make threads switch as often as possible."""
    usual = sys.getswitchinterval()
    sys.setswitchinterval(1e-6)
    yield
    sys.setswitchinterval(usual)


@pytest.mark.usefixtures("_frequent_thread_switches")
def test_concurrent_first_lookups_all_find_the_district() -> None:
    """A fresh process gets its first registrations all at once."""
    districts._read_codes.cache_clear()
    barrier = Barrier(THREADS)

    def look_up(_: int) -> bool:
        barrier.wait()
        return districts.is_district("330624")

    with ThreadPoolExecutor(THREADS) as threads:
        assert list(threads.map(look_up, range(THREADS))) == [True] * THREADS
