"""The parts of a service's context that the case repository needs."""

from collections.abc import Callable, Mapping
from datetime import date
from typing import Any, Protocol, TypeVar
from zoneinfo import ZoneInfo

from pymongo.client_session import ClientSession

from shared.replicas.volunteers import Replicas
from shared.sole_decisions.staff import Staff
from shared.storage.mongo import Db
from shared.time.clock import Clock

Record = Mapping[str, Any]
"""A case's values by stored name. Its case type declares the keys."""
Filter = Mapping[str, Any]
"""A MongoDB query on unencrypted values."""
Result = TypeVar("Result")


class CaseStore(Protocol):
    """A service's store. Confidential types also need ``data_keys``, working days ``calendar``."""

    @property
    def database(self) -> Db: ...

    @property
    def replicas(self) -> Replicas: ...

    @property
    def staff(self) -> Staff: ...

    def transaction(self, work: Callable[[ClientSession], Result]) -> Result: ...


class CaseContext(Protocol):
    """A service's context. Hooks and policies receive it whole, so there it is typed as Any."""

    @property
    def store(self) -> CaseStore: ...

    @property
    def clock(self) -> Clock: ...

    @property
    def zone(self) -> ZoneInfo: ...

    @property
    def today(self) -> date: ...


def value_at(record: Record, path: str) -> Any:
    """Return the value at a dotted path, such as "decision.reason", or None."""
    value: Any = record
    for part in path.split("."):
        value = (value or {}).get(part)
    return value


def is_empty(value: object) -> bool:
    return value in (None, "", [], {})
