"""The definition of a rate limit."""

from typing import NamedTuple

from shared.refusal import TooMany


class RateLimit(NamedTuple):
    """A limit of ``most`` attempts per ``seconds``.

    ``refusal`` is the error raised beyond it; ``wrong`` is what a wrong guess costs, in attempts.
    """

    name: str
    most: int
    seconds: int
    refusal: type[TooMany]
    wrong: int = 1
