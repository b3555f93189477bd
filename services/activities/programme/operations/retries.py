"""Retry a command after an optimistic locking conflict."""

from collections.abc import Callable
from functools import wraps
from typing import ParamSpec, TypeVar

from shared.refusal import Changed

_MAX_RETRIES = 5
P = ParamSpec("P")
T = TypeVar("T")


def retry_on_conflict(command: Callable[P, T]) -> Callable[P, T]:
    """Decorate a command to be retried when it raises Changed.

    For example, the worker may end an activity just as an organiser saves its results.
    """

    @wraps(command)
    def wrapper(*args: P.args, **kwargs: P.kwargs) -> T:
        for _ in range(_MAX_RETRIES):
            try:
                return command(*args, **kwargs)
            except Changed:
                continue
        return command(*args, **kwargs)

    return wrapper
