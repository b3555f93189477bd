"""A pytest plugin that lets the tests' processes run longer before Linux switches to another.

A parallel run has more busy processes than cores. By default each wake-up interrupts the running
process, which then has to fill the processor's caches again. The setting is inherited by every
process that a test starts. The benchmarks do not use it.
"""

import ctypes
import os
import platform
import struct

import pytest

_SLICE_NANOSECONDS = 10_000_000
# These wait for events that pass through many processes, each of which would wait for its turn.
_WITH_USUAL_SLICES = ("tests/faults/", "tests/installation/", "tests/journeys/")
_SCHED_SETATTR = {"x86_64": 314, "aarch64": 274}  # glibc has no function for this system call
# struct sched_attr: size, policy, flags, nice, priority, runtime, deadline, period
_ATTRIBUTES = struct.Struct("IIQiIQQQ")


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    if item.nodeid.startswith(_WITH_USUAL_SLICES):
        _set_scheduling(os.SCHED_OTHER, 0)
    else:
        _set_scheduling(os.SCHED_BATCH, _SLICE_NANOSECONDS)


def _set_scheduling(policy: int, slice_nanoseconds: int) -> None:
    """Kernels before 6.12 ignore the slice. A refusal only makes the run a little slower."""
    if number := _SCHED_SETATTR.get(platform.machine()):
        attributes = _ATTRIBUTES.pack(
            _ATTRIBUTES.size, policy, 0, os.nice(0), 0, slice_nanoseconds, 0, 0
        )
        ctypes.CDLL(None).syscall(number, 0, attributes, 0)
