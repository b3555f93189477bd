"""A write request as the laws see it."""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Any

from tests.simulation.cast import Person
from tests.simulation.county import County, Reply, match_operation

DUTY = "schedule/duties/{duty_id}"
MONTH = f"{DUTY}/months/{{month}}"
REGISTER = "custom-registers/{custom_register_id}"
ROW = f"{REGISTER}/rows/{{custom_row_id}}"


@dataclass(frozen=True)
class Request:
    """A request with its operation's name, and the ``ids`` in its path by name."""

    person: Person | None
    route: str
    operation: str
    ids: dict[str, Any]
    options: dict[str, Any] = field(default_factory=dict)

    @property
    def path(self) -> str:
        return self.route.partition(" ")[2].partition("?")[0]

    @property
    def body(self) -> dict[str, Any]:
        return self.options.get("json") or {}

    def with_body(self, body: dict[str, Any]) -> "Request":
        return replace(self, options=self.options | {"json": body})


Send = Callable[[Request], Reply]


def build_request(county: County, person: Person | None, route: str, **options: Any) -> Request:
    operation, ids = match_operation(county.system, route)
    return Request(person, route, operation, ids, options)
