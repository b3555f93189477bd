"""Confirm a named visitor whose pairing was suspended because she lost a staff role.

A suspended visitor stays in the pairing and reads nothing. A coordinator of the family confirms
her, names somebody else or ends the pairing.
"""

from services.registers.casework.families.cases.policy import VOLUNTEER
from services.registers.casework.families.cases.visitors import named_visitors
from services.registers.casework.families.store import REGRANTS, SUSPENDED
from shared.cases import CaseChange, Record, Transition
from shared.contracts.registers_visits import PairingConfirmed
from shared.refusal import Conflict


class NotSuspended(Conflict):
    zh = "该志愿者的这个结对没有暂停，无需确认。"
    en = "This volunteer's pairing is not suspended, so it needs no confirmation."


def list_suspended(pairing: Record) -> list[str]:
    """Return the suspended profiles that the pairing still names, directly or by a regrant."""
    named = {*named_visitors(pairing).values()}
    named |= {row["to_id"] for row in pairing.get(REGRANTS, ()) if row["from_id"] in named}
    return [key for key in pairing.get(SUSPENDED, ()) if key in named]


def drop_former_suspensions(change: CaseChange) -> None:
    """Forget those whom the pairing no longer names, so that naming one again is a new grant."""
    if change.record.get(SUSPENDED):
        change.record[SUSPENDED] = list_suspended(change.record)


def _confirm(change: CaseChange) -> None:
    volunteer_id = change.values["volunteer_id"]
    suspended_ids = list_suspended(change.record)
    if volunteer_id not in suspended_ids:
        raise NotSuspended(field="volunteer_id")
    change.record[SUSPENDED] = [key for key in suspended_ids if key != volunteer_id]
    change.publish(PairingConfirmed, volunteer_id=volunteer_id, number=change.record["number"])


CONFIRM_VISITOR = Transition(
    "confirm_visitor",
    "确认继续走访",
    "Confirm visitor",
    when=lambda pairing: bool(list_suspended(pairing)),
    inputs=(VOLUNTEER,),
    on_apply=_confirm,
    saved_message=(
        "已确认。她可以继续查看档案和走访。",
        "Confirmed. She can see the record and visit again.",
    ),
)
