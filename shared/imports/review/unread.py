"""Ask about a sheet that has rows but lacks a column, so that a page loses none unnoticed."""

import re
from collections.abc import Iterator

from shared.imports.choices import SKIP, Choices
from shared.imports.extraction import ExtractedTable
from shared.imports.layout import Layout
from shared.imports.questions import FileAmbiguous, Option, Question
from shared.imports.reading.meanings import ColumnsMissing

_NOT_DATA = re.compile("说明|封面|目录|guide|instructions|read ?me", re.I)
_SKIP_ALL = ("跳过所有无法识别的表", "Skip all tables that were not recognised")


def ask_about_unread(table: ExtractedTable) -> None:
    """Add the questions to the table's ``problem``. Kindhours's own exports raise none."""
    if table.problem and not isinstance(table.problem, FileAmbiguous):
        return
    if any(layout.is_verbatim and not layout.problem for layout in table.layouts):
        return
    if table.problem and len(table.layouts) == 1:  # there is nothing to skip it for
        error = table.layouts[0].problem  # a missing column may follow from the other answers
        missing = error.questions if error else ()
        constants = (q for q in missing if any(option.choices.constants for option in q.options))
        table.problem.asking(*table.problem.questions, *constants)
    elif questions := [question for layout in table.layouts for question in _ask(layout)]:
        problem = table.problem or FileAmbiguous(
            field="file", zh=questions[0].zh, en=questions[0].en
        )
        table.problem = problem.asking(*questions, *problem.questions)


def _ask(layout: Layout) -> Iterator[Question]:
    problem, count = layout.problem, len(layout.data)
    if not (isinstance(problem, ColumnsMissing) and count) or _NOT_DATA.search(layout.sheet_name):
        return
    missing: Question = problem.questions[0]
    name = layout.label or layout.title
    yield Question(
        f"unread {layout.key}",
        f"“{name}”有 {count} 行无法读取：{missing.zh}",
        f"“{name}” has rows that cannot be read ({count}): {missing.en}",
        [
            Option("跳过此表", "Skip this table", Choices(sheets={layout.key: SKIP})),
            *missing.options,
        ],
        missing.typed,
        _SKIP_ALL,
    )
