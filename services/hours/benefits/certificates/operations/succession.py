"""Replace a member of staff in the saved signatories, after a hand-over or her erasure."""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.hours.benefits.certificates.domain.signatories import (
    FIELDS,
    OfficeStaff,
    Saving,
    link_staff,
)
from services.hours.benefits.certificates.store.signatories import list_profiles, load_staff
from services.hours.store import Store
from shared.people.mentions import Person, is_mentioned, replace_person
from shared.storage.mongo import Document


def pass_signatories(
    predecessor: Person,
    successor: Person,
    paths: Sequence[str],
    session: ClientSession,
    *,
    store: Store,
) -> None:
    """Put the successor's name and number in place of the predecessor's, in these subtrees.

    A field that cannot be passed on for certain stays as it is, so the next certificate asks.
    """
    for profile, path in list_profiles(store, session):
        if not path.startswith(tuple(paths)):
            continue
        staff = load_staff(path, Saving.of_profile(profile), store)
        links = link_staff(profile, staff)
        changes = {}
        for field in FIELDS:
            if predecessor["_id"] not in links[field]:
                continue
            others = [key for key in links[field] if key != predecessor["_id"]]
            remainder = replace_person(profile[field], predecessor, None)
            # If a colleague is no longer in the remainder, the two share a name or a phone.
            if not all(is_mentioned(remainder, staff.people[key]) for key in others):
                continue
            if remainder != profile[field]:
                changes[field] = replace_person(profile[field], predecessor, successor).strip()
            elif field != "contact" and not others and "staff_ids" in profile:
                changes[field] = successor["name"]  # she was renamed or erased after the saving
            else:
                continue
            links[field] = sorted({*others, successor["_id"]})
        if changes:
            changed = {**profile, **changes, "staff_ids": links, "by": successor["_id"]}
            store.certificates.issuers.put(profile["_id"], changed, session)


def erase_signatory(aliases: Sequence[Person], *, store: Store) -> None:
    """Remove an erased member of staff. ``aliases`` have her id, and each former name and number.

    The fields stay linked to her, so the next certificate asks for them.
    """

    def work(session: ClientSession) -> None:
        for profile, path in list_profiles(store, session):
            staff = load_staff(path, Saving.of_profile(profile), store)
            own_aliases = [alias for alias in aliases if alias["_id"] in staff.people]
            if own_aliases:
                erased = _without(profile, own_aliases, staff)
                store.certificates.issuers.put(profile["_id"], erased, session)

    store.transaction(work)


def _without(profile: Document, aliases: Sequence[Person], staff: OfficeStaff) -> Document:
    # With her name known again, the fields that do not have it are known not to be hers.
    known = {**staff.people, **{alias["_id"]: alias for alias in aliases}}
    links = link_staff(profile, staff._replace(people=known))
    erased = {**profile, "staff_ids": links}
    for field in FIELDS:
        for alias in aliases:
            if is_mentioned(erased[field], alias):
                erased[field] = replace_person(erased[field], alias, None).strip()
                links[field] = sorted({*links[field], alias["_id"]})
    return erased
