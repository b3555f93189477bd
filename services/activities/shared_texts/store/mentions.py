"""Queries for the people whom a text about some activities may mention."""

from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple, cast

from services.activities.programme.domain.records import Activity
from services.activities.replicas.domain import VolunteerReplica
from shared.people.known_people import KnownPeople
from shared.people.profiles import merged_profile_ids
from shared.people.shared_text import batch_possible_names
from shared.storage.mongo import Db
from shared.storage.subtrees import in_subtrees

_LINK_FIELDS = ["person_in_charge_id", "duty_id", "shifts.shift_id"]


class Link(NamedTuple):
    """A record that connects a volunteer with an activity."""

    activity_id: str
    volunteer_id: str
    may_have_attended: bool = False


class Mentions:
    """Reads the records of several features, in every status."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self.known_people = KnownPeople[VolunteerReplica](
            # The field is False once she has an account, and absent if she registered herself.
            was_entered=lambda person: "unclaimed" in person or bool(person.get("listed")),
            has_role=lambda person: bool(person.get("roles")),
            has_attended=lambda person: self.has_attended(merged_profile_ids(person)),
        )

    def list_links(self, activity_ids: Collection[str]) -> list[Link]:
        """Return everyone who is connected with these activities.

        That is whoever is in charge, signed up, was invited, is on a batch of back-entries or is
        planned for the duty. A withdrawal or a rejection does not end the connection.
        """
        if not activity_ids:
            return []
        ids = {"$in": [*activity_ids]}
        rows = self._database["activities"].find({"_id": ids}, _LINK_FIELDS)
        activities = cast(list[Activity], list(rows))
        links = [Link(row["_id"], row["person_in_charge_id"]) for row in activities]
        fields = ["activity_id", "volunteer_id", "status"]
        links += [
            Link(row["activity_id"], row["volunteer_id"], row["status"] == "accepted")
            for row in self._database["sign_ups"].find({"activity_id": ids}, fields)
        ]
        return links + self._list_shift_links(activities) + self._list_duty_links(activities)

    def _list_shift_links(self, activities: Sequence[Activity]) -> list[Link]:
        activity_ids = {
            shift["shift_id"]: activity["_id"]
            for activity in activities
            for shift in activity["shifts"]
        }
        query = {"shift_id": {"$in": [*activity_ids]}}
        return [
            Link(activity_ids[row["shift_id"]], row["volunteer_id"], row.get("kind") == "present")
            for collection in ("attendance_marks", "invitations")
            for row in self._database[collection].find(query, ["shift_id", "volunteer_id", "kind"])
        ]

    def _list_duty_links(self, activities: Sequence[Activity]) -> list[Link]:
        days = {row["_id"]: row["duty_id"] for row in activities if "duty_id" in row}
        entries = self._database["duty_entries"]
        planned = {
            key: entries.distinct("volunteer_id", {"duty_id": key}) for key in {*days.values()}
        }
        return [Link(day_id, key) for day_id, duty_id in days.items() for key in planned[duty_id]]

    def list_named_in(self, texts: Iterable[str], path: str) -> list[VolunteerReplica]:
        """Return the people under ``path`` whose Chinese names occur in the texts."""
        people: list[VolunteerReplica] = []
        for names in batch_possible_names(texts):
            query = {**in_subtrees("organisation_path", [path]), "name": {"$in": names}}
            rows = self._database["people"].find(query, {"outbox": 0})
            people += cast(Iterable[VolunteerReplica], rows)
        return people

    def has_attended(self, volunteer_ids: Collection[str]) -> bool:
        """Return whether attendance was recorded, or submitted, for any of these profiles."""
        person = {"volunteer_id": {"$in": [*volunteer_ids]}}
        return bool(
            self._database["sign_ups"].find_one({**person, "intervals.void": False}, ["_id"])
            or self._database["attendance_marks"].find_one({**person, "kind": "present"}, ["_id"])
        )
