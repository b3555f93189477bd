"""Put volunteers and teams where they belong after their organisation has moved or merged.

A record's ``handover`` notes which organisation a merger took it from and gave it to, so that
revoking the merger can return it.
"""

from collections.abc import Collection

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain.records import (
    Handover,
    Organisation,
    Team,
    TeamChanges,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.store.handovers import Handovers


class Placement:
    """Reassigns volunteers and teams to organisations. Raises Changed on a concurrent edit."""

    def __init__(self, context: Context, session: ClientSession | None = None) -> None:
        self._context, self._session = context, session
        self._nodes: dict[str, Organisation] = {}

    def node(self, key: str) -> Organisation:
        """Return the organisation with this id."""
        if key not in self._nodes:
            self._nodes[key] = self._context.store.organisations.get(key, self._session)
        return self._nodes[key]

    def destination(
        self, owner_id: str, handover: Handover | None = None
    ) -> tuple[Organisation, Handover | None]:
        """Return a record's rightful organisation and its new ``handover``.

        A record that was moved by hand after a merger no longer follows that merger.
        """
        origin = handover["from_id"] if handover and handover["to_id"] == owner_id else owner_id
        node = self.node(origin)
        while merger := node.get("merger"):
            node = self.node(merger["successor_id"])
        return node, None if node["_id"] == origin else {"from_id": origin, "to_id": node["_id"]}

    def free_name(self, name: str, handover: Handover | None, taken: Collection[str]) -> str:
        """Return an unused name, adding the former organisation or a number if needed."""
        suffix = f"（{self.node(handover['from_id'])['name']}）" if handover else ""
        name = name.removesuffix(suffix) or name
        numbered = (f"{name}（{number}）" for number in range(2, len(taken) + 3))
        return next(option for option in (name, name + suffix, *numbered) if option not in taken)

    def update_person(self, person: Volunteer) -> bool:
        """Update the volunteer's organisation, and return whether it changed."""
        node, handover = self.destination(person["organisation_id"], person.get("handover"))
        if node["path"] == person["organisation_path"]:
            return False
        changes: VolunteerChanges = {"organisation_path": node["path"]}
        if node["_id"] != person["organisation_id"]:
            changes |= {"organisation_id": node["_id"], "handover": handover}
        self._context.store.people.change(person, changes, told="details", at=self._context.clock())
        return True

    def update_team(self, team: Team) -> bool:
        """Update the team's organisation, and return whether it changed."""
        node, handover = self.destination(team["organisation_id"], team.get("handover"))
        if node["path"] == team["organisation_path"]:
            return False
        changes: TeamChanges = {"organisation_path": node["path"]}
        if node["_id"] != team["organisation_id"]:
            taken = Handovers(self._context.store.database).names_in("teams", node["_id"])
            name = self.free_name(team["name"], handover or team.get("handover"), taken)
            changes |= {"organisation_id": node["_id"], "handover": handover, "name": name}
        self._context.store.teams.change(team, changes, at=self._context.clock())
        return True
