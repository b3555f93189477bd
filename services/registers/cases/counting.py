"""Write a case's fact rows for the statistics."""

from services.registers.domain.lines.cases import Lines
from shared.cases import Case


def replace_fact_rows(case: Case, lines: Lines) -> None:
    """Replace the case's fact rows within its transaction."""
    store = case.context.store
    store.lines.put(store.lines.get_many(lines, case.session), lines, case.session)
