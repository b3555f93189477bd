"""The policy, fields and checks that all care records share.

Only a coordinator of the record's own organisation, or of one that has taken it over, is local.
Unlike elsewhere, a role higher up does not open the content: a town's coordinator sees only
metadata, such as the number and state, of a village's families.

A merger or closure counts only once its hold has ended; see ``as_held`` in replicas/domain.py.
"""

from collections.abc import Sequence
from dataclasses import replace

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import ORGANISATION_FIELD
from services.registers.core.figures.domain.rows import organisation_id_of
from shared.cases import (
    AccessRules,
    Caller,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    CaseView,
    Policy,
    Record,
    Retention,
    Sensitivity,
    Transition,
)
from shared.cases.fields import Options
from shared.cases.policy import id_filters
from shared.cases.refusals import ActionNotAllowed, UnknownLinkedCase
from shared.cases.schemas import REASON
from shared.refusal import Conflict
from shared.security.auth import Identity

# Records about children are kept longer. An upgrade sets ``_may_involve_child`` on older records
# whose family turned out to have a child, so as not to change their statistics.
CHILD_RETENTION = Retention(
    involves_child=lambda record: any(map(record.get, ("has_children", "_may_involve_child")))
)
VOID = Transition(
    "void",
    "作废",
    "Void",
    target="void",
    inputs=(REASON,),
    description=(
        "请写明作废的理由，如重复登记或登记错误。",
        "Say why this record is void, for example a duplicate or a mistake.",
    ),
)
DAY = CaseField(
    name="day",
    zh="日期",
    en="date",
    kind="date",
    required=False,
    blank=None,
    sensitivity=Sensitivity.METADATA,
    hint=("不填则记为今天。", "Today if left empty."),
)


class CareEnded(Conflict):
    zh = "该家庭已结案或结对已结束，不能继续办理。"
    en = "This family's record is closed, or the pairing has ended."


def local_organisations(by: Identity | None, context: Context) -> list[str]:
    """Return the organisations whose care records the person reads; see ``local_coordinators``."""
    grants = by.grants if by else ()
    replicas = context.store.replicas
    paths = [grant.organisation_path for grant in grants if grant.role == "coordinator"]
    if not paths:
        return []
    # A grant for the path "/" names no organisation, and stands for the top one.
    own = [organisation_id_of(path) or (replicas.root() or {}).get("_id", "") for path in paths]
    # Go down, level by level, through the organisations that were merged into hers, and the closed
    # ones that have no coordinator left. This must agree with ``local_coordinators``.
    local = added = own
    while added:
        added = [
            row["_id"]
            for row in replicas.handed_over_to(added)
            if row["_id"] not in local
            and (row.get("successor_id") or not replicas.active_coordinators([row["_id"]]))
        ]
        local = [*local, *added]
    return local


def local_coordinators(organisation_id: str, context: Context) -> list[str]:
    """Return the people who read an organisation's care records, also after its merger.

    Nobody can be appointed in a closed organisation. Once it has no coordinator left, its parent's
    take over, so that its families are still visited.
    """
    replicas = context.store.replicas
    people: list[str] = []
    # Holds that end at different times could lead in a circle.
    seen: set[str] = set()
    key: str | None = organisation_id
    while key and key not in seen:
        seen.add(key)
        organisation = replicas.held_organisations([key]).get(key, {})
        coordinators = replicas.active_coordinators([key])
        people += coordinators
        key = organisation.get("successor_id")
        if not key and not coordinators and organisation.get("status") == "closed":
            key = organisation["parent_id"]
    return [*dict.fromkeys(people)]


def is_local_coordinator(volunteer_id: str, organisation_id: str, context: Context) -> bool:
    """Check the person's stored roles. An import's ``Identity`` is wider, so it cannot be used."""
    return volunteer_id in local_coordinators(organisation_id, context)


def is_only_reader(by: Identity, context: Context) -> bool:
    """Return whether the caller has organisations below her own, and none has a coordinator."""
    replicas = context.store.replicas
    local = local_organisations(by, context)
    subtree = replicas.outline(by.paths("coordinator"))
    below = [row["_id"] for row in subtree if row["_id"] not in local]
    return bool(local and below) and not replicas.active_coordinators(below)


def _local_options(by: Identity, context: Context) -> Options:
    rows = context.store.replicas.organisations(local_organisations(by, context))
    return [(key, row["name"]) for key, row in rows.items() if row["status"] == "active"]


VOLUNTEER = CaseField(name="volunteer_id", zh="志愿者", en="volunteer", kind="person")
LOCAL_ORGANISATION = replace(ORGANISATION_FIELD, options=_local_options)


class LocalPolicy(Policy):
    """Coordinators read and change their own organisation's records, and count those below it."""

    create_role = "coordinator"

    def rules(self, caller: Caller) -> AccessRules:
        local = self.handled_organisations(caller)
        subtree = caller.context.store.replicas.outline(caller.paths("coordinator"))
        below = [row["_id"] for row in subtree if row["_id"] not in local]
        return AccessRules(
            content=id_filters("organisation_id", local),
            metadata=id_filters("organisation_id", below),
        )

    def handled_organisations(self, caller: Caller) -> list[str]:
        return local_organisations(caller.identity, caller.context)

    def check_create(self, caller: Caller, record: Record) -> None:
        self.check_edit(caller, record)

    def check_edit(self, caller: Caller, record: Record) -> None:
        if record["organisation_id"] not in self.handled_organisations(caller):
            raise ActionNotAllowed

    def check_export(self, caller: Caller, record: Record) -> None:
        self.check_edit(caller, record)

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        self.check_edit(caller, record)

    def people_paths(self, caller: Caller) -> list[str]:
        """Return the caller's counties, because a village's helpers often come from elsewhere."""
        return county_paths(caller.paths("coordinator"), caller.context)


def county_paths(paths: Sequence[str], context: Context) -> list[str]:
    """Widen organisation paths to the towns and counties that they lie in."""
    ancestors = context.store.replicas.organisations(
        key for path in paths for key in path.split("/")
    )
    wider = (row["path"] for row in ancestors.values() if row.get("level") in ("county", "town"))
    return [*paths, *wider]


def open_case(change: CaseChange, case_type: CaseType, field: str) -> CaseView:
    """Return the family or pairing that the record links to, which must be readable and open."""
    cases = CaseRepository.joining(change, case_type)
    case = cases.find_one({"_id": change.record[field]}, by=change.principal)
    if case is None or not case.has_content:
        raise UnknownLinkedCase(field=field)
    if case["status"] != "open":
        raise CareEnded(field=field)
    return case
