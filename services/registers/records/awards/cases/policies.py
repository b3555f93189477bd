"""Access to award rounds, nominations and objections.

In a nomination, ``by`` is the nominator, and ``pending_levels`` are the organisations that have yet
to review it, lowest first. ``service_ids`` are the volunteers who are linked to it as nominee or
members. ``nominee_ids`` also include the namesakes of a nominee without an account. A namesake is
barred like a nominee, but gains no access.
"""

from collections.abc import Iterable

from services.registers.core.replicas.domain import as_held
from services.registers.records.awards.domain import PENDING, InterestedParty
from shared.cases import AccessRules, Caller, Policy, Record, RolePolicy
from shared.cases.refusals import ActionNotAllowed, StepTaken
from shared.sole_decisions.waivers import Waiver, waive

_DECISIONS = ("review", "reject", "reopen", "vet", "publish", "award", "revoke", "erase")


class RoundPolicy(RolePolicy):
    """Coordinators manage their own rounds. Staff also read those that they can nominate for."""

    def rules(self, caller: Caller) -> AccessRules:
        paths = caller.paths(self.read_role)
        above = caller.context.store.replicas.lineage(paths)
        return AccessRules(
            content=[{"organisation_id": {"$in": above + _organisations(caller, paths)}}]
        )

    def check_read(self, caller: Caller, record: Record) -> None:
        """Refuse nobody, since a round's details are public."""


class NominationPolicy(Policy):
    """Coordinators read nominations. The nominee and nominator follow their progress."""

    def rules(self, caller: Caller) -> AccessRules:
        own = caller.person_ids
        scope = _organisations(caller, caller.paths("coordinator"))
        return AccessRules(
            content=[
                {field: {"$in": scope}, "nominee_ids": {"$nin": own}}
                for field in ("organisation_id", "host_id")
            ],
            metadata=[
                {"by": {"$in": own}},
                {"nominee_ids": {"$in": own}, "service_ids": {"$in": own}},
            ],
        )

    def check_create(self, caller: Caller, record: Record) -> None:
        identity = caller.identity
        person = identity and caller.context.store.replicas.person(identity.volunteer_id)
        if not person or person["status"] != "active":
            raise ActionNotAllowed

    def check_edit(self, caller: Caller, record: Record) -> None:
        """Leave edits to the level that has the nomination now, and those above it."""
        if record["status"] not in PENDING:
            raise StepTaken
        _require_current_level(caller, record)

    def check_export(self, caller: Caller, record: Record) -> None:
        """Let every reader export."""

    def check_interest(self, caller: Caller, record: Record, name: str) -> Waiver | None:
        """Refuse a decision by the nominee or nominator, unless nobody else could decide.

        ``waive`` raises the given error if a colleague could decide. Otherwise it returns a
        ``Waiver``, which marks the decision as made alone. None means that there is no conflict of
        interest.
        """
        store = caller.context.store
        identity = caller.identity
        if not identity or name not in _DECISIONS:
            return None
        if record["_id"] not in store.awards.nominations_involving(caller.person_ids):
            return None
        # The responsible level is the lowest pending one, or the host once all have reviewed.
        level = store.replicas.known_organisation([*record["pending_levels"], record["host_id"]][0])
        own_ids = store.awards.nominations_involving(caller.person_ids, as_nominator=False)
        for_others = record["_id"] not in own_ids
        return waive(
            InterestedParty(), identity, level["path"], caller.context, for_others=for_others
        )

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        own = {*caller.person_ids}
        # These transitions belong to particular people, whatever their role. Staff can only record
        # a nominee's written consent, or its withdrawal.
        entitled = {
            "consent": {record["volunteer_id"]},
            "withdraw": {record["by"], *record["service_ids"]},
        }
        if name in _DECISIONS:
            _require_current_level(caller, record)
        elif name in entitled and not own & entitled[name]:
            raise ActionNotAllowed
        elif name == "record_consent" or (
            name == "withdraw_consent" and not own & {*record["service_ids"]}
        ):
            caller.must_reach("organiser", record)


class ObjectionPolicy(Policy):
    """Only uninvolved coordinators of the round's organisation, or above, see an objection."""

    read_role = "coordinator"

    def rules(self, caller: Caller) -> AccessRules:
        involved = caller.context.store.awards.nominations_involving(caller.person_ids)
        return AccessRules(
            content=[{"organisation_id": {"$in": self.handled_organisations(caller)}}],
            excluded=[{"nomination_id": {"$in": involved}}],
        )

    def handled_organisations(self, caller: Caller) -> list[str]:
        """Require the coordinator's role itself. An administrator's does not include it here."""
        grants = caller.identity.grants if caller.identity else ()
        paths = [grant.organisation_path for grant in grants if grant.role == "coordinator"]
        # An organisation that came under hers opens once its hold has ended.
        own = {path.strip("/").rpartition("/")[2] for path in paths}
        held = map(as_held, caller.context.store.replicas.list_held())
        waiting = {row["_id"] for row in held if own.isdisjoint(row["path"].split("/"))}
        return [key for key in _organisations(caller, paths) if key not in waiting]

    def check_create(self, caller: Caller, record: Record) -> None:
        """Let anyone object."""

    def check_export(self, caller: Caller, record: Record) -> None:
        """Let every reader see the access log and decide retention."""

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        """Let every reader decide."""


def _organisations(caller: Caller, paths: Iterable[str]) -> list[str]:
    return [row["_id"] for row in caller.context.store.replicas.outline(paths)]


def _require_current_level(caller: Caller, record: Record) -> None:
    """Require a coordinator at or above the level now responsible. Raises OutOfScope."""
    replicas = caller.context.store.replicas
    host_path = replicas.known_organisation(record["host_id"])["path"]
    if not host_path.startswith(tuple(caller.paths("coordinator"))):
        level = replicas.known_organisation([*record["pending_levels"], record["host_id"]][0])
        caller.must_reach("coordinator", {"organisation_path": level["path"]})
