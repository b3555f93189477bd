"""Define the review of anomalies (possible fraud), which are stored as findings.

A coordinator dismisses a finding, or freezes wallets of time credits during an investigation. Its
``people`` are the credited volunteers, and its ``recorders`` the staff who recorded or approved the
hours. ``authorise_review`` says which of them may decide.

A finding of the kind ``own_approval`` has hours on hold. Dismissing it confirms them, and instead
of freezing wallets she can reject them. One of the kind ``same_day_import`` is dismissed if the
imported hours are other service, and declined if they repeat recorded service. Only that
answer can be changed afterwards, by giving the other one.
"""

from dataclasses import replace

from services.hours.context import Context
from services.hours.core.earlier_hours.operations import answer_doubtful_rows
from services.hours.core.held_hours.domain import OWN_APPROVAL
from services.hours.core.profile_merges.operations.moves import follow_merges
from services.hours.core.time_credits.cases import FREEZES
from services.hours.oversight.anomalies.domain.explanations import KINDS_THAT_DECIDE_HOURS
from services.hours.oversight.anomalies.domain.refusals import (
    FindingHoldsHours,
    FindingHoldsNothing,
    FindingSettled,
    NoSuchFinding,
    NotInFinding,
    ReasonNeeded,
)
from services.hours.oversight.anomalies.domain.same_day_imports import SAME_DAY_IMPORT
from services.hours.oversight.anomalies.operations import authorise_review
from shared.cases import (
    SYSTEM,
    Caller,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Record,
    RolePolicy,
    Transition,
)
from shared.ids import id_from
from shared.json_types import JsonDict
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver
from shared.storage.mongo import Document


def _is_decidable(record: Record) -> bool:
    return bool(record["status"] == "open" or record["kind"] == SAME_DAY_IMPORT)


def _answer(change: CaseChange, *, is_same: bool) -> None:
    facts = change.record["facts"]
    answer_doubtful_rows(facts["shift_ids"], change.context, change.session, is_same=is_same)
    change.record["facts"] = {**facts, "held": 0}


def _dismiss(change: CaseChange) -> None:
    change.record["decision"] |= {"number": change.by.number, "frozen": []}
    if change.record["kind"] == OWN_APPROVAL:
        if not change.record["decision"]["reason"]:
            raise ReasonNeeded(field="reason")
        # If the process stops before it has credited the hours, a job finds this mark.
        replicas = change.context.store.replicas
        profile_ids = replicas.profile_ids(change.record["people"][0])
        replicas.set_merges_checked(profile_ids, is_checked=False, session=change.session)
    elif change.record["kind"] == SAME_DAY_IMPORT:
        _answer(change, is_same=False)


def _decline(change: CaseChange) -> None:
    if change.record["kind"] not in KINDS_THAT_DECIDE_HOURS:
        raise FindingHoldsNothing
    if change.record["kind"] == SAME_DAY_IMPORT:
        _answer(change, is_same=True)
    change.record["decision"] |= {"number": change.by.number, "frozen": []}


def _freeze(change: CaseChange) -> None:
    """Freeze the selected wallets atomically, skipping those already frozen.

    Defaults to all volunteers whose hours are in the anomaly. Raises NotInFinding, or OutOfScope
    for a person in another organisation.
    """
    row = change.record
    if row["kind"] in KINDS_THAT_DECIDE_HOURS:
        raise FindingHoldsHours
    replicas = change.context.store.replicas
    selected_ids = row["decision"].pop("volunteer_ids")
    volunteer_ids = list(dict.fromkeys(selected_ids)) or row["people"]
    people = replicas.people(volunteer_ids, change.session)
    # Everyone selected must be named in the finding and have a known profile.
    if not {*row["people"], *row["recorders"]} & {*people} >= {*volunteer_ids}:
        raise NotInFinding(field="volunteer_ids")
    for person in people.values():
        change.by.must_reach("coordinator", person["organisation_path"])
    frozen = []
    freezes = CaseRepository.joining(change, FREEZES)
    for volunteer_id in volunteer_ids:
        if freezes.count({"volunteer_id": volunteer_id, "lifted": None}, by=SYSTEM):
            continue
        values = {"volunteer_id": volunteer_id, "reason": row["decision"]["reason"]}
        freeze_id = id_from("freeze", row["_id"], volunteer_id)
        freezes.create(values, by=change.by, case_id=freeze_id)
        frozen.append(volunteer_id)
    row["decision"] |= {"number": change.by.number, "frozen": frozen}


MAX_SELECTED_WALLETS = 200
_REASON = CaseField(name="reason", zh="理由", en="reason", minimum=2, maximum=500)
_WALLET_OWNERS = CaseField(
    name="volunteer_ids",
    zh="冻结对象",
    en="wallets to freeze",
    kind="ids",
    maximum=MAX_SELECTED_WALLETS,
    required=False,
    blank=[],
)


class FindingPolicy(RolePolicy):
    """Coordinators decide, unless they are involved in the finding."""

    def check_interest(self, caller: Caller, record: Record, name: str) -> Waiver | None:
        if caller.identity is None:
            return None
        return authorise_review({**record}, caller.identity, caller.context)


FINDINGS = CaseType(
    "finding",
    ("异常线索", "Anomalies"),
    "findings",
    noun=("异常线索", "anomaly"),
    fields=(),
    states={
        "open": ("待处理", "Pending"),
        "dismissed": ("已排除", "Dismissed"),
        "frozen": ("已冻结", "Frozen"),
        "declined": ("已驳回", "Rejected"),
    },
    transitions=(
        Transition(
            "dismiss",
            "排除线索",
            "Dismiss",
            target="dismissed",
            sources=("open", "declined"),
            when=_is_decidable,
            reopens=True,
            inputs=(replace(_REASON, required=False, minimum=0, blank=""),),
            on_apply=_dismiss,
            stored_as="decision",
        ),
        Transition(
            "freeze",
            "冻结时间币",
            "Freeze wallets",
            target="frozen",
            inputs=(_REASON, _WALLET_OWNERS),
            on_apply=_freeze,
            stored_as="decision",
        ),
        Transition(
            "decline",
            "驳回时长",
            "Reject hours",
            target="declined",
            sources=("open", "dismissed"),
            when=_is_decidable,
            reopens=True,
            inputs=(_REASON,),
            on_apply=_decline,
            stored_as="decision",
        ),
    ),
    policy=FindingPolicy(),
    not_found_error=NoSuchFinding,
    wrong_state_error=FindingSettled,
    description=(
        "系统发现可疑的时长记录时，请在此核实。",
        "Unusual records of hours that a coordinator should check.",
    ),
)


def decide_finding(
    key: str, transition: str, values: JsonDict, *, by: Identity, context: Context
) -> Document:
    """Apply a decision and return the finding. Held hours that it confirms are credited."""
    # One reason is enough, also where she decides alone about her own held hours.
    by = replace(by, alone_reason=by.alone_reason or values.get("reason") or None)
    finding = CaseRepository(FINDINGS, context).apply(key, transition, values, by=by)
    if finding["kind"] == OWN_APPROVAL:
        follow_merges(finding["people"], context=context)
    return finding
