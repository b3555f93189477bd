"""Write a case's fact rows. The modules declare indicators and their reported values."""

from services.registers.core.figures.domain.office_rows import CARE_ROW_TYPES, Lines
from shared.cases import CaseChange


def replace_fact_rows(change: CaseChange, lines: Lines) -> None:
    """Replace the case's fact rows within its transaction."""
    row_types = {line["what"] for line in lines.values() if line and "what" in line}
    if change.confidential and not row_types <= {*CARE_ROW_TYPES}:
        raise ValueError("a confidential case may only write CARE_ROW_TYPES; use set_facts")
    store = change.context.store
    store.lines.put(store.lines.get_many(lines, change.session), lines, change.session)
