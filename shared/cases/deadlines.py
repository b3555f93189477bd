"""Declare deadlines and keep a case's ``deadlines`` and ``next_due`` up to date.

For example, a deadline with ``within=working_days(5)`` and ``met_by=("reply",)`` starts when the
case is created, and runs until the transition "reply" is applied. ``next_due`` is the earliest due
time among the running deadlines.
"""

from collections.abc import Callable, Iterable
from dataclasses import KW_ONLY, dataclass
from datetime import UTC, date, datetime, time, timedelta
from typing import Any, TypedDict

from shared.cases.context import CaseContext, Record, value_at
from shared.storage.mongo import Document

Period = Callable[[datetime, Record, Any], datetime]
"""Returns the due time for a start, a case and the service's context."""
Length = int | Callable[[Record, Any], int]
"""A number, or a function that takes it from the case or the context's settings."""


class DeadlineState(TypedDict):
    """A started deadline, stored under ``deadlines.<name>``."""

    started_at: datetime
    due: datetime
    met_at: datetime | None
    extended_days: int
    fixed_due: datetime | None
    """A time set by hand, which replaces the computed one."""


@dataclass(frozen=True)
class Deadline:
    """A time limit. It is recomputed on every write until it is met."""

    name: str
    zh: str
    en: str
    _: KW_ONLY
    within: Period
    met_by: tuple[str, ...]
    """The transitions that meet it."""
    started_by: tuple[str, ...] = ()
    """The transitions that start it; by default it starts as soon as it applies."""
    repeats: bool = False
    """Meeting it starts it again, as for regular visits."""
    counted_from: str = ""
    """A date or time field that, if it has a value, replaces the time of starting."""
    applies: Callable[[Record], bool] = lambda record: True
    max_extension_days: int = 0
    on_due: str = ""
    """A system transition that ``DeadlineJob`` applies when time is up. It must end the wait."""
    is_urgent: bool = False
    """Apply ``on_due`` even while the clock is in doubt, and if ``counted_from`` lies ahead."""


def calendar_days(length: Length) -> Period:
    """Count days after the first, until the end of the last, even if that is a holiday."""

    def due(start: datetime, record: Record, context: Any) -> datetime:
        days = timedelta(days=_resolve(length, record, context))
        return _end_of_day(start.astimezone(context.zone).date() + days, context)

    return due


def working_days(length: Length) -> Period:
    """Count the office's working days after the first day, until the end of the last."""

    def due(start: datetime, record: Record, context: Any) -> datetime:
        first = start.astimezone(context.zone).date()
        days = _resolve(length, record, context)
        return _end_of_day(context.store.calendar.days().after(first, days), context)

    return due


def minutes(length: Length) -> Period:
    """Count minutes, day and night."""

    def due(start: datetime, record: Record, context: Any) -> datetime:
        return start + timedelta(minutes=_resolve(length, record, context))

    return due


def update_deadlines(
    deadlines: Iterable[Deadline],
    record: Document,
    transition: str | None,
    at: datetime,
    context: CaseContext,
) -> None:
    """Start, meet and recompute the record's deadlines after a write."""
    states: dict[str, DeadlineState] = record.setdefault("deadlines", {})
    for deadline in deadlines:
        state = _advance(deadline, states.pop(deadline.name, None), record, transition, at)
        if state is None:
            continue
        if state["met_at"] in (None, at):  # running, or met by this very write
            start = _start_of(deadline, state, record, context)
            due = state["fixed_due"] or deadline.within(start, record, context)
            state["due"] = due + timedelta(days=state["extended_days"])
        states[deadline.name] = state
    running = (state["due"] for state in states.values() if state["met_at"] is None)
    record["next_due"] = min(running, default=None)


def _advance(
    deadline: Deadline,
    state: DeadlineState | None,
    record: Record,
    transition: str | None,
    at: datetime,
) -> DeadlineState | None:
    """Return a deadline's state after a write, or None if it has not started or does not apply.

    A new state's ``due`` is a placeholder, which the caller computes.

    The order of the checks matters. A met deadline stays on record even if it no longer applies,
    and only ``started_by`` restarts it. Meeting comes before ``applies``, which the same write may
    have made false. A deadline that ``repeats`` is never marked as met: it starts again, without
    its extension or fixed time. ``transition`` is None for other writes, such as an edit.
    """
    started = DeadlineState(started_at=at, due=at, met_at=None, extended_days=0, fixed_due=None)
    if state and state["met_at"]:
        return started if transition in deadline.started_by and deadline.applies(record) else state
    if state and transition in deadline.met_by and not deadline.repeats:
        return {**state, "met_at": at}
    if not deadline.applies(record):
        return None
    if state is None:
        return started if transition in deadline.started_by or not deadline.started_by else None
    return started if transition in deadline.met_by else state


def _start_of(
    deadline: Deadline, state: DeadlineState, record: Record, context: CaseContext
) -> datetime:
    start: datetime | str = value_at(record, deadline.counted_from) or state["started_at"]
    if isinstance(start, str):
        return datetime.combine(date.fromisoformat(start), time(), context.zone)
    return start


def _end_of_day(day: date, context: CaseContext) -> datetime:
    return datetime.combine(day, time(23, 59, 59), context.zone).astimezone(UTC)


def _resolve(length: Length, record: Record, context: CaseContext) -> int:
    return length if isinstance(length, int) else length(record, context)
