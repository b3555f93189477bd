"""Decide which names a shared text hides.

| Who | Hidden if |
|---|---|
| Connected with the activities | She may not be named, or has deleted her account |
| Under the organisation that shares the text | Her name is left off shared lists |
| Likewise | She is a minor whom the office knows, and no known adult there has her name |

A person is hidden under every name that she has had, also in profiles merged with hers.
"""

from collections.abc import Collection, Iterable, Sequence
from datetime import date

from services.activities.replicas.domain import VolunteerReplica, names_of
from services.activities.replicas.store.people import People
from services.activities.shared_texts.store.mentions import Mentions
from shared.people.shared_names import may_be_named
from shared.people.shared_text import Censor
from shared.replicas.left_off_names import LeftOffNames
from shared.storage.mongo import Db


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
