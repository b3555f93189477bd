"""Hand freed memory back to the operating system after a large, short-lived allocation."""

import ctypes
import gc
import threading
import time
from collections.abc import Callable

_malloc_trim = getattr(ctypes.CDLL(None), "malloc_trim", None)
_DELAY_SECONDS = 3.0
_BUSY_CPU_SECONDS = 0.25
_scheduled = threading.Lock()


def release_free_memory() -> None:
    """Trim glibc's heap, which otherwise stays at its peak size. Does nothing without glibc."""
    if _malloc_trim:
        _malloc_trim(0)


def release_free_memory_soon() -> None:
    """Trim the heap in a few seconds, so that a burst of work can reuse the memory until then."""

    def release() -> None:
        _scheduled.release()
        release_free_memory()

    if _scheduled.acquire(blocking=False):
        timer = threading.Timer(_DELAY_SECONDS, release)
        timer.daemon = True
        timer.start()


class MemorySweeper:
    """Releases a worker's free memory at each heartbeat, and its garbage once a burst has ended.

    An idle process allocates too little to start a collection, and each dead object can pin a
    megabyte of the interpreter's heap. Collecting during the burst would delay it.
    """

    def __init__(self, cpu_seconds: Callable[[], float] = time.process_time) -> None:
        self._cpu_seconds = cpu_seconds
        self._used = cpu_seconds()
        self._was_busy = False

    def sweep(self) -> None:
        is_busy = self._cpu_seconds() - self._used > _BUSY_CPU_SECONDS
        if self._was_busy and not is_busy:
            gc.collect()
        release_free_memory()
        self._used = self._cpu_seconds()
        self._was_busy = is_busy
