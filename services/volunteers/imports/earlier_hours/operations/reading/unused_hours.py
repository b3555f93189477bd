"""Have a table's column of hours confirmed if an unused column could give other hours.

Beside 服务时长 (hours served), the unused 培训时长 (hours of training) may replace it or add to it.
"""

import re
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations.headings import (
    DEDUCTED,
    NOT_SERVED,
    OTHER_MEASURE,
    TIME_WORD,
    is_plain_duration,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    Note,
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.formula_question import (
    ask_for_formula,
)
from services.volunteers.imports.earlier_hours.operations.reading.formulas import (
    MAX_FORMULAS,
    Formula,
    HourColumns,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    choose,
    label,
    unchosen,
)
from shared.imports.headings import normalise_heading
from shared.imports.layout import Heading

# Ends in another measure. Matches "联系电话" (phone); not "电话回访" (phoning people).
_MEASURE = re.compile(f"(?:{OTHER_MEASURE.pattern})$", re.I)
# Matches "实际时长" (actual hours), "本次时长" (hours this time); not "培训时长" (training).
_OWN_HOURS = re.compile("次|实际|服务")


def confirm_against_unused_columns(columns: HourColumns, findings: TableInterpretation) -> None:
    """Warn of unused columns of hours, and propose the current formula over the others."""
    layout = columns.layout
    meanings = columns.meanings
    current = columns.current_formula
    unused = [item for item in unchosen(layout) if item.name not in layout.needs_no_proposal]
    unused_hours = [
        item for item in unused if item in columns.numbers and meanings[item].may_be_hours
    ]
    if unused_hours:
        findings.notes.append(Note("unused_hours", layout.header[-1].number, label(unused_hours)))

    unused = [item for item in unused if not _cannot_count(columns, item, findings)]
    unused_hours = [item for item in unused_hours if item in unused]
    others = _list_other_formulas(columns, unused, unused_hours, findings)
    if not others or all(map(layout.is_chosen, current)):
        return
    uses_running_total = all(
        field == "total" and meanings[heading].is_cumulative for heading, field in current.items()
    )
    if uses_running_total and any(_OWN_HOURS.search(item.name) for item in unused_hours):
        layout.ask(ask_for_formula(columns, [*others, current]))
        return
    # Confirming the current formula leaves out the columns of the others.
    question = ask_for_formula(columns, [current, *others])
    declined = [item for item in unused if any(item in formula for formula in others)]
    confirmation = question.options[0]._replace(choices=choose(declined, ""))
    layout.propose(question._replace(options=[confirmation, *question.options[1:]]))


def _cannot_count(columns: HourColumns, heading: Heading, findings: TableInterpretation) -> bool:
    """Check for hours that were not served, only reported, or those of a whole group."""
    is_self_reported = "recognised" in columns.current_formula.values() and "报" in heading.name
    is_of_group = findings.is_per_person and columns.meanings[heading].is_total
    is_unserved = NOT_SERVED.search(heading.name) or DEDUCTED.search(heading.name)
    return is_self_reported or is_of_group or bool(is_unserved)


def _list_other_formulas(
    columns: HourColumns,
    unused: Sequence[Heading],
    unused_hours: Sequence[Heading],
    findings: TableInterpretation,
) -> list[Formula]:
    """List the formulas in which unused columns replace the current ones, or add to them."""
    current = columns.current_formula
    fields = set(current.values())
    formulas = [{heading: "hours"} for heading in unused_hours[:MAX_FORMULAS]]
    if unused_hours and fields <= {"hours", "amounts"}:
        formulas.append(dict.fromkeys([*current, *unused_hours], "amounts"))  # the sum of them all

    has_activities = any(slot.title for slot in findings.slots.values())
    if has_activities and "total" not in fields:
        # 电话回访 (phoning people) was passed over for the word 电话, but it is an activity.
        passed_over = [item for item in unused if item in columns.numbers]
        formulas += (
            current | {heading: "amounts"}
            for heading in passed_over[:MAX_FORMULAS]
            if not _MEASURE.search(normalise_heading(heading.name))
        )

    says_hours = any(TIME_WORD.search(item.label) and is_plain_duration(item) for item in current)
    if not says_hours:
        is_total = fields == {"total"}  # a bare 合计 may be the total of anything
        computed = columns.list_computed_formulas() if is_total else columns.list_span_formulas()
        formulas += (formula for formula in computed if not formula.keys().isdisjoint(unused))
    # A column that is known as a start cannot be an end.
    starts = columns.layout.headings_of("start")
    return [formula for formula in formulas if "end" not in map(formula.get, starts)]
