"""Objections to hour entries on public notice.

The entry is held until an uninvolved coordinator decides. It is then reversed, shortened, or
released to become final.

``notices.hold(journal_id, 1)`` adds to the credit's count of open objections, and -1 subtracts from
it.

Objections are a case type (shared/cases). In a record, ``by`` is the objector, and ``volunteer_id``
is the person whose hours are disputed.
"""

from datetime import datetime
from typing import Any

from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.merges import active_successor, origin_field
from services.hours.core.ledger.domain.refusals import NoSuchJournal
from services.hours.core.ledger.domain.times import to_epoch_minute
from services.hours.core.ledger.operations.reversal import reverse_in_transaction
from services.hours.core.ledger.views import clean_records, restate_durations, serialise_entry
from services.hours.oversight.corrections.domain.records import Step
from services.hours.oversight.corrections.operations.shortening import Shortening, shorten_credit
from services.hours.oversight.public_notices.domain import (
    EntryChangedSince,
    NeedsAnotherPerson,
    NoSuchObjection,
    NotInNotice,
    ObjectionDecided,
    ObjectionPending,
    ObjectionRepeated,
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
from shared.contracts.hours_people import CorrectionAccepted, CreditHeld, HeldCreditDecided
from shared.contracts.hours_people import ObjectionDecided as ObjectionDecidedEvent
from shared.ids import id_from
from shared.pages import t, words
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, waive
from shared.web.problems import language
from shared.witnesses import Period


def _open_objection(change: CaseChange) -> Record | None:
    """Hold the entry and notify its volunteer of the reason, without naming the objector.

    A person has one open objection to an entry, and sending it twice returns the first. After its
    dismissal she can object again with another reason, while the notice runs.

    Raises NoSuchJournal, OwnLine (the caller's own entry), NotOfTheOrganisation, NotInNotice,
    ObjectionPending, ObjectionRepeated.
    """
    store = change.context.store
    key = change.record["journal_id"]
    own = {"journal_id": key, "by": change.by.volunteer_id}
    earlier = [*CaseRepository.joining(change, OBJECTIONS).iterate(own, by=SYSTEM)]
    if pending := next((row for row in earlier if row["status"] == "open"), None):
        if pending["reason"] != change.record["reason"]:
            raise ObjectionPending
        return pending
    if any(row["reason"] == change.record["reason"] for row in earlier):
        raise ObjectionRepeated(field="reason")
    # Two requests at the same moment get the same id, so only one is stored.
    change.record["_id"] = id_from("objection", key, change.by.volunteer_id, str(len(earlier)))
    journal: Journal | None = store.journals.find(key, change.session)
    if journal is None or "volunteer_id" not in journal:
        raise NoSuchJournal
    if journal["volunteer_id"] == change.by.volunteer_id:
        raise OwnLine
    must_be_member_or_staff(journal, change.by, store)
    notice = store.notices.hold(key, 1, change.session)
    # A held line outlasts its notice, but a chain of objections must not hold it for good.
    if notice is None or (earlier and notice["due"] <= change.at):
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


def _uphold(change: CaseChange) -> None:
    """Shorten the credit to the decision's times, or else reverse it, and release the hold.

    Raises EntryChangedSince, and as ``shorten_credit`` does.
    """
    store = change.context.store
    key = change.record["journal_id"]
    decision = change.record["decision"]
    disputed: Journal | None = store.journals.find(key, change.session)
    chain = store.journals.chains([disputed["attendance_id"]], change.session) if disputed else []
    # A profile merge may have replaced the disputed credit with a new one.
    credit = active_successor(key, chain)
    times = _read_new_times(decision, disputed) if disputed else None
    decision |= dict(zip(TIME_FIELDS, times or (None, None), strict=True))
    if times and credit:
        step: Step = {
            "by": decision["by"],
            "number": change.by.number,
            "reason": decision["reason"],
            "at": change.at,
        }
        if decision.get("decided_alone"):
            step["decided_alone"] = True
        shortening = Shortening(change.record["_id"], credit, times, step)
        if revision := shorten_credit(shortening, change.context, change.session):
            change.publish(CorrectionAccepted, **revision)
    elif times:
        raise EntryChangedSince
    elif credit:
        reverse_in_transaction(
            change.session, credit, decision["reason"], context=change.context, at=change.at
        )
    _release_hold(change)


def _read_new_times(decision: Record, disputed: Journal) -> Period | None:
    """Return the decision's times, unless they are the entry's. A form shows no seconds."""

    def choose(entered: datetime | None, recorded: datetime) -> datetime:
        if entered is None or to_epoch_minute(entered) == to_epoch_minute(recorded):
            return recorded
        return entered

    recorded = Period(disputed["check_in_at"], disputed["check_out_at"])
    times = Period(
        choose(decision["check_in_at"], recorded.start),
        choose(decision["check_out_at"], recorded.end),
    )
    return None if times == recorded else times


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
    arrival = line["check_in_at"]
    attended = f"{words.when(arrival)} – {words.end_time(arrival, line['check_out_at'])}"
    entry = line["back_entry"]["back_entry_id"] if line["back_entry"] else None
    href = f"/office/back-entries/{entry}"
    proof = DetailRow(t("补录", "Back-entry"), t("查看补录和证明材料", "View evidence"), href)
    return [
        DetailRow(t("场次", "Shift"), span),
        DetailRow(t("登记的时间", "Recorded times"), attended),
        DetailRow(t("公示的时长", "Hours on notice"), words.minutes(line["minutes"])),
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
_TIMES = (
    CaseField(
        name="check_in_at",
        zh="实际到场时间",
        en="actual arrival",
        kind="moment",
        required=False,
        blank=None,
        hint=(
            "她服务了一部分时间的，请改为实际时间，只扣多记的部分。时间不改，则整条冲销。",
            (
                "If she served part of the time, enter the right times and she keeps that part. "
                "If you leave them, upholding reverses all of it."
            ),
        ),
    ),
    CaseField(
        name="check_out_at",
        zh="实际离开时间",
        en="actual departure",
        kind="moment",
        required=False,
        blank=None,
    ),
)
TIME_FIELDS = tuple(field.name for field in _TIMES)
# Both verdicts share the API route "decide", and store their actor, time and reason under
# ``decision``. ``barred`` refuses the people in those fields, unless nobody else can decide.
_DECISION_OPTIONS: dict[str, Any] = {
    "route": "decide",
    "stored_as": "decision",
    "barred": {"volunteer_id": NeedsAnotherPerson, "by": NeedsAnotherPerson},
    "guard": _must_not_have_recorded,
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
            "异议成立：冲销或改正该时长",
            "Uphold and correct the hours",
            target="upheld",
            inputs=(_REASON, *_TIMES),
            on_apply=_uphold,
            **_DECISION_OPTIONS,
        ),
        Transition(
            "dismiss",
            "异议不成立：继续公示",
            "Dismiss and keep the hours",
            target="dismissed",
            inputs=(_REASON,),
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
