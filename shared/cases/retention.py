"""Retention rules: when a confidential case may be destroyed, and who must agree.

closed → retention period → one person proposes → another approves, which locks the case →
LOCK_PERIOD → its encryption key is deleted. A legal hold stops this before the last step.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any, Literal, NamedTuple, TypedDict

from shared.cases.changes import CaseChange
from shared.cases.context import CaseContext, Filter, Record
from shared.cases.fields import CaseField
from shared.cases.principals import actor_id
from shared.cases.refusals import CaseLocked, OwnCase, StepTaken
from shared.fields import Words
from shared.refusal import Conflict, Invalid, Refusal
from shared.storage.paging import CursorPage

RETENTION = "_retention"
DEFAULT_YEARS = 10
ADVICE_YEARS = 3  # the period for cases that expire without approval; see Retention.expires
CHILD_AGE = 21
LOCK_PERIOD = timedelta(days=35)
"""Longer than backups are kept, so that every backup which has the key also has the lock."""

Stage = Literal["kept", "held", "proposed", "locked", "destroyed"]
STAGES: dict[str, Words] = {
    "due": ("保管期满", "Due for review"),
    "proposed": ("待批准销毁", "Awaiting a second approval"),
    "locked": ("已封存，待销毁", "Locked, to be destroyed"),
    "held": ("依法保全", "On legal hold"),
    "destroyed": ("已销毁", "Destroyed"),
    "kept": ("保管中", "Retained"),
}
"""A "kept" case is shown as "due" once its retention period has passed."""


class CaseOnHold(Conflict):
    zh = "该记录已依法保全，解除保全前不能销毁。"
    en = "This record is on legal hold and cannot be destroyed until the hold is released."


class CaseNotClosed(Conflict):
    zh = "该记录尚未办结。保管期限自办结之日起计算。"
    en = "This record is still open. Its retention period starts when it is closed."


class RetentionRunning(Conflict):
    zh = "该记录须保管至{until:date}，期满后才能销毁。"
    en = "This record must be kept until {until:date}."


class ChildTooYoung(Invalid):
    zh = (
        "记录涉及未成年人或年龄不详的人，须保管到其年满21周岁（{until:date}）才能销毁。"
        "未填出生日期的，须从办结之日起保管21年。"
    )
    en = (
        "A record about a child, or someone of unknown age, must be kept until that person "
        "turns 21 ({until:date}). Without a date of birth, the years count from the "
        "day it was closed."
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Retention:
    """A case type's retention rules. The predicates see only unencrypted values."""

    expires: Callable[[Record], bool] = lambda record: False
    """The case is destroyed after ADVICE_YEARS without anyone's approval."""
    involves_child: Callable[[Record], bool] = lambda record: False
    """The case never expires, and is kept until the child turns CHILD_AGE."""
    closed_in: tuple[str, ...] = ()
    """Further states that start the period, for finished records that can still be voided."""
    destroyed_fields: tuple[str, ...] = ()
    """Unencrypted values to delete with the content, such as a hash that identifies a person."""
    age_unknown: Callable[[Record], bool] = lambda record: False
    """The case may be about a child, so it is destroyed only as a child's would be."""


class RetentionState(TypedDict, total=False):
    """The stored state. A case that was ever reopened, held or unlocked ``needs_approval``."""

    stage: Stage
    closed_on: str | None
    expires: bool
    needs_approval: bool
    involved_child: bool
    held_by: str | None
    proposed_by: str | None
    approved_by: str | None


class RetentionStatus(TypedDict):
    """A case's retention as its handlers see it, also after its destruction."""

    case_id: str
    number: str
    stage: str
    closed_on: date | None
    keep_until: date | None
    expires: bool
    held_by: str | None
    proposed_by: str | None
    approved_by: str | None
    destroy_at: datetime | None
    actions: list[str]


RetentionPage = CursorPage[RetentionStatus]


class Decision(NamedTuple):
    """A step that staff can take, from one of the ``sources`` stages to ``target``."""

    label: Words
    sources: tuple[Stage, ...]
    target: Stage
    actor_field: Literal["held_by", "proposed_by", "approved_by"] | None = None


DECISIONS = {
    "propose": Decision(("提议销毁", "Propose destruction"), ("kept",), "proposed", "proposed_by"),
    "approve": Decision(
        ("批准销毁", "Approve destruction"), ("proposed",), "locked", "approved_by"
    ),
    "cancel": Decision(("撤销销毁", "Cancel destruction"), ("proposed", "locked"), "kept"),
    "hold": Decision(
        ("依法保全", "Place a legal hold"), ("kept", "proposed", "locked"), "held", "held_by"
    ),
    "release": Decision(("解除保全", "Release the hold"), ("held",), "kept"),
}
CHILD_BORN_ON = CaseField(
    name="child_born_on",
    zh="所涉年龄最小者的出生日期",
    en="date of birth of the youngest person involved",
    kind="date",
    required=False,
    blank=None,
)


def track_closure(rules: Retention, change: CaseChange, *, is_closed: bool) -> None:
    """Start the retention period when a case closes, and end it when the case reopens."""
    record = change.record
    state = _state(change.record)
    if is_closed:
        state["closed_on"] = state.get("closed_on") or change.today.isoformat()
    elif state.get("closed_on"):
        state.update({"closed_on": None, "needs_approval": True})
    # An approval must be of the case as it was when its destruction was proposed.
    if state["stage"] == "proposed" and change.transition:
        state.update({"stage": "kept", "proposed_by": None})
    if rules.involves_child(record):  # never unset: the history keeps what an edit removes
        state["involved_child"] = True
    is_protected = state.get("needs_approval") or state.get("involved_child")
    state["expires"] = is_closed and not is_protected and bool(rules.expires(record))
    record[RETENTION] = state


def obstacle(name: str, record: Record, person_ids: list[str], context: Any) -> Refusal | None:
    """Return the reason why this person cannot make a decision now, if there is one.

    ``name`` is a key of DECISIONS. ``person_ids`` are the caller's id and those of her merged
    duplicates, so that she cannot approve a proposal made under another profile.
    """
    state = _state(record)
    decision = DECISIONS[name]
    # A restored backup may still have the key of a case that has since been destroyed.
    if record.get("locked_at") and record["locked_at"] + LOCK_PERIOD <= context.clock():
        return CaseLocked()
    if name in ("propose", "approve"):
        if state["stage"] == "held":
            return CaseOnHold()
        if (until := _keep_until(state, context)) is None:
            return CaseNotClosed()
        if context.today <= until:
            return RetentionRunning(until=until.isoformat())
    if state["stage"] not in decision.sources:
        return StepTaken()
    return OwnCase() if name == "approve" and state.get("proposed_by") in person_ids else None


def decide(rules: Retention, name: str, change: CaseChange) -> None:
    """Record a decision that has no ``obstacle``. Raises ChildTooYoung."""
    state = _state(change.record)
    decision = DECISIONS[name]
    if name == "propose":
        _check_child(rules, change)
    elif name == "approve":
        change.lock()
    else:
        protect(change, decision.target)
        state = _state(change.record)
    if decision.actor_field:
        state[decision.actor_field] = actor_id(change.principal)
    state["stage"] = decision.target
    change.record[RETENTION] = state


def protect(change: CaseChange, stage: Stage, held_by: str | None = None) -> None:
    """Void earlier decisions and rule out automatic expiry. The caller has unlocked the case."""
    state = _state(change.record)
    state.update({"held_by": held_by, "proposed_by": None, "approved_by": None})
    state.update({"stage": stage, "needs_approval": True})
    change.record[RETENTION] = state


def record_destruction(rules: Retention, change: CaseChange) -> None:
    """Record the destruction and delete the ``destroyed_fields``. Raises CaseOnHold."""
    if _state(change.record)["stage"] == "held":
        raise CaseOnHold
    for name in rules.destroyed_fields:
        change.record.pop(name, None)
    change.record["destroyed_at"] = change.at
    set_stage(change, "destroyed")


def set_stage(change: CaseChange, stage: Stage) -> None:
    change.record[RETENTION] = {**_state(change.record), "stage": stage}


def status_of(record: Record, person_ids: list[str], context: CaseContext) -> RetentionStatus:
    state = _state(record)
    locked_at = record.get("locked_at")
    actions = [name for name in DECISIONS if not obstacle(name, record, person_ids, context)]
    closed_on = state.get("closed_on")
    return {
        "case_id": record["_id"],
        "number": record["number"],
        "stage": "due" if "propose" in actions else state["stage"],
        "closed_on": date.fromisoformat(closed_on) if closed_on else None,
        "keep_until": _keep_until(state, context),
        "expires": state.get("expires", False),
        "held_by": state.get("held_by"),
        "proposed_by": state.get("proposed_by"),
        "approved_by": state.get("approved_by"),
        "destroy_at": record.get("destroyed_at") or (locked_at and locked_at + LOCK_PERIOD),
        "actions": actions,
    }


def period_years(context: CaseContext, *, expires: bool) -> int:
    """Return the years for which a case is kept after its closing."""
    return ADVICE_YEARS if expires else _years(context)


def stage_filter(stage: str, context: CaseContext) -> Filter:
    if stage == "due":
        return _closed_before(_years(context), context, expires=False)
    return {f"{RETENTION}.stage": stage}


def expired_filter(context: CaseContext) -> Filter:
    """Match the cases that are to be locked without approval."""
    return _closed_before(ADVICE_YEARS, context, expires=True)


def destruction_filter(context: CaseContext) -> Filter:
    return {f"{RETENTION}.stage": "locked", "locked_at": {"$lte": context.clock() - LOCK_PERIOD}}


def _closed_before(years: int, context: CaseContext, *, expires: bool) -> Filter:
    return {
        f"{RETENTION}.stage": "kept",
        f"{RETENTION}.expires": expires,
        f"{RETENTION}.closed_on": {"$lt": _add_years(context.today, -years).isoformat()},
    }


def _check_child(rules: Retention, change: CaseChange) -> None:
    if born_on := change.values.get(CHILD_BORN_ON.name):
        latest_birth = date.fromisoformat(born_on)
    elif (
        _state(change.record).get("involved_child")
        or rules.involves_child(change.record)
        or rules.age_unknown(change.record)
    ):
        # A child may have been born at any time while the case was open.
        latest_birth = date.fromisoformat(change.record[RETENTION]["closed_on"])
    else:
        return
    if change.today <= (until := _add_years(latest_birth, CHILD_AGE)):
        raise ChildTooYoung(field=CHILD_BORN_ON.name, until=until.isoformat())


def _state(record: Record) -> RetentionState:
    state: RetentionState = record.get(RETENTION) or {"stage": "kept"}
    return state.copy()


def _keep_until(state: RetentionState, context: CaseContext) -> date | None:
    closed_on = state.get("closed_on")
    years = period_years(context, expires=state.get("expires", False))
    return _add_years(date.fromisoformat(closed_on), years) if closed_on else None


def _years(context: Any) -> int:
    return getattr(context.settings, "retention_years", DEFAULT_YEARS)


def _add_years(day: date, years: int) -> date:
    """Move a date by whole years. 29 February counts as the 28th."""
    is_leap_day = (day.month, day.day) == (2, 29)
    return day.replace(year=min(day.year + years, date.max.year), day=day.day - is_leap_day)
