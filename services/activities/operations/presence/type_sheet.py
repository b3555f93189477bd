"""Type back what was signed on a printed sheet.

Whoever printed the roster saw who was expected; what she writes down until a day after the shift
counts as the taps of a phone that had no network do, between the printing and now.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from typing import Any

from services.activities.context import Context
from services.activities.domain.entering import LeftBeforeArrival
from services.activities.domain.lifecycle import find_shift
from services.activities.domain.preparations import Preparation, note_of
from services.activities.domain.roll import Outcome
from services.activities.domain.taps import Clocks, SentTooLate, Tap
from services.activities.operations.oversee_activity import overseen
from services.activities.operations.presence.admission import Admission, Entered, Person
from services.activities.operations.presence.sync_taps import Batch, sync_taps
from services.activities.operations.rosters.print_sheet import PAPER
from services.activities.operations.sign_ups.sign_up import SignUp
from shared.auth import Identity
from shared.ids import id_from
from shared.refusal import Conflict, Refusal
from shared.storage.mongo import Document

MOST_ROWS = 100


class NotPrinted(Conflict):
    """Raised when no sheet of the shift was ever printed: nothing says who was expected."""

    zh = "这个场次没有打印过签到表。请先打印；活动已结束的，请用补录并附上证明。"
    en = (
        "No sheet of this shift has been printed. Print it first; when the shift is over, file "
        "back-entries with their proof."
    )


@dataclass(frozen=True, slots=True)
class Signed:
    """One line of the sheet: ``sign_up_id`` of who is listed, or ``person`` written below them."""

    came_at: datetime
    left_at: datetime | None = None
    sign_up_id: str | None = None
    person: Person | None = None
    role_id: str | None = None


@dataclass(frozen=True, slots=True)
class TypeSheet:
    shift_id: str
    rows: Sequence[Signed]
    by: Identity
    dry_run: bool = False


def type_sheet(message: TypeSheet, *, context: Context) -> list[Entered]:
    """One outcome for each row, in their order.

    Raises NoSuchShift, OutOfScope, NotPrinted, Busy.
    """
    activity = overseen(message.shift_id, message.by, context.store)
    printed = context.store.accesses.first(PAPER, message.shift_id)
    if printed is None:
        raise NotPrinted()
    now = context.clock()
    clocks = Clocks(printed, printed, now, now)
    admission = Admission(activity, message.by, context, dry_run=message.dry_run)

    def admit(row: Signed, person: Document) -> str:
        _check_times(row, clocks)
        if now > context.settings.kept_until(find_shift(activity, message.shift_id)):
            raise SentTooLate(hours=context.settings.offline_hours)
        before = context.store.sign_ups.of_shift(message.shift_id, person["_id"])
        if before is None or before["status"] not in ("accepted", "no_show", "cancelled"):
            admission.give_place(person, _walk_in(row, person, message), row.came_at, row.left_at)
        return "done"

    entries = [
        admission.process(row.person, index, partial(admit, row))
        if row.person
        else _check_listed(row, clocks)
        for index, row in enumerate(message.rows)
    ]
    admission.log_access(message.shift_id, entries)
    if message.dry_run:
        return entries
    taps = [
        _taps(row, entry.person) if entry.word == "done" else []
        for row, entry in zip(message.rows, entries, strict=True)
    ]
    note = Preparation(message.shift_id, message.by.volunteer_id, printed)
    batch = Batch(
        shift_id=message.shift_id,
        prepared=note_of(note, context.settings.code_keys[0]),
        phone_prepared_at=printed,
        phone_sent_at=now,
        taps=[tap for two in taps for tap in two],
        by=message.by,
    )
    settled = {one.tap_id: one.outcome for one in sync_taps(batch, context=context).settled}
    return [
        _outcome([settled[tap.tap_id] for tap in pair], entry) if pair else entry
        for entry, pair in zip(entries, taps, strict=True)
    ]


def _walk_in(row: Signed, person: Document, message: TypeSheet) -> SignUp:
    return SignUp(
        shift_id=message.shift_id,
        volunteer_id=person["_id"],
        role_id=row.role_id,
        signed_up_by=message.by.volunteer_id,
        walk_in=True,
        over_places=True,
        came_at=row.came_at,
    )


def _check_times(row: Signed, clocks: Clocks) -> None:
    """Refuse the whole line if either time is impossible, so that no half of it is recorded."""
    clocks.counted(Tap("", "in", row.came_at))
    if row.left_at:
        if row.left_at < row.came_at:
            raise LeftBeforeArrival()
        clocks.counted(Tap("", "out", row.left_at))


def _check_listed(row: Signed, clocks: Clocks) -> Entered:
    try:
        _check_times(row, clocks)
    except Refusal as refusal:
        return Entered("refused", refusal=refusal)
    return Entered("done")


def _taps(row: Signed, who: Document | None) -> list[Tap]:
    """Coming, and going where that was written; the same line typed twice is the same taps."""
    whose: dict[str, Any] = {"sign_up_id": row.sign_up_id}
    if who:
        # They were there, whether there was a place or not: the roster says so.
        whose = {"volunteer_id": who["_id"], "role_id": row.role_id}
        whose |= {"walk_in": True, "over_places": True}
    key = row.sign_up_id or (who or {})["_id"]
    times = {"in": row.came_at, "out": row.left_at}
    return [
        Tap(id_from("sheet", key, action, at.isoformat()), action, at, **whose)
        for action, at in times.items()
        if at is not None
    ]


def _outcome(outcomes: Sequence[Outcome], entry: Entered) -> Entered:
    """The first refusal of a line, else what became of it."""
    refused = next((one for one in outcomes if one.refusal), None)
    if refused:
        return replace(entry, word="refused", refusal=refused.refusal)
    word = "done" if any(one.word == "done" for one in outcomes) else "repeated"
    return replace(entry, word=word)
