"""Rest between the batches of bulk work, so that live work does not queue behind it.

A rest is a multiple of the batch's own time, so it grows on a slow or busy machine. It frees the
processors and the locks, and lets the consumers of the batch's events keep up.
"""

import time
from collections.abc import Iterator
from contextlib import contextmanager

UNPACED_RECORDS = 2_000
"""Work of this size is over before anyone waits for it."""
MAX_REST_SECONDS = 2.0
_NEW_WORK_AFTER_SECONDS = 10.0


class Pace:
    """Limits one stream of batches to ``share`` of the time, after its first records."""

    def __init__(self, share: float) -> None:
        self._rest_factor = 1 / share - 1
        self._records, self._rest_until = 0, 0.0

    @contextmanager
    def batch(self, records: int) -> Iterator[None]:
        """Finish the previous batch's rest, then run this one. Call it outside any transaction."""
        remaining = self._rest_until - time.monotonic()
        if remaining < -_NEW_WORK_AFTER_SECONDS:
            self._records = 0
        elif remaining > 0 and self._records > UNPACED_RECORDS:
            time.sleep(remaining)
        started = time.monotonic()
        yield
        now = time.monotonic()
        self._records += records
        self._rest_until = now + min((now - started) * self._rest_factor, MAX_REST_SECONDS)
