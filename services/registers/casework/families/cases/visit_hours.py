"""The transitions by which a timed visit earns hours: running, ended, then confirmed or rejected.

``credit`` holds the data last sent to the hours service: its ``void`` takes the hours back, and its
``revision`` orders the events. It stays in force while corrected times await a new confirmation.
``is_withheld`` flags a credit that is reversed because the visitor's and the confirmer's profiles
were merged, which means that she confirmed her own hours.

A visit in the status "recorded" earns no hours. A hook may override its transition's target status.
``Access.METADATA`` lets a higher office decide without reading about the family.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta

from pymongo.client_session import ClientSession

from services.registers.casework.families.cases.concerns import (
    CONCERN,
    KEEP_FROM,
    WORRIES,
    concern_of,
    pass_on_concern,
)
from services.registers.casework.families.cases.policy import VOID
from services.registers.casework.families.cases.visitors import Visitor
from services.registers.casework.families.domain import (
    VisitNeverEnded,
    check_times,
    is_never_ended,
    whole_minute,
)
from services.registers.context import Context
from shared.cases import Access, CaseChange, CaseField, Record, Transition
from shared.cases.schemas import REASON
from shared.conditions import Unmet, hours_conditions
from shared.contracts.envelope import format_instant
from shared.contracts.registers_visits import VisitHoursDecided, VisitHoursRejected
from shared.refusal import Conflict, Forbidden
from shared.replicas.conditions import kept_profile
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, waive

OUTCOME = CaseField(
    name="outcome",
    zh="走访结果",
    en="outcome",
    kind="choice",
    radios=True,
    choices={
        "seen": ("见到了", "Seen"),
        "phoned": ("电话联系", "Phoned"),
        "not_reached": ("未联系上", "Not reached"),
    },
)
VISIT_NOTE = CaseField(name="note", zh="走访情况", en="notes", required=False, maximum=1500)
TIMES = (
    CaseField(name="started_at", zh="开始时间", en="start", kind="moment", blank=None),
    CaseField(name="ended_at", zh="结束时间", en="end", kind="moment", blank=None),
)
MINUTES = CaseField(name="minutes", zh="时长（分钟）", en="minutes", kind="number", blank=None)
_PUBLIC_LEVELS = ("city", "county", "town")


class OwnVisit(Forbidden):
    zh = "您自己的走访须由其他妇联干部或上级妇联干部确认。"
    en = "Your own visits must be confirmed by another coordinator, here or at a higher level."


class VisitTimesChanged(Conflict):
    zh = "走访 {number} 的时间已有变动，请核对后重新确认。"
    en = "The times of visit {number} have changed. Check them and confirm again."


def _end(change: CaseChange) -> None:
    """End the visit now. Raises VisitNeverEnded if it has run for more than eight hours.

    A concern about the family cannot wait, so it is passed on even then. The visit stays running.
    """
    record = change.record
    record |= change.values
    if not is_never_ended(change.before, change.at):
        _set_times(change, record["started_at"], whole_minute(change.at))
    elif concern_of(record):
        record["status"] = "running"
    else:
        raise VisitNeverEnded
    pass_on_concern(change)


def _correct(change: CaseChange) -> None:
    start, end = (whole_minute(change.values[field.name]) for field in TIMES)
    check_times(start, end, created_at=change.record["at"], now=change.at)
    change.record["outcome"] = change.values["outcome"]
    _set_times(change, start, end)


def _set_times(change: CaseChange, start: datetime, end: datetime) -> None:
    minutes = max(0, (end - start) // timedelta(minutes=1))
    change.record |= {
        "started_at": start,
        "ended_at": end,
        "minutes": minutes,
        "day": start.astimezone(change.context.zone).date().isoformat(),
        "status": "ended" if minutes else "recorded",
    }


def _check_not_own(visit: Record, by: Identity, context: Context) -> Waiver | None:
    """Raise OwnVisit for the visitor herself, or return a waiver if nobody else could decide."""
    if by.volunteer_id in Visitor(visit["by"], context).ids:
        return waive(OwnVisit(), by, context.store.replicas.path_of(visit), context)
    return None


def is_confirmed_alone(visit: Record) -> bool:
    """Check whether the visitor confirmed her own visit because nobody else could."""
    return bool((visit.get("confirmed") or {}).get("decided_alone"))


def are_one_person(first: str, second: str, context: Context, session: ClientSession) -> bool:
    """Return whether merges join two profiles. None of them can change until the commit."""

    def kept_profile(volunteer_id: str) -> str:
        path = [volunteer_id]
        merges = context.store.merges
        # ``chain[0]`` is the profile that this one is merged into. Go one step at a time, so that
        # every profile on the way is locked.
        while (chain := merges.lock(path[-1], session).chain) and chain[0] not in path:
            path.append(chain[0])
        return path[-1]

    return kept_profile(first) == kept_profile(second)


def visit_conditions(
    visit: Record, context: Context, session: ClientSession | None = None
) -> Iterator[Unmet]:
    """Yield what stands against crediting a visit. A pause is confidential, so it is not shown."""
    person = kept_profile(context.store.replicas, visit["volunteer_id"], session)
    return hours_conditions(person, visit["day"])


def _confirm(change: CaseChange) -> None:
    record = change.record
    if any(change.values[field.name] != record[field.name] for field in TIMES):
        raise VisitTimesChanged(number=record["number"])
    # The guard has checked this already, but without locking out a concurrent merge.
    is_own = are_one_person(record["by"], change.by.volunteer_id, change.context, change.session)
    if is_own and not is_confirmed_alone(record):
        raise OwnVisit
    if "credit" not in record:
        town = _recording_organisation(record["organisation_id"], change.context)
        record["credit"] = {
            "organisation_id": town["_id"],
            "organisation_path": town["path"],
            "revision": 0,
        }
    decision = {field.name: format_instant(record[field.name]) for field in TIMES} | {"void": False}
    record["credit"]["confirmed_by"] = change.by.volunteer_id
    record.pop("is_withheld", None)
    # Publish only if the decision differs from what the ledger already has.
    if record["credit"] | decision != record["credit"]:
        _publish_credit(change, **decision)


def _withhold(change: CaseChange) -> None:
    change.record["is_withheld"] = True
    _publish_credit(change, void=True)
    if change.record["status"] == "confirmed":
        change.record["status"] = "ended"


def _restore(change: CaseChange) -> None:
    """Put the credit back in force. Times corrected since then still await confirmation."""
    record = change.record
    del record["is_withheld"]
    _publish_credit(change, void=False)
    if all(record["credit"][field.name] == format_instant(record[field.name]) for field in TIMES):
        record["status"] = "confirmed"


def _recording_organisation(organisation_id: str, context: Context) -> Record:
    """Return the nearest town or higher level, so that the ledger never learns the village."""
    ids = context.store.replicas.known_organisation(organisation_id)["path"].strip("/").split("/")
    ancestors = [context.store.replicas.known_organisation(key) for key in reversed(ids)]
    return next((row for row in ancestors if row.get("level") in _PUBLIC_LEVELS), ancestors[-1])


def _withdraw(change: CaseChange) -> None:
    """Reverse any credit, and notify a volunteer whose hours someone else has refused."""
    record = change.record
    record.pop("is_withheld", None)
    if _is_credited(record):
        _publish_credit(change, void=True)
    is_own = change.by.volunteer_id in Visitor(record["by"], change.context).ids
    if change.before["status"] in ("ended", "confirmed") and not is_own:
        change.publish(
            VisitHoursRejected,
            visit_id=record["_id"],
            volunteer_id=record["volunteer_id"],
            number=record["number"],
            date=record["day"],
        )


def _is_credited(visit: Record) -> bool:
    return "credit" in visit and not visit["credit"]["void"]


def _publish_credit(change: CaseChange, **values: object) -> None:
    record = change.record
    credit = change.record["credit"]
    credit |= {**values, "revision": credit["revision"] + 1}
    change.publish(
        VisitHoursDecided, visit_id=record["_id"], volunteer_id=record["volunteer_id"], **credit
    )


_NOT_VOID = ("recorded", "running", "ended", "confirmed", "rejected")
END = Transition(
    "end",
    "结束走访",
    "End visit",
    target="ended",
    sources=("running",),
    role="volunteer",
    owner_only=True,
    inputs=(OUTCOME, WORRIES, VISIT_NOTE, CONCERN, KEEP_FROM),
    logs_inputs=False,
    on_apply=_end,
)
CONFIRM = Transition(
    "confirm",
    "确认时长",
    "Confirm hours",
    target="confirmed",
    sources=("ended",),
    access=Access.METADATA,
    guard=_check_not_own,
    inputs=TIMES,
    conditions=visit_conditions,
    on_apply=_confirm,
)
REJECT = Transition(
    "reject",
    "驳回时长",
    "Reject hours",
    target="rejected",
    sources=("ended", "confirmed"),
    access=Access.METADATA,
    guard=_check_not_own,
    inputs=(
        replace(
            REASON, hint=("志愿者本人会看到您填写的理由。", "The volunteer will see your reason.")
        ),
    ),
    on_apply=_withdraw,
)
CORRECT = Transition(
    "correct",
    "更正时间",
    "Correct times",
    target="ended",
    sources=_NOT_VOID,
    when=lambda visit: bool(visit.get("started_at")),
    role="volunteer",
    stored_as="corrected",
    inputs=(*TIMES, OUTCOME, REASON),
    on_apply=_correct,
    description=(
        "按实际情况填写走访的起止时间，并写明更正的理由。",
        "Enter when the visit really began and ended, and why you correct it.",
    ),
)
WITHHOLD = Transition(
    "withhold",
    "走访人与确认人档案合并，须重新确认",
    "Needs confirming again: the visitor's and confirmer's profiles were merged",
    sources=_NOT_VOID,
    when=_is_credited,
    role="system",
    on_apply=_withhold,
)
RESTORE = Transition(
    "restore",
    "合并已撤销，恢复确认",
    "Confirmation restored: the merge was undone",
    sources=_NOT_VOID,
    when=lambda visit: bool(visit.get("is_withheld")),
    role="system",
    on_apply=_restore,
)
VOID_VISIT = replace(VOID, role="volunteer", sources=_NOT_VOID, on_apply=_withdraw)
