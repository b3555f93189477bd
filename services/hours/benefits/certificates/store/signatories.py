"""Read the signatories that apply to an organisation, and check that they are still in office."""

from collections.abc import Sequence
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.benefits.certificates.domain.signatories import (
    OfficeStaff,
    Profile,
    Saving,
    link_staff,
    list_outdated_fields,
    sort_staff,
)
from services.hours.store import Store
from shared.storage.mongo import Document


class Signatories(NamedTuple):
    """The nearest saved signatories, and the staff whom they may name."""

    profile: Profile
    staff: OfficeStaff

    @property
    def outdated_fields(self) -> list[str]:
        return list_outdated_fields(self.profile, self.staff)

    @property
    def is_from_departed(self) -> bool:
        """Whether they were saved by someone who has left, and may call her 小沈 or 沈主席."""
        return self.profile.get("by") in self.staff.departed_ids


def ids_to_root(path: str) -> list[str]:
    """Return the ids in a path, nearest first: "/a/b/" gives b, a."""
    return path.strip("/").split("/")[::-1]


def load_staff(path: str, saving: Saving, store: Store) -> OfficeStaff:
    """Return the staff over the organisation at ``path``, since a text of its own was saved."""
    office_ids = ids_to_root(path)
    people = store.replicas.staff_over(office_ids, [saving.by or "", *saving.linked_ids])
    return sort_staff(people, office_ids, saving)


def find_signatories(path: str, store: Store) -> Signatories | None:
    """Return the signatories of the organisation at ``path``, or else of its nearest ancestor."""
    profile = store.certificates.issuers.nearest(ids_to_root(path))
    if profile is None:
        return None
    return Signatories(profile, load_staff(path, Saving.of_profile(profile), store))


def list_profiles(store: Store, session: ClientSession | None = None) -> list[tuple[Document, str]]:
    """Return all saved signatories, each with its organisation's path."""
    profiles = store.certificates.issuers.list_all(session)
    offices = store.replicas.organisations(profile["_id"] for profile in profiles)
    return [(row, offices[row["_id"]]["path"]) for row in profiles if row["_id"] in offices]


def list_profiles_naming(volunteer_id: str, paths: Sequence[str], store: Store) -> list[Profile]:
    """Return the signatories in these subtrees that have her name or number."""
    profiles: list[Profile] = []
    for profile, path in list_profiles(store):
        if path.startswith(tuple(paths)):
            links = link_staff(profile, load_staff(path, Saving.of_profile(profile), store))
            if any(volunteer_id in ids for ids in links.values()):
                profiles.append(profile)
    return profiles
