"""Objections to hour entries on public notice.

The entry is held until an uninvolved coordinator decides. It is then either reversed or released to
become final.

A journal is one hours ledger entry: a credit of minutes or its reversal. Public notice is the
period in which members can object to credited hours before they become final. A case is one record
in a submit-and-decide workflow (see shared.cases).
"""

from typing import Any

from services.hours.domain.journal_types import Journal
from services.hours.domain.notice.refusals import (
    NeedsAnotherPerson,
    NoSuchObjection,
    NotInNotice,
    NotOfTheOrganisation,
    ObjectionDecided,
    OwnLine,
)
from services.hours.domain.refusals import NoSuchJournal
from services.hours.operations.reverse_journal import reverse_in_transaction
from services.hours.views.statement import serialise_entry
from shared.auth import Identity
from shared.cases import Case, Field, Kind, Step
from shared.cases.kind import Record
from shared.cases.shown import Fact
from shared.contracts.hours_people import CreditHeld, HeldCreditDecided
from shared.contracts.hours_people import ObjectionDecided as ObjectionDecidedEvent
from shared.ids import id_from
from shared.pages import t, words
from shared.web.problems import language


def _open_objection(case: Case) -> Record | None:
    """Hold the entry and notify its volunteer of the reason, without naming the objector.

    A second objection by the same person to the same entry returns the first.

    Raises NoSuchJournal, OwnLine (the caller's own entry), NotOfTheOrganisation, NotInNotice.
    """
    store, key = case.context.store, case.record["journal_id"]
    case.record["_id"] = id_from("objection", key, case.by.volunteer_id)
    if existing := case.rows.find(case.record["_id"], case.session):
        return existing
    journal: Journal | None = store.journals.find(key, case.session)
    if journal is None or "volunteer_id" not in journal:
        raise NoSuchJournal
    _must_be_a_member(case.by, journal, store)
    if store.notices.hold(key, 1, case.session) is None:
        raise NotInNotice
    subject = {name: journal[name] for name in ("volunteer_id", "activity_id", "activity_title")}
    organisation = {name: journal[name] for name in ("organisation_id", "organisation_path")}
    case.record |= subject | organisation
    minutes, reason = journal["lines"][0]["minutes"], case.record["reason"]
    case.tell(CreditHeld, **subject, journal_id=key, minutes=minutes, reason=reason)
    return None


def _must_be_a_member(by: Identity, journal: Journal, store: Any) -> None:
    if journal["volunteer_id"] == by.volunteer_id:
        raise OwnLine
    person = store.copies.person(by.volunteer_id)
    member_path, journal_path = (
        (person or {}).get("organisation_path", ""),
        journal["organisation_path"],
    )
    member = member_path and (
        member_path.startswith(journal_path) or journal_path.startswith(member_path)
    )
    if not member and not by.reaches("organiser", journal_path):
        raise NotOfTheOrganisation


def _must_not_have_recorded(record: Record, by: Identity, context: Any) -> None:
    """Raise NeedsAnotherPerson if the caller recorded or approved the disputed entry."""
    journal: Journal | None = context.store.journals.find(record["journal_id"])
    if journal is None:
        return
    approved_by = journal["evidence"]["approved_by"] if "evidence" in journal else None
    if by.volunteer_id in (journal["recorded_by"], approved_by):
        raise NeedsAnotherPerson


def _reverse_credit(case: Case) -> None:
    """Reverse the credit, unless it is already reversed, and release the hold."""
    store, key = case.context.store, case.record["journal_id"]
    journal: Journal | None = store.journals.find(key, case.session)
    chain = store.journals.chains([journal["attendance_id"]], case.session) if journal else []
    if journal and not any(entry.get("reverses") == key for entry in chain):
        reason = case.record["decision"]["reason"]
        reverse_in_transaction(case.session, journal, reason, context=case.context, at=case.at)
    _release_hold(case)


def _release_hold(case: Case) -> None:
    """Release the hold and notify both the volunteer and the objector."""
    row = case.record
    case.context.store.notices.hold(row["journal_id"], -1, case.session)
    event_data = {name: row[name] for name in ("activity_id", "activity_title", "journal_id")}
    event_data |= {"reason": row["decision"]["reason"], "verdict": row["status"]}
    case.tell(HeldCreditDecided, **event_data, volunteer_id=row["volunteer_id"])
    case.tell(ObjectionDecidedEvent, **event_data, volunteer_id=row["by"])


def _entry_details(record: Record, context: Any) -> list[Fact]:
    """Return the detail rows that describe the disputed entry."""
    journal: Journal | None = context.store.journals.find(record["journal_id"])
    if journal is None:
        return []
    line = serialise_entry(journal, context.zone, language())
    span = f"{words.when(line['shift_start'])} – {words.clock(line['shift_end'])}"
    entry = (line["back_entry"] or {}).get("back_entry_id")
    href = f"/office/back-entries/{entry}"
    proof = Fact(t("补录", "Back-entry"), t("查看补录与证明", "View evidence"), href)
    return [
        Fact(t("场次", "Shift"), span),
        Fact(t("现记时长", "Hours credited"), words.minutes(line["minutes"])),
        Fact(t("计算说明", "Calculation"), line["explanation"]),
        *([proof] if entry else []),
    ]


_REASON = Field(
    name="reason",
    zh="理由",
    en="reason",
    least=2,
    most=500,
    hint=("双方都会看到。", "The volunteer and the objector will see this."),
)
_DECISION_OPTIONS: dict[str, Any] = {
    "at": "decide",
    "mark": "decision",
    "never": {"volunteer_id": NeedsAnotherPerson, "by": NeedsAnotherPerson},
    "may": _must_not_have_recorded,
    "asks": (_REASON,),
}
OBJECTIONS = Kind(
    "objection",
    ("公示异议", "Objections"),
    "objections",
    fields=(
        Field(name="activity_title", zh="活动", en="activity", asked=False),
        Field(name="reason", zh="异议", en="objection", least=2, most=500),
        Field(name="volunteer_id", zh="被异议的志愿者", en="volunteer", kind="person", asked=False),
        Field(name="journal_id", zh="时长", en="hours", kind="key", most=40),
    ),
    states={
        "open": ("待处理", "Pending"),
        "upheld": ("异议成立", "Upheld"),
        "dismissed": ("不成立", "Dismissed"),
    },
    steps=(
        Step(
            "uphold",
            "异议成立：冲销该时长",
            "Uphold and reverse the hours",
            to="upheld",
            then=_reverse_credit,
            **_DECISION_OPTIONS,
        ),
        Step(
            "dismiss",
            "异议不成立：继续公示",
            "Dismiss and keep the hours",
            to="dismissed",
            then=_release_hold,
            **_DECISION_OPTIONS,
        ),
    ),
    files="volunteer",
    begin=_open_objection,
    hers="by",
    more=_entry_details,
    about=(
        "公示期内被提出异议的时长暂缓生效，待您处理。提出人的姓名不会公开。",
        "Disputed hours are on hold until you decide. The objector's name is not shown.",
    ),
    missing=NoSuchObjection,
    settled=ObjectionDecided,
)
