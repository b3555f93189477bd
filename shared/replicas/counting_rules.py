"""The ``counting_rules`` collection: the hours service's last ``counting_rules_changed``."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple, cast

from shared.hour_counting import CountingRules, RecordingRules
from shared.replicas.replica import Replica
from shared.storage.mongo import Db

COLLECTION = "counting_rules"
"""The collection, and the id of its one document."""
STATUTORY_RECORDING: RecordingRules = {"back_entry_allowed": True, "recording_days": 10}
"""The rules of order 67, which apply until the hours service has published the office's own."""


class StarRules(NamedTuple):
    thresholds: Sequence[int]
    """The minutes that each star needs, ascending. Empty if the event did not state them."""
    on_application: bool


@dataclass(frozen=True, slots=True)
class CountingBook:
    """The published rules of all organisations. Each one's periods are in date order."""

    state: Mapping[str, Any]

    def rules_for(self, path: str, day: date) -> CountingRules:
        """Return the rules of the organisation at ``path`` on the local ``day``."""
        return cast(CountingRules, self._values_for(path, day))

    def recording_rules_for(self, path: str, day: date) -> RecordingRules:
        """Return the rules for recording a shift of that day afterwards."""
        return cast(RecordingRules, {**STATUTORY_RECORDING, **self._values_for(path, day)})

    def star_rules_for(self, path: str, day: date) -> StarRules:
        """Return the rules for the stars of the organisation's volunteers."""
        values = self._values_for(path, day)
        return StarRules(values.get("stars", ()), values.get("stars_on_application", False))

    def list_star_rule_owners(self) -> set[str]:
        """Return the ids of the organisations that have star rules of their own at some time."""
        return {
            period["organisation_id"]
            for period in self.state["periods"]
            if period["values"].keys() & {"stars", "stars_on_application"}
        }

    def _values_for(self, path: str, day: date) -> dict[str, Any]:
        own = {
            period["organisation_id"]: period["values"]
            for period in self.state["periods"]
            if period["first"] <= day.isoformat()
        }
        values = dict(self.state["defaults"])
        for organisation_id in path.strip("/").split("/"):
            values |= own.get(organisation_id, {})
        return values


class CountingRulesReplica(Replica):
    """Repository of the published rules."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "rules_id", ("defaults", "periods"))

    def book(self) -> CountingBook | None:
        """Return the rules, or None until the hours service has published them."""
        state = self.get(COLLECTION)
        return CountingBook(state) if state else None
