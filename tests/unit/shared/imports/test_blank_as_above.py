"""The question about a blank cell quotes the value that its answer stores."""

import io

import xlsxwriter

from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from tests.unit.shared.imports.likely_answers_helpers import FOR_REVIEW, PEOPLE


def test_a_merged_cell_is_not_taken_for_the_blank_one():
    content = io.BytesIO()
    with xlsxwriter.Workbook(content) as book:
        sheet = book.add_worksheet()
        sheet.write_column("A1", ["姓名", "王兰", "李梅", "周红", "陈英"])
        sheet.write("B1", "村别")
        sheet.merge_range("B2:B3", "桃园村")
        sheet.write("B4", "双桥村")
    file = ("a.xlsx", content.getvalue())
    table = extract_table(PEOPLE[0], None, file, **FOR_REVIEW)
    [tick] = [tick for card in table.proposals for tick in card.ticks]
    answered = extract_table(PEOPLE[0], add_choices(None, tick.on), file, **FOR_REVIEW)
    assert answered.rows[-1].cells["村别"] == "双桥村"
    assert tick.zh.startswith("陈英未填村别，是否与上一行相同（双桥村）？")
