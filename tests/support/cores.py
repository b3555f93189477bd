"""A pytest plugin that gives ``-n auto`` one process for each core that this run may use.

xdist would count the machine's cores, whatever the CPU affinity or the container allows.
``--extra-process`` adds one, for runs in which tests often wait for a broker or a worker.
"""

import math
import os
from collections.abc import Iterator
from pathlib import Path

import psutil
import pytest

_MEMORY_PER_PROCESS = 1_500_000_000  # bytes, with its own MongoDB


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--extra-process", action="store_true", help="give -n auto one more process")


@pytest.hookimpl(tryfirst=True, optionalhook=True)
def pytest_xdist_auto_num_workers(config: pytest.Config) -> int:
    cores, memory = len(os.sched_getaffinity(0)), psutil.virtual_memory().total
    return count_processes(cores, memory, extra=int(config.option.extra_process))


def count_processes(cores: int, memory: int, root: Path = Path("/"), extra: int = 0) -> int:
    """Return how many test processes fit, given the limits of this process's control groups."""
    limits = [cores + extra, memory // _MEMORY_PER_PROCESS]
    for group in _list_control_groups(root):
        quota = _read_numbers(group, "cpu.max", "cpu.cfs_quota_us", "cpu.cfs_period_us")
        if len(quota) == 2:
            limits.append(math.ceil(quota[0] / quota[1]) + extra)
        sizes = _read_numbers(group, "memory.max", "memory.limit_in_bytes")
        limits += [size // _MEMORY_PER_PROCESS for size in sizes]
    return max(1, min(limits))


def _list_control_groups(root: Path) -> Iterator[Path]:
    """Yield the folders of this process's groups and of their parents, in cgroup v1 and v2."""
    memberships = root / "proc/self/cgroup"
    for line in memberships.read_text().splitlines() if memberships.exists() else ():
        _, controllers, name = line.split(":", 2)
        group = Path(name.lstrip("/"))
        for folder in (group, *group.parents):
            yield root / "sys/fs/cgroup" / controllers / folder


def _read_numbers(group: Path, *names: str) -> list[int]:
    """Return the numbers in these files, without "max" and -1, which stand for no limit."""
    texts = ((group / name).read_text() for name in names if os.access(group / name, os.R_OK))
    return [int(word) for text in texts for word in text.split() if word.isdigit()]
