"""Divide the tests between ``make test`` (SUITE=quick) and ``make system`` (SUITE=system).

Tests in ``SYSTEM_FOLDERS`` or marked ``system`` run only in the system suite. Tests marked
``sampled`` run in both: a seeded sample of their inputs in the quick suite, and the others in the
system suite. Tests marked ``release`` run in neither, but in ``make release-check``. Without SUITE,
every selected test runs with all its inputs.

PART limits the system suite to one of its ``PARTS``, so that several machines can share it.
"""

import os
import re
from collections.abc import Iterable, Sequence
from functools import cache
from pathlib import Path
from random import Random
from typing import Any, TypeVar

import pytest

from tests.support.scheduling import LIVE_SYSTEM, PAGES, group_of

Value = TypeVar("Value")

SUITE = os.environ.get("SUITE", "")
QUICK = SUITE == "quick"
PART = os.environ.get("PART", "")
SYSTEM_FOLDERS = {
    Path(__file__).parents[1] / name
    for name in (
        *("access", "benchmarks", "browser", "faults", "fuzzing", "installation"),
        *("integration/deploy", "integration/merging", "journeys", "releases"),
    )
}
# The groups of scheduling.py, by the start of their names. The first match counts, and the
# last part takes every other group. .github/workflows/ci.yml has a job for each part.
PARTS = {
    "browser": (LIVE_SYSTEM,),
    "pages": (PAGES,),
    "installation": ("tests/installation/",),
    "deployment": ("tests/integration/deploy/", "tests/faults/", "tests/journeys/"),
    "integration": ("tests/integration/",),
    "other": ("",),
}
_SAMPLE_ONE_IN = 5
_SYSTEM_MARK = re.compile(r"mark\.system|mark\.sampled|quick_first")


def is_selected(item: pytest.Item) -> bool:
    """Return whether the test belongs to the running suite."""
    if SUITE and item.get_closest_marker("release"):
        return False
    system = item.get_closest_marker("system") or _is_in_system_folder(item.path)
    if SUITE == "system":
        return bool(system or item.get_closest_marker("sampled")) and _is_in_part(item.nodeid)
    return not (QUICK and system)


def is_left_uncollected(path: Path) -> bool:
    """Return whether the running suite has no test in this file or folder, and need not load it."""
    if QUICK:
        return path in SYSTEM_FOLDERS
    return SUITE == "system" and path.match("test_*.py") and not _may_have_system_tests(path)


def is_hidden_from_system_suite(item: pytest.Item) -> bool:
    """Return whether a test is marked for the system suite in a way that its file does not show."""
    is_marked = item.get_closest_marker("system") or item.get_closest_marker("sampled")
    return bool(is_marked) and not _may_have_system_tests(item.path)


@cache
def _may_have_system_tests(file: Path) -> bool:
    return _is_in_system_folder(file) or bool(_SYSTEM_MARK.search(file.read_text(encoding="utf-8")))


@cache
def _is_in_system_folder(file: Path) -> bool:
    return not SYSTEM_FOLDERS.isdisjoint(file.parents)


def part_of(nodeid: str) -> str:
    """Return the part of the system suite that runs this test."""
    group = group_of(nodeid)
    return next(part for part, starts in PARTS.items() if group.startswith(starts))


def _is_in_part(nodeid: str) -> bool:
    if not PART:
        return True
    if PART not in PARTS:
        raise pytest.UsageError(f'PART must be one of {", ".join(PARTS)}, not "{PART}"')
    return part_of(nodeid) == PART


def examples(count: int) -> dict[str, Any]:
    """Return the Hypothesis settings of a ``sampled`` test that has ``count`` examples in full."""
    if QUICK:
        return {"max_examples": count // _SAMPLE_ONE_IN, "derandomize": True}
    return {"max_examples": count}


def sample(values: Sequence[Value], seed: str) -> Sequence[Value]:
    """Return the inputs of a ``sampled`` test. The two suites together have each of them once."""
    if not SUITE:
        return values
    chosen = Random(seed).sample(range(len(values)), -(-len(values) // _SAMPLE_ONE_IN))
    if QUICK:
        return [values[index] for index in chosen]
    return [value for index, value in enumerate(values) if index not in chosen]


def quick_first(count: int, values: Iterable[Any]) -> list[Any]:
    """Return parameters of which the first ``count`` run in the quick suite, the rest in system."""
    return [
        pytest.param(value, marks=() if index < count else pytest.mark.system)
        for index, value in enumerate(values)
    ]
