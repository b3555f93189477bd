"""Measure the memory and CPU use of each process in the stack."""

from collections.abc import Iterable
from typing import Any

import psutil

from deploy.local.stack import Stack

_MEGABYTE = 1024 * 1024


def measure_memory(stack: Stack) -> list[dict[str, Any]]:
    """Return {name, pss, rss, cpu} for each process and its children, largest first.

    Sizes are in MiB. PSS apportions shared memory, so its sum is the real total. ``cpu`` is CPU
    seconds since the process started.
    """
    rows = []
    for name in stack.names:
        for number, process in enumerate(_process_tree(stack.process(name).pid)):
            try:
                sizes, times = process.memory_full_info(), process.cpu_times()
            except psutil.Error:  # the process has exited
                continue
            part = f"{name}/{process.name()}" if number else name
            rows.append(
                {
                    "name": part,
                    "pss": round(sizes.pss / _MEGABYTE, 1),
                    "rss": round(sizes.rss / _MEGABYTE, 1),
                    "cpu": round(times.user + times.system, 1),
                }
            )
    return sorted(rows, key=lambda row: -row["pss"])


def _process_tree(pid: int) -> Iterable[psutil.Process]:
    try:
        parent = psutil.Process(pid)
        return [parent, *parent.children(recursive=True)]
    except psutil.Error:
        return []
