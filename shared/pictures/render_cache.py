"""Cache drawn pictures, and limit how much of a web process drawing may occupy."""

import hashlib
import time
from collections import OrderedDict
from collections.abc import Callable
from threading import BoundedSemaphore, Lock
from typing import ParamSpec

from shared.refusal import TooMany

Arguments = ParamSpec("Arguments")
_WINDOW_SECONDS = 60
_WAIT_SECONDS = 5


class DrawingBusy(TooMany):
    """Raised when too many pictures are waiting, or this minute's drawing time is used up."""

    zh = "正在生成的图片较多，请稍后再试。"
    en = "Many pictures are being drawn. Please try again in a moment."


class RenderCache:
    """Draws one picture at a time, and keeps the most recently used up to ``max_bytes``."""

    def __init__(
        self, max_bytes: int = 12_000_000, max_threads: int = 3, seconds_a_minute: float = 20
    ) -> None:
        self._max_bytes = max_bytes
        self._allowance = seconds_a_minute
        self._files: OrderedDict[bytes, bytes] = OrderedDict()
        self._files_lock = Lock()
        self._drawing = Lock()
        self._threads = BoundedSemaphore(max_threads)
        self._window_start = time.monotonic()
        self._spent = 0.0

    def render(
        self, draw: Callable[Arguments, bytes], *args: Arguments.args, **kwargs: Arguments.kwargs
    ) -> bytes:
        """Return the result of the pure function ``draw``. Raises DrawingBusy."""
        call = (draw.__module__, draw.__qualname__, args, kwargs)
        key = hashlib.sha256(repr(call).encode()).digest()
        if file := self._find(key):
            return file
        if not self._threads.acquire(blocking=False):
            raise DrawingBusy(seconds=2)
        try:
            if not self._drawing.acquire(timeout=_WAIT_SECONDS):
                raise DrawingBusy(seconds=_WAIT_SECONDS)
            try:
                return self._find(key) or self._draw(key, lambda: draw(*args, **kwargs))
            finally:
                self._drawing.release()
        finally:
            self._threads.release()

    def _find(self, key: bytes) -> bytes | None:
        with self._files_lock:
            if key in self._files:
                self._files.move_to_end(key)
            return self._files.get(key)

    def _draw(self, key: bytes, draw: Callable[[], bytes]) -> bytes:
        started = time.monotonic()
        if started - self._window_start >= _WINDOW_SECONDS:
            self._window_start = started
            self._spent = 0.0
        if self._spent >= self._allowance:
            raise DrawingBusy(seconds=int(self._window_start + _WINDOW_SECONDS - started) + 1)
        try:
            file = draw()
        finally:
            self._spent += time.monotonic() - started
        with self._files_lock:
            self._files[key] = file
            while sum(map(len, self._files.values())) > self._max_bytes:
                self._files.popitem(last=False)
        return file


PICTURES = RenderCache()
"""The cache of this process."""
