"""Accept, decline or withdraw several sign-ups, each in a transaction of its own."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from services.activities.context import Context
from services.activities.core.programme.domain.not_found import NoSuchSignUp
from services.activities.core.programme.operations import (
    require_managed_activity,
)
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.rules import has_attendance
from services.activities.core.sign_ups.operations.decisions import Accept, Decline, accept, decline
from services.activities.core.sign_ups.operations.withdrawal import Withdraw, withdraw
from services.activities.store import Store
from shared.refusal import Refusal
from shared.security.auth import Identity

VERDICTS = ("accept", "decline", "withdraw")


@dataclass(frozen=True, slots=True)
class DecideSeveral:
    """A bulk decision; ``verdict`` is one of VERDICTS.

    "withdraw" cancels on the volunteers' behalf. ``reason`` is shown to those declined or
    withdrawn. ``pending_ids`` are the sign-ups that the organiser saw as open applications.
    """

    activity_id: str
    sign_up_ids: Sequence[str]
    verdict: str
    by: Identity
    reason: str | None = None
    pending_ids: Collection[str] = ()


def decide_several(
    message: DecideSeveral, *, context: Context
) -> tuple[int, list[tuple[str, Refusal]]]:
    """Decide the sign-ups, oldest first; return the success count and (name, error) per failure.

    One failure does not stop the rest. Raises NoSuchActivity, OutOfScope and, before deciding any,
    NoSuchSignUp if a sign-up is not in this activity.
    """
    require_managed_activity(message.activity_id, message.by, store=context.store)
    rows = [
        _get_sign_up(key, message.activity_id, context.store)
        for key in dict.fromkeys(message.sign_up_ids)
    ]
    failures = []
    withdrawn_families = set()
    for row in sorted(rows, key=lambda row: (row["signed_up_at"], row["name"])):
        is_pending = row["_id"] in message.pending_ids
        try:
            if message.verdict == "accept":
                accept(Accept(row["_id"], message.by, is_pending), context=context)
            elif message.verdict == "withdraw":
                # Withdrawing one member also withdraws the others who have not checked in.
                family = _get_family_key(row)
                if family not in withdrawn_families or has_attendance(row):
                    withdraw(Withdraw(row["_id"], message.by, message.reason), context=context)
                withdrawn_families.add(family)
            else:
                request = Decline(row["_id"], message.by, message.reason, is_pending=is_pending)
                decline(request, context=context)
        except Refusal as error:
            failures.append((str(row["name"]), error))
    return len(rows) - len(failures), failures


def _get_family_key(row: SignUp) -> tuple[str, str, str]:
    """Return what a family's sign-ups share. A sign-up without a family has a key of its own."""
    return row["shift_id"], row["status"], row.get("guardian_id") or row["_id"]


def _get_sign_up(sign_up_id: str, activity_id: str, store: Store) -> SignUp:
    row = store.sign_ups.get(sign_up_id)
    if row is None or row["activity_id"] != activity_id:
        raise NoSuchSignUp()
    return row
