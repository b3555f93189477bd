"""The list in a sheet as offices have it: what is read, and that all else is named."""

import io
import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from xlsxwriter import Workbook

from shared.imports.columns import Column
from shared.imports.extraction import ExtractedTable, extract_table
from shared.imports.mapping import BadMapping, ColumnsMissing
from shared.refusal import Invalid
from shared.tables import NotATable, TableTooLarge, write_csv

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
    data = write_csv(lines[0], lines[1:])
    return extract_table(COLUMNS, mapping.encode() if mapping else None, ("x.csv", data))


def book(**sheets: Lines) -> bytes:
    out = io.BytesIO()
    with Workbook(out) as made:
        for name, lines in sheets.items():
            sheet = made.add_worksheet(name)
            for number, line in enumerate(lines):
                sheet.write_row(number, 0, line)
                if "hidden" in line:
                    sheet.set_row(number, None, None, {"hidden": True})
            if name == "旧":
                sheet.hide()
    return out.getvalue()


def names(found: ExtractedTable) -> list[str]:
    return [row.field_map.text("name", row.cells) for row in found.rows]


def left_out(found: ExtractedTable) -> str:
    return "; ".join(one["en"] for one in found.left_out)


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
def test_what_stands_around_a_list_is_named_and_not_read(above: Lines, below: Lines) -> None:
    found = read(*above, HEAD, ANN, BEA, *below)
    assert names(found) == ["周兰", "李梅"]
    assert [row.number for row in found.rows] == [len(above) + 2, len(above) + 3]
    assert next(text for line in above + below for text in line if text) in left_out(found)
    assert found.ignored == ["备注"]


def test_a_row_in_doubt_is_a_record() -> None:
    """What it lacks is said of it later."""
    found = read(HEAD, ["清河村"], ANN, ["李梅", "", "x@y.cn", "", ""])
    assert names(found) == ["清河村", "周兰", "李梅"]
    assert found.left_out == []


def test_a_header_repeated_on_each_page_is_no_record() -> None:
    found = read(HEAD, ANN, HEAD, BEA)
    assert names(found) == ["周兰", "李梅"]
    assert "row 3 “姓名”: repeated header" in left_out(found)


def test_two_lines_may_be_one_header() -> None:
    found = read(
        ["姓名", "联系方式", "", "监护人", ""],
        ["", "手机号码", "邮箱", "姓名", "电话"],
        ["周兰", "139", "a@b.cn", "周海", "137"],
    )
    (row,) = found.rows
    texts = [row.field_map.text(column.name, row.cells) for column in COLUMNS]
    assert texts == ["周兰", "139", "周海", "137", "a@b.cn"]


@pytest.mark.parametrize("title", ["姓 名", "姓名*", "姓名（必填）", " 姓　名：", "Name", "NAME"])
def test_a_title_is_known_however_it_is_set(title: str) -> None:
    assert names(read([title, "手机号码（11位）"], ["周兰", "139"])) == ["周兰"]


def test_another_s_phone_is_not_hers() -> None:
    with pytest.raises(ColumnsMissing, match="Phone"):
        read(["姓名", "手机号（监护人）"], ["周兰", "139"])


def test_our_own_title_goes_before_another_s() -> None:
    found = read(["姓名", "联系电话", "手机号"], ["周兰", "0575", "139"])
    assert found.rows[0].field_map.text("phone", found.rows[0].cells) == "139"
    assert found.ignored == ["联系电话"]


def test_every_sheet_with_the_columns_is_read_and_the_others_are_named() -> None:
    data = book(
        说明=[["请先阅读"]],
        青禾村=[HEAD, ANN],
        清河村=[["清河村名单"], ["手机号", "姓名"], ["138", "李梅"]],
        统计=[["姓名", "时长"], ["周兰", "3"]],
        旧=[HEAD, ANN],
    )
    found = extract_table(COLUMNS, None, ("x.xlsx", data))
    assert names(found) == ["周兰", "李梅"]
    assert [row.place for row in found.rows] == ["青禾村 2", "清河村 3"]
    for sheet in ("说明", "统计", "旧", "清河村”, row 1"):
        assert f"sheet “{sheet}" in left_out(found)


def test_hidden_rows_are_named_and_not_read() -> None:
    hidden: list[list[str]] = [["王红", "137", "hidden", "", ""]] * 2
    found = extract_table(COLUMNS, None, ("x.xlsx", book(a=[HEAD, ANN, *hidden, BEA])))
    assert names(found) == ["周兰", "李梅"]
    assert left_out(found) == "row 3–4: hidden or filtered out"


def test_cells_merged_downwards_hold_for_each_row() -> None:
    out = io.BytesIO()
    with Workbook(out) as made:
        sheet = made.add_worksheet()
        sheet.write_row(0, 0, ["姓名", "手机号", "邮箱"])
        sheet.merge_range(1, 2, 3, 2, "team@b.cn")
        for row, name in enumerate(["周兰", "李梅"], 1):
            sheet.write_row(row, 0, [name, "139"])
    found = extract_table(COLUMNS, None, ("x.xlsx", out.getvalue()))
    assert [row.cells["邮箱"] for row in found.rows] == ["team@b.cn"] * 2


def test_cells_beyond_a_csv_header_are_kept_to_be_refused() -> None:
    data = "姓名,手机号\n周兰,139,x\n李梅\n".encode()
    found = extract_table(COLUMNS, None, ("x.csv", data))
    assert [row.cells for row in found.rows] == [
        {"姓名": "周兰", "手机号": "139", "": "x"},
        {"姓名": "李梅", "手机号": ""},
    ]


MAPPING = '[fields]\nname = "{A}"\nphone = "{B}"'


def test_a_mapping_finds_its_header_too() -> None:
    found = read(["List"], ["A", "B", "C"], ["Ann", "1", "x"], mapping=MAPPING)
    assert (names(found), found.ignored) == (["Ann"], ["C"])
    with pytest.raises(BadMapping, match="has no column B"):
        read(["A", "C"], ["Ann", "1"], mapping=MAPPING)


@pytest.mark.parametrize("data", [b"", b"\xef\xbb\xbf", b"\r\n \r\n", "姓名,手机号\n".encode()])
def test_no_row_is_no_list(data: bytes) -> None:
    with pytest.raises(NotATable, match="no data rows"):
        extract_table(COLUMNS, None, ("x.csv", data))


def test_all_sheets_together_have_so_many_rows() -> None:
    half = [HEAD, *[ANN] * 5001]
    with pytest.raises(TableTooLarge, match="10,000 rows"):
        extract_table(COLUMNS, None, ("x.xlsx", book(a=half, b=half)))


CELLS = st.sampled_from(
    ["", "/", "姓名", "手机号", "监护人", "合计", "填表人：王芳", "周兰", "139"]
)


@settings(max_examples=300, deadline=None, derandomize=True)
@given(st.lists(st.lists(CELLS, min_size=1, max_size=5), min_size=1, max_size=8))
def test_every_line_that_says_something_is_read_or_named(lines: Lines) -> None:
    """But the header, of one line or two."""
    try:
        found = read(*lines)
    except Invalid:
        return
    told = {row.number for row in found.rows}
    for first, last in re.findall(r"(\d+)(?:–(\d+))?(?=[, ])", left_out(found)):
        told |= {*range(int(first), int(last or first) + 1)}
    said = {number for number, line in enumerate(lines, 1) if {*line} - {"", "/"}}
    assert len(said - told) <= 2


def test_a_last_row_that_says_as_much_as_the_others_is_no_note() -> None:
    """Of many columns people fill few; a wrong cell in the last row is told, not left out."""
    many = [*COLUMNS, *(Column(f"more{n}", f"第{n}项", f"More {n}", "", "") for n in range(15))]
    row = ["周兰", "139", "", "", "09:00-11:00", *[""] * 15]
    found = extract_table(many, None, ("x.csv", write_csv([one.zh for one in many], [row, row])))
    assert [len(found.rows), found.left_out] == [2, []]
