"""Read tables from Excel, WPS and other exports, write them safely, and refuse bad files."""

import io
import zipfile
from datetime import date, datetime, time, timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from xlsxwriter import Workbook

from shared.spreadsheets import (
    NotATable,
    TableTooLarge,
    fill_sheet,
    read_sheets,
    write_csv,
    write_xlsx,
)
from shared.spreadsheets import workbook as new_workbook
from shared.spreadsheets.sheets import MAX_ROWS
from tests.support.tables import read_table


def book(*lines: list[object]) -> bytes:
    """Return an Excel file with these rows."""
    out = io.BytesIO()
    with Workbook(out, {"default_date_format": "yyyy-mm-dd"}) as workbook:
        sheet = workbook.add_worksheet()
        for number, line in enumerate(lines):
            sheet.write_row(number, 0, line)
    return out.getvalue()


def archive(*names: str) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as packed:
        for name in names:
            packed.writestr(name, "x")
    return out.getvalue()


def cells(data: bytes, name: str = "list.csv") -> list[dict[str, str]]:
    """Read the file, and return each row as {heading: text}."""
    return [row.cells for row in read_table(name, data).rows]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "gb18030"])
@pytest.mark.parametrize("delimiter", [",", ";", "\t"])
def test_csv_is_read_in_every_usual_encoding_and_delimiter(encoding: str, delimiter: str) -> None:
    text = f'姓名{delimiter}电话\r\n" 单 晓 "{delimiter}138\r\n\r\n,;x{delimiter}\r\n'
    quoted = text.replace(",;x", '",;x"')
    table = read_table("名单.csv", quoted.encode(encoding))
    assert table.columns == ("姓名", "电话")
    assert [(row.number, row.cells) for row in table.rows] == [
        (2, {"姓名": "单 晓", "电话": "138"}),
        (4, {"姓名": ",;x", "电话": ""}),
    ]


def test_workbook_numbers_and_dates_are_read_as_displayed() -> None:
    moment = datetime(2026, 3, 1, 9, 5)  # noqa: DTZ001  a workbook knows no zone
    line = [13800138000.0, 2.5, True, date(1990, 2, 3), moment, 1.1e17]
    table = cells(book(["a", "b", "c", "d", "e", "f"], line), "list.xlsx")
    assert list(table[0].values()) == [
        "13800138000", "2.5", "true", "1990-02-03", "2026-03-01 9:05", "1.10000000000000E+17",
    ]  # fmt: skip


def test_times_of_a_workbook_are_clock_times() -> None:
    out = io.BytesIO()
    with Workbook(out) as workbook:
        sheet = workbook.add_worksheet()
        sheet.write_row(0, 0, ["start", "length"])
        sheet.write(1, 0, time(9, 30), workbook.add_format({"num_format": "hh:mm"}))
        sheet.write(
            1, 1, timedelta(hours=26, minutes=5), workbook.add_format({"num_format": "[h]:mm"})
        )
    assert cells(out.getvalue()) == [{"start": "9:30", "length": "26:05"}]


def test_a_workbook_named_csv_is_read_as_a_workbook() -> None:
    assert cells(book(["a"], ["x"]), "really.csv") == [{"a": "x"}]


def test_duplicate_headings_stay_apart_and_an_unnamed_column_gets_its_letter() -> None:
    table = read_table("a.csv", b"id,name,id,,x\n1,Li,2,3,4\n")
    assert table.columns == ("id", "name", "id (2)", "D", "x")
    assert table.rows[0].cells["id (2)"] == "2"


@pytest.mark.parametrize(
    ("data", "reason"),
    [
        (b"\x89PNG\r\n\x1a\n\x00\x00", "an image"),
        (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1 an old workbook", "save it as .xlsx"),
        (
            b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + "EncryptedPackage\0".encode("utf-16-le"),
            "password",
        ),
        (b"MIME-Version: 1.0", "saved as a web page"),
        (archive("content.xml", "mimetype"), "unsupported spreadsheet format"),
        (archive("word/document.xml"), "a Word document"),
        (archive("list.csv"), "extract it"),
        (archive("xl/theme/theme1.xml", "xl/workbook.bin"), ".xlsb; open it and save it as .xlsx"),
        (archive("ppt/presentation.xml"), "a PowerPoint document"),
        (archive("OFD.xml"), ".ofd document"),
        (b"{\\rtf1\\ansi a,b\n1,2}", "RTF"),
        (b"\0\0\0\x18ftypheic", "an image"),
        (b"L\0\0\0\x01\x14\x02\0", "a shortcut"),
        ("José,Andr\xe9a\n1,2\n".encode("cp1252"), "encoding"),  # GB18030 would take it
        ("姓名,電話\n陳美玲,13800138000\n".encode("big5"), "Big5"),
        ("name,sex\n陳麗華,female\n".encode("big5"), "Big5"),  # 朝腞地 in GB18030
        ("name,sex\n谢英,female\n".encode("gbk"), "GBK or UTF-8"),  # лӢ in UTF-8
        ("name,sex\n毛倩,female\n".encode("gbk"), "GBK or UTF-8"),
        ('姓名,电话\n"李小,1\n王芳,2\n'.encode(), "from line 2"),
        (b"a,b\x00\n1,2\n", "binary data"),
        (b'a,b\n"two\nlines",1\n\n\x02Li,2\n', "row 4 contains a control character"),
        ("姓名,电话\n李小,王小\n".encode() + b"\xe6\x9d,1\n", "encoding"),  # GB18030 would take it
        (b'a,b\n"' + b"x" * 140_000, "unmatched quote"),
        (b"PK\x03\x04 and then nothing of the kind", "damaged"),
        (book(["a"], ["x"])[:-200], "damaged"),
    ],
)
def test_a_file_that_is_not_a_table_is_refused_with_the_reason(data: bytes, reason: str) -> None:
    with pytest.raises(NotATable) as refused:
        read_table("x.csv", data)
    assert reason in refused.value.text("en")
    assert "x.csv" in refused.value.text("zh")


@pytest.mark.parametrize(
    ("name", "encoding"),
    [
        ("Renée Müller", "utf-8"),
        ("Jääskeläinen", "utf-8"),
        ("Мария", "utf-8"),
        ("лӢ", "utf-8-sig"),
        ("王芳", "gbk"),
    ],
)
def test_a_single_name_under_english_headings_is_read(name, encoding):
    table = read_table("a.csv", f"name,sex\n{name},female\n".encode(encoding))
    assert table.rows[0].cells["name"] == name


@pytest.mark.parametrize("encoding", ["utf-8", "gbk"])
@pytest.mark.parametrize("mark", ["√", "○○", "①——"])
def test_a_short_table_of_symbols_is_decoded_as_it_was_saved(encoding, mark):
    table = read_table("a.csv", f"BMI,姓名\n{mark},王芳\n".encode(encoding))
    assert table.rows[0].cells["姓名"] == "王芳"


def test_too_many_rows_or_bytes_or_columns_are_refused() -> None:
    head = b"a\n"
    assert len(cells(head + b"1\n" * MAX_ROWS)) == MAX_ROWS
    for data in (head + b"1\n" * 100_000, b"x" * 10_000_001, b"a," * 300 + b"a\n1\n"):
        with pytest.raises(TableTooLarge):
            read_table("x.csv", data)


def test_a_cell_in_the_farthest_corner_does_not_kill_the_process() -> None:
    out = io.BytesIO()
    with Workbook(out) as workbook:
        sheet = workbook.add_worksheet()
        sheet.write("A1", "a")
        sheet.write("XFD1048576", "far")
    with pytest.raises(TableTooLarge):
        read_table("x.xlsx", out.getvalue())


@pytest.mark.parametrize("lie", [False, True])
def test_a_zip_bomb_is_not_unpacked(lie: bool) -> None:
    """With ``lie``, the archive declares a small size for its 200 MB."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as packed:
        packed.writestr("xl/worksheets/sheet1.xml", b" " * 200_000_000)
    data = out.getvalue()
    if lie:
        size = (200_000_000).to_bytes(4, "little")
        data = data.replace(size, (1000).to_bytes(4, "little"))
    with pytest.raises((TableTooLarge, NotATable)):
        read_table("x.xlsx", data)


def test_formulas_are_written_as_text() -> None:
    rows = [["=1+1", "+86", "-2", "@x", "\tx", "{=1}", -2]]
    text = write_csv(list("abcdefg"), rows).decode("utf-8-sig")
    assert text.splitlines()[1] == "'=1+1,'+86,'-2,'@x,'\tx,{=1},-2"
    data = write_xlsx(list("abcdefg"), rows, "a/b: [x]")
    with zipfile.ZipFile(io.BytesIO(data)) as packed:
        assert b"<f>" not in packed.read("xl/worksheets/sheet1.xml")
    assert list(cells(data)[0].values()) == ["=1+1", "+86", "-2", "@x", "x", "{=1}", "-2"]


def test_long_numbers_survive_a_spreadsheet_that_opens_a_csv() -> None:
    """Excel would turn twelve digits into 3.77E+11 and save that."""
    line = ["376503360795", "13800138000", "0571", 12]
    text = write_csv(list("abcd"), [line]).decode("utf-8-sig")
    assert text.splitlines()[1] == "\t376503360795,13800138000,\t0571,12"
    assert list(cells(text.encode())[0].values()) == [str(value) for value in line]


_text = st.text(st.characters(codec="utf-8", categories=("L", "N", "P", "S")), min_size=1)


@settings(max_examples=60, deadline=None, derandomize=True)
@given(st.lists(st.lists(_text, min_size=3, max_size=3), min_size=1, max_size=5))
def test_a_written_table_reads_back(lines: list[list[str]]) -> None:
    lines = [[cell.strip("'") or "x" for cell in line] for line in lines]
    for write in (write_csv, lambda c, r: write_xlsx(c, r, "t")):
        assert [list(c.values()) for c in cells(write(("一", "b", "c"), lines))] == lines


@settings(max_examples=300, deadline=None, derandomize=True)
@given(st.binary(max_size=60), st.integers(0, 4000), st.booleans())
def test_any_bytes_give_a_table_or_a_refusal(noise: bytes, place: int, inside: bool) -> None:
    whole = book(["a", "b"], ["x", 1.5]) if inside else "姓名,b\n李,1\n".encode()
    place %= len(whole)
    try:
        sheets = read_sheets("x", whole[:place] + noise + whole[place + len(noise) :])
    except (NotATable, TableTooLarge):
        return
    assert all(any(line.cells) for sheet in sheets for line in sheet.lines)


def test_a_workbook_that_declares_entities_is_refused():
    changed = io.BytesIO()
    with (
        zipfile.ZipFile(io.BytesIO(book(["a"], ["x"]))) as original,
        zipfile.ZipFile(changed, "w") as copy,
    ):
        for name in original.namelist():
            doctype = b'<!DOCTYPE sst [<!ENTITY word "text">]><sst'
            copy.writestr(name, original.read(name).replace(b"<sst", doctype))
    with pytest.raises(NotATable, match="damaged"):
        read_sheets("a.xlsx", changed.getvalue())


def test_any_title_makes_a_valid_sheet_name():
    names = {
        "🌹" * 20: "🌹" * 15,
        "🌹" * 21: "🌹" * 13 + " (2)",
        "'a/b: [x]?'": "ab x",
        "AB X": "AB X (2)",
        "history": "history (2)",
        "*\n": "Sheet",
    }
    out = io.BytesIO()
    with new_workbook(out) as book:
        for title in names:
            fill_sheet(book, title, ["a"], [])
    assert [sheet.name for sheet in read_sheets("a", out.getvalue())] == list(names.values())


def test_a_text_beyond_excels_limit_is_whole_in_csv_and_marked_in_a_workbook() -> None:
    text = "好" * 40_000
    assert text in write_csv(["a"], [[text]]).decode()
    with zipfile.ZipFile(io.BytesIO(write_xlsx(["a"], [[text]], "t"))) as package:
        strings = package.read("xl/sharedStrings.xml").decode()
    assert "好" * 32_700 in strings
    assert "the rest does not fit an Excel cell]</t>" in strings
