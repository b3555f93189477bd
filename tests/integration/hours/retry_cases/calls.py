"""The types of the ``COMMANDS`` that each feature's module lists."""

from collections.abc import Callable
from typing import Any, NamedTuple

from tests.integration.hours.service import HoursService

COORDINATOR = "b" * 24


class Call(NamedTuple):
    """A request: ``path`` is under /api/v1; the caller has ``role`` in ``scope``."""

    path: str
    body: Any
    scope: str
    role: str = "coordinator"


Make = Callable[[HoursService], Call]
# By route: how it is made idempotent, and calls that test it. "id": the record's id derives from
# the key; "mark": the record stores the command's id; "itself": followed by why it needs neither.
Commands = dict[str, tuple[str, list[Make]]]
