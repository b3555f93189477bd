"""Write a case's fact rows for the statistics.

A case is an office record with a form and a status workflow, such as a plan item, project or venue;
its ``Kind`` declares the fields and transitions. A fact row (``Line``) is one countable record
behind the statistics, such as a session held or an attendance.
"""

from services.registers.domain.lines.cases import Lines
from shared.cases import Case


def replace_fact_rows(case: Case, lines: Lines) -> None:
    """Replace the case's fact rows within its transaction."""
    store = case.context.store
    store.lines.put(store.lines.get_many(lines, case.session), lines, case.session)
