"""Find the people whom a shared text may mention, and decide which names it hides.

| Who | Hidden if |
|---|---|
| Connected with the activities | She may not be named, or has deleted her account |
| Under the organisation that shares the text | Her name is left off shared lists |
| Likewise | She is a minor whom the office knows, and no known adult there has her name |

A person is hidden under every name that she has had, also in profiles merged with hers.
"""

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from typing import NamedTuple, cast

from services.activities.programme.domain.records import Activity
from services.activities.replicas.domain import VolunteerReplica, names_of
from services.activities.replicas.store.people import People
from shared.people.known_people import KnownPeople
from shared.people.profiles import merged_profile_ids
from shared.people.shared_names import may_be_named
from shared.people.shared_text import Censor, batch_possible_names
from shared.replicas.left_off_names import LeftOffNames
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


class MentionedPeople:
    """The people whom a text about these activities, shared by the office at ``path``, may name.

    ``other_ids`` are connected in another way, as the text's writer is.
    """

    def __init__(
        self,
        activity_ids: Collection[str],
        path: str,
        other_ids: Iterable[str] = (),
        *,
        database: Db,
        today: date,
    ) -> None:
        self._mentions = Mentions(database)
        self._today = today
        self._path = path
        self.links = self._mentions.list_links(activity_ids)
        connected_ids = {*other_ids, *(link.volunteer_id for link in self.links)}
        self._left_off_ids = LeftOffNames(database).ids()
        self.profiles = People(database).get_with_merged(connected_ids | self._left_off_ids)
        self._connected_ids = set(map(self._kept_id, connected_ids))

    def _kept_id(self, volunteer_id: str) -> str:
        """Return the id of the profile that a duplicate was finally merged into, or its own."""
        # The loop only bounds the steps: a chain of merges cannot outnumber the profiles.
        for _ in self.profiles:
            if not (target := self.profiles.get(volunteer_id, {}).get("merged_into")):
                break
            volunteer_id = target
        return volunteer_id

    def get(self, volunteer_id: str) -> VolunteerReplica | None:
        """Return the person's present profile, which after a merge is the one that was kept."""
        return self.profiles.get(self._kept_id(volunteer_id))

    def is_erased(self, volunteer_id: str) -> bool:
        return (self.get(volunteer_id) or {}).get("closed") == "erased"

    def may_name(self, volunteer_id: str) -> bool:
        # An erasure also deletes the choice to leave her name off, so assume that she made it.
        if self.is_erased(volunteer_id):
            return False
        return may_be_named(self.get(volunteer_id), self._left_off_ids, self._today)

    def build_censor(self, texts: Iterable[str]) -> Censor:
        """Return the filter for these texts."""
        nearby_ids = {
            self._kept_id(key)
            for key, profile in self.profiles.items()
            if profile["organisation_path"].startswith(self._path)
        }
        hidden: set[str] = set()
        nameable: list[VolunteerReplica] = []
        for key, profile in self.profiles.items():
            if self._kept_id(key) in self._connected_ids or self._kept_id(key) in nearby_ids:
                if self.may_name(key):
                    nameable.append(profile)
                else:
                    hidden.update(names_of(profile))
        others = nameable + self._mentions.list_named_in(texts, self._path)
        known_people = self._mentions.known_people
        hidden |= known_people.find_minors_names(others, self._today)
        return known_people.build_censor(hidden, others)


def clean_texts(
    texts: Sequence[str], activity_ids: Collection[str], path: str, *, database: Db, today: date
) -> list[str]:
    """Return texts about these activities as the office at ``path`` may share them."""
    censor = MentionedPeople(activity_ids, path, database=database, today=today).build_censor(texts)
    return [censor.clean(text) for text in texts]
