"""Make sure that a table has one formula for its hours, and ask if it has none or several.

姓名 | 到场 | 离场            no hours, but only one span of time: propose that
姓名 | 服务次数               a count: ask how long one service is
姓名 | 服务次数 | 每次时长    the length of one service may not be the row's hours: ask
姓名 | 积分                   nothing that gives hours: ask, or leave the table out
"""

import re
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations.reading.durations import pair_times
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.formula_question import (
    ask_for_formula,
)
from services.volunteers.imports.earlier_hours.operations.reading.formulas import (
    MAX_FORMULAS,
    SOURCE_FIELDS,
    Formula,
    HourColumns,
    is_in_and_out,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    SPAN_FIELDS,
    Meanings,
    label,
    noted_lengths,
)
from services.volunteers.imports.earlier_hours.operations.reading.unused_hours import (
    confirm_against_unused_columns,
)
from shared.imports.choices import SKIP, Choices
from shared.imports.layout import Layout, Statement
from shared.imports.questions import Option, Question, answer
from shared.imports.reading.meanings import ColumnsMissing
from shared.parsing.durations import read_minutes

_LENGTH = "length of one service"
# Matches "每次时长" (length of each), "Hours per visit"; not "服务时长" (hours).
_PER_SERVICE = re.compile(r"[每单/／][次场班天]|[次场]均|\b(?:per|each)\b", re.I)


def settle_source(layout: Layout, findings: TableInterpretation, meanings: Meanings) -> None:
    """Complete, question or propose the formula that the headings have given so far."""
    columns = HourColumns(layout, meanings)
    current = columns.current_formula
    fields = set(current.values())
    fields |= {*layout.choices.constants, *layout.stated}.intersection(SOURCE_FIELDS)
    lacks_length = "service_counts" in fields and "service_length" not in fields
    lacks_formula = fields <= {"start"} or fields == {"end"}  # half a span is none
    typed_length = layout.answers.get(_length_key(layout), "")
    is_blank = bool(current) and not any(map(layout.sample, current))

    if (lacks_formula or lacks_length) and read_minutes(typed_length):
        layout.stated["service_length"] = [Statement("", typed_length)]
    elif lacks_length:
        layout.ask(_ask_for_length(layout))
    elif lacks_formula:
        _propose_or_report(columns, findings)
    elif is_blank and columns.list_span_formulas():
        _ask_instead(columns, columns.list_computed_formulas())
    elif _is_contradicted(columns):
        formulas = columns.list_computed_formulas()
        if fields.isdisjoint(SPAN_FIELDS):
            formulas.append(current)
        _ask_instead(columns, formulas)
    else:
        confirm_against_unused_columns(columns, findings)


def _length_key(layout: Layout) -> str:
    return _LENGTH + _name_among_several(layout)


def _name_among_several(layout: Layout) -> str:
    """Return the end of a question's key that tells a table from the file's others."""
    return f" in {layout.key}" if layout.label else ""


def _ask_instead(columns: HourColumns, formulas: Sequence[Formula]) -> None:
    columns.layout.ask(ask_for_formula(columns, formulas))
    columns.layout.needs_no_proposal.update(heading.name for heading in columns.current_formula)


def _propose_or_report(columns: HourColumns, findings: TableInterpretation) -> None:
    """Use the only possible formula of a file's only table, or else report that hours lack."""
    layout = columns.layout
    formula = None if layout.label else _find_only_formula(columns)
    if formula is None:
        _report_missing(columns)
        return
    for heading, field in formula.items():
        if field == "service_counts":
            [length] = noted_lengths(layout)
            layout.stated["service_length"] = [Statement("", length)]
            layout.column_wordings[heading.name] = (
                f"次数，每次{length}",
                f"services of {length} each",
            )
        layout.assign(heading, field)
    pair_times(layout, findings, columns.meanings)


def _find_only_formula(columns: HourColumns) -> Formula | None:
    """Return the only span of time, or the only count if a note gives its length."""
    layout = columns.layout
    clock_times = columns.clock_times
    formulas = [{heading: "times"} for heading in columns.time_ranges]
    formulas += ({heading: "service_counts"} for heading in columns.named_counts)
    if len(clock_times) == 2 and is_in_and_out(clock_times):
        formulas.append({clock_times[0]: "start", clock_times[1]: "end"})
    elif clock_times:
        return None
    may_have_hours = any(columns.meanings[heading].may_be_hours for heading in columns.numbers)
    if len(formulas) != 1 or may_have_hours:
        return None
    [formula] = formulas
    lacks_length = "service_counts" in formula.values() and len(noted_lengths(layout)) != 1
    return None if lacks_length or any(map(layout.is_chosen, formula)) else formula


def _report_missing(columns: HourColumns) -> None:
    """Leave the table out, which stops a file that has no other."""
    layout = columns.layout
    as_they_stand = [{heading: "hours"} for heading in columns.numbers[:MAX_FORMULAS]]
    question = ask_for_formula(columns, columns.list_computed_formulas() + as_they_stand)
    question = question._replace(
        key="missing hours" + _name_among_several(layout),
        zh=f"没有找到“服务时长”。{question.zh}每行时长都相同的，请直接填写小时数。",
        en=f"“Hours” was not found. {question.en} If every row has the same hours, type them.",
        typed=("answers", _length_key(layout)),
    )
    # A user who has typed a length for another table probably wants this one too.
    if layout.label and any(key.startswith(_LENGTH) for key in layout.answers):
        skip = Option("不导入此表", "Leave this table out", Choices(sheets={layout.key: SKIP}))
        layout.ask(question._replace(options=[*question.options, skip]))
    layout.problem = ColumnsMissing(field="file", zh="服务时长", en="Hours").asking(question)


def _ask_for_length(layout: Layout) -> Question:
    key = _length_key(layout)
    names = label(layout.headings_of("service_counts"))
    zh = f"“{names}”是次数。每次几小时？"
    en = f"“{names}” counts services. How long is each?"
    options = [answer(key, length, length, length) for length in noted_lengths(layout)]
    options += (answer(key, hours, f"{hours} 小时", f"{hours} h") for hours in "1234")
    return Question(key, zh, en, options, ("answers", key))


def _is_contradicted(columns: HourColumns) -> bool:
    """Check for several spans, or for the length of one service beside their number."""
    layout = columns.layout
    guessed = [heading for heading in columns.current_formula if not layout.is_chosen(heading)]
    starts, ends, ranges = (len(layout.headings_of(field)) for field in SPAN_FIELDS)
    if max(starts, ends, ranges) > 1:
        return bool(guessed) or starts != ends
    is_per_service = any(
        _PER_SERVICE.search(heading.label) and not columns.meanings[heading].tick_minutes
        for heading in guessed
    )
    counts = (text for heading in columns.named_counts for text in layout.texts(heading))
    return is_per_service and any(count not in ("", "1") for count in counts)
