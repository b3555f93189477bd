"""Extract the list from an untidy sheet, and report everything that is left out.

HEAD is a header row (name, phone, e-mail, remark, guardian), and ANN (周兰) and BEA (李梅) are data
rows. A table's ``left_out`` describes the skipped rows and sheets, and ``ignored`` names the unused
columns.
"""

import io
import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from xlsxwriter import Workbook

from shared.imports.choices import BadMapping
from shared.imports.columns import Column
from shared.imports.extracted_table import ExtractedTable
from shared.imports.extraction import extract_table
from shared.imports.questions import FileAmbiguous
from shared.imports.reading.meanings import ColumnsMissing
from shared.refusal import Invalid
from shared.spreadsheets import NotATable, TableTooLarge, write_csv

COLUMNS = (
    Column("name", "姓名", "Name", "", "", required=True),
    Column("phone", "手机号", "Phone", "", "", required=True, also=("手机号码", "联系电话")),
    Column("guardian_name", "监护人姓名", "Guardian", "", "", also=("监护人",)),
    Column("guardian_phone", "监护人电话", "Guardian's phone", "", ""),
    Column("email", "邮箱", "E-mail", "", ""),
)
HEAD = ["姓名", "手机号", "邮箱", "备注", "监护人姓名"]
ANN, BEA = ["周兰", "139", "a@b.cn", "", ""], ["李梅", "138", "", "新", ""]
Lines = list[list[str]]


def read(*lines: list[str], mapping: str | None = None) -> ExtractedTable:
    """Extract the table from a CSV file with these rows."""
    data = write_csv(lines[0], lines[1:])
    return extract_table(COLUMNS, mapping.encode() if mapping else None, ("x.csv", data))


def book(**sheets: Lines) -> bytes:
    """Return an Excel file. The sheet 旧 and rows with a cell "hidden" are hidden."""
    out = io.BytesIO()
    with Workbook(out) as workbook:
        for name, lines in sheets.items():
            sheet = workbook.add_worksheet(name)
            for number, line in enumerate(lines):
                sheet.write_row(number, 0, line)
                if "hidden" in line:
                    sheet.set_row(number, None, None, {"hidden": True})
            if name == "旧":
                sheet.hide()
    return out.getvalue()


def names(table: ExtractedTable) -> list[str]:
    return [row.field_map.text("name", row.cells) for row in table.rows]


def left_out(table: ExtractedTable) -> str:
    return "; ".join(omission["en"] for omission in table.left_out)


@pytest.mark.parametrize(
    ("above", "below"),
    [
        ([["登记表"], ["填表单位：青禾镇妇联", "", "日期：2026年12月1日"]], []),
        ([["说明：姓名须与证件一致"], [], ["1. 请勿合并单元格"]], []),
        ([], [["合计", "2人"]]),
        ([], [[], ["填表人：王芳", "", "审核人：李红"], ["", "青禾镇"], ["", "2026年12月"]]),
        ([], [["Total", "277", "", "", ""]]),
    ],
)  # fmt: skip
def test_titles_and_notes_around_a_list_are_reported_and_skipped(
    above: Lines, below: Lines
) -> None:
    table = read(*above, HEAD, ANN, BEA, *below)
    assert names(table) == ["周兰", "李梅"]
    assert [row.number for row in table.rows] == [len(above) + 2, len(above) + 3]
    assert next(text for line in above + below for text in line if text) in left_out(table)
    assert table.ignored == ["备注"]


def test_a_doubtful_row_is_kept_as_a_record() -> None:
    """Validation reports its missing fields later."""
    table = read(HEAD, ["清河村"], ANN, ["李梅", "", "x@y.cn", "", ""])
    assert names(table) == ["清河村", "周兰", "李梅"]
    assert table.left_out == []


def test_a_header_repeated_on_each_page_is_no_record() -> None:
    table = read(HEAD, ANN, HEAD, BEA)
    assert names(table) == ["周兰", "李梅"]
    assert "row 3 “姓名”: repeated header" in left_out(table)


def test_a_header_can_span_two_rows() -> None:
    table = read(
        ["姓名", "联系方式", "", "监护人", ""],
        ["", "手机号码", "邮箱", "姓名", "电话"],
        ["周兰", "139", "a@b.cn", "周海", "137"],
    )
    (row,) = table.rows
    texts = [row.field_map.text(column.name, row.cells) for column in COLUMNS]
    assert texts == ["周兰", "139", "周海", "137", "a@b.cn"]


@pytest.mark.parametrize("title", ["姓 名", "姓名*", "姓名（必填）", " 姓　名：", "Name", "NAME"])
def test_a_heading_is_recognised_despite_its_formatting(title: str) -> None:
    assert names(read([title, "手机号码（11位）"], ["周兰", "139"])) == ["周兰"]


def test_another_persons_phone_column_is_not_used() -> None:
    with pytest.raises(ColumnsMissing, match="Phone"):
        read(["姓名", "手机号（监护人）"], ["周兰", "139"])


def test_the_template_heading_wins_over_a_synonym() -> None:
    table = read(["姓名", "联系电话", "手机号"], ["周兰", "0575", "139"])
    assert table.rows[0].field_map.text("phone", table.rows[0].cells) == "139"
    assert table.ignored == ["联系电话"]


def test_sheets_with_the_columns_are_read_and_the_others_reported() -> None:
    data = book(
        说明=[["请先阅读"]],
        青禾村=[HEAD, ANN],
        清河村=[["清河村名单"], ["手机号", "姓名"], ["138", "李梅"]],
        统计=[["姓名", "时长"], ["周兰", "3"]],
        旧=[HEAD, ANN],
    )
    with pytest.raises(FileAmbiguous, match="“统计” has rows that cannot be read"):
        extract_table(COLUMNS, None, ("x.xlsx", data))
    table = extract_table(COLUMNS, 'sheets = { "统计" = "skip" }'.encode(), ("x.xlsx", data))
    assert names(table) == ["周兰", "李梅"]
    assert [row.location for row in table.rows] == [("青禾村", 2), ("清河村", 3)]
    for sheet in ("说明", "统计", "旧", "清河村”, row 1"):
        assert f"sheet “{sheet}" in left_out(table)


def test_hidden_rows_are_reported_and_skipped() -> None:
    hidden: list[list[str]] = [["王红", "137", "hidden", "", ""]] * 2
    table = extract_table(COLUMNS, None, ("x.xlsx", book(a=[HEAD, ANN, *hidden, BEA])))
    assert names(table) == ["周兰", "李梅"]
    assert left_out(table) == "row 3–4: hidden or filtered out"


def test_vertically_merged_cells_apply_to_each_row() -> None:
    out = io.BytesIO()
    with Workbook(out) as workbook:
        sheet = workbook.add_worksheet()
        sheet.write_row(0, 0, ["姓名", "手机号", "邮箱"])
        sheet.merge_range(1, 2, 3, 2, "team@b.cn")
        for row, name in enumerate(["周兰", "李梅"], 1):
            sheet.write_row(row, 0, [name, "139"])
    table = extract_table(COLUMNS, None, ("x.xlsx", out.getvalue()))
    assert [row.cells["邮箱"] for row in table.rows] == ["team@b.cn"] * 2


def test_cells_beyond_a_csv_header_are_kept_to_be_refused() -> None:
    data = "姓名,手机号\n周兰,139,x\n李梅\n".encode()
    table = extract_table(COLUMNS, None, ("x.csv", data))
    assert [row.cells for row in table.rows] == [
        {"姓名": "周兰", "手机号": "139", "": "x"},
        {"姓名": "李梅", "手机号": ""},
    ]


MAPPING = '[fields]\nname = "{A}"\nphone = "{B}"'


def test_a_mapping_also_finds_its_header_row() -> None:
    table = read(["List"], ["A", "B", "C"], ["Ann", "1", "x"], mapping=MAPPING)
    assert (names(table), table.ignored) == (["Ann"], ["C"])
    with pytest.raises(BadMapping, match="has no column B"):
        read(["A", "C"], ["Ann", "1"], mapping=MAPPING)


@pytest.mark.parametrize("data", [b"", b"\xef\xbb\xbf", b"\r\n \r\n", "姓名,手机号\n".encode()])
def test_a_sheet_without_rows_is_refused(data: bytes) -> None:
    with pytest.raises(NotATable, match="no data rows"):
        extract_table(COLUMNS, None, ("x.csv", data))


def test_the_row_limit_covers_all_sheets_together() -> None:
    half = [HEAD, *[ANN] * 5001]
    with pytest.raises(TableTooLarge, match="10,000 rows"):
        extract_table(COLUMNS, None, ("x.xlsx", book(a=half, b=half)))


def test_sheets_that_are_not_imported_do_not_count_towards_the_row_limit() -> None:
    other = [["物品", "数量"], *[["大米", "2"]] * 100]
    file = ("x.xlsx", book(a=other, b=other, c=[HEAD, ANN]))
    skipped = b'sheets = { a = "skip", b = "skip" }'
    assert len(extract_table(COLUMNS, skipped, file, max_rows=100).rows) == 1


CELLS = st.sampled_from(
    ["", "/", "姓名", "手机号", "监护人", "合计", "填表人：王芳", "周兰", "139"]
)


@settings(max_examples=300, deadline=None, derandomize=True)
@given(st.lists(st.lists(CELLS, min_size=1, max_size=5), min_size=1, max_size=8))
def test_every_non_empty_row_is_read_or_reported(lines: Lines) -> None:
    """The exception is a header."""
    data = write_csv(lines[0], lines[1:])
    try:
        table = extract_table(COLUMNS, None, ("x.csv", data), for_review=True)
    except Invalid:
        return
    if table.problem:
        return
    accounted_for = {row.number for row in table.rows}
    accounted_for |= {line.number for layout in table.layouts for line in layout.header}
    for first, last in re.findall(r"(\d+)(?:–(\d+))?(?=[,: ])", left_out(table)):
        accounted_for |= {*range(int(first), int(last or first) + 1)}
    non_empty = {number for number, line in enumerate(lines, 1) if {*line} - {"", "/"}}
    assert non_empty <= accounted_for


def test_a_last_row_as_full_as_the_others_is_not_a_footnote() -> None:
    """People fill few of many columns. An invalid cell in the last row is reported, not dropped."""
    many = [*COLUMNS, *(Column(f"more{n}", f"第{n}项", f"More {n}", "", "") for n in range(15))]
    row = ["周兰", "139", "", "", "09:00-11:00", *[""] * 15]
    table = extract_table(
        many, None, ("x.csv", write_csv([column.zh for column in many], [row, row]))
    )
    assert [len(table.rows), table.left_out] == [2, []]
