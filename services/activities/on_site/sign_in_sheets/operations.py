"""Print a shift's sign-in sheet, logging the access, and record attendance from it.

Attendance can be entered from the sheet only after a printing has been logged.

Lines are processed like offline check-ins: their times must fall between the sheet's first printing
and now, and they must be entered before the offline sync deadline.

Each line is converted to "taps", the check-in and check-out records that offline sync uses.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import groupby
from typing import Any, TypedDict

from services.activities.context import Context
from services.activities.core.attendance.domain.roll_call import Outcome
from services.activities.core.programme.domain.lifecycle import check_status, find_shift
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.programme.store.shown_texts import load_text_filters
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.roster_rows import VISIBLE_PHONE_DIGITS
from services.activities.core.sign_ups.operations.roster_access import (
    Criteria,
    authorise_roster,
    log_roster_access,
)
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.on_site.add_people.domain import LeftBeforeArrival
from services.activities.on_site.add_people.operations.admission import Admission
from services.activities.on_site.add_people.operations.lines import (
    LineOutcome,
    PersonLine,
    link_namesakes,
)
from services.activities.on_site.add_people.operations.places import PlaceGiver
from services.activities.on_site.offline_roll_call.domain.roster_tokens import (
    RosterDownload,
    sign_roster_token,
)
from services.activities.on_site.offline_roll_call.domain.taps import (
    ClockReadings,
    SentTooLate,
    Tap,
)
from services.activities.on_site.offline_roll_call.operations.sync import Batch, sync_taps
from shared.ids import id_from
from shared.refusal import Conflict, Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Document

PAPER = "paper"  # the access log's format for a printing, and the only record of one
NUMBER_DIGITS = 3
_STATUSES = ("accepted", "no_show")

MAX_ROWS = 100  # entered in one request


class SheetRow(TypedDict):
    sign_up_id: str
    at: int  # row number
    name: str | None  # None on paper for someone who may not be named
    number_ending: str  # of her volunteer number, by which she then finds her row
    tail: str  # last digits of the phone number
    open: bool  # currently checked in
    came: datetime | None  # latest check-in
    left: datetime | None  # its check-out


class SheetRole(TypedDict):
    name: str
    people: list[SheetRow]


class SignInSheet(TypedDict):
    title: str
    address: str
    organisation: str
    shift_id: str
    start: datetime
    end: datetime
    roles: list[SheetRole]


def print_sheet(
    shift_id: str, identity: Identity, *, context: Context, printed: bool = True
) -> SignInSheet:
    """Return the shift's details and its volunteers, grouped by role.

    A ``printed`` sheet is logged as a printing. It has no name or phone digits of anybody who may
    be a minor, or whose name is to be left off shared lists.

    Raises NoSuchShift, OutOfScope, WrongStatus, ShiftTooLarge.
    """
    activity = get_managed_activity_by_shift(shift_id, identity, context.store)
    check_status(activity, "published", "ended", "closed")
    shift = find_shift(activity, shift_id)
    criteria = Criteria(shift_id=shift_id, statuses=_STATUSES)
    access = authorise_roster(criteria, identity, context=context)
    rows = context.store.on_site.list_for_print(shift_id, _STATUSES)
    form = PAPER if printed else "page"
    log_roster_access(criteria, access, identity, form, len(rows), whole_phones=0, context=context)
    shown = context.store.people.shareable_names(
        [row["volunteer_id"] for row in rows], context.today
    )
    # The order is by name, so those who are not named come last. Both forms number rows alike.
    rows.sort(key=lambda row: (row["role"], row["volunteer_id"] not in shown))
    people = [_sheet_row(row, row_number) for row_number, row in enumerate(rows, 1)]
    for person, row in zip(people, rows, strict=True):
        if printed and row["volunteer_id"] not in shown:
            person["name"] = None
            person["tail"] = ""
    organisation = context.store.replicas.organisation(activity["organisation_id"]) or {"name": ""}
    # The paper goes from hand to hand.
    clean: Callable[[str], str] = str
    if printed:
        [text_filter] = load_text_filters(
            [activity], database=context.store.database, today=context.today
        )
        clean = text_filter.for_participants
    return {
        "title": clean(activity["title"]),
        "address": clean(activity["address"]),
        "organisation": organisation["name"],
        "shift_id": shift["shift_id"],
        "start": shift["start"],
        "end": shift["end"],
        "roles": [
            {"name": clean(name), "people": [person for person, _ in group]}
            for name, group in groupby(
                zip(people, rows, strict=True), key=lambda pair: str(pair[1]["role"])
            )
        ],
    }


def _sheet_row(row: SignUp, row_number: int) -> SheetRow:
    intervals = [interval for interval in row["intervals"] if not interval["void"]]
    came = None
    left = None
    if row["open"]:
        came = row["open"]["at"]
    elif intervals:
        came = intervals[-1]["check_in_at"]
        left = intervals[-1]["check_out_at"]
    return {
        "sign_up_id": row["_id"],
        "at": row_number,
        "name": row["name"],
        "number_ending": row["number"][-NUMBER_DIGITS:],
        "tail": (row["phone"] or "")[-VISIBLE_PHONE_DIGITS:],
        "open": bool(row["open"]),
        "came": came,
        "left": left,
    }


class NotPrinted(Conflict):
    zh = "这个场次没有打印过签到表。请先打印；活动已结束的，请用“补录时长”。"
    en = (
        "No sign-in sheet has been printed for this shift. Print one first or, if the "
        "shift has ended, use Record attendance."
    )


@dataclass(frozen=True, slots=True)
class SheetLine:
    """A sheet line: ``sign_up_id`` for a printed name, or ``person`` for a handwritten one."""

    came_at: datetime
    left_at: datetime | None = None
    sign_up_id: str | None = None
    person: PersonLine | None = None
    role_id: str | None = None


@dataclass(frozen=True, slots=True)
class RecordSignInSheet:
    """A request to record a sheet's lines. ``dry_run`` validates them without saving."""

    shift_id: str
    rows: Sequence[SheetLine]
    by: Identity
    dry_run: bool = False


def record_sign_in_sheet(message: RecordSignInSheet, *, context: Context) -> list[LineOutcome]:
    """Record the sheet and return one outcome per line, in order.

    Raises NoSuchShift, OutOfScope, NotPrinted, Busy.
    """
    activity = get_managed_activity_by_shift(message.shift_id, message.by, context.store)
    printed_at = context.store.access_log.first_accessed_at(PAPER, message.shift_id)
    if printed_at is None:
        raise NotPrinted()
    now = context.clock()
    # Treat the sheet as a phone with an exact clock, which downloaded the roster at the printing.
    clocks = ClockReadings(printed_at, printed_at, now, now)
    admission = Admission(activity, message.shift_id, message.by, context, dry_run=message.dry_run)

    def enter(index: int, person: Document, places: PlaceGiver) -> str:
        """Give a handwritten person a place if she needs one. Her times are recorded later."""
        row = message.rows[index]
        _check_times(row, clocks)
        if now > context.settings.offline_deadline(find_shift(activity, message.shift_id)):
            raise SentTooLate(hours=context.settings.offline_hours)
        before = places.get_sign_up(person)
        if before is None or before["status"] not in ("accepted", "no_show", "cancelled"):
            places.give_place(
                person, _walk_in_request(row, person, message), row.came_at, row.left_at
            )
        return "done"

    # ``admit`` finds or creates the person of a handwritten line, and calls ``enter`` with her.
    # So far "done" only means that a line may be recorded. Its taps decide the final outcome.
    lines = link_namesakes([row.person or PersonLine() for row in message.rows], context.today)
    written = {index: lines[index] for index, row in enumerate(message.rows) if row.person}
    admitted = admission.admit(written, enter)
    entries = [
        admitted[index] if row.person else _check_listed(row, clocks)
        for index, row in enumerate(message.rows)
    ]
    entries = admission.conclude(lines, entries)
    if message.dry_run:
        return entries
    taps = [
        _build_taps(row, entry.person) if entry.status == "done" else []
        for row, entry in zip(message.rows, entries, strict=True)
    ]
    download = RosterDownload(message.shift_id, message.by.volunteer_id, printed_at)
    batch = Batch(
        shift_id=message.shift_id,
        prepared=sign_roster_token(download, context.settings.code_keys[0]),
        phone_prepared_at=printed_at,
        phone_sent_at=now,
        taps=[tap for pair in taps for tap in pair],
        by=message.by,
    )
    outcomes = {
        result.tap_id: result.outcome for result in sync_taps(batch, context=context).results
    }
    return [
        _combine_outcomes([outcomes[tap.tap_id] for tap in pair], entry) if pair else entry
        for entry, pair in zip(entries, taps, strict=True)
    ]


def _walk_in_request(row: SheetLine, person: Document, message: RecordSignInSheet) -> SignUpRequest:
    return SignUpRequest(
        shift_id=message.shift_id,
        volunteer_id=person["_id"],
        role_id=row.role_id,
        organiser=message.by,
        walk_in=True,
        over_places=True,
        came_at=row.came_at,
    )


def _check_times(row: SheetLine, clocks: ClockReadings) -> None:
    """Refuse the whole line if either time is impossible, so that no half of it is recorded."""
    clocks.to_server_time(Tap("", "in", row.came_at))
    if row.left_at:
        if row.left_at < row.came_at:
            raise LeftBeforeArrival()
        clocks.to_server_time(Tap("", "out", row.left_at))


def _check_listed(row: SheetLine, clocks: ClockReadings) -> LineOutcome:
    try:
        _check_times(row, clocks)
    except Refusal as refusal:
        return LineOutcome("refused", refusal=refusal)
    return LineOutcome("done")


def _build_taps(row: SheetLine, person: Document | None) -> list[Tap]:
    """Build a line's check-in and optional check-out, with ids that make re-entry idempotent."""
    identifiers: dict[str, Any] = {"sign_up_id": row.sign_up_id}
    if person:
        # The person attended, so record them even if the role was full.
        identifiers = {"volunteer_id": person["_id"], "role_id": row.role_id}
        identifiers |= {"walk_in": True, "over_places": True}
    key = row.sign_up_id or (person or {})["_id"]
    times = {"in": row.came_at, "out": row.left_at}
    return [
        Tap(id_from("sheet", key, action, at.isoformat()), action, at, **identifiers)
        for action, at in times.items()
        if at is not None
    ]


def _combine_outcomes(outcomes: Sequence[Outcome], entry: LineOutcome) -> LineOutcome:
    """Combine the outcomes of a line's taps; the first refusal takes precedence.

    "repeated" means that other records had already checked her in and out.
    """
    refused = next((outcome for outcome in outcomes if outcome.refusal), None)
    if refused:
        return replace(entry, status="refused", refusal=refused.refusal)
    status = "done" if any(outcome.status == "done" for outcome in outcomes) else "repeated"
    return replace(entry, status=status)
