"""Confirm a pairing again after its visitor's profile was merged into another.

Access does not follow a merge. If paired profile A is merged into B, a coordinator must confirm the
pairing for B. That stores a regrant from A to B.
"""

from services.registers.casework.families.cases.visitors import Visitor, named_visitors
from services.registers.casework.families.store import REGRANTS, Regrant
from services.registers.context import Context
from shared.cases import CaseChange, Record
from shared.refusal import Conflict
from shared.security.auth import Identity


class NothingToConfirm(Conflict):
    zh = "这个结对的走访人员无需重新确认。"
    en = "No visitor of this pairing is waiting to be confirmed after a merge."


def missing_regrants(pairing: Record, context: Context) -> list[Regrant]:
    """Return the merged visitors whose kept profiles cannot use the pairing yet."""
    visitors = (Visitor(key, context) for key in named_visitors(pairing).values())
    return [row for visitor in visitors for row in visitor.missing_regrants(pairing)]


def check_has_merged_visitor(pairing: Record, by: Identity, context: Context) -> None:
    if not missing_regrants(pairing, context):
        raise NothingToConfirm


def regrant(change: CaseChange) -> None:
    missing = missing_regrants(change.record, change.context)
    change.record[REGRANTS] = [*change.record.get(REGRANTS, ()), *missing]
