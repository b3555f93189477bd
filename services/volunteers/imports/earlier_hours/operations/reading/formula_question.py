"""Ask which formula gives a table's hours, working out each one for a row of the table.

An option reads: 服务次数 12 × 每次时长 2 → 24 h.
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.reading.amounts import read_own_amounts
from services.volunteers.imports.earlier_hours.operations.reading.durations import pair_times
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.formulas import (
    Formula,
    HourColumns,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    SAMPLE_SIZE,
    choose,
    label,
)
from shared.imports.choices import Choices
from shared.imports.masking import mask_ids
from shared.imports.questions import Option, Question, Words
from shared.imports.table_reader import read_on_trial
from shared.refusal import Invalid
from shared.spreadsheets import Line

_SIGNS = {"end": "–", "service_length": "×", "total": "="}
_MAX_TERMS = 6


def ask_for_formula(columns: HourColumns, formulas: Sequence[Formula]) -> Question:
    """Build the question. Each option replaces the current formula with one of these."""
    layout = columns.layout
    current = list(columns.current_formula)
    without_current = choose([*current, *layout.headings_of("subtotals")], "")
    options = []
    for index, formula in enumerate(formulas):
        if formula not in formulas[:index]:
            choices = without_current | Choices(_fields_by_name(formula))
            options.append(Option(*_describe(columns, formula), choices))
    zh = f"“{layout.label}”时长怎样计算？" if layout.label else "时长怎样计算？"
    en = f"What gives the hours in “{layout.label}”?" if layout.label else "What gives the hours?"
    if names := label(current):
        zh = f"单看“{names}”不能确定。{zh}"
        en = f"“{names}” leaves a doubt. {en}"
    return Question(f"hours in {names}", zh, en, options)


def _fields_by_name(formula: Formula) -> dict[str, str]:
    return {heading.name: field for heading, field in formula.items()}


def _describe(columns: HourColumns, formula: Formula) -> Words:
    """Word a formula with the row that fills most of its columns."""
    sample = columns.layout.data[:SAMPLE_SIZE]
    line = max(sample, key=lambda row: sum(bool(heading.text_in(row)) for heading in formula))
    terms = [
        f"{_SIGNS.get(field, '+')} {heading.label} {mask_ids(text)[:40]}"
        for heading, field in formula.items()
        if (text := heading.text_in(line))
    ]
    text = " ".join(terms[:_MAX_TERMS])[2:]  # without the first term's sign
    if len(terms) > _MAX_TERMS:
        text += " …"
    if set(formula.values()) == {"service_counts"}:
        return f"{text} × 每次时长（下一步填写）", f"{text} × a length that you type next"
    zh, en = (f"相加：{text}", f"Add: {text}") if " + " in text else (text, text)
    hours = _compute_hours(columns, formula, line)
    if hours is None:
        return zh, en
    return f"{zh} → {hours:g} 小时", f"{en} → {hours:g} h"


def _compute_hours(columns: HourColumns, formula: Formula, line: Line) -> float | None:
    """Read a copy of the table that has only this record. Return None if that is invalid."""
    layout = columns.layout
    fields = {heading.name: "name" for heading in layout.headings_of("name")[:1]}
    fields |= _fields_by_name(formula)
    below = [row for row in layout.below if row is line or row.number in layout.skipped]
    trial = replace(
        layout, fields=fields, data=[line], below=below, merges=(), findings=TableInterpretation()
    )
    trial.choices |= Choices(fields)
    pair_times(trial, trial.findings, columns.meanings)
    with suppress(Invalid):
        for row in read_on_trial(trial, COLUMNS):
            return round(sum(amount.minutes for amount in read_own_amounts(row)) / 60, 2)
    return None
