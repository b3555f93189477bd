"""Simulate a process that is killed in the middle of its work."""

from typing import Any

import pytest


class Killed(BaseException):
    """A simulated kill -9, which ``except Exception`` does not catch."""


def crash_after(monkeypatch: pytest.MonkeyPatch, owner: type, name: str, after: int) -> None:
    """Make ``owner.name`` raise ``Killed`` after completing its call number ``after``."""
    original, calls = getattr(owner, name), []

    def crashing(*args: Any, **overrides: Any) -> Any:
        result = original(*args, **overrides)
        calls.append(1)
        if len(calls) == after:
            raise Killed
        return result

    monkeypatch.setattr(owner, name, crashing)
