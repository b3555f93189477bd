"""Objections to hour entries on public notice.

The entry is held until an uninvolved coordinator decides. It is then either reversed or released to
become final.

``notices.hold(journal_id, 1)`` adds to the credit's count of open objections, and -1 subtracts from
it.

Objections are a case type (shared/cases). In a record, ``by`` is the objector, and ``volunteer_id``
is the person whose hours are disputed.
"""

from typing import Any

from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.merges import active_successor, origin_field
from services.hours.core.ledger.domain.refusals import NoSuchJournal
from services.hours.core.ledger.operations.reversal import reverse_in_transaction
from services.hours.core.ledger.views import clean_records, restate_durations, serialise_entry
from services.hours.oversight.public_notices.domain import (
    NeedsAnotherPerson,
    NoSuchObjection,
    NotInNotice,
    ObjectionDecided,
    OwnLine,
)
from services.hours.oversight.public_notices.views import must_be_member_or_staff
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    DetailRow,
    Layout,
    ListColumn,
    Record,
    RolePolicy,
    Transition,
)
from shared.contracts.hours_people import CreditHeld, HeldCreditDecided
from shared.contracts.hours_people import ObjectionDecided as ObjectionDecidedEvent
from shared.ids import id_from
from shared.pages import t, words
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, waive
from shared.web.problems import language


def _open_objection(change: CaseChange) -> Record | None:
    """Hold the entry and notify its volunteer of the reason, without naming the objector.

    A second objection by the same person to the same entry returns the first.

    Raises NoSuchJournal, OwnLine (the caller's own entry), NotOfTheOrganisation, NotInNotice.
    """
    store = change.context.store
    key = change.record["journal_id"]
    change.record["_id"] = id_from("objection", key, change.by.volunteer_id)
    objections = CaseRepository.joining(change, OBJECTIONS)
    if existing := objections.find_one({"_id": change.record["_id"]}, by=SYSTEM):
        return existing
    journal: Journal | None = store.journals.find(key, change.session)
    if journal is None or "volunteer_id" not in journal:
        raise NoSuchJournal
    if journal["volunteer_id"] == change.by.volunteer_id:
        raise OwnLine
    must_be_member_or_staff(journal, change.by, store)
    if store.notices.hold(key, 1, change.session) is None:
        raise NotInNotice
    (shown,) = clean_records([journal], change.context)  # as the notice showed it
    subject = {name: shown[name] for name in ("volunteer_id", "activity_id", "activity_title")}
    # Add ``merged_from`` if the hours came from a merged duplicate profile.
    subject |= origin_field(journal)
    organisation = {name: journal[name] for name in ("organisation_id", "organisation_path")}
    change.record |= subject | organisation
    minutes = journal["lines"][0]["minutes"]
    reason = change.record["reason"]
    change.publish(CreditHeld, **subject, journal_id=key, minutes=minutes, reason=reason)
    return None


def _must_not_have_recorded(record: Record, by: Identity, context: Any) -> Waiver | None:
    """Raise NeedsAnotherPerson if the caller recorded or approved the disputed entry.

    If no colleague could decide instead, return a waiver, with which she may decide alone.
    """
    journal: Journal | None = context.store.journals.find(record["journal_id"])
    if journal is None:
        return None
    approved_by = journal["evidence"]["approved_by"] if "evidence" in journal else None
    if by.volunteer_id in (
        journal["recorded_by"],
        *journal.get("also_recorded_by", ()),
        approved_by,
    ):
        path = context.store.replicas.path_of(record)
        subjects = [record["volunteer_id"]]
        return waive(NeedsAnotherPerson(), by, path, context, for_others=True, excluding=subjects)
    return None


def _reverse_credit(change: CaseChange) -> None:
    """Reverse the credit, unless it is already reversed, and release the hold."""
    store = change.context.store
    key = change.record["journal_id"]
    journal: Journal | None = store.journals.find(key, change.session)
    chain = store.journals.chains([journal["attendance_id"]], change.session) if journal else []
    # A profile merge may have replaced the disputed credit with a new one.
    if journal := active_successor(key, chain):
        reason = change.record["decision"]["reason"]
        reverse_in_transaction(
            change.session, journal, reason, context=change.context, at=change.at
        )
    _release_hold(change)


def _release_hold(change: CaseChange) -> None:
    """Release the hold and notify both the volunteer and the objector."""
    row = change.record
    change.context.store.notices.hold(row["journal_id"], -1, change.session)
    event_data = {name: row[name] for name in ("activity_id", "activity_title", "journal_id")}
    event_data |= {"reason": row["decision"]["reason"], "verdict": row["status"]}
    change.publish(
        HeldCreditDecided, **event_data, volunteer_id=row["volunteer_id"], **origin_field(row)
    )
    change.publish(ObjectionDecidedEvent, **event_data, volunteer_id=row["by"])


def _entry_details(record: Record, context: Any) -> list[DetailRow]:
    """Return the detail rows that describe the disputed entry."""
    journal: Journal | None = context.store.journals.find(record["journal_id"])
    if journal is None:
        return []
    line = serialise_entry(journal, context.zone, language())
    start = line["shift_start"]
    span = f"{words.when(start)} – {words.end_time(start, line['shift_end'])}"
    entry = line["back_entry"]["back_entry_id"] if line["back_entry"] else None
    href = f"/office/back-entries/{entry}"
    proof = DetailRow(t("补录", "Back-entry"), t("查看补录和证明材料", "View evidence"), href)
    return [
        DetailRow(t("场次", "Shift"), span),
        DetailRow(t("现记时长", "Hours credited"), words.minutes(line["minutes"])),
        DetailRow(t("计算说明", "Calculation"), restate_durations(line["explanation"])),
        *([proof] if entry else []),
    ]


_REASON = CaseField(
    name="reason",
    zh="理由",
    en="reason",
    minimum=2,
    maximum=500,
    hint=(
        "被异议的志愿者和提出异议的人都会看到。",
        "The volunteer and the objector will see this.",
    ),
)
# Both verdicts share the API route "decide", and store their actor, time and reason under
# ``decision``. ``barred`` refuses the people in those fields, unless nobody else can decide.
_DECISION_OPTIONS: dict[str, Any] = {
    "route": "decide",
    "stored_as": "decision",
    "barred": {"volunteer_id": NeedsAnotherPerson, "by": NeedsAnotherPerson},
    "guard": _must_not_have_recorded,
    "inputs": (_REASON,),
}
OBJECTIONS: CaseType = CaseType(
    "objection",
    ("公示异议", "Objections"),
    "objections",
    fields=(
        CaseField(name="activity_title", zh="活动", en="activity", computed=True),
        CaseField(name="reason", zh="异议", en="objection", minimum=2, maximum=500),
        CaseField(
            name="volunteer_id", zh="被异议的志愿者", en="volunteer", kind="person", computed=True
        ),
        CaseField(name="journal_id", zh="时长", en="hours", kind="key", maximum=40),
    ),
    states={
        "open": ("待处理", "Pending"),
        "upheld": ("异议成立", "Upheld"),
        "dismissed": ("不成立", "Dismissed"),
    },
    layout=Layout(
        columns=(
            "volunteer_id",
            "activity_title",
            "reason",
            ListColumn("at", ("提出日期", "Raised on")),
            "status",
        ),
        heading=("activity_title",),
        lead=("reason",),
    ),
    transitions=(
        Transition(
            "uphold",
            "异议成立：冲销该时长",
            "Uphold and reverse the hours",
            target="upheld",
            on_apply=_reverse_credit,
            **_DECISION_OPTIONS,
        ),
        Transition(
            "dismiss",
            "异议不成立：继续公示",
            "Dismiss and keep the hours",
            target="dismissed",
            on_apply=_release_hold,
            **_DECISION_OPTIONS,
        ),
    ),
    policy=RolePolicy(create_role="volunteer", owner_field="by"),
    review_queue=True,
    on_create=_open_objection,
    detail_rows=_entry_details,
    description=(
        "有人对公示中的时长提出异议时，请在此核实处理。提出人的姓名不会公开。",
        "Disputed hours are on hold until you decide. The objector's name is not shown.",
    ),
    not_found_error=NoSuchObjection,
    wrong_state_error=ObjectionDecided,
)
