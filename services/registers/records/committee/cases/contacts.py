"""The volunteers with whom a committee member keeps in touch. A link grants no access.

A link stays with the profile that it names and is resolved when read, so undoing a merge, a move or
a death restores the list.

Links are stored under the member's ``holder_id``, so they last through all her terms.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.records.committee import domain, store
from services.registers.records.committee.cases.records import MEMBERS
from services.registers.records.committee.views import profile_of
from shared.cases import CaseRepository, Record
from shared.security.auth import Identity
from shared.storage.mongo import Document


class Contacts(NamedTuple):
    """``absent`` counts those who have moved away, left or died. They are not named."""

    items: list[Document]
    absent: int


def _linked_people(
    member: Record, context: Context, session: ClientSession | None = None
) -> dict[str, Document]:
    """Map each linked profile to itself or, while it is merged, to the kept one."""
    replicas = context.store.replicas
    linked = replicas.people(
        store.contact_ids(context.store.database, member["holder_id"], session)
    )
    kept = replicas.people(row["merged_into"] for row in linked.values() if row.get("merged_into"))
    return {key: kept.get(row.get("merged_into") or "", row) for key, row in linked.items()}


def list_contacts(
    member: Record, context: Context, session: ClientSession | None = None
) -> Contacts:
    """List by name the volunteers of a member in office. The caller may read the member."""
    linked = _linked_people(member, context, session) if domain.can_keep_in_touch(member) else {}
    people = {row["_id"]: row for row in linked.values()}
    present = [row for row in people.values() if domain.is_within_reach(member, row)]
    present.sort(key=lambda row: (row["name"], row["number"]))
    return Contacts(present, len(people) - len(present))


def check_contacts(member: Record, ids: Iterable[str], context: Context, field: str) -> set[str]:
    """Return the ids of the kept profiles. Raises ContactOutOfReach, OwnContact."""
    own = profile_of(member["volunteer_id"], context)
    checked = set[str]()
    for position, key in enumerate(ids, 1):
        person = profile_of(key, context)
        if person is None or not domain.is_within_reach(member, person):
            raise domain.ContactOutOfReach(field=field, position=position)
        if own and own["_id"] == person["_id"]:
            raise domain.OwnContact(field=field)
        checked.add(person["_id"])
    return checked


def add_contacts(key: str, ids: Sequence[str], by: Identity, context: Context) -> Contacts:
    """Link all these volunteers or none. Also raises MemberOutOfOffice, TooManyContacts."""

    def write(session: ClientSession) -> Contacts:
        member = _lock_member(key, by, context, session)
        named = check_contacts(member, ids, context, "volunteer_ids")
        listed = {row["_id"] for row in list_contacts(member, context, session).items}
        if len(listed | named) > domain.MAX_CONTACTS:
            raise domain.TooManyContacts(field="volunteer_ids", limit=domain.MAX_CONTACTS)
        database = context.store.database
        now = context.clock()
        store.link_contacts(database, member["holder_id"], named - listed, now, session)
        return list_contacts(member, context, session)

    return context.store.transaction(write)


def remove_contact(key: str, volunteer_id: str, by: Identity, context: Context) -> None:
    """Unlink a volunteer and the profiles merged into hers. Raises MemberOutOfOffice."""

    def write(session: ClientSession) -> None:
        member = _lock_member(key, by, context, session)
        linked = _linked_people(member, context, session)
        ids = [link for link, row in linked.items() if volunteer_id in (link, row["_id"])]
        store.unlink_contacts(context.store.database, member["holder_id"], ids, session)

    context.store.transaction(write)


def _lock_member(key: str, by: Identity, context: Context, session: ClientSession) -> Record:
    member = CaseRepository(MEMBERS, context, session).get(key, by=by)
    if not domain.can_keep_in_touch(member):
        raise domain.MemberOutOfOffice
    store.lock_committee(context.store.database, member["organisation_id"], session)
    return member
