"""A worksheet's plain rows are read without the XML parser, and give the same cells."""

from datetime import date

import pytest

from shared.spreadsheets import iter_sheets, plain_rows, worksheet, write_xlsx
from shared.spreadsheets.plain_rows import find_plain_rows

CELL = '<c r="B2" s="1" t="s"><v>0</v></c>'
ROW = f'<row r="2" spans="1:2" ht="15.5" hidden="false" x14ac:dyDescent="0.25">{CELL}</row>'


def sheet(rows: str, before: str = "") -> bytes:
    body = f"<worksheet>{before}<sheetData>{rows}</sheetData></worksheet>"
    return f'<?xml version="1.0"?>{body}'.encode()


def test_plain_rows_give_their_cells() -> None:
    rows = find_plain_rows(sheet(f'<row r="1"/>{ROW}<row r="3"><c r="AA3"/>{CELL}</row>'))
    assert rows is not None
    filled = ("B", "2", "1", "s", "0")
    assert list(rows.cells()) == [filled, ("AA", "3", "", "", ""), filled]
    assert rows.surroundings() == sheet("")


@pytest.mark.parametrize(
    "part",
    [
        sheet(ROW.replace("false", "true")),
        sheet(ROW.replace("false", "1")),
        sheet(ROW.replace("<v>", "<f>A1</f><v>")),
        sheet(ROW.replace('t="s"', 't="b"')),
        sheet(ROW.replace(' r="B2"', "")),
        sheet(ROW.replace('"', "'")),
        sheet(ROW.replace(" r=", "\n r=")),
        sheet(f"\n{ROW}"),
        sheet(ROW.replace('s="1" t="s"', 't="s" s="1"')),
        sheet(ROW).replace(b"sheetData", b"x:sheetData"),
        sheet(ROW.removesuffix("</row>")),
        pytest.param(sheet(ROW.replace(CELL, CELL * 10_000)), id="an endless row"),
        sheet(f"{ROW}<!--{ROW}-->"),
        sheet("", f"<!--<sheetData>{ROW}</sheetData>-->"),
        sheet("", f"<?note <sheetData>{ROW}</sheetData>?>"),
    ],
)
def test_anything_else_is_left_to_the_parser(part: bytes) -> None:
    assert find_plain_rows(part) is None


def test_both_readings_agree(monkeypatch: pytest.MonkeyPatch) -> None:
    table = [(f"王{n % 7}", n * -1.5, date(2019, 3, n), None, 1e21 * n) for n in range(1, 30)]
    file = write_xlsx(("姓名", "时长", "日期", "备注", "编号"), table, "名单")
    found = []

    def find(part: bytes) -> plain_rows.PlainRows | None:
        found.append(find_plain_rows(part))
        return found[-1]

    monkeypatch.setattr(plain_rows, "_CHUNK", 300)
    monkeypatch.setattr(worksheet, "find_plain_rows", find)
    quickly = list(iter_sheets("名单.xlsx", file))
    monkeypatch.setattr(worksheet, "find_plain_rows", lambda _: None)
    assert list(iter_sheets("名单.xlsx", file)) == quickly
    assert list(map(bool, found)) == [True]
