"""Review of anomalies (possible fraud): an uninvolved coordinator dismisses the anomaly, or freezes
wallets during an investigation.

A finding is a stored anomaly: a suspicious pattern of hours that a coordinator must review. A case
is one record in a submit-and-decide workflow (see shared.cases).
"""

from services.hours.cases.freezes import FREEZES
from services.hours.domain.findings.anomaly import MAX_PEOPLE
from services.hours.domain.findings.refusals import (
    ConcernedHerself,
    FindingSettled,
    NoSuchFinding,
    NotInFinding,
)
from shared.cases import Case, Field, Kind, Step
from shared.cases.standing import rows_of
from shared.cases.taking import file_in
from shared.ids import id_from


def _dismiss(case: Case) -> None:
    case.record["decision"] |= {"number": case.by.number, "frozen": []}


def _freeze(case: Case) -> None:
    """Freeze the selected wallets atomically, skipping those already frozen.

    Defaults to all volunteers whose hours are in the anomaly. Raises NotInFinding, or OutOfScope
    for a person in another organisation.
    """
    row, copies = case.record, case.context.store.copies
    selected_ids = row["decision"].pop("volunteer_ids")
    volunteer_ids = list(dict.fromkeys(selected_ids)) or row["people"]
    people = copies.people(volunteer_ids, case.session)
    if not {*row["people"], *row["recorders"]} & {*people} >= {*volunteer_ids}:
        raise NotInFinding(field="volunteer_ids")
    for person in people.values():
        case.by.must_reach("coordinator", person["organisation_path"])
    frozen, freezes = [], rows_of(FREEZES, case.context)
    for volunteer_id in volunteer_ids:
        if freezes.latest({"volunteer_id": volunteer_id, "lifted": None}, None, 1, case.session):
            continue
        values = {"volunteer_id": volunteer_id, "reason": row["decision"]["reason"]}
        freeze_id = id_from("freeze", row["_id"], volunteer_id)
        file_in(case.session, freeze_id, FREEZES, values, by=case.by, context=case.context)
        frozen.append(volunteer_id)
    row["decision"] |= {"number": case.by.number, "frozen": frozen}


_REASON = Field(name="reason", zh="理由", en="reason", least=2, most=500)
_WALLET_OWNERS = Field(
    name="volunteer_ids",
    zh="冻结对象",
    en="wallets to freeze",
    kind="ids",
    most=MAX_PEOPLE,
    needed=False,
    blank=[],
)
_CONFLICTS_OF_INTEREST = {"people": ConcernedHerself, "recorders": ConcernedHerself}
FINDINGS = Kind(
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
    steps=(
        Step(
            "dismiss",
            "排除线索",
            "Dismiss",
            to="dismissed",
            never=_CONFLICTS_OF_INTEREST,
            asks=(_REASON,),
            then=_dismiss,
            mark="decision",
        ),
        Step(
            "freeze",
            "冻结时间币",
            "Freeze wallets",
            to="frozen",
            never=_CONFLICTS_OF_INTEREST,
            asks=(_REASON, _WALLET_OWNERS),
            then=_freeze,
            mark="decision",
        ),
    ),
    missing=NoSuchFinding,
    settled=FindingSettled,
)
