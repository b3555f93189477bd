"""Keep small numbers of a kind of help out of everything that a work report shows or sends.

In a small place, "legal aid for 1 person" can tell a reader who asked for help.
"""

from collections.abc import Mapping

from services.registers.reporting.work_reports.domain.pieces import Number

FEW_REQUESTS = 10
_FEW_OF_A_KIND = 5
_KINDS = ("help.legal_aid", "help.mediated")


def withheld_kinds(numbers: Mapping[str, Number]) -> set[str]:
    """Name the kinds of help whose count is too small to state. A suppressed count is None."""
    values = {name: number.value for name, number in numbers.items()}
    total = values.get("help.requests") or 0
    least = FEW_REQUESTS if 0 < total < FEW_REQUESTS else _FEW_OF_A_KIND
    # Without a total, a suppressed count may still read "fewer than 5".
    stated = (name for name in _KINDS if total or values.get(name))
    return {name for name in stated if (values.get(name) or 0) < least}
