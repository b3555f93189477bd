"""Let handlers that rewrite the same documents run one after the other within a worker.

A transaction over 500 documents starts again whenever another handler writes one of them, and that
handler's writes wait for each attempt. Taking turns only saves this work: the handlers must stay
correct side by side, because other workers run them too.
"""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from threading import Lock

from shared.messaging.batch import Batch, Handler
from shared.messaging.outcomes import Outcome

MAX_WAIT_SECONDS = 15.0
"""After this long a handler goes ahead, so that one that is stuck does not stop the others."""


class Turns:
    """A lock for work that is correct without it, and so waits for it only for a while."""

    def __init__(self) -> None:
        self._lock = Lock()

    @contextmanager
    def take(self) -> Iterator[None]:
        """Run the block once the others have finished theirs."""
        has_turn = self._lock.acquire(timeout=MAX_WAIT_SECONDS)
        try:
            yield
        finally:
            if has_turn:
                self._lock.release()


def take_turns(handlers: Mapping[str, Handler]) -> dict[str, Handler]:
    """Return the handlers, each of which now waits until the others have finished their batch."""
    turns = Turns()

    def in_turn(handler: Handler) -> Handler:
        def work(batch: Batch) -> list[Outcome] | None:
            with turns.take():
                return handler.work(batch)

        return replace(handler, work=work)

    return {name: in_turn(handler) for name, handler in handlers.items()}
