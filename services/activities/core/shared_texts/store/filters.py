"""Decide which names and phones a shared text hides.

| Who | Hidden if |
|---|---|
| Connected with the activities | She may not be named, or has deleted her account |
| Under the organisation that shares the text | Her name is left off shared lists |
| Likewise | She is a minor whom the office knows, and no known, connected adult has her name |
| Anywhere else | Her name is left off shared lists, and no known, connected adult has it |

Anybody can register as a child called 文化礼堂. So a person whom the office does not know is not
hidden if her name is a place in the activity's address. If she leaves off a name that may be a
word, the last row does not apply, and the address and set phrases such as 平安家庭 keep the word.

A person is hidden under every name that she has had, also in profiles merged with hers. So is
a nickname that an office has linked to her, where ``domain.means_owner`` finds that it means her.
The published list adds the left-off names in pinyin, and those of erased people.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence, Set
from datetime import date
from typing import NamedTuple

from services.activities.core.replicas.domain import (
    BusyTime,
    VolunteerReplica,
    is_distinctive,
    names_of,
    phones_of,
    spelling_key,
)
from services.activities.core.replicas.store.people import People
from services.activities.core.shared_texts.domain import (
    Spelling,
    means_owner,
)
from services.activities.core.shared_texts.store.mentions import (
    Found,
    Link,
    Mentions,
    fold_spelling,
)
from shared.parsing.name_keys import fold_text
from shared.parsing.personal_numbers import hide_personal_numbers, to_digits
from shared.parsing.text import clean_text
from shared.people.profiles import merged_profile_ids
from shared.people.shared_names import is_left_off, may_be_named
from shared.people.shared_text import (
    Censor,
    batch_possible_names,
    is_place_in,
    list_places_with,
)
from shared.people.text_filter import TextFilter
from shared.replicas.left_off_names import LeftOffNames
from shared.storage.mongo import Db
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE


class ActivityTexts(NamedTuple):
    """Texts about one activity, whose host is the organisation at ``path``."""

    activity_id: str
    path: str
    person_in_charge_id: str
    texts: Sequence[str]


def _choose_scoped(
    scoped: Mapping[str, Set[str]], activity_ids: Set[str], day_ids: Set[str], path: str
) -> frozenset[str]:
    """Return the scoped names that a text about these activities hides.

    An erased stranger must not blank a word in her office's later activities. So the office counts
    only for a text about no activity, or about a duty, whose new days copy its earlier texts.
    """
    if activity_ids and activity_ids.isdisjoint(day_ids):
        return frozenset(name for name, ids in scoped.items() if ids & activity_ids)
    scope_ids = activity_ids | {path.strip("/").rpartition("/")[2]}
    return frozenset(name for name, ids in scoped.items() if ids & scope_ids or path == "/")


class MentionedPeople:
    """The people whom a text about these activities, shared by the office at ``path``, may name.

    ``other_ids`` are connected in another way, as the text's writer is. A filter loads only the
    people whom its texts name, so it suits no other text, and a crowded activity costs no more.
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
        self._people = People(database)
        self._today = today
        self._activity_ids = activity_ids
        self._path = path
        self._other_ids = set(other_ids)
        self._left_off = LeftOffNames(database).load()
        self._left_off_ids = self._left_off.ids
        self.links: list[Link] = []
        self.profiles: dict[str, VolunteerReplica] = {}

    def load_everyone(self) -> None:
        """Load all who are connected or left off, for a caller that asks about unnamed people."""
        self.links = self._mentions.list_links(self._activity_ids)
        linked_ids = {link.volunteer_id for link in self.links}
        self._load_profiles(linked_ids | self._other_ids | self._left_off_ids)

    def _load_profiles(self, volunteer_ids: Set[str]) -> None:
        """Add these profiles and all that are merged with them, however often."""
        asked_ids = set(self.profiles)
        while missing_ids := volunteer_ids - asked_ids:
            found = self._people.get_with_merged(missing_ids)
            self.profiles = self.profiles | found
            asked_ids |= {*missing_ids, *found}
            volunteer_ids = {key for row in found.values() for key in merged_profile_ids(row)}

    def _load_mentioned(self, texts: Collection[str]) -> Found:
        """Load the profiles and links of the people whom the texts may mean.

        Return those whose present Chinese name occurs, and the spellings with their kept profiles.
        """
        people, spellings, listed, scoped = self._mentions.find_in(texts, self._left_off)
        if not people and not spellings:
            return Found([], [], listed, scoped)
        loaded_ids = set(self.profiles)
        self._load_profiles(
            {row["_id"] for row in people} | {row.volunteer_id for row in spellings}
        )
        if new_ids := self.profiles.keys() - loaded_ids:
            self.links = self.links + self._mentions.list_links(self._activity_ids, new_ids)
        chinese_names = {name for names in batch_possible_names(texts) for name in names}
        return Found(
            [person for person in people if person["name"] in chinese_names],
            [
                row._replace(volunteer_id=self._kept_id(row.volunteer_id))
                for row in spellings
                if self.get(row.volunteer_id)
            ],
            listed,
            scoped,
        )

    def _find_left_off_phones(self, texts: Collection[str]) -> set[str]:
        """Return the numbers in the texts that belong to people who are left off shared lists.

        Call it after ``_load_mentioned``, because it loads profiles without their links.
        """
        if self._left_off_ids:
            self._load_profiles(self._mentions.find_phone_owners(texts, self._left_off_ids))
        return self._left_off.find_phones(texts) | to_digits(
            phone
            for key, row in self.profiles.items()
            if self._is_left_off(key)
            for phone in phones_of(row)
        )

    def _find_strangers_named_as_places(self) -> dict[str, set[str]]:
        """Return, by activity, the unknown people who would otherwise blank its address."""
        strangers = [
            person
            for key, person in self.profiles.items()
            if key == self._kept_id(key)
            and not (self.may_name(key) or self.is_erased(key) or self._is_left_off(key))
            and not self._mentions.known_people.includes(person)
        ]
        locations = self._mentions.load_locations(self._activity_ids) if strangers else {}
        return {
            activity_id: {
                person["_id"]
                for person in strangers
                if any(is_place_in(location, name) for name in names_of(person))
            }
            for activity_id, location in locations.items()
        }

    def _find_places_named_as_strangers(self, scoped: Iterable[str]) -> dict[str, frozenset[str]]:
        """Return, by activity, the words of its address that contain an unconfirmed name."""
        names = {
            name
            for key, person in self.profiles.items()
            if self._is_unconfirmed(key)
            for name in names_of(person)
        }
        names.update(scoped)
        locations = self._mentions.load_locations(self._activity_ids) if names else {}
        return {
            key: frozenset(place for name in names for place in list_places_with(location, name))
            for key, location in locations.items()
        }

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
        people, spellings, listed, scoped = self._load_mentioned(list(texts))
        named = [person for person in people if person["organisation_path"].startswith(self._path)]
        linked_ids = {link.volunteer_id for link in self.links}
        connected_ids = set(map(self._kept_id, linked_ids | self._other_ids))
        nicknames = self._choose_nicknames(spellings, named, connected_ids, self._path)
        kept_ids = connected_ids | self._find_nearby_ids(self._path)
        strangers = self._find_strangers_named_as_places()
        ignored_ids = {key for ids in strangers.values() for key in ids}
        named = [person for person in named if person["_id"] not in ignored_ids]
        all_places = self._find_places_named_as_strangers(scoped)
        places = {word for row in all_places.values() for word in row}
        day_ids = self._mentions.list_duty_days(self._activity_ids) if scoped else set()
        words = _choose_scoped(scoped, {*self._activity_ids}, day_ids, self._path)
        return self._build_censor(kept_ids - ignored_ids, named, nicknames, listed, words, places)

    def build_left_off_censor(self, texts: Collection[str]) -> Censor:
        """Return a filter for these texts that hides only the people who are left off."""
        if not self._left_off_ids:
            return Censor()
        _, spellings, listed, scoped = self._load_mentioned(texts)
        left_off_ids = set(filter(self._is_left_off, self.profiles))
        names = {name for key in left_off_ids for name in names_of(self.profiles[key])}
        nicknames = [row.text for row in spellings if row.volunteer_id in left_off_ids]
        return Censor([*names, *listed, *scoped, *filter(is_distinctive, nicknames)])

    def build_filters(self, activities: Sequence[ActivityTexts]) -> list[TextFilter]:
        """Return a filter for each activity, which hides what its own ``build_censor`` would."""
        paths = {activity.path for activity in activities}
        texts = {text for activity in activities for text in activity.texts}
        named, spellings, all_listed, scoped = self._load_mentioned(texts)
        connected_ids: dict[str, set[str]] = defaultdict(set)
        for link in self.links:
            connected_ids[link.activity_id].add(self._kept_id(link.volunteer_id))
        nearby_ids = {path: self._find_nearby_ids(path) for path in paths}
        names = {
            (self._kept_id(key), fold_spelling(name))
            for key, profile in self.profiles.items()
            for name in names_of(profile)
        }
        strangers = self._find_strangers_named_as_places()
        all_places = self._find_places_named_as_strangers(scoped)
        day_ids = self._mentions.list_duty_days(self._activity_ids) if scoped else set()
        phones = self._find_left_off_phones(texts)
        # Most activities name nobody, and the dates of a series name the same people.
        by_people: dict[tuple[frozenset[str], ...], TextFilter] = {}
        filters = []
        for activity in activities:
            text = fold_spelling("\n".join(activity.texts))
            own_ids = connected_ids[activity.activity_id]
            own_ids = own_ids | {self._kept_id(activity.person_in_charge_id)}
            ignored_ids = strangers.get(activity.activity_id, set())
            ids = (own_ids | nearby_ids[activity.path]) - ignored_ids
            mentioned_ids = frozenset(key for key, name in names if key in ids and name in text)
            others = [
                person
                for person in named
                if fold_spelling(person["name"]) in text
                and person["organisation_path"].startswith(activity.path)
                and person["_id"] not in ignored_ids
            ]
            used = [row for row in spellings if fold_spelling(row.text) in text]
            nicknames = self._choose_nicknames(used, others, own_ids, activity.path)
            listed = frozenset(name for name in all_listed if fold_spelling(name) in text)
            other_ids = frozenset(person["_id"] for person in others)
            places = all_places.get(activity.activity_id, frozenset())
            words = _choose_scoped(scoped, {activity.activity_id}, day_ids, activity.path)
            people = (mentioned_ids, other_ids, nicknames, listed, words, places)
            if people not in by_people:
                censor = self._build_censor(mentioned_ids, others, nicknames, listed, words, places)
                mentioned = [*filter(None, map(self.get, mentioned_ids)), *others]
                hidden_phones = to_digits(
                    row["phone"] for row in mentioned if censor.hides(row["name"])
                )
                by_people[people] = TextFilter(censor, phones | hidden_phones)
            filters.append(by_people[people])
        return filters

    def _choose_nicknames(
        self,
        spellings: Sequence[Spelling],
        named: Sequence[VolunteerReplica],
        connected_ids: Set[str],
        path: str,
    ) -> frozenset[str]:
        """Return the spellings that mean a hidden person. Only someone who is shown is a rival."""
        hidden = [row for row in spellings if self._is_hidden(row.volunteer_id, connected_ids)]
        keys = {row.key for row in hidden}
        rivals = [row for row in spellings if row not in hidden]
        rivals += [
            Spelling(person["name"], person["_id"], person["organisation_path"])
            for person in named
            if spelling_key(person["name"]) in keys
            and may_be_named(person, self._left_off_ids, self._today)
            and self._mentions.known_people.includes(person)
        ]
        return frozenset(
            row.text
            for row in hidden
            if means_owner(
                row, [rival for rival in rivals if rival.key == row.key], connected_ids, path
            )
        )

    def _is_hidden(self, kept_id: str, connected_ids: Set[str]) -> bool:
        """Return whether a text hides this person, whom staff have picked and therefore know."""
        if kept_id in connected_ids:
            return not self.may_name(kept_id)
        is_minor = age_of(self.profiles[kept_id], self._today).is_under(ADULT_AGE)
        return is_minor or self._is_left_off(kept_id)

    def _find_nearby_ids(self, path: str) -> set[str]:
        """Return the people under ``path`` who are left off shared lists."""
        return {
            self._kept_id(key)
            for key, profile in self.profiles.items()
            if profile["organisation_path"].startswith(path) and self._is_left_off(key)
        }

    def _is_left_off(self, volunteer_id: str) -> bool:
        profiles = filter(None, (self.profiles[volunteer_id], self.get(volunteer_id)))
        return any(is_left_off(profile, self._left_off_ids) for profile in profiles)

    def _is_unconfirmed(self, volunteer_id: str) -> bool:
        person = self.profiles[volunteer_id]
        own_ids = self._left_off.own_ids
        return self._mentions.known_people.is_unconfirmed(person, names_of(person), own_ids)

    def _build_censor(
        self,
        kept_ids: Set[str],
        named: list[VolunteerReplica],
        nicknames: Set[str],
        listed: Set[str],
        words: Set[str],
        places: Set[str],
    ) -> Censor:
        """Hide those of ``kept_ids`` who may not be named, and the minors among ``named``.

        Whoever else is left off is hidden too, since she may be a guest or have moved away.
        ``listed`` has more such names from the published list, and ``words`` its scoped ones.
        """
        hidden = set(nicknames)
        unconfirmed = set(words)
        left_off_elsewhere = set(listed)
        nameable: list[VolunteerReplica] = []
        for key, profile in self.profiles.items():
            if self._kept_id(key) in kept_ids:
                if self.may_name(key):
                    nameable.append(profile)
                elif self._is_unconfirmed(key):
                    unconfirmed.update(names_of(profile))
                else:
                    hidden.update(names_of(profile))
            elif self._is_left_off(key) and not self._is_unconfirmed(key):
                left_off_elsewhere.update(names_of(profile))
        others = nameable + named
        known_people = self._mentions.known_people
        hidden |= known_people.find_minors_names(
            others, self._today, {row["_id"] for row in nameable}
        )
        folded_names = set(map(fold_text, left_off_elsewhere))
        namesakes = {
            fold_text(person["name"])
            for person in nameable
            if fold_text(person["name"]) in folded_names and known_people.includes(person)
        }
        hidden |= {name for name in left_off_elsewhere if fold_text(name) not in namesakes}
        return known_people.build_censor(hidden, others, unconfirmed - hidden, places)


def load_filters(
    activities: Sequence[ActivityTexts], *, database: Db, today: date
) -> list[TextFilter]:
    """Return each activity's filter. A long list takes the same queries as a single activity."""
    if not activities:
        return []
    activity_ids = {activity.activity_id for activity in activities}
    people = MentionedPeople(activity_ids, "/", database=database, today=today)
    return people.build_filters(activities)


def may_need_filter(texts: Collection[str], database: Db) -> bool:
    """Return whether texts have a personal number, or anybody's name or nickname.

    Sign-ups are read often, and this one query spares most of them the loading of their activities.
    """
    has_number = any(hide_personal_numbers(text) != text for text in map(clean_text, texts))
    return has_number or any(Mentions(database).find_in(texts, LeftOffNames(database).load()))


def clean_texts(
    texts: Sequence[str], activity_ids: Collection[str], path: str, *, database: Db, today: date
) -> list[str]:
    """Return texts about these activities as the office at ``path`` may share them."""
    censor = MentionedPeople(activity_ids, path, database=database, today=today).build_censor(texts)
    return [censor.clean(text) for text in texts]


def clean_clash(clash: BusyTime, database: Db, today: date) -> BusyTime:
    """Return a clashing shift with its activity's present title, as a volunteer may read it."""
    query = {"shifts.shift_id": clash["shift_id"]}
    activity = database["activities"].find_one(query, ["title", "organisation_path"])
    typed = activity["title"] if activity else clash["title"]
    activity_ids = [activity["_id"]] if activity else []
    path = activity["organisation_path"] if activity else "/"
    [title] = clean_texts([typed], activity_ids, path, database=database, today=today)
    return {**clash, "title": title}
