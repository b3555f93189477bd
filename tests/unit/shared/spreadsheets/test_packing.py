"""Packed sheets come back whole, and stay as small as their file."""

from dataclasses import fields

from shared.spreadsheets import Line, Merge, Sheet
from shared.spreadsheets.number_formats import Money
from shared.spreadsheets.packing import SheetPacker, unpack_sheets
from shared.spreadsheets.sheets import Annotation, ColouredCell


def pack(sheets):
    packer = SheetPacker()
    assert list(packer.record(sheets)) == sheets
    return packer.pack()


def test_every_field_of_a_sheet_comes_back():
    lines = [Line(1, ["姓名\n\u2028", "", "20"]), Line(3, [Money("20")], hidden=True)]
    sheet = Sheet(
        "一月",
        lines,
        True,
        (Merge(1, 0, 3, 0),),
        frozenset({2}),
        True,
        (Annotation(1, 0, "旧"),),
        (ColouredCell(1, 0, "rgb FFFF00/"),),
        ("作废",),
    )
    assert all(getattr(sheet, field.name) for field in fields(Sheet)), "pack the new field"

    first, second = unpack_sheets(pack([sheet, Sheet("", [])]))

    assert (first, second) == (sheet, Sheet("", []))
    assert [type(line.cells[-1]) for line in first.lines] == [str, Money]


def test_a_text_in_many_cells_is_held_once():
    lines = [Line(number, ["长" * 10_000] * 10) for number in range(1, 101)]
    [sheet] = unpack_sheets(pack([Sheet("a", lines)]))
    assert len({id(text) for line in sheet.lines for text in line.cells}) == 1
