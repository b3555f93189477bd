"""An activity's sign-ups as the checks read them: stored, intended and shown to staff."""

from dataclasses import dataclass
from functools import cached_property

from tests.simulation.county import County
from tests.simulation.features.intentions import (
    intentions_behind,
)
from tests.simulation.features.programme import Record, managers_of


@dataclass
class Roster:
    """One activity's sign-ups, and what its staff are shown of them."""

    county: County
    rows: list[Record]
    people: dict

    @property
    def activity(self):
        return self.rows[0].activity

    @property
    def upcoming(self) -> list[Record]:
        """The sign-ups for shifts that have not begun, of people who have not checked in."""
        rows = (row for row in self.rows if row["start"] > self.county.now)
        return [row for row in rows if not (row["open"] or row["intervals"])]

    def _read(self, route: str, readers) -> list[dict] | None:
        replies = (self.county.send(reader, route) for reader in readers)
        return next((reply.data["items"] for reply in replies if reply.ok), None)

    @cached_property
    def shown(self) -> dict[str, dict]:
        route = f"GET rosters?activity_id={self.activity['_id']}&limit=100"
        lines = self._read(route, managers_of(self.county, self.activity)) or ()
        return {line["sign_up_id"]: line for line in lines}

    @cached_property
    def contacts(self) -> list[dict] | None:
        route = f"GET activities/{self.activity['_id']}/emergency-contacts"
        return self._read(route, managers_of(self.county, self.activity)[:1])

    def intentions(self, row: Record):
        return intentions_behind(self.county, row.row, self.people)

    def is_cancelled(self, row: Record) -> bool:
        cancelled = [shift["shift_id"] for shift in self.activity["shifts"] if shift["cancelled"]]
        return self.activity["status"] == "cancelled" or row["shift_id"] in cancelled

    def is_merged(self, row: Record) -> bool:
        return any(item.person_id != row["volunteer_id"] for item in self.intentions(row))
