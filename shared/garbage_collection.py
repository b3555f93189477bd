"""Keep the cyclic garbage collector from rescanning modules, a third of a process's start."""

import gc

_USUAL_THRESHOLDS = gc.get_threshold()


def collect_rarely() -> None:
    """Suit work that creates many objects but few cycles, such as imports and batches of events."""
    gc.set_threshold(20_000, 20, 20)


def collect_as_usual() -> None:
    gc.set_threshold(*_USUAL_THRESHOLDS)


def freeze_loaded_objects() -> None:
    """Exempt the present objects from collection, which in a fork would also copy their memory."""
    gc.collect()
    gc.freeze()
