"""Let handlers that rewrite the same documents run one after the other within a worker.

A transaction over 500 documents starts again whenever another handler writes one of them, and that
handler's writes wait for each attempt. Taking turns only saves this work: the handlers must stay
correct side by side, because other workers run them too.
"""

from collections.abc import Mapping
from dataclasses import replace
from threading import Lock

from shared.messaging.batch import Batch, Handler
from shared.messaging.outcomes import Outcome

MAX_WAIT_SECONDS = 15.0
"""After this long a handler goes ahead, so that one that is stuck does not stop the others."""


def take_turns(handlers: Mapping[str, Handler]) -> dict[str, Handler]:
    """Return the handlers, each of which now waits until the others have finished their batch."""
    lock = Lock()

    def in_turn(handler: Handler) -> Handler:
        def work(batch: Batch) -> list[Outcome] | None:
            has_turn = lock.acquire(timeout=MAX_WAIT_SECONDS)
            try:
                return handler.work(batch)
            finally:
                if has_turn:
                    lock.release()

        return replace(handler, work=work)

    return {name: in_turn(handler) for name, handler in handlers.items()}
