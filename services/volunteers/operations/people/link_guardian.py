"""Link a child to a guardian's account, or remove the link. Both are idempotent."""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain import guardians
from services.volunteers.domain.records import GuardianLink
from shared.auth import Identity
from shared.storage.repeats import is_retry


def link_guardian(child_id: str, guardian_id: str, *, actor: Identity, context: Context) -> None:
    """Confirm a guardian, with effect from their next access token.

    Raises OutOfScope, UnknownVolunteer and the errors of domain/guardians.py.
    """
    store = context.store

    def work(session: ClientSession) -> None:
        child, guardian = (store.people.get(key, session) for key in (child_id, guardian_id))
        for person in (child, guardian):
            actor.must_reach("coordinator", person["organisation_path"])
        if actor.volunteer_id in (child_id, guardian_id):
            raise guardians.OwnGuardianLink()
        links, at = child.get("guardian_links", []), context.clock()
        if is_retry(child) or any(link["guardian_id"] == guardian_id for link in links):
            return
        linked_children = len(store.people.find_child_ids(guardian))
        guardians.check_link(child, guardian, linked_children, context.today)
        link = GuardianLink(
            guardian_id=guardian_id, confirmed_by=actor.volunteer_id, confirmed_at=at
        )
        store.people.change_silently(child, {"guardian_links": [*links, link]}, session)
        store.accesses.record(actor.volunteer_id, [child_id, guardian_id], "change", at, session)

    store.transaction(work)


def unlink_guardian(child_id: str, guardian_id: str, *, actor: Identity, context: Context) -> None:
    """Remove a link and revoke the access tokens that name the child. Raises OutOfScope."""
    store = context.store

    def work(session: ClientSession) -> None:
        child, at = store.people.get(child_id, session), context.clock()
        actor.must_reach("coordinator", child["organisation_path"])
        links = child.get("guardian_links", [])
        remaining = [link for link in links if link["guardian_id"] != guardian_id]
        if is_retry(child) or remaining == links:
            return
        store.people.change_silently(child, {"guardian_links": remaining}, session)
        store.token_revocations.revoke(guardian_id, at, session)
        store.accesses.record(actor.volunteer_id, [child_id, guardian_id], "change", at, session)

    store.transaction(work)
