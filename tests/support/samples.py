"""Parameters for tests with many costly inputs: a few are quick, and the others ``slow``."""

from collections.abc import Iterable, Sequence
from math import ceil
from random import Random
from typing import Any

import pytest

_QUICK_ONE_IN = 5


def sample(values: Sequence[Any], seed: str) -> list[Any]:
    """Return parameters of which a seeded fifth is quick. A tuple fills several arguments."""
    quick = Random(seed).sample(range(len(values)), ceil(len(values) / _QUICK_ONE_IN))
    parameters = []
    for index, value in enumerate(values):
        arguments = value if isinstance(value, tuple) else (value,)
        marks = () if index in quick else pytest.mark.slow
        parameters.append(pytest.param(*arguments, marks=marks))
    return parameters


def quick_first(count: int, values: Iterable[Any]) -> list[Any]:
    """Return parameters of which the first ``count`` are quick."""
    return [
        pytest.param(value, marks=() if index < count else pytest.mark.slow)
        for index, value in enumerate(values)
    ]


def example_counts(count: int) -> list[Any]:
    """Return two values for Hypothesis's ``max_examples``: a quick fifth, and the whole count."""
    return quick_first(1, [count // _QUICK_ONE_IN, count])
