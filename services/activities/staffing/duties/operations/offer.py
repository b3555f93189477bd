"""Offer a month that nobody has arranged yet as a ready draft: last month's rota, with gaps filled.

The offer is worked out whenever the month is opened, and is not stored. It becomes the month's
draft when an organiser confirms it or starts to change it.
"""

from contextlib import suppress
from dataclasses import dataclass
from datetime import date

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.staffing.duties.domain import copying, filling, proposals
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.operations import confirmation
from services.activities.staffing.duties.operations.copying import LeftOutList, load_earlier
from services.activities.staffing.duties.operations.draft import seat_proposals
from services.activities.staffing.duties.operations.months import (
    change_month,
    load_editable,
    log_availability,
)
from shared.security.auth import Identity


@dataclass(frozen=True, slots=True)
class Offer:
    """The seats that were copied from last month, and those that fill the remaining places."""

    copied: proposals.Proposed
    filled: proposals.Proposed
    left_out: LeftOutList


def preview_offer(month: Month, by: Identity, context: Context) -> Offer | None:
    """Seat the offer in ``month``, in memory only, and log that the caller learns who is free.

    There is no offer for a month that staff have worked on, or after a month without people.
    """
    if not _is_unarranged(month):
        return None
    earlier = load_earlier(month, by, context)
    if not any(cell.confirmed for cell in earlier.cells):
        return None
    copied = seat_proposals(month, copying.propose_copy(earlier, month), context, is_filling=False)
    left_out = LeftOutList(copying.list_left_out(earlier, month), dict(earlier.people))
    filled = []
    # The copy is still worth offering. "Fill the gaps" then says why it cannot fill the rest.
    with suppress(filling.TooLarge, filling.NotSolved):
        filled = seat_proposals(month, proposals.fill_month(month), context, is_filling=True)
    if not (copied or filled):
        return None
    left_out_ids = (row.volunteer_id for row in left_out.rows)
    log_availability({*month.members, *left_out_ids}, month, by, context)
    return Offer(
        copied=[(entry["cell_id"], entry["volunteer_id"]) for entry in copied],
        filled=[(entry["cell_id"], entry["volunteer_id"]) for entry in filled],
        left_out=left_out,
    )


def _is_unarranged(month: Month) -> bool:
    """Return whether the month has free places, and staff have neither drafted nor placed anybody.

    Standing assignments and the volunteers' own sign-ups do not count: the offer keeps them.
    """
    has_draft = any(entry["kind"] in ("addition", "removal") for entry in month.entries)
    # Only a sign-up that staff made has ``word``.
    has_placed = any("word" in row for row in month.sign_ups.values())
    has_free_places = any(cell.missing for cell in month.cells)
    return bool(month.members) and has_free_places and not (has_draft or has_placed)


def draft_offer(
    duty_id: str, first: date, version: str | None, by: Identity, *, context: Context
) -> None:
    """Store the offer as the month's draft. Raises DraftChanged if it is not the one she saw."""
    offer = preview_offer(load_editable(duty_id, first, by, context), by, context)

    def change(month: Month, session: ClientSession) -> None:
        _store(offer, month, version, context, session)

    change_month(duty_id, first, by, change, context)


def confirm_offer(
    duty_id: str, first: date, version: str | None, by: Identity, *, context: Context
) -> confirmation.Confirmed | None:
    """Draft and confirm the offer in one transaction. Otherwise as ``confirm_month``."""
    offer = preview_offer(load_editable(duty_id, first, by, context), by, context)

    def change(month: Month, session: ClientSession) -> confirmation.Confirmed:
        _store(offer, month, version, context, session)
        return confirmation.confirm_draft(month, by, context, session)

    return change_month(duty_id, first, by, change, context)


def _store(
    offer: Offer | None, month: Month, version: str | None, context: Context, session: ClientSession
) -> None:
    """Store the offer, which was worked out without the lock, if the result is still ``version``.

    If a colleague has stored the same offer meanwhile, nothing is added and the version matches.
    """
    if offer:
        entries = seat_proposals(month, offer.copied, context, is_filling=False)
        entries += seat_proposals(month, offer.filled, context, is_filling=True)
        context.store.duty_entries.put(entries, session)
    confirmation.require_version(month, version)
