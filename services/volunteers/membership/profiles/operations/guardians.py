"""Link a child to an account that may act for her (``guardian_links``), or remove the link.

Staff may not make themselves a guardian, except a coordinator with no colleague who could.
"""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain import (
    attributes,
)
from services.volunteers.core.records.domain.types import (
    GuardianLink,
    VolunteerChanges,
)
from services.volunteers.core.roles.domain import may_be_same_person
from shared.contracts.volunteers import GuardianLinked
from shared.people.shared_names import name_for_volunteers
from shared.security.auth import Identity
from shared.sole_decisions.waivers import decide_alone, waive
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


def link_guardian(child_id: str, guardian_id: str, *, actor: Identity, context: Context) -> None:
    """Confirm a guardian, with effect from their next access token, and notify the family.

    Raises OutOfScope, UnknownVolunteer and the errors of people/domain/attributes.py.
    """
    store = context.store

    def work(session: ClientSession) -> None:
        child, guardian = (store.people.get(key, session) for key in (child_id, guardian_id))
        for person in (child, guardian):
            actor.must_reach("coordinator", person["organisation_path"])
        waiver = None
        coordinator = store.people.get(actor.volunteer_id, session)
        if actor.volunteer_id == child_id or may_be_same_person(guardian, coordinator):
            waiver = waive(attributes.OwnGuardianLink(), actor, child["organisation_path"], context)
        at = context.clock()
        # A link that rests only on the guardian's own statement is replaced by a confirmed one.
        links = [
            link
            for link in child.get("guardian_links", [])
            if link["guardian_id"] != guardian_id or not link.get("is_own_word")
        ]
        if is_retry(child) or any(link["guardian_id"] == guardian_id for link in links):
            return
        linked_children = len({*store.people.find_child_ids(guardian)} - {child_id})
        attributes.check_link(child, guardian, linked_children, context.today)
        decide_alone(waiver, "guardian_link", child_id, session)
        if links == child.get("guardian_links", []):  # else she has had the link, on her own word
            store.new_powers.guard([guardian_id], at, session)
        link = GuardianLink(
            guardian_id=guardian_id, confirmed_by=actor.volunteer_id, confirmed_at=at
        )
        changes: VolunteerChanges = {"guardian_links": [*links, link]}
        added_by_name = name_for_volunteers(coordinator, store.left_off_names.ids())
        data = {"child_number": child["number"], "added_by_name": added_by_name}
        events = [
            outbox_entry(GuardianLinked, key, {**data, "volunteer_id": key}, at=at)
            for key in (child_id, *(row["guardian_id"] for row in links))
        ]
        store.people.change(child, changes, told="details", at=at, session=session, events=events)
        store.accesses.record(actor.volunteer_id, [child_id, guardian_id], "change", at, session)

    store.transaction(work)


def unlink_guardian(child_id: str, guardian_id: str, *, actor: Identity, context: Context) -> None:
    """Remove a link and revoke the access tokens that name the child. Raises OutOfScope."""
    store = context.store

    def work(session: ClientSession) -> None:
        child = store.people.get(child_id, session)
        at = context.clock()
        actor.must_reach("coordinator", child["organisation_path"])
        links = child.get("guardian_links", [])
        remaining = [link for link in links if link["guardian_id"] != guardian_id]
        if is_retry(child) or remaining == links:
            return
        changes: VolunteerChanges = {"guardian_links": remaining}
        store.people.change(child, changes, told="details", at=at, session=session)
        store.token_revocations.revoke(guardian_id, at, session)
        store.accesses.record(actor.volunteer_id, [child_id, guardian_id], "change", at, session)

    store.transaction(work)
