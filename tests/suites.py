"""Divide the tests between ``make test`` (SUITE=quick) and ``make system`` (SUITE=system).

Tests in ``SYSTEM_FOLDERS`` or marked ``system`` run only in the system suite. Tests marked
``sampled`` run in both: a seeded sample of their inputs in the quick suite, and all of them in the
system suite. Without SUITE, every selected test runs with all its inputs.
"""

import os
from collections.abc import Iterable, Sequence
from pathlib import Path
from random import Random
from typing import Any, TypeVar

import pytest

Value = TypeVar("Value")

SUITE = os.environ.get("SUITE", "")
QUICK = SUITE == "quick"
SYSTEM_FOLDERS = {
    Path(__file__).parent / name
    for name in (
        *("access", "benchmarks", "browser", "faults", "fuzzing", "installation"),
        *("integration/deploy", "integration/merging", "journeys", "releases"),
    )
}
_SAMPLE_ONE_IN = 5


def is_selected(item: pytest.Item) -> bool:
    """Return whether the test belongs to the running suite."""
    system = item.get_closest_marker("system") or not SYSTEM_FOLDERS.isdisjoint(item.path.parents)
    if SUITE == "system":
        return bool(system or item.get_closest_marker("sampled"))
    return not (QUICK and system)


def examples(count: int) -> dict[str, Any]:
    """Return the Hypothesis settings of a ``sampled`` test that has ``count`` examples in full."""
    if QUICK:
        return {"max_examples": count // _SAMPLE_ONE_IN, "derandomize": True}
    return {"max_examples": count}


def sample(values: Sequence[Value], seed: str) -> Sequence[Value]:
    """Return the inputs of a ``sampled`` test."""
    return Random(seed).sample(values, -(-len(values) // _SAMPLE_ONE_IN)) if QUICK else values


def quick_first(count: int, values: Iterable[Any]) -> list[Any]:
    """Return parameters of which the first ``count`` run in the quick suite, the rest in system."""
    return [
        pytest.param(value, marks=() if index < count else pytest.mark.system)
        for index, value in enumerate(values)
    ]
