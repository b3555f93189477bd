"""Work out what a time bank's account adds at its approval, given the imports approved by then.

A summary of 120 hours adds 20 if that of 100 hours is approved. It adds all 120 if that one was
rejected or still waits, and the summary of 100 hours then adds none.
"""

from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.domain import Amount, EarlierRow, VolunteerRows
from services.volunteers.imports.earlier_hours.operations.amount_keys import build_first_row
from services.volunteers.imports.earlier_hours.operations.bank_books import AccountHistory
from services.volunteers.imports.earlier_hours.operations.carrying import subtract_from_total
from services.volunteers.imports.earlier_hours.store import EarlierGroup


def settle_account(
    group: VolunteerRows, source: str, approved: Sequence[EarlierGroup], *, with_balance: bool
) -> None:
    """Replace the group's change to the wallet, and the hours of a summary, in place."""
    if "bank" not in group:
        return
    group["rows"] = settle_rows(group, source, approved)
    history = _open_history(group, source, approved)
    del group["bank"]
    if with_balance and (carried := history.carry(group["import_id"])):
        group["bank"] = carried
    else:
        group["uncarried"] = history.carry_nothing()


def settle_rows(
    group: VolunteerRows, source: str, approved: Sequence[EarlierGroup]
) -> list[EarlierRow]:
    """Return the rows that the group adds now. Only those of a summary can differ."""
    if not (total := group.get("total")):
        return group["rows"]
    # A later statement that is no summary lists service from after this one.
    earlier = [
        other for other in approved if other.is_summary or group["_id"] not in other.compared_with
    ]
    history = _open_history(group, source, earlier)
    held = history.served_minutes
    if not held:
        return [total]
    if sum(row["minutes"] for row in group["rows"]) == total["minutes"] - held:
        return group["rows"]
    amount = Amount("total", "", total["minutes"], is_honorary=total["honorary"])
    return [build_first_row(rest, total["source"]) for rest in subtract_from_total(amount, history)]


def _open_history(
    group: VolunteerRows, source: str, approved: Sequence[EarlierGroup]
) -> AccountHistory:
    """Open the history that the upload chose. Without ``compared_with`` it is chosen anew."""
    asked = group["bank"]
    name = asked["book"] if "compared_with" in group else None
    return AccountHistory(
        asked["account"], source, approved, is_separate=asked["is_separate"], name=name
    )
