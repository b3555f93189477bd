"""Access to the confidential cases of a desk.

The desk's members and invited advisers read a case. The desk above sees its progress and can open
it with a reason. An excluded person sees nothing. No role gives access by itself.

If a desk has no members left, the desk above inherits its cases.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import ClassVar

from services.registers.casework.rights_desk.domain.desks import Desk, DeskTree, Person, ids_on_path
from services.registers.context import Context
from shared.cases import AccessRules, Policy, Record
from shared.cases.context import Filter
from shared.cases.policy import Caller, id_filters
from shared.cases.refusals import ActionNotAllowed
from shared.security.auth import Identity

SUSPENDED = "suspended_ids"
"""The advisers who await the desk's confirmation. It may also list former ones."""
_LOCAL_LEVELS = ("village", "grid", "unit")
_PEOPLE = "excluded_people.person_id"
_ORGANISATIONS = "excluded_organisations.organisation_id"


def own_desks(user: Identity, context: Context, tree: DeskTree | None = None) -> list[Desk]:
    """Return the user's desks. The token must show the role too, because replicas can lag."""
    if not user.holder_id or not user.has("coordinator"):
        return []
    desks = (tree or context.store.desks.tree()).of_member(user.holder_id)
    # While a move is on hold, ``desk.path`` is the former path, but the token has present ones.
    office_ids = {key for path in user.paths("coordinator") for key in ids_on_path(path)[:1]}
    return [
        desk
        for desk in desks
        if not office_ids.isdisjoint(ids_on_path(desk.path))
        or user.reaches("coordinator", context.store.replicas.known_organisation(desk.id)["path"])
    ]


def exclusion_filters(person: Person) -> list[Filter]:
    """Match the cases that exclude a person, as ``Person.is_excluded`` does."""
    # A former organisation or account counts only for cases recorded before the tie ended.
    former: dict[datetime, list[str]] = defaultdict(list)
    for key, until in sorted(person.former_ties):
        former[until].append(key)
    return [
        {_PEOPLE: {"$in": sorted(person.record_ids)}},
        {_ORGANISATIONS: {"$in": sorted(person.organisation_ids)}},
        *(
            {field: {"$in": ids}, "at": {"$lte": until}}
            for until, ids in former.items()
            for field in (_PEOPLE, _ORGANISATIONS)
        ),
    ]


def invitation_filter(person_id: str, context: Context, since: datetime | None = None) -> Filter:
    """Match the cases with a current invitation, optionally one issued ``since`` a time.

    An invitation is not current while it is suspended, after its holder has lost a staff role.
    """
    invitation = {"id": person_id, "until": {"$gte": context.today.isoformat()}}
    if since:
        invitation["at"] = {"$gte": since}
    return {"advisers": {"$elemMatch": invitation}, SUSPENDED: {"$ne": person_id}}


def list_suspended_advisers(case: Record, context: Context) -> list[str]:
    """Return the advisers whose invitations would be current if the desk confirmed them."""
    today = context.today.isoformat()
    invited = (row["id"] for row in case.get("advisers", ()) if row["until"] >= today)
    return [key for key in invited if key in case.get(SUSPENDED, ())]


def desk_filters(field: str, desks: Sequence[Desk]) -> list[Filter]:
    return id_filters(field, [desk.id for desk in desks])


class DeskPolicy(Policy):
    """The policy of help requests and other cases that a desk handles."""

    reader_transitions: ClassVar[tuple[str, ...]] = ("note", "attach", "recuse")
    """The transitions that need no seat on the desk, only the access that they declare."""

    def rules(self, caller: Caller) -> AccessRules:
        if caller.holder_id is None:
            return AccessRules()
        person = caller.context.store.desks.person(caller.holder_id)
        rules = AccessRules(
            content=[invitation_filter(person.id, caller.context, person.deactivated_at)],
            excluded=exclusion_filters(person),
        )
        if not (own := self.desks(caller)):
            return rules
        tree = self.tree(caller)
        staffed_below = [desk for desk in tree.below(own) if desk.members]
        return replace(
            rules,
            content=[*desk_filters("organisation_id", tree.with_inherited(own)), *rules.content],
            on_request=desk_filters("organisation_id", staffed_below),
            metadata=desk_filters("offered_to", own),
        )

    def check_create(self, caller: Caller, record: Record) -> None:
        """Let anyone report, which gives no access."""

    def check_edit(self, caller: Caller, record: Record) -> None:
        if self.tree(caller).handling(record) not in self.desks(caller):
            raise ActionNotAllowed

    def check_export(self, caller: Caller, record: Record) -> None:
        self.check_edit(caller, record)

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        if role == "public":
            if caller.identity:
                raise ActionNotAllowed
        elif name in ("take_over", "decline_hand_over"):
            # When an acceptance is retried, the offer is gone and the receiver has the case.
            receiver = record.get("offered_to") or record["organisation_id"]
            if all(desk.id != receiver for desk in self.desks(caller)):
                raise ActionNotAllowed
        elif name not in self.reader_transitions:
            self.check_edit(caller, record)

    def handled_organisations(self, caller: Caller) -> list[str]:
        return [desk.id for desk in self.desks(caller)]

    def concealed_organisations(self, caller: Caller) -> list[str]:
        """Conceal other desks below town level, which show where the person lives or works."""
        own = self.handled_organisations(caller)
        desks = self.tree(caller).by_id.values() if own else ()
        return [desk.id for desk in desks if desk.level in _LOCAL_LEVELS and desk.id not in own]

    def people_paths(self, caller: Caller) -> list[str]:
        return ["/"] if self.desks(caller) else super().people_paths(caller)

    def tree(self, caller: Caller) -> DeskTree:
        if "desks" not in caller.cache:
            caller.cache["desks"] = caller.context.store.desks.tree()
        tree: DeskTree = caller.cache["desks"]
        return tree

    def desks(self, caller: Caller) -> list[Desk]:
        """Return the desks on which the caller sits."""
        if not (caller.identity and caller.identity.has("coordinator")):
            return []
        return own_desks(caller.identity, caller.context, self.tree(caller))
