"""Confirm a month's draft: turn its changes into sign-ups and messages.

For example, a draft takes Li off 4 May and adds Wang. Confirming withdraws Li's sign-up, creates
Wang's and sends each one message. A seat with a problem, such as a clash, stays in the draft.
An entry that is needed afterwards is kept as settled, which takes it out of the draft.

One transaction does all of this, so an interrupted confirmation has sent everything or nothing.
"""

from dataclasses import dataclass
from datetime import date

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import required
from services.activities.core.programme.operations import organiser_attribution
from services.activities.core.sign_ups.domain import rules
from services.activities.core.sign_ups.domain.terminations import Termination
from services.activities.core.sign_ups.operations import withdrawal
from services.activities.core.sign_ups.operations.preparation import prepare_sign_ups
from services.activities.core.sign_ups.operations.sign_up import save_prepared
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.waitlist import promote_next
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.staffing.duties.domain.cells import Cell, Seat
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.records import Entry
from services.activities.staffing.duties.operations.members import settle_members
from services.activities.staffing.duties.operations.months import change_month
from services.activities.staffing.duties.operations.notices import Notices
from shared.ids import id_from
from shared.language.stored_texts import DUTY_ROTA
from shared.refusal import Conflict, Forbidden
from shared.security.auth import Identity

Changes = list[tuple[Cell, Seat]]


class DraftChanged(Conflict):
    zh = "您打开此页后，这个月的安排又有改动，尚未通知任何人。请核对后再次确认。"
    en = "The month changed after you opened it. Nobody was notified. Check it and confirm again."


class SeatRefused(Conflict):
    zh = "{name}（{day:date}）：{zh}尚未通知任何人。"
    en = "{name} ({day:date}): {en} Nobody was notified."


@dataclass(frozen=True, slots=True)
class Confirmed:
    """How many people's shifts changed, and how many seats stay in the draft with a problem."""

    people: int
    left: int


def draft_version(month: Month) -> str:
    """Return a digest of what confirming would do."""
    changes = [(cell, seat) for cell, seat in month.changes() if not seat.problem]
    return id_from(*sorted(f"{cell.id} {seat.volunteer_id} {seat.state}" for cell, seat in changes))


def confirm_month(
    duty_id: str, first: date, version: str | None, by: Identity, *, context: Context
) -> Confirmed | None:
    """Confirm the seats that have no problem. A retry returns None.

    ``version`` is the ``draft_version`` that the caller saw; None skips that check.
    Raises DraftChanged, SeatRefused.
    """

    def change(month: Month, session: ClientSession) -> Confirmed:
        require_version(month, version)
        return confirm_draft(month, by, context, session)

    return change_month(duty_id, first, by, change, context)


def require_version(month: Month, version: str | None) -> None:
    """Raise DraftChanged unless ``version`` is None or that of the month's draft."""
    if version not in (None, draft_version(month)):
        raise DraftChanged()


def confirm_draft(
    month: Month, by: Identity, context: Context, session: ClientSession
) -> Confirmed:
    """Confirm a month that ``change_month`` has loaded under the lock. Raises SeatRefused."""
    transaction = TransactionContext(context.store, context.settings, context.clock(), session)
    changes = month.changes()
    notices = Notices(month.duty)
    leaving = [(cell, seat) for cell, seat in changes if seat.state == "removing"]
    joining = [pair for pair in changes if pair[1].state == "drafted" and not pair[1].problem]
    _remove(leaving, by, notices, transaction)
    _add(joining, by, notices, context, session)
    for cell_id in dict.fromkeys(cell.id for cell, _ in leaving):
        while promote_next(cell_id, transaction):
            continue
    notices.publish(context, session)
    _clear_draft(month, context, session)
    return Confirmed(len(notices), len(changes) - len(leaving) - len(joining))


def _remove(
    leaving: Changes, by: Identity, notices: Notices, transaction: TransactionContext
) -> None:
    """Withdraw the sign-ups. Nobody is promoted yet: drafted people go before the waitlist."""
    store = transaction.store
    session = transaction.session
    name = organiser_attribution(by.volunteer_id, store, by.key_name).get("done_by_name")
    for cell, seat in leaving:
        row = store.sign_ups.get(required(seat.sign_up_id), session)
        if row and rules.may_be_released(row):
            for member in filter(rules.may_be_released, withdrawal.list_party(row, store, session)):
                # ``member`` is the volunteer or one of her family. ``is_summarised`` suppresses the
                # usual message, and ``cause`` records leave or a swap, which copying a month reads.
                ending = Termination(
                    "withdrawn", "organiser", name=name, is_summarised=True, cause=seat.cause
                )
                # The 1 is the number of lessons that the event covers: a duty is no course.
                withdrawal.release_one(member, ending, 1, transaction)
                notices.add("removed", member, cell.activity, cell.shift)


def _add(
    joining: Changes, by: Identity, notices: Notices, context: Context, session: ClientSession
) -> None:
    bookings = Bookings(context.store, session)
    # Load the sign-ups into the cache of ``bookings`` with one query.
    bookings.list_sign_ups([id_from(cell.shift_id, seat.volunteer_id) for cell, seat in joining])
    for cell, seat in joining:
        # ``entered`` is stored as the way in which the volunteer agreed to be added.
        request = SignUpRequest(
            cell.shift_id,
            seat.volunteer_id,
            cell.role_id,
            organiser=by,
            entered=DUTY_ROTA,
            covering=seat.covering,
        )
        try:
            [pending] = prepare_sign_ups(request, context, bookings)
        except (Conflict, Forbidden) as refusal:  # changed since the month was loaded
            texts = {language: refusal.word_for_staff().text(language) for language in ("zh", "en")}
            raise SeatRefused(field=None, name=seat.name, day=cell.day, **texts) from refusal
        pending.extra["summarised"] = True  # ``notices`` sends one message for all shifts instead
        row = save_prepared(pending, 1, context, bookings)
        notices.add("added", row, cell.activity, cell.shift)
    bookings.flush()


def _clear_draft(month: Month, context: Context, session: ClientSession) -> None:
    """Delete the draft entries that were carried out, and settle those that still have an effect.

    An addition with a problem stays in the draft, as does the rest of its swap or replacement.

    The entries of one swap share an ``exchange_id``. ``drafted_in`` marks a later month's removal
    that this month's draft made, by taking somebody off all later weeks.
    """
    waiting = {(cell.id, seat.volunteer_id) for cell, seat in month.changes() if seat.problem}
    kept = [
        entry
        for entry in month.entries
        if entry["kind"] == "addition" and (entry["cell_id"], entry["volunteer_id"]) in waiting
    ]
    kept_exchanges = {entry["exchange_id"] for entry in kept if "exchange_id" in entry}
    done: list[Entry] = []
    settled: list[Entry] = []
    for entry in month.entries:
        if entry in kept or entry.get("exchange_id") in kept_exchanges:
            continue
        if entry["kind"] == "standing":
            if month.key in (entry["month"], *entry.get("stops", ())):
                settled.append(_settle_standing(entry, month.key))
        elif entry.get("drafted_in") == month.key:  # from now on a draft of its own month
            settled.append(entry | {"drafted_in": None})
        elif entry["kind"] == "removal" and _holds_off(entry, month):
            settled.append(entry | {"is_settled": True, "drafted_in": None})
        elif entry["kind"] in ("addition", "removal") and entry["cell_id"] in month.cells_by_id:
            done.append(entry)
    assigned_ids = [seat.volunteer_id for cell in month.cells for seat in cell.seats]
    # Whoever joined the duty through this draft now becomes a lasting member.
    settled += settle_members(assigned_ids, month)
    settled += _trace_imported(done, month)
    context.store.duty_entries.delete(done, session)
    context.store.duty_entries.put(settled, session)


def _trace_imported(done: list[Entry], month: Month) -> list[Entry]:
    """Return the confirmed changes of imported rotas, as the entries that an undo reverses."""
    changed = {(cell.id, seat.volunteer_id) for cell, seat in month.changes()}
    return [
        entry | {"kind": "imported", "change": entry["kind"], "is_settled": True}
        for entry in done
        if "rota_id" in entry and (entry["cell_id"], entry["volunteer_id"]) in changed
    ]


def _settle_standing(standing: Entry, key: str) -> Entry:
    """Confirm the start or end of a standing assignment that month ``key`` (YYYY-MM) drafted.

    ``month`` names the draft that starts the assignment, and is None once that is confirmed.
    ``stops`` has the drafted last days by month, such as {"2026-05": "2026-05-17"}. The earliest
    confirmed end wins.
    """
    stops = dict(standing.get("stops", {}))
    last_day = min(filter(None, (standing["last_day"], stops.pop(key, None))), default=None)
    month = None if standing["month"] == key else standing["month"]
    return standing | {"month": month, "last_day": last_day, "stops": stops}


def _holds_off(removal: Entry, month: Month) -> bool:
    """Return whether a removal must be kept to stop its volunteer from being drafted again.

    That is so if she was only drafted: no withdrawn sign-up then records that she was taken off.
    """
    cell = month.cells_by_id.get(removal["cell_id"])
    if cell is None:  # its day is dropped, and may come back with its draft
        return False
    key = removal["volunteer_id"]
    return cell.find_seat(key) is None and month.find_removal(key, cell) is not None
