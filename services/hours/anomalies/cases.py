"""Define the review of anomalies (possible fraud), which are stored as *findings*.

A coordinator dismisses a finding, or freezes wallets of time credits during an investigation. She
must be neither one of its ``people`` (the credited volunteers) nor one of its ``recorders`` (the
staff who recorded or approved the hours).
"""

from services.hours.anomalies.domain.evidence import MAX_PEOPLE
from services.hours.anomalies.domain.refusals import (
    FindingSettled,
    NoSuchFinding,
    NotInFinding,
    ReviewerInvolved,
)
from services.hours.time_credits.cases import FREEZES
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    RolePolicy,
    Transition,
)
from shared.ids import id_from


def _dismiss(change: CaseChange) -> None:
    change.record["decision"] |= {"number": change.by.number, "frozen": []}


def _freeze(change: CaseChange) -> None:
    """Freeze the selected wallets atomically, skipping those already frozen.

    Defaults to all volunteers whose hours are in the anomaly. Raises NotInFinding, or OutOfScope
    for a person in another organisation.
    """
    row = change.record
    copies = change.context.store.copies
    selected_ids = row["decision"].pop("volunteer_ids")
    volunteer_ids = list(dict.fromkeys(selected_ids)) or row["people"]
    people = copies.people(volunteer_ids, change.session)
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


_REASON = CaseField(name="reason", zh="理由", en="reason", minimum=2, maximum=500)
_WALLET_OWNERS = CaseField(
    name="volunteer_ids",
    zh="冻结对象",
    en="wallets to freeze",
    kind="ids",
    maximum=MAX_PEOPLE,
    required=False,
    blank=[],
)
_CONFLICTS_OF_INTEREST = {"people": ReviewerInvolved, "recorders": ReviewerInvolved}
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
    },
    transitions=(
        Transition(
            "dismiss",
            "排除线索",
            "Dismiss",
            target="dismissed",
            barred=_CONFLICTS_OF_INTEREST,
            inputs=(_REASON,),
            on_apply=_dismiss,
            stored_as="decision",
        ),
        Transition(
            "freeze",
            "冻结时间币",
            "Freeze wallets",
            target="frozen",
            barred=_CONFLICTS_OF_INTEREST,
            inputs=(_REASON, _WALLET_OWNERS),
            on_apply=_freeze,
            stored_as="decision",
        ),
    ),
    policy=RolePolicy(),
    not_found_error=NoSuchFinding,
    wrong_state_error=FindingSettled,
    description=(
        "系统发现可疑的时长记录时，请在此核实。",
        "Unusual records of hours that a coordinator should check.",
    ),
)
