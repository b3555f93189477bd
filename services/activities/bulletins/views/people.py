"""Describe the people of a bulletin's activities, and find those whom it may not name."""

from collections.abc import Iterable, Set

from services.activities.bulletins.domain.facts import Volunteers
from services.activities.bulletins.domain.privacy import Censor
from services.activities.context import Context
from services.activities.replicas.domain import VolunteerReplica
from shared.people.shared_names import may_be_named


class People:
    """The people whose names may occur in a bulletin's text.

    They are ``volunteer_ids``, and everyone under the organisation ``path`` whose name is left off
    shared lists. The censor replaces the names of those who may not be named, such as minors.
    """

    def __init__(self, volunteer_ids: Set[str], path: str, context: Context) -> None:
        store = context.store
        self._today = context.today
        self._left_off_ids = store.left_off_names.ids()
        self._people = store.people.get_with_merged(volunteer_ids | self._left_off_ids)
        kept_ids = {self._kept_id(key) for key in volunteer_ids}
        self._names = {
            key: person["name"]
            for key, person in self._people.items()
            if self._kept_id(key) in kept_ids or person["organisation_path"].startswith(path)
        }
        paths = {person["organisation_path"] for person in self._people.values()}
        units = store.copies.organisations({key for own in paths for key in own.split("/") if key})
        self._villages = {
            key: unit["name"] for key, unit in units.items() if unit["level"] == "village"
        }

    def _kept_id(self, volunteer_id: str) -> str:
        """Return the id of the profile that a duplicate was finally merged into, or its own."""
        # The loop only bounds the steps: a chain of merges cannot outnumber the profiles.
        for _ in self._people:
            if not (target := self._people.get(volunteer_id, {}).get("merged_into")):
                break
            volunteer_id = target
        return volunteer_id

    def _get(self, volunteer_id: str) -> VolunteerReplica | None:
        return self._people.get(self._kept_id(volunteer_id))

    def may_name(self, volunteer_id: str) -> bool:
        return may_be_named(self._get(volunteer_id), self._left_off_ids, self._today)

    def shareable_name(self, volunteer_id: str) -> str:
        person = self._get(volunteer_id)
        is_shown = person and person.get("closed") != "erased" and self.may_name(volunteer_id)
        return person["name"] if person and is_shown else ""

    def build_censor(self) -> Censor:
        hidden = {name for key, name in self._names.items() if not self.may_name(key)}
        return Censor(hidden, {*self._names.values()} - hidden)

    def describe(self, volunteer_ids: Iterable[str]) -> Volunteers:
        people = [self._get(key) or {} for key in volunteer_ids]
        village_ids = {self._village_id(person.get("organisation_path", "")) for person in people}
        return Volunteers(
            are_women=all(person.get("sex") == "female" for person in people),
            villages=[]
            if "" in village_ids
            else sorted(self._villages[key] for key in village_ids),
        )

    def _village_id(self, path: str) -> str:
        """Return the highest village on the path: a merged one lies under its successor."""
        return next((key for key in path.split("/") if key in self._villages), "")
