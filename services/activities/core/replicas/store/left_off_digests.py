"""Compute what to hide for a person who is left off: her phones, names and nicknames."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Set
from functools import partial
from typing import NamedTuple, cast

from pymongo.client_session import ClientSession

from services.activities.core.replicas.domain import (
    VolunteerReplica,
    is_distinctive,
    names_of,
    phones_of,
)
from services.activities.core.replicas.store.known_people import build_known_people
from shared.people.names import may_be_word
from shared.people.profiles import merged_profile_ids
from shared.replicas.left_off_names import (
    digest_names,
    digest_phones,
    digest_pinyin,
    digest_scoped_names,
)
from shared.storage.mongo import Db


class Hidden(NamedTuple):
    """The digests for one choice, from all the profiles that are merged with its own."""

    digests: frozenset[str] = frozenset()
    has_links: bool = False  # whether they depend on nicknames, activities or attendance


def digest_phones_of(people: Iterable[VolunteerReplica]) -> list[str]:
    return digest_phones(phone for person in people for phone in phones_of(person))


def digest_unconfirmed(
    names: Collection[str], person: VolunteerReplica, activity_ids: Set[str]
) -> list[str]:
    """Digest her names for these activities, and for her organisation and those above it."""
    office_ids = person["organisation_path"].strip("/").split("/")
    return digest_pinyin(names) + digest_scoped_names(names, {*office_ids, *activity_ids})


def list_activity_ids(
    database: Db, profile_ids: Collection[str], session: ClientSession | None = None
) -> set[str]:
    """Return the activities for which she signed up, was invited or is planned."""
    whose = {"volunteer_id": {"$in": [*profile_ids]}}
    ids = {*database["sign_ups"].distinct("activity_id", whose, session=session)}
    ids.update(database["invitations"].distinct("activity_id", whose, session=session))
    for duty_id in database["duty_entries"].distinct("duty_id", whose, session=session):
        ids.update(database["activities"].distinct("_id", {"duty_id": duty_id}, session=session))
    return ids


def load_profiles(
    database: Db, volunteer_ids: Collection[str], session: ClientSession
) -> dict[str, list[VolunteerReplica]]:
    """Return for each of these profiles itself and those merged with it."""
    people = database["people"]
    found = {
        row["_id"]: cast(VolunteerReplica, row)
        for row in people.find({"_id": {"$in": [*volunteer_ids]}}, session=session)
    }
    merged_ids = {key: merged_profile_ids(person) for key, person in found.items()}
    if other_ids := set().union(*merged_ids.values()) - found.keys():
        for row in people.find({"_id": {"$in": [*other_ids]}}, session=session):
            found[row["_id"]] = cast(VolunteerReplica, row)
    return {key: [found[other] for other in ids & found.keys()] for key, ids in merged_ids.items()}


def compute_hidden(
    database: Db,
    profiles: Mapping[str, list[VolunteerReplica]],
    own_ids: Set[str],
    session: ClientSession,
) -> dict[str, Hidden]:
    """Digest each entry of ``load_profiles``. Names that may be words are scoped."""
    whose = {"volunteer_id": {"$in": [row["_id"] for rows in profiles.values() for row in rows]}}
    nicknames = defaultdict(list)
    for row in database["remembered_names"].find(whose, session=session):
        nicknames[row["volunteer_id"]].append(row["name"])
    known_people = build_known_people(database)

    def compute(people: list[VolunteerReplica]) -> Hidden:
        digests = set(digest_phones_of(people))
        has_links = False
        for person in people:
            names = names_of(person)
            hers = nicknames[person["_id"]]
            list_hers = partial(list_activity_ids, database, merged_profile_ids(person), session)
            digests.update(digest_names(filter(is_distinctive, hers)))
            if short := [text for text in hers if not is_distinctive(text)]:
                digests.update(digest_scoped_names(short, list_hers()))
            if known_people.is_unconfirmed(person, names, own_ids):
                digests.update(digest_unconfirmed(names, person, list_hers()))
            else:
                digests.update(digest_names(names))
            if hers or (person["_id"] in own_ids and any(map(may_be_word, names))):
                has_links = True
        return Hidden(frozenset(digests), has_links)

    return {key: compute(people) for key, people in profiles.items()}
