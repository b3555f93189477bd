"""Policies decide who may read and change the cases of a type.

Read access is stated as database filters, so that lists, single cases, look-ups and exports cannot
disagree. A policy is consulted on every access and may query the store.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field
from enum import IntEnum
from typing import Any, ClassVar

from shared.cases.context import CaseContext, Filter, Record
from shared.cases.principals import Principal
from shared.cases.refusals import ActionNotAllowed
from shared.replicas.volunteers import Replicas
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver

_MAX_IDS_PER_FILTER = 200


class Access(IntEnum):
    """A principal's access to one case. Each level includes those before it."""

    NONE = 0
    METADATA = 1
    """The number, state, organisation, next deadline and METADATA fields."""
    READ_ONLY = 2
    CONTENT = 3
    """Reading, and the changes that the policy's checks allow."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AccessRules:
    """The cases that a caller may see. A case gets the best level with a matching filter.

    Each filter runs as a query of its own and needs an index that starts with one of its fields.
    """

    content: Sequence[Filter] = ()
    read_only: Sequence[Filter] = ()
    on_request: Sequence[Filter] = ()
    """Metadata, and read-only access for a while after the caller has given a reason."""
    metadata: Sequence[Filter] = ()
    excluded: Sequence[Filter] = ()
    """No access at all, whatever else matches."""


def id_filters(name: str, ids: Sequence[str]) -> list[Filter]:
    """Match a field against ids, in filters short enough for an index to sort."""
    starts = range(0, len(ids), _MAX_IDS_PER_FILTER)
    return [{name: {"$in": ids[start : start + _MAX_IDS_PER_FILTER]}} for start in starts]


@dataclass(frozen=True, slots=True)
class OrganisationFields:
    """The stored names of the id and path of the organisation that handles a case."""

    id: str = "organisation_id"
    path: str = "organisation_path"

    def id_of(self, record: Record) -> str:
        """Return the organisation's id. A record may have only its path."""
        path: str = record.get(self.path) or ""
        return str(record.get(self.id) or path.strip("/").rpartition("/")[2])

    def current_path(self, record: Record, context: CaseContext) -> str:
        """Return the organisation's path, which after a move differs from the stored one."""
        stored = {"organisation_id": self.id_of(record), "organisation_path": record[self.path]}
        return context.store.replicas.path_of(stored)

    def filter(self, organisations: Sequence[Record]) -> Filter:
        """Match these organisations' records: by id or, for those without one, by path."""
        ids, paths = ([row[name] for row in organisations] for name in ("_id", "path"))
        # Inside an "$or", the ids would be of no use to an index that begins with another field.
        elsewhere = {self.id: None, self.path: {"$nin": paths}}
        return {self.id: {"$in": [*ids, None]}, "$nor": [elsewhere]}


@dataclass(frozen=True, slots=True)
class Caller:
    """A principal other than the system, with the service's context for look-ups."""

    principal: Principal
    context: Any
    organisation: OrganisationFields
    cache: dict[str, Any] = field(default_factory=dict, compare=False)
    """The policy's look-ups, which last for one operation of the repository."""

    @property
    def identity(self) -> Identity | None:
        return self.principal if isinstance(self.principal, Identity) else None

    @property
    def person_ids(self) -> list[str]:
        """The caller's id and those of the duplicate profiles now merged into it.

        Use them to find the caller's own records and conflicts of interest. To grant access to
        other people's data, use ``holder_id``, because a merge passes on no permissions.
        """
        if self.identity is None:
            return []
        person = self.context.store.replicas.person(self.identity.volunteer_id) or {}
        return [self.identity.volunteer_id, *(person.get("merged_ids") or ())]

    @property
    def holder_id(self) -> str | None:
        """The caller's id, or None if this session may not use permissions granted to that id."""
        return self.identity.holder_id if self.identity else None

    def paths(self, role: str) -> list[str]:
        return self.identity.paths(role) if self.identity else []

    def is_person(self, volunteer_id: object) -> bool:
        return self.identity is not None and self.identity.volunteer_id == volunteer_id

    def must_reach(self, role: str, record: Record) -> None:
        """Require a role in the case's organisation. Raises OutOfScope, ActionNotAllowed."""
        if self.identity is None:
            raise ActionNotAllowed
        self.identity.must_reach(role, self.organisation.current_path(record, self.context))


class Policy:
    """The base policy, which denies everything, also to administrators.

    Each ``check_…`` method raises to refuse. The repository calls it only after the rules have
    given the caller enough access, and passes the record without its encrypted values.
    """

    read_role = "volunteer"
    create_role = "volunteer"
    """The roles that the generated routes and pages require. They give no access to any case."""
    owner_field: str | None = None
    """The field that makes a case someone's own, for ``/mine`` and ``owner_only`` transitions."""
    conceals_cases: ClassVar[bool] = True
    """An unreadable case looks missing, and suspended accounts see nothing."""

    def rules(self, caller: Caller) -> AccessRules:
        return AccessRules()

    def check_create(self, caller: Caller, record: Record) -> None:
        """Check a new record, after ``on_create``. Creating a case gives no access to it."""
        raise ActionNotAllowed

    def check_edit(self, caller: Caller, record: Record) -> None:
        raise ActionNotAllowed

    def check_interest(self, caller: Caller, record: Record, name: str) -> Waiver | None:
        """Refuse a transition to an interested party whom no field names, or return a waiver."""
        return None

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        """Check the transition ``name``. The caller holds its ``role``, but perhaps elsewhere."""
        raise ActionNotAllowed

    def check_export(self, caller: Caller, record: Record) -> None:
        """Check that the caller may export the case, read its access log and decide retention."""
        raise ActionNotAllowed

    def check_reveal(self, caller: Caller, record: Record, name: str) -> None:
        """Check a reader who reveals the masked field ``name``. By default all readers may."""

    def handled_organisations(self, caller: Caller) -> Collection[str]:
        """Name the organisations whose cases the caller handles, and may count at any time."""
        return ()

    def concealed_organisations(self, caller: Caller) -> Collection[str]:
        """Name the organisations that metadata access must not reveal."""
        return ()

    def shared_transitions(self, caller: Caller) -> Collection[str]:
        """Name the transitions whose inputs the caller sees with metadata access, as replies."""
        return ()

    def people_paths(self, caller: Caller) -> list[str]:
        """Return the subtrees whose people the caller may name in "person" fields."""
        return caller.paths("organiser")

    def related_people(self, caller: Caller, record: Record) -> list[str]:
        """Return the people outside ``people_paths`` whom a change to this case may also name."""
        return []

    # Only a policy that does not conceal cases overrides the following three.

    def single_case_rules(self, caller: Caller) -> AccessRules:
        """Return the rules for cases addressed by id or by owner."""
        return self.rules(caller)

    def check_read(self, caller: Caller, record: Record) -> None:
        """Check a case that ``single_case_rules`` matched."""

    def check_list(self, caller: Caller, organisation: Record) -> None:
        """Check a list that is filtered by organisation."""


@dataclass(kw_only=True)
class RolePolicy(Policy):
    """Access by role in the case's organisation or above it, for ordinary office records.

    The owner may also read. Staff of other organisations get OutOfScope, which confirms that the
    case exists, so confidential types cannot use this policy.

    Lists are limited to the caller's organisations by ``rules``. ``single_case_rules`` matches
    cases anywhere ({} matches all), so for a single case the ``check_…`` methods enforce the scope.
    """

    create_role: str = "coordinator"
    """The role needed to create and edit. With "volunteer", anyone signed in may create."""
    read_role: str = "coordinator"
    owner_field: str | None = None
    restriction: Callable[[Identity], Filter] | None = None
    """Returns a filter that hides some cases from the caller entirely."""
    conceals_cases: ClassVar[bool] = False

    def rules(self, caller: Caller) -> AccessRules:
        replicas: Replicas = caller.context.store.replicas
        in_scope = caller.organisation.filter(replicas.outline(caller.paths(self.read_role)))
        visible = self.single_case_rules(caller).content
        return AccessRules(content=[{"$and": [in_scope, condition]} for condition in visible])

    def single_case_rules(self, caller: Caller) -> AccessRules:
        if caller.identity is None:
            return AccessRules()
        return AccessRules(content=[self.restriction(caller.identity) if self.restriction else {}])

    def check_read(self, caller: Caller, record: Record) -> None:
        if not (self.owner_field and caller.is_person(record.get(self.owner_field))):
            caller.must_reach(self.read_role, record)

    def check_list(self, caller: Caller, organisation: Record) -> None:
        caller.must_reach(self.read_role, {caller.organisation.path: organisation["path"]})

    def check_create(self, caller: Caller, record: Record) -> None:
        if not (self.create_role == "volunteer" and caller.identity):
            caller.must_reach(self.create_role, record)

    def check_edit(self, caller: Caller, record: Record) -> None:
        caller.must_reach(self.create_role, record)

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        if role == "public":
            raise ActionNotAllowed
        caller.must_reach(role, record)

    def check_export(self, caller: Caller, record: Record) -> None:
        caller.must_reach(self.read_role, record)
