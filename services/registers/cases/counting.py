"""Write a case's fact rows for the statistics.

A case is an office record with a form and a status workflow, such as a plan item, project or venue;
its ``CaseType`` declares the fields and transitions. A fact row (``Line``) is one countable record
behind the statistics, such as a session held or an attendance.
"""

from services.registers.domain.lines.care import CARE_ROW_TYPES
from services.registers.domain.lines.cases import Lines
from shared.cases import (
    CaseChange,
)


def replace_fact_rows(change: CaseChange, lines: Lines) -> None:
    """Replace the case's fact rows within its transaction."""
    row_types = {line["what"] for line in lines.values() if line and "what" in line}
    if change.confidential and not row_types <= {*CARE_ROW_TYPES}:
        raise ValueError("a confidential case may only write CARE_ROW_TYPES; use set_facts")
    store = change.context.store
    store.lines.put(store.lines.get_many(lines, change.session), lines, change.session)
