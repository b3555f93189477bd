"""Keep the cyclic garbage collector from rescanning modules, a third of a process's start."""

import gc
from collections.abc import Iterator
from contextlib import contextmanager

_USUAL_THRESHOLDS = gc.get_threshold()


def collect_rarely() -> None:
    """Suit work that creates many objects but few cycles, such as imports and batches of events."""
    gc.set_threshold(20_000, 20, 20)


def collect_as_usual() -> None:
    gc.set_threshold(*_USUAL_THRESHOLDS)


@contextmanager
def collecting_rarely() -> Iterator[None]:
    """Collect rarely during one piece of such work, such as building a table of 10,000 rows."""
    was_usual = gc.get_threshold() == _USUAL_THRESHOLDS
    collect_rarely()
    try:
        yield
    finally:
        if was_usual:
            collect_as_usual()


def freeze_loaded_objects() -> None:
    """Exempt the present objects from collection, which in a fork would also copy their memory."""
    gc.collect()
    gc.freeze()
