"""Build files of earlier hours and read them as the importer does, without a database."""

import io
import json
from collections import Counter
from collections.abc import Callable
from typing import NamedTuple

from xlsxwriter import Workbook

from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.reading.amounts import read_amounts
from services.volunteers.imports.earlier_hours.operations.reading.findings import findings_of
from services.volunteers.imports.earlier_hours.operations.reading.interpret import interpret
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.parsing import RowParser
from shared.imports.questions import FileAmbiguous
from shared.refusal import Invalid


class ReadFile(NamedTuple):
    amounts: list  # (name, Amount)
    warnings: set[str]
    asked: int

    def hours(self, length=10):
        """Sum the hours by the first ``length`` characters of their periods."""
        totals = Counter()
        for _, amount in self.amounts:
            totals[amount.period[:length]] += amount.minutes
        return {period: minutes / 60 for period, minutes in totals.items()}


def workbook(*sheets):
    """Build a workbook from (name, rows, *merged ranges)."""
    out = io.BytesIO()
    with Workbook(out, {"in_memory": True}) as book:
        for name, rows, *merges in sheets:
            sheet = book.add_worksheet(name)
            for merge in merges:
                sheet.merge_range(merge, "")
            for number, row in enumerate(rows):
                for position, value in enumerate(row):
                    if isinstance(value, tuple):  # a number with its format
                        shown = book.add_format({"num_format": value[1]})
                        sheet.write(number, position, value[0], shown)
                    elif value != "":
                        sheet.write(number, position, value)
    return out.getvalue()


def read(
    data: bytes,
    choose: Callable | None = None,
    mapping: dict | None = None,
    *,
    asks_proposals: bool = False,
) -> ReadFile:
    """Read a file. ``choose`` returns the choices that answer a question. Raises Invalid."""
    rules = json.dumps(mapping).encode() if mapping else None
    for asked in range(6):
        try:
            return ReadFile(*_read_once(data, rules, asks_proposals), asked)
        except Invalid as error:
            if not (choose and error.questions):
                raise
            for question in error.questions:
                rules = add_choices(rules, choose(question))
    raise AssertionError(f"The questions do not end: {rules}")


def option(question, *labels):
    """Return the choices of the first option whose English text contains one of the labels."""
    options = (one for label in labels for one in question.options if label in one.en)
    chosen = next(options, None)
    assert chosen, question
    return chosen.choices


def _read_once(data, rules, asks_proposals):
    amounts, warnings, parser = [], set(), RowParser(COLUMNS)
    table = extract_table(COLUMNS, rules, ("a", data), interpret=interpret, importer_name="hours")
    if asks_proposals and table.proposals:
        raise FileAmbiguous(zh="", en=table.proposals[0].en).asking(*table.proposals)
    for row in table.rows:
        parsed, problems = parser.parse(row)
        if problems:
            raise problems[0].error
        findings = findings_of(parsed)
        warnings |= {note.kind for note in findings.notes} | {*findings.row_notes.values()}
        amounts += [(parsed.values["name"], amount) for amount in read_amounts(parsed)]
    return amounts, warnings
