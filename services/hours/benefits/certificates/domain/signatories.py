"""Tell whether typed signatories name a member of staff who has left.

Signatories are plain text, because a chair often has no account. A text means a member of staff if
it has her whole name or her mobile number, and she held a role over the office when it was saved or
later. Saving also stores these people's ids in ``staff_ids``, which outlast a change of name or
number. A name that matches no staff, such as the chair's or 小沈, is never taken for anybody.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from shared.parsing.personal_numbers import has_mobile_number
from shared.people.mentions import Person, is_mentioned

FIELDS = ("responsible", "handler", "contact")

Profile = Mapping[str, Any]
"""A document of the ``issuers`` collection."""


class OfficeStaff(NamedTuple):
    """The people whom an office's text may name, by id, and those of them who have left."""

    people: Mapping[str, Person]
    departed_ids: frozenset[str]

    @property
    def departed(self) -> list[Person]:
        return [self.people[key] for key in sorted(self.departed_ids)]


class Saving(NamedTuple):
    """When a text was saved and by whom, with the staff whom it was found to name."""

    at: datetime | None
    by: str | None
    linked_ids: Sequence[str] = ()

    @classmethod
    def of_profile(cls, profile: Profile) -> "Saving":
        linked_ids = [key for ids in profile.get("staff_ids", {}).values() for key in ids]
        return cls(profile.get("at"), profile.get("by"), linked_ids)


def sort_staff(
    people: Mapping[str, Person], office_ids: Sequence[str], saving: Saving
) -> OfficeStaff:
    """Select the staff since ``saving``. ``office_ids`` are an organisation and its ancestors.

    Someone who had left before is not included: the office then typed her name on purpose, or
    means a namesake.
    """
    staff = {}
    departed_ids = set()
    for key, person in people.items():
        # Her roles may have been given again to the profile into which this one was merged.
        survivor = people.get(person.get("merged_into") or "", person)
        if _is_serving(person, office_ids, saving):
            staff[key] = person
        elif key in saving.linked_ids or _has_left_since(person, office_ids, saving):
            staff[key] = person
            if not _is_serving(survivor, office_ids, saving):
                departed_ids.add(key)
    return OfficeStaff(staff, frozenset(departed_ids))


def _is_serving(person: Person, office_ids: Sequence[str], saving: Saving) -> bool:
    """Check for a role over the office. A cadre who stays on only as an organiser has left."""
    if person["status"] != "active":
        return False
    roles = _list_roles(person, office_ids)
    if roles != {"organiser"}:
        return bool(roles)
    return not any(
        loss["organisation_id"] in office_ids and _is_since(loss["at"], saving)
        for loss in person.get("role_losses", ())
    )


def _has_left_since(person: Person, office_ids: Sequence[str], saving: Saving) -> bool:
    ended_roles = person.get("ended_roles", ())
    # Whoever saved the text was staff then, also if the office has since moved out of her area.
    if person["_id"] == saving.by and (person.get("roles") or ended_roles):
        return True
    ends = [role["until"] for role in ended_roles if role["id"] in office_ids]
    if _list_roles(person, office_ids) and person.get("deactivated_at"):
        ends.append(person["deactivated_at"])
    return any(_is_since(end, saving) for end in ends)


def _list_roles(person: Person, office_ids: Sequence[str]) -> set[str]:
    roles = person.get("roles", ())
    return {role["role"] for role in roles if role["organisation_id"] in office_ids}


def _is_since(moment: str, saving: Saving) -> bool:
    return saving.at is None or datetime.fromisoformat(moment) > saving.at


def link_staff(profile: Profile, staff: OfficeStaff) -> dict[str, list[str]]:
    """Return the ids of the staff whom each field names.

    An erased account has no name to compare. So in a profile without stored links, any name or
    mobile number that is nobody else's may be hers, and the office is asked.
    """
    erased_ids = set()
    if "staff_ids" not in profile:
        erased_ids = {key for key, row in staff.people.items() if row.get("closed") == "erased"}
    links = {}
    for field in FIELDS:
        text = profile[field]
        ids = {key for key, person in staff.people.items() if is_mentioned(text, person)}
        ids.update(profile.get("staff_ids", {}).get(field, ()))
        if not ids and (field != "contact" or has_mobile_number(text)):
            ids = erased_ids
        links[field] = sorted(ids)
    return links


def list_outdated_fields(profile: Profile, staff: OfficeStaff) -> list[str]:
    """Return the fields that must be entered again before the next certificate."""
    links = link_staff(profile, staff)
    return [
        field
        for field in FIELDS
        if not profile[field].strip() or not staff.departed_ids.isdisjoint(links[field])
    ]
