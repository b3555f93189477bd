"""A worker gives back what a burst of work leaves behind."""

import gc
import weakref

from shared.memory import MemorySweeper


class Cycle:
    def __init__(self):
        self.itself = self


def test_garbage_is_collected_once_after_a_burst_but_not_during_it(request):
    gc.disable()
    request.addfinalizer(gc.enable)
    used, collected = [], []
    sweeper = MemorySweeper(lambda: sum(used))
    for cpu_seconds in (0.01, 3, 3, 0.01, 0.01):
        garbage = weakref.ref(Cycle())
        used.append(cpu_seconds)
        sweeper.sweep()
        collected.append(garbage() is None)
    assert collected == [False, False, False, True, False]
