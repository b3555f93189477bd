"""Apply a case type's policy for one principal. Every case is selected through this module.

A policy gives the principal MongoDB filters for each level of ``Access``, and a case gets the best
level among the filters that it matches. With ``content=[{"by": user_id}]`` and ``metadata=[{}]``, a
user reads the cases that she created, and sees only that the others exist.

If a policy ``conceals_cases``, an unreadable case looks missing. Other policies match a single case
broadly and refuse it in their ``check_…`` methods, so ``load`` alone is no permission check.
"""

from collections.abc import Callable, Sequence
from functools import cached_property
from typing import NamedTuple

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext, Filter, Record, value_at
from shared.cases.indexes import ACCESS_REQUESTS
from shared.cases.policy import Access, AccessRules, Caller
from shared.cases.principals import Principal, System, actor_id
from shared.cases.refusals import ActionNotAllowed, CaseLocked
from shared.cases.storage import ORDERS, CaseStorage, Order
from shared.cases.transitions import Transition
from shared.refusal import Refusal
from shared.security.auth import Identity, RoleMissing
from shared.sole_decisions.kinds import KINDS
from shared.sole_decisions.waivers import Waiver, strictest, waive
from shared.storage.mongo import Document


class Match(NamedTuple):
    """A stored case and the principal's access to it."""

    document: Document
    access: Access


class Authoriser:
    """One principal's access to the cases of one type, for the duration of one operation."""

    def __init__(
        self, case_type: CaseType, context: CaseContext, storage: CaseStorage, by: Principal
    ) -> None:
        self._type = case_type
        self._policy = case_type.policy
        self._context = context
        self.storage = storage
        self.principal = by
        self.caller = Caller(by, context, case_type.organisation)
        self.is_system = isinstance(by, System)

    def select(
        self,
        filters: Sequence[Filter],
        limit: int,
        *,
        minimum: Access = Access.METADATA,
        order: Order = "newest",
        after: Document | None = None,
        single: bool = False,
        is_unique: bool = False,
    ) -> list[Match]:
        """Return the first matching cases to which the principal has at least ``minimum`` access.

        Each rule is queried by itself, so that it can use its own index. A case among the first
        overall is also among the first of every rule it matches, so its best access is found.
        ``single`` is for cases addressed by id or owner, and ``is_unique`` says that the filters
        match at most one case.
        """
        matches: dict[str, Match] = {}
        rules = self._filters(self._rules(single=single), minimum)
        alternatives = [[rule, *filters] for _, rule in rules]
        results = self.storage.find_each(alternatives, limit, order, after)
        for (access, _), documents in zip(rules, results, strict=True):
            for document in documents:
                effective = Access.METADATA if document.get("locked_at") else access
                # The rules come best access first, so the first match of a case stays.
                matches.setdefault(document["_id"], Match(document, effective))
            if matches and is_unique:
                break  # the remaining rules give no better access
        name, direction = ORDERS[order].sort[0]
        return sorted(
            matches.values(),
            key=lambda match: (match.document.get(name), match.document["_id"]),
            reverse=direction < 0,
        )[:limit]

    def count(self, filters: Sequence[Filter], minimum: Access) -> int:
        rules = [rule for _, rule in self._filters(self._rules(single=False), minimum)]
        return self.storage.count([{"$or": rules}, *filters]) if rules else 0

    def handled_filter(self) -> Filter:
        """Match the cases that the principal may read without giving a reason, ignoring locks."""
        rules = self._rules(single=False)
        nothing: Filter = {"_id": None}  # matches no case; MongoDB refuses an empty $or or $nor
        readable = [*rules.content, *rules.read_only] or [nothing]
        return {"$or": readable, "$nor": [*rules.excluded] or [nothing]}

    def handled_organisations(self) -> list[str]:
        is_staff = self.caller.identity and self._is_trusted()
        return [*self._policy.handled_organisations(self.caller)] if is_staff else []

    @cached_property
    def concealed_organisations(self) -> frozenset[str]:
        return frozenset(self._policy.concealed_organisations(self.caller))

    def check_retention(self, match: Match) -> None:
        """Check that the principal decides on the retention of a case, which may be locked."""
        self.check(self._policy.check_export, match.document)
        if not self.storage.count([{"_id": match.document["_id"]}, self.handled_filter()]):
            raise ActionNotAllowed

    def load(self, case_id: str) -> Match:
        """Return a case for a write, which a policy check must follow. Raises not found."""
        field = self._type.url_field
        named = [{field: {"$eq": case_id}}]
        for match in self.select(named, 1, single=True, is_unique=field == "_id"):
            return match
        # If this session cannot open any confidential case, say why instead of "not found".
        if self.caller.identity and self._type.confidential:
            self.caller.identity.require_powers()
        raise self._type.not_found_error

    def load_readable(self, case_id: str, minimum: Access = Access.METADATA) -> Match:
        match = self.load(case_id)
        self.check(self._policy.check_read, match.document)
        if minimum > Access.METADATA:
            self.require(match, minimum)
        return match

    def access_to(self, document: Record) -> Access:
        matches = self.select([{"_id": document["_id"]}], 1, single=True, is_unique=True)
        return matches[0].access if matches else Access.NONE

    def require(self, match: Match, minimum: Access) -> None:
        """Require an unlocked case and a level of access. Raises CaseLocked, ActionNotAllowed."""
        if match.document.get("locked_at"):
            raise CaseLocked
        if match.access < minimum:
            raise ActionNotAllowed

    def check(self, policy_check: Callable[[Caller, Record], None], record: Record) -> None:
        if not self.is_system:
            policy_check(self.caller, record)

    def check_system(self) -> None:
        if not self.is_system:
            raise ActionNotAllowed

    def check_edit(self, match: Match) -> None:
        self.require(match, Access.CONTENT)
        if self._policy.conceals_cases and not self._type.editable:
            self.check_system()
        self.check(self._policy.check_edit, match.document)

    def check_export(self, match: Match) -> None:
        self.require(match, Access.READ_ONLY)
        self.check(self._policy.check_export, match.document)

    def check_access_request(self, match: Match) -> None:
        self.require(match, Access.METADATA)
        rules = self._rules(single=True).on_request if self.caller.identity else ()
        if not (rules and self.storage.count([{"_id": match.document["_id"]}, {"$or": [*rules]}])):
            raise ActionNotAllowed

    def check_transition(self, transition: Transition, match: Match) -> Waiver | None:
        """Check that the principal may apply the transition, whatever the case's state."""
        self.require(match, transition.access)
        if self.is_system:
            return None
        record = match.document
        identity = self.caller.identity
        if transition.role == "system" or (identity is None and transition.role != "public"):
            raise ActionNotAllowed
        waiver = self._policy.check_interest(self.caller, record, transition.name)
        if not transition.owner_only:
            self._policy.check_transition(self.caller, record, transition.name, transition.role)
        elif not self.caller.is_person(record.get(self._policy.owner_field or "")):
            raise self._type.not_found_error
        if identity is None:
            return waiver
        return strictest(self._check_person(transition, record, identity), waiver)

    def _check_person(
        self, transition: Transition, record: Record, identity: Identity
    ) -> Waiver | None:
        if transition.role != "public" and not identity.has(transition.role):
            identity.require_powers()
            raise RoleMissing(role=transition.role)
        waiver = None
        # Each path, such as "checked.by", holds the ids of people who must not take this step.
        # ``person_ids`` also has the duplicate profiles that were merged into the caller's.
        for path, error in transition.barred.items():
            barred = value_at(record, path)
            if {*self.caller.person_ids} & {*(barred if isinstance(barred, list) else [barred])}:
                waiver = self._waive(error(), record, identity)
        if transition.guard:
            return strictest(transition.guard(record, identity, self._context), waiver)
        return waiver

    def _waive(self, refusal: Refusal, record: Record, identity: Identity) -> Waiver:
        """Return a waiver if the type allows deciding alone and nobody else can; else raise."""
        if self._type.collection not in KINDS:
            raise refusal
        path = self._type.organisation.current_path(record, self._context)
        subjects = [record["volunteer_id"]] if record.get("volunteer_id") else []
        # A case that names no volunteer, such as a project proposal, benefits whoever made it.
        for_others = bool(subjects) and subjects[0] not in self.caller.person_ids
        return waive(
            refusal, identity, path, self._context, for_others=for_others, excluding=subjects
        )

    def _rules(self, *, single: bool) -> AccessRules:
        if self.is_system:
            return AccessRules(content=[{}])
        if self._policy.conceals_cases:
            return self._policy.rules(self.caller) if self._is_trusted() else AccessRules()
        return (self._policy.single_case_rules if single else self._policy.rules)(self.caller)

    def _is_trusted(self) -> bool:
        """Return False for an account that is not active. Anonymous callers pass.

        For a confidential type, also return False if the session may not use the person's
        permissions, as after a sign-in without the password.
        """
        identity = self.caller.identity
        if identity is None:
            return True
        person = self._context.store.replicas.person(identity.volunteer_id) or {}
        is_proved = identity.opens_powers or not self._type.confidential
        return is_proved and person.get("status") == "active"

    def _filters(self, rules: AccessRules, minimum: Access) -> list[tuple[Access, Filter]]:
        """Return a complete filter for each rule that gives enough access, best access first."""
        request = {"by": actor_id(self.principal), "until": {"$gt": self._context.clock()}}
        requested = {ACCESS_REQUESTS: {"$elemMatch": request}}
        opened = [{"$and": [rule, requested]} for rule in rules.on_request]
        levels: dict[Access, Sequence[Filter]] = {
            Access.CONTENT: rules.content,
            Access.READ_ONLY: [*rules.read_only, *opened],
            Access.METADATA: [*rules.on_request, *rules.metadata],
        }
        limits: list[Filter] = [{"$nor": [*rules.excluded]}] if rules.excluded else []
        if minimum > Access.METADATA:
            limits.append({"locked_at": None})
        return [
            (access, {"$and": [rule, *limits]})
            for access, level_rules in levels.items()
            for rule in level_rules
            if access >= minimum
        ]
