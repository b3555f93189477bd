"""Every workbook format yields the same cells and structure, and hostile files are refused."""

import io
import random
import struct
import zipfile

import pytest
import xlwt
from xlsxwriter import Workbook

from shared.imports.columns import CellUncalculated, Column
from shared.parsing.cells import UNCALCULATED
from shared.spreadsheets import Line, Merge, NotATable, Sheet, TableTooLarge, read_sheets, write_csv

MARCH_2019 = 43525
FORMATTED = [
    (MARCH_2019, 'yyyy"年"m"月"', "2019-03"),
    (MARCH_2019, "[$-804]yyyy\\-mm;@", "2019-03"),
    (MARCH_2019, "mmm-yy", "2019-03"),
    (MARCH_2019 + 4, "yyyy-mm", "2019-03-05"),
    (MARCH_2019, 'm"月"d"日"', "2019-03-01"),
    (MARCH_2019 - 59, 'yyyy"年"', "2019"),
    (MARCH_2019, "yyyy", "2019-03-01"),
    (MARCH_2019 + 0.375, "yyyy/m/d h:mm:ss.000", "2019-03-01 9:00"),
    (13800138000, "yyyy-mm-dd", "13800138000"),
    (90, '0"分钟"', "90分钟"),
    (1.55, '0.0"万元"', "1.55万元"),
    (2.5, "0\\ \\小\\时_ ", "2.5小时"),
    (2.5, 'General"h"', "2.5h"),
    (35, '0"岁"', "35"),
    (15234, '0!.0,"万"', "1.5234万"),
    (15000, '0"."0000"万元"', "1.5万元"),
    (900, '[>=10000]0\\.0,"万元";0"元"', "900元"),
    (2500000, '0.0,,"百万元"', "2500000元"),
    (0.075, "0%", "7.5%"),
    (1979.1, "0.00_ ", "1979.10"),
    (1979.1, "General", "1979.1"),
    (2, "0.00", "2"),
    (-1200.5, '"¥"#,##0.00_);[Red]\\("¥"#,##0.00\\)', "-1200.5"),
    (0, '_ * #,##0_ ;_ * \\-#,##0_ ;_ * "-"_ ;_ @_ ', "0"),
    (571, "000000", "000571"),
    (13800138000, "000\\-0000\\-0000", "13800138000"),
    (197005, '0000"年"00"月"', "1970年05月"),
    (2, '[=1]"男";[=2]"女"', "女"),
    (1.0625, "[h]:mm", "25:30"),
    (0.0625, "[mm]", "90分钟"),
]
REGISTER = Sheet(
    "2019年",
    [
        Line(1, ["时长登记", "", ""]),
        Line(2, ["王芳", "2019-03", "9"]),
        Line(3, ["王芳", "true", "#N/A"], hidden=True),
    ],
    merged=(Merge(1, 0, 1, 2), Merge(2, 0, 3, 0)),
    hidden_columns=frozenset({1}),
)


def xlsx(fill, **options) -> bytes:
    """Return a workbook whose first sheet is filled by ``fill(book, sheet)``."""
    out = io.BytesIO()
    with Workbook(out, options) as book:
        fill(book, book.add_worksheet("2019年"))
    return out.getvalue()


def xls(fill) -> bytes:
    out, book = io.BytesIO(), xlwt.Workbook()
    fill(book, book.add_sheet("2019年"))
    book.save(out)
    return out.getvalue()


def with_sheet_xml(rows: str, after: str = "", strings: tuple[str, ...] = ("a",)) -> bytes:
    """Return a workbook with hand-written rows, which can refer to ``strings`` by index."""
    out, sheet = io.BytesIO(), f"<worksheet><sheetData>{rows}</sheetData>{after}</worksheet>"
    template = xlsx(lambda _, first: first.write_column(0, 0, strings))
    with zipfile.ZipFile(io.BytesIO(template)) as original, zipfile.ZipFile(out, "w", 8) as copy:
        for name in original.namelist():
            copy.writestr(name, sheet if name.endswith("sheet1.xml") else original.read(name))
    return out.getvalue()


def first_column(data: bytes) -> list[str]:
    return [line.cells[0] for line in read_sheets("a", data)[0].lines]


def xls_register() -> bytes:
    def fill(book, sheet):
        sheet.write_merge(0, 0, 0, 2, "时长登记")
        sheet.write_merge(1, 2, 0, 0, "王芳")
        sheet.write(1, 1, MARCH_2019, xlwt.easyxf(num_format_str="yyyy-mm"))
        sheet.write(1, 2, 9)
        sheet.write(2, 1, True)
        sheet.row(2).set_cell_error(2, "#N/A!")
        sheet.row(2).hidden = sheet.col(1).hidden = True
        book.add_sheet("底稿").visibility = 1

    return xls(fill)


def xlsx_register() -> bytes:
    def fill(book, sheet):
        sheet.merge_range("A1:C1", "时长登记")
        sheet.merge_range("A2:A3", "王芳")
        sheet.write("B2", MARCH_2019, book.add_format({"num_format": 57}))  # built in: yyyy年m月
        sheet.write("C2", 9)
        sheet.write("B3", True)
        sheet.write_formula("C3", "=NA()", None, "#N/A")
        sheet.set_row(2, options={"hidden": True})
        sheet.set_column(1, 1, options={"hidden": True})
        book.add_worksheet("底稿").hide()

    return xlsx(fill)


def xml_register() -> bytes:
    return """<?xml version="1.0" encoding="GBK"?>
    <Workbook xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">
    <Styles><Style ss:ID="m"><NumberFormat ss:Format="yyyy-mm"/></Style></Styles>
    <Worksheet ss:Name="2019年"><Table><Column ss:Index="2" ss:Hidden="1"/>
    <Row><Cell ss:MergeAcross="2"><Data ss:Type="String">时长<B>登记</B></Data></Cell></Row>
    <Row><Cell ss:MergeDown="1"><Data ss:Type="String">王芳</Data></Cell>
    <Cell ss:StyleID="m"><Data ss:Type="DateTime">2019-03-01T00:00:00.000</Data></Cell>
    <Cell><Data ss:Type="Number">9</Data></Cell></Row>
    <Row ss:Hidden="1"><Cell ss:Index="2"><Data ss:Type="Boolean">1</Data></Cell>
    <Cell><Data ss:Type="Error">#N/A</Data></Cell></Row></Table></Worksheet>
    <Worksheet ss:Name="底稿"><WorksheetOptions><Visible>SheetHidden</Visible></WorksheetOptions>
    </Worksheet></Workbook>""".encode("gbk")


def html_register() -> bytes:
    return """<html><head><title>导出</title><script>"<td>x"</script></head><body><TABLE>
    <tr><th colspan=3>时长<b>登记</b></th></tr><!-- <tr><td>x -->
    <tr><td rowspan="2">&nbsp;王芳<td>2019-03<td>9
    <tr style="display: none"><td>true</td><td>&#35;N/A</td></tr></TABLE>""".encode("gbk")


@pytest.mark.parametrize("build", [xlsx_register, xls_register, xml_register])
def test_a_workbook_keeps_its_merges_and_what_is_hidden(build):
    assert read_sheets("名单.et", build()) == [REGISTER, Sheet("底稿", [], hidden=True)]


def test_a_web_page_named_xls_is_read_as_one_sheet():
    [sheet] = read_sheets("导出.xls", html_register())
    assert (sheet.lines, sheet.merged) == (REGISTER.lines, REGISTER.merged)


def test_a_number_means_what_its_format_shows():
    def fill_xlsx(book, sheet):
        for row, (value, code, _) in enumerate(FORMATTED):
            sheet.write(row, 0, value, book.add_format({"num_format": code}))

    def fill_xls(_, sheet):
        for row, (value, code, _) in enumerate(FORMATTED):
            sheet.write(row, 0, value, xlwt.easyxf(num_format_str=code))

    expected = [text for _, _, text in FORMATTED]
    assert first_column(xlsx(fill_xlsx)) == expected
    assert first_column(xls(fill_xls)) == expected


def test_dates_of_the_1904_system_are_not_four_years_early():
    def fill_xlsx(book, sheet):
        sheet.write(0, 0, MARCH_2019 - 1462, book.add_format({"num_format": 14}))

    def fill_xls(book, sheet):
        book.dates_1904 = True
        sheet.write(0, 0, MARCH_2019 - 1462, xlwt.easyxf(num_format_str="M/D/YY"))

    assert first_column(xlsx(fill_xlsx, date_1904=True)) == ["2019-03-01"]
    assert first_column(xls(fill_xls)) == ["2019-03-01"]


def test_a_formula_without_a_result_is_neither_empty_nor_zero():
    cells = ("<c><f>1+1</f><v/></c>", '<c t="str"><f>""</f><v/></c>', "<c><f>1+1</f><v>2</v></c>")
    rows = "".join(f"<row>{cell}</row>" for cell in cells)
    assert first_column(with_sheet_xml(rows)) == [UNCALCULATED, "2"]
    assert first_column(xlsx(lambda _, sheet: sheet.write(0, 0, "=1+1"))) == [UNCALCULATED]
    with pytest.raises(CellUncalculated):
        Column("note", "备注", "Note", "", "").value(UNCALCULATED, ())


def test_rich_text_is_joined_without_its_phonetic_guide():
    runs = "<r><t>王</t></r>\n<r><t>芳_x000D_队长</t></r><rPh><t>wang</t></rPh>"
    rows = f'<row><c t="inlineStr"><is>{runs}</is></c></row>'
    assert first_column(with_sheet_xml(rows)) == ["王芳\n队长"]


def test_rows_that_only_look_empty_do_not_count_towards_the_limit():
    blank = '<row><c s="0"/><c t="s"><v>1</v></c><c t="str"><f>""</f><v></v></c></row>'
    data = with_sheet_xml('<row><c t="s"><v>0</v></c></row>' + blank * 300, strings=("a", "　"))
    assert read_sheets("a", data, max_rows=1)[0].lines == [Line(1, ["a"])]


def test_sheets_are_read_whole_although_together_they_pass_the_limit():
    def fill(book, first):
        for sheet in (first, book.add_sheet("b"), book.add_sheet("c")):
            for row in range(150):
                sheet.write(row, 0, 1)

    assert [len(sheet.lines) for sheet in read_sheets("a", xls(fill), max_rows=1)] == [150] * 3


def test_every_refusal_states_the_row_limit_of_its_import():
    for data in (
        write_csv(["a"] * 301, []),
        write_csv(["a"], [[1]] * 300),
        b"x" * 10_000_001,
        b"<table>" + b"<tr><td>1" * 300,
        with_sheet_xml("<row><c><v>1</v></c></row>" * 300),
        xls(lambda _, sheet: [sheet.write(row, 0, 1) for row in range(300)]),
        xls(lambda _, sheet: sheet.write(65535, 255, "far")),
    ):
        with pytest.raises(TableTooLarge, match="10 MB, 7 rows"):
            read_sheets("a", data, max_rows=7)


def test_huge_and_overlapping_merges_are_cut_to_the_content():
    merges = '<mergeCell ref="A1:XFD1048576"/>' * 1000
    data = with_sheet_xml("<row><c><v>1</v></c><c><v>2</v></c></row>" * 2, merges)
    assert read_sheets("a", data)[0].merged == (Merge(1, 0, 2, 1),)


def test_a_long_text_shared_by_many_cells_is_refused():
    text = "x" * 30_000
    for data in (
        with_sheet_xml('<row><c t="s"><v>0</v></c></row>' * 2000, strings=(text,)),
        xls(lambda _, sheet: [sheet.write(row, 0, text) for row in range(2000)]),
    ):
        with pytest.raises(TableTooLarge, match="larger than 50 MB"):
            read_sheets("a", data)


def test_an_unreadable_workbook_is_refused_with_the_reason():
    whole = xls_register()
    directory = struct.unpack_from("<I", whole, 48)[0]
    sector_table = 512 * (struct.unpack_from("<I", whole, 76)[0] + 1)
    looping = bytearray(whole)
    struct.pack_into("<I", looping, sector_table + 4 * directory, directory)
    after_first_record = 512 + 20
    encrypted = whole[:after_first_record] + b"\x2f\x00" + whole[after_first_record + 2 :]
    stream, word = ("Workbook\0\0\0\0\0".encode("utf-16-le"), "WordDocument\0".encode("utf-16-le"))
    for data, reason in (
        (bytes(looping), "damaged"),
        (encrypted, "password"),
        (whole.replace(stream, word), "Word document"),
        (with_sheet_xml("<a>" * 200_000), "damaged"),
        (html_register()[:-20], "complete, simple table"),
        ("<table><tr><td>王芳<td><table><tr><td>9</table></table>".encode(), "simple table"),
    ):
        with pytest.raises(NotATable, match=reason):
            read_sheets("a.xls", data)


@pytest.mark.parametrize(
    ("build", "rounds"), [(xls_register, 12), (xml_register, 200), (html_register, 200)]
)
def test_a_corrupted_file_gives_a_table_or_a_refusal(build, rounds):
    whole, chance = build(), random.Random(43)
    for _ in range(rounds):
        data = bytearray(whole)
        for _ in range(chance.randint(1, 8)):
            data[chance.randrange(8, len(data))] = chance.choice(b"\x00\xff\x7f<>9 ")
        try:
            sheets = read_sheets("a.xls", bytes(data))
        except (NotATable, TableTooLarge):
            continue
        assert all(any(line.cells) for sheet in sheets for line in sheet.lines)


def test_a_web_page_with_a_huge_style_sheet_is_refused():
    page = f"<style>{'.a{color:red}' * 100_000}</style><table><tr><td>姓名</td></tr></table>"
    with pytest.raises(NotATable, match="too many styles"):
        read_sheets("名单.xls", page.encode())
