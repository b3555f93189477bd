"""The result type of consistency checks, and the decorator that defines a check."""

from collections.abc import Callable, Iterable
from functools import wraps
from itertools import islice
from typing import NamedTuple, ParamSpec

MAX_FINDINGS = 20
_Params = ParamSpec("_Params")


class Finding(NamedTuple):
    """A violation of an invariant ("I1" to "I8"); ``what`` names the record and the problem."""

    invariant: str
    what: str

    def __str__(self) -> str:
        return f"{self.invariant} {self.what}"


def check(
    invariant: str,
) -> Callable[[Callable[_Params, Iterable[str]]], Callable[_Params, list[Finding]]]:
    """Turn a generator of fault messages into a check that returns a list of findings.

    Findings beyond the limit are only counted, which keeps the report short.
    """

    def decorate(find_faults: Callable[_Params, Iterable[str]]) -> Callable[_Params, list[Finding]]:
        @wraps(find_faults)
        def checked(*args: _Params.args, **kwargs: _Params.kwargs) -> list[Finding]:
            messages = iter(find_faults(*args, **kwargs))
            findings = [Finding(invariant, message) for message in islice(messages, MAX_FINDINGS)]
            if remaining := sum(1 for _ in messages):
                findings.append(Finding(invariant, f"and {remaining} more like these"))
            return findings

        return checked

    return decorate
