"""Accept, decline or withdraw several sign-ups at once."""

from collections.abc import Sequence
from dataclasses import dataclass

from services.activities.context import Context
from services.activities.domain.not_found import NoSuchSignUp
from services.activities.domain.records import SignUp
from services.activities.domain.sign_up_rules import has_attendance
from services.activities.operations.sign_ups.decide_sign_up import Accept, Decline, accept, decline
from services.activities.operations.sign_ups.withdraw import Withdraw, withdraw
from services.activities.store import Store
from shared.auth import Identity
from shared.refusal import Refusal

VERDICTS = ("accept", "decline", "withdraw")


@dataclass(frozen=True, slots=True)
class DecideSeveral:
    """A bulk decision; ``verdict`` is one of VERDICTS.

    "withdraw" cancels on the volunteers' behalf. ``reason`` is shown to those declined or
    withdrawn.
    """

    activity_id: str
    sign_up_ids: Sequence[str]
    verdict: str
    by: Identity
    reason: str | None = None


def decide_several(
    message: DecideSeveral, *, context: Context
) -> tuple[int, list[tuple[str, Refusal]]]:
    """Decide the sign-ups, oldest first; return the success count and (name, error) per failure.

    One failure does not stop the rest. Raises NoSuchSignUp, before deciding any, if a sign-up is
    not in this activity.
    """
    rows = [
        _get_sign_up(key, message.activity_id, context.store)
        for key in dict.fromkeys(message.sign_up_ids)
    ]
    failures = []
    withdrawn_families = set()
    for row in sorted(rows, key=lambda row: (row["signed_up_at"], row["name"])):
        try:
            if message.verdict == "accept":
                accept(Accept(row["_id"], message.by), context=context)
            elif message.verdict == "withdraw":
                family = (row["shift_id"], row["status"], row.get("guardian_id") or row["_id"])
                if family not in withdrawn_families or has_attendance(row):
                    withdraw(Withdraw(row["_id"], message.by, message.reason), context=context)
                withdrawn_families.add(family)
            else:
                decline(Decline(row["_id"], message.by, message.reason), context=context)
        except Refusal as error:
            failures.append((str(row["name"]), error))
    return len(rows) - len(failures), failures


def _get_sign_up(sign_up_id: str, activity_id: str, store: Store) -> SignUp:
    row = store.sign_ups.get(sign_up_id)
    if row is None or row["activity_id"] != activity_id:
        raise NoSuchSignUp()
    return row
