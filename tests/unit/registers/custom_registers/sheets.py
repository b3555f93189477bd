"""Read a sheet into a register without a database, as someone who accepts every first answer.

A sheet is written as lines of cells between bars. The day is 15 January 2026.
"""

from datetime import date
from typing import NamedTuple

from services.registers.records.custom_registers.cases.reading.reader import RegisterReader
from services.registers.records.custom_registers.domain.definitions import change_columns
from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.headings import normalise_heading
from shared.imports.mapping import add_choices
from shared.imports.parsing import RowParser
from shared.refusal import Refusal
from tests.unit.shared.imports.layouts_helpers import book

TODAY = date(2026, 1, 15)
_KINDS = {"@": "counting_date", "~": "date", "+": "number", "=": "plain_number", "?": "choice"}


class ReadSheet(NamedTuple):
    rows: list[str]
    questions: list[str]


def workbook(text, merges="", *more):
    lines = [line.strip().split("|") for line in text.strip().splitlines()]
    return "a.xlsx", book(("Sheet1", lines, *merges.split()), *more)


def parse_column(text):
    """Read 名称, @日期, ~到期日, +金额:元, =年龄 or ?类别:甲/乙."""
    kind = _KINDS.get(text[0], "text")
    name, _, setting = text.lstrip("".join(_KINDS)).partition(":")
    column = {"key": "", "name": name, "kind": kind, "required": False, "is_hidden": False}
    return column | {"unit": setting, "choices": setting.split("/")}


def build_register(counting, columns):
    register = {"counting": counting, "columns": [], "columns_made": 0, "names_people": True}
    register |= {"title_key": "", "used_keys": []}
    change_columns(register, columns, normalise_heading)
    return register


def define(text):
    counting, *columns = text.split()
    return build_register(counting, [*map(parse_column, columns)])


def read_once(register, file, mapping=None):
    """Return the rows, and the questions that hold up the file, a row or the import."""
    reader = RegisterReader(register, TODAY)
    table = extract_table(
        reader.columns, mapping, file, interpret=reader.interpret, for_review=True
    )
    questions = [*table.proposals]
    if table.problem:
        assert table.problem.questions, table.problem.text("en")
        return [], [*table.problem.questions, *questions]
    parser = RowParser(reader.columns)
    rows = []
    for row in table.rows:
        parsed, problems = parser.parse(row)
        try:
            for problem in problems:
                raise problem.error
            values = reader.complete(parsed).values
        except Refusal as error:
            questions += error.questions
            rows.append(type(error).__name__)
        else:
            texts = [values[column["key"]] or "-" for column in register["columns"]]
            rows.append(" ".join(filter(None, (*texts, values["organisation"]))))
    return rows, [*{question.key: question for question in questions}.values()]


def accept_all(register, file, mapping=None):
    asked = []
    for _ in range(4):
        rows, questions = read_once(register, file, mapping)
        if not questions:
            return ReadSheet(rows, asked)
        asked += (question.key for question in questions)
        mapping = add_choices(mapping, Choices.combine(q.options[0].choices for q in questions))
    raise AssertionError(f"the questions do not end: {asked}")
