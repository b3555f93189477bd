"""Retry a command after an optimistic locking conflict."""

from collections.abc import Callable
from functools import wraps
from typing import ParamSpec, TypeVar

from shared.refusal import Changed

_TIMES = 5
Asked = ParamSpec("Asked")
Found = TypeVar("Found")


def again(command: Callable[Asked, Found]) -> Callable[Asked, Found]:
    """Decorate a command to be retried when it raises Changed.

    For example, the worker may end an activity just as an organiser saves its results.
    """

    @wraps(command)
    def wrapper(*args: Asked.args, **kwargs: Asked.kwargs) -> Found:
        for _ in range(_TIMES):
            try:
                return command(*args, **kwargs)
            except Changed:
                continue
        return command(*args, **kwargs)

    return wrapper
