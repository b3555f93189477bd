"""Rest between the batches of bulk work while there is live work, which would queue behind it.

A rest is a multiple of the batch's own time, so it grows on a slow or busy machine. It frees the
processors and the locks, and lets the consumers of the batch's events keep up.
"""

import time
from collections.abc import Iterator
from contextlib import contextmanager

from shared.live_work import LASTS_SECONDS, is_live_work_announced
from shared.observability.saturation import Saturation

UNPACED_RECORDS = 2_000
"""Work of this size is over before anyone waits for it."""
MAX_REST_SECONDS = 2.0
_NEW_WORK_AFTER_SECONDS = 10.0


class Pace:
    """Limits one stream of batches to ``share`` of the time, during live work."""

    def __init__(self, share: float) -> None:
        self._rest_factor = 1 / share - 1
        self._records = 0
        self._rest_until = 0.0
        self._live_until = 0.0
        self._saturation = Saturation()

    def note_live_work(self) -> None:
        """Give way for a while to work in this process, such as a check-out to credit."""
        self._live_until = time.monotonic() + LASTS_SECONDS

    def is_giving_way(self) -> bool:
        """Check for live work. A worker that cannot hear of it goes by the processors' load."""
        if time.monotonic() < self._live_until:
            return True
        is_announced = is_live_work_announced()
        return self._saturation.check() if is_announced is None else is_announced

    @contextmanager
    def batch(self, records: int) -> Iterator[None]:
        """Finish the previous batch's rest, then run this one. Call it outside any transaction."""
        remaining = self._rest_until - time.monotonic()
        if remaining < -_NEW_WORK_AFTER_SECONDS:
            self._records = 0
        elif remaining > 0 and self._records > UNPACED_RECORDS and self.is_giving_way():
            time.sleep(remaining)
        started = time.monotonic()
        yield
        now = time.monotonic()
        self._records += records
        self._rest_until = now + min((now - started) * self._rest_factor, MAX_REST_SECONDS)
