"""The rule that a request waits for a missing database only once.

Some steps go on after a failed query, such as the checks of the data's format and of revoked
sessions. If each waited its own five seconds, a page would take 15 seconds to report an outage.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

from pymongo.errors import ServerSelectionTimeoutError


@dataclass(slots=True)
class _Wait:
    """The message of the error with which a request's wait ended, if it did."""

    failure: str | None = None


_wait: ContextVar[_Wait | None] = ContextVar("primary_wait", default=None)


@contextmanager
def waiting_once() -> Iterator[None]:
    """Let only the first query of the block that finds no primary wait for one."""
    token = _wait.set(_Wait())
    try:
        yield
    finally:
        _wait.reset(token)


def note_timeout(error: ServerSelectionTimeoutError) -> None:
    """Remember that the current request, if there is one, has waited in vain."""
    if wait := _wait.get():
        wait.failure = str(error)


def get_failure() -> str | None:
    """Return the error's message if the current request has already waited in vain."""
    wait = _wait.get()
    return wait.failure if wait else None
