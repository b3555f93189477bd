"""Read the signatories that apply to an organisation, and check that they are still in office."""

from typing import NamedTuple

from services.hours.certificates.domain.signatories import (
    OfficeStaff,
    Profile,
    Saving,
    list_outdated_fields,
    sort_staff,
)
from services.hours.store import Store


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
    people = store.copies.staff_over(office_ids, [saving.by or "", *saving.linked_ids])
    return sort_staff(people, office_ids, saving)


def find_signatories(path: str, store: Store) -> Signatories | None:
    """Return the signatories of the organisation at ``path``, or else of its nearest ancestor."""
    profile = store.certificates.issuers.nearest(ids_to_root(path))
    if profile is None:
        return None
    return Signatories(profile, load_staff(path, Saving.of_profile(profile), store))
