"""Retention rules: when a confidential case may be destroyed, and who must agree.

closed → retention period → one person proposes → another approves, which locks the case →
LOCK_PERIOD → the key is deleted. A legal hold stops this at any point before the last.
"""

from collections.abc import Callable
from dataclasses import dataclass

from shared.cases.context import Record


@dataclass(frozen=True, slots=True, kw_only=True)
class Retention:
    """A case type's retention rules. The predicates see only unencrypted values."""

    expires: Callable[[Record], bool] = lambda record: False
    """The case is destroyed after ADVICE_YEARS without anyone's approval."""
    involves_child: Callable[[Record], bool] = lambda record: False
    """The case never expires, and is kept until the child turns CHILD_AGE."""
