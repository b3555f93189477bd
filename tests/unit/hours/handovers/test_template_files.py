"""Varied templates are filled correctly or refused with the cause, and keep no example."""

import io
import re
import zipfile
from datetime import date, time
from decimal import Decimal

import pytest

from services.hours.reporting.handovers.domain.contents import recognise
from services.hours.reporting.handovers.operations.templates import VOCABULARY, list_headings
from shared.refusal import Refusal
from shared.spreadsheets import read_sheets
from shared.spreadsheets.templates.blanking import Blank, Hints, make_blank
from shared.spreadsheets.templates.filling import fill
from shared.spreadsheets.templates.references import Growth, copy_formula
from shared.spreadsheets.templates.values import Moment
from tests.support import form_templates as forms
from tests.support.form_templates import EXAMPLE, HEADINGS, SECRETS, TEMPLATES, build, read_parts
from tests.unit.hours.handovers.proposals import proposed

NUMBER = "330621197005050021"
SHEET = "xl/worksheets/sheet1.xml"
STANDARD = "serial name identity_number date hours"
EXPECTED = {
    "plain": (2, STANDARD),
    "county_form": (4, STANDARD),
    "two_row_headings": (3, "serial name start end minutes"),
    "platform_import": (5, "name sex identity_number phone date hours empty"),
    "row_formulas": (2, "empty name hours empty"),
    "several_sheets": (2, STANDARD),
    "excel_table": (2, STANDARD),
    "wide_cells": (2, "serial name activity hours"),
    "list_beside": (4, "name kind hours"),
    "english_1904": (2, "serial name date start_time end_time hours"),
    "csv_with_total": (3, STANDARD),
    "csv_with_semicolons": (2, "name phone hours"),
}


def blank_of(data: bytes, **hints) -> Blank:
    return make_blank("模板", data, VOCABULARY, Hints(**hints))


def filled(data: bytes, count: int, name: str = "王秀英") -> bytes:
    blank = blank_of(data)
    values = {
        "name": name,
        "identity_number": NUMBER,
        "phone": "13800138000",
        "date": Moment(date(2026, 5, 4), "2026-05-04"),
        "start_time": Moment(time(9), "09:00"),
        "hours": Decimal("2.5"),
    }
    contents = zip(blank.layout["columns"], proposed(blank), strict=True)
    positions = {holds: column["position"] for column, holds in contents}
    row = {positions[holds]: value for holds, value in values.items() if holds in positions}
    totals = {positions["hours"]: Decimal("2.5") * count} if "hours" in positions else {}
    return fill(blank.extension, blank.content, blank.layout, [row] * count, totals)


def read_rows(data: bytes, sheet_name: str | None = None) -> dict[int, list[str]]:
    sheet = next(sheet for sheet in read_sheets("", data) if sheet_name in (None, sheet.name))
    return {line.number: line.cells for line in sheet.lines}


@pytest.mark.parametrize("name", TEMPLATES)
def test_the_table_is_found_and_filled_without_its_examples(name):
    data = TEMPLATES[name]()
    blank = blank_of(data)
    first_row, contents = EXPECTED[name]
    assert (blank.layout["first_row"], " ".join(proposed(blank))) == (first_row, contents)
    is_csv = blank.extension == "csv"
    stored = blank.content.decode("gb18030", "ignore") if is_csv else str(read_parts(blank.content))
    assert [secret for secret in SECRETS if secret in stored + str(blank.layout)] == []
    for count in (1, 15):
        rows = read_rows(filled(data, count), blank.layout["sheet"])
        named = [number for number, cells in rows.items() if "王秀英" in cells]
        assert named == list(range(first_row, first_row + count))


@pytest.mark.parametrize(
    ("formulas", "first_row"),
    [
        ({"时长!E6": "=SUM(E3:E5)"}, 3),
        ({"汇总!A1": "=SUM(时长!E3:E99)"}, 3),
        ({"时长!A3": "=ROW()-2", "时长!A4": "=ROW()-2"}, 3),
        ({"时长!E6": "=SUM(E2:E5)"}, 2),
        ({"时长!A3": "=A2+1", "时长!A4": "=A3+1"}, 2),
        ({"汇总!A1": "=SUM(E3:E99)"}, 2),
    ],
)
def test_nobody_goes_into_an_examples_row_that_the_formulas_leave_out(formulas, first_row):
    def draw(book):
        sheets = {name: book.add_worksheet(name) for name in ("时长", "汇总")}
        sheets["时长"].write_row("A1", HEADINGS)
        sheets["时长"].write_row("A2", EXAMPLE)
        sheets["时长"].write("A6", "合计")
        for address, formula in formulas.items():
            name, _, cell = address.partition("!")
            sheets[name].write_formula(cell, formula)

    data = filled(build(draw), 7)

    rows = read_rows(data, "时长")
    named = [number for number, cells in rows.items() if "王秀英" in cells]
    assert named == list(range(first_row, first_row + 7))
    assert rows[first_row + 7][4] == "17.5"
    assert ('hidden="1"' in read_parts(data)[SHEET]) == (first_row == 3)


def test_the_foot_moves_down_with_its_total_merges_picture_and_print_area():
    data = filled(forms.county_form(), 15)
    rows = read_rows(data)
    assert rows[19] == ["合计", "", "", "", "37.5"]
    assert rows[21][:3] == ["填表人：", "", "负责人："]
    parts = read_parts(data)
    for expected in ("SUM(E4:E18)", 'ref="A19:D19"', 'ref="A22:E22"', 'sqref="E4:E18"'):
        assert expected in parts[SHEET]
    assert "'统计 表'!$A$1:$E$22" in parts["xl/workbook.xml"]
    assert "<xdr:row>20</xdr:row>" in parts["xl/drawings/drawing1.xml"]
    styles = re.findall(r'<c r="B(?:[4-9]|1[0-8])" s="(\d+)"', parts[SHEET])
    assert (len(styles), len(set(styles))) == (15, 1)  # the example's red is gone


def test_a_short_list_leaves_the_foot_in_place():
    assert read_rows(filled(forms.county_form(), 2))[9] == ["合计", "", "", "", "5"]


@pytest.mark.parametrize("name", ["=1+1", "𠮷<&>😀", "_x0041_", "007"])
def test_users_text_and_id_numbers_stay_text(name):
    data = filled(forms.plain(), 1, name)
    assert read_rows(data)[2][1:3] == [name, NUMBER]
    parts = read_parts(data)
    assert "<f>" not in parts[SHEET]
    [style] = re.findall(r'<c r="C2" s="(\d+)" t="s">', parts[SHEET])
    formats = re.findall(r'<xf numFmtId="(\d+)"', parts["xl/styles.xml"].partition("<cellXfs")[2])
    assert formats[int(style)] == "49"


def test_formulas_are_copied_down_and_other_sheets_follow():
    sheet = read_parts(filled(forms.row_formulas(), 4))[SHEET]
    assert re.findall(r'r="D(\d)"[^>]*><f>(.*?)</f>', sheet)[2:] == [
        ("4", "C4*$G$1"),
        ("5", "C5*$G$1"),
        ("6", "SUM(D2:D5)"),
    ]
    summary = read_parts(filled(forms.several_sheets(), 4))["xl/worksheets/sheet4.xml"]
    assert re.findall("<f>(.*?)</f>", summary) == ["SUM(明细!E2:E5)", "明细!E6", "示例!B2"]


def test_a_shared_formula_is_copied_from_each_cell():
    first = '<f t="shared" ref="D2:D3" si="0">C2*$G$1</f>'
    data = forms.replace_in_part(forms.row_formulas(), SHEET, "<f>C2*$G$1</f>", first)
    data = forms.replace_in_part(data, SHEET, "<f>C3*$G$1</f>", '<f t="shared" si="0"/>')
    sheet = read_parts(filled(data, 3))[SHEET]
    assert re.findall(r"<f>(C\d)", sheet) == ["C2", "C3", "C4"]


def test_rules_tables_and_merges_cover_every_row():
    beside = read_parts(filled(forms.list_beside(), 6))[SHEET]
    assert sorted(re.findall('sqref="(.*?)"', beside)) == ["C4:C9", "D4:D9"]
    assert "$G$4:$G$5" in beside
    assert '<dimension ref="A1:G9"/>' in beside
    table = read_parts(filled(forms.excel_table(), 6))["xl/tables/table1.xml"]
    assert re.findall(' ref="(.*?)"', table) == ["A1:E8", "A1:E7"]
    merged = re.findall('mergeCell ref="(.*?)"', read_parts(filled(forms.wide_cells(), 3))[SHEET])
    assert sorted(merged) == ["A5:E6", "C1:D1", "C2:D2", "C3:D3", "C4:D4"]


def test_a_date_is_a_number_only_where_the_cell_has_a_date_format():
    assert "<v>46146</v>" in read_parts(filled(forms.platform_import(), 1))[SHEET]
    english = filled(forms.english_1904(), 1)
    assert "<v>44684</v>" in read_parts(english)[SHEET]
    assert read_rows(english)[2][2] == "2026-05-04"
    assert "2026-05-04" in read_parts(filled(forms.plain(), 1))["xl/sharedStrings.xml"]


def test_csv_keeps_its_encoding_separator_and_total():
    text = filled(forms.csv_with_total(), 2, "=李").decode("gb18030")
    row = f",'=李,\t{NUMBER},2026-05-04,2.5"
    assert text.split("\r\n")[2:] == [row, row, "合计,,,,5", ""]
    expected = "姓名;手机号;服务时长\n王秀英;13800138000;2.5\n"
    assert filled(forms.csv_with_semicolons(), 1) == expected.encode()


def table_with(*rows, extra=lambda book, sheet: None) -> bytes:
    def draw(book):
        sheet = book.add_worksheet("一月")
        for number, row in enumerate(rows):
            sheet.write_row(number, 0, row)
        extra(book, sheet)

    return build(draw)


def test_the_foots_own_rules_move_and_an_outdated_order_of_calculation_goes():
    def add_rules(_, sheet):
        sheet.data_validation("B3", {"validate": "list", "source": ["同意", "退回"]})
        sheet.set_column("A:A", None, None, {"hidden": True})

    data = table_with(HEADINGS, [], ["审核意见："], extra=add_rules)
    link = '<Relationship Id="c" Type="x/calcChain" Target="calcChain.xml"/></Relationships>'
    out = io.BytesIO(
        forms.replace_in_part(data, "xl/_rels/workbook.xml.rels", "</Relationships>", link)
    )
    with zipfile.ZipFile(out, "a") as archive:
        archive.writestr("xl/calcChain.xml", '<calcChain><c r="E3" i="1"/></calcChain>')
    parts = read_parts(filled(out.getvalue(), 4))
    assert 'sqref="B6"' in parts[SHEET]
    assert 'hidden="1"' in parts[SHEET]
    assert "calcChain" not in str(parts)


def add_chart(book, sheet):
    chart = book.add_chart({"type": "bar"})
    chart.add_series({"values": "=一月!$E$2:$E$3"})
    sheet.insert_chart("H1", chart)


def add_february(book, _):
    book.add_worksheet("二月").write_row(0, 0, HEADINGS)


def merge_rows(book, sheet):
    sheet.merge_range("B2:B3", "", book.add_format())


def add_array(_, sheet):
    sheet.write_array_formula("E2:E3", "{=A2:A3*2}")


@pytest.mark.parametrize(
    ("make", "cause"),
    [
        (lambda: table_with(["甲", "乙"]), "no headings"),
        (
            lambda: table_with(HEADINGS, extra=add_february),
            "several sheets have a table (一月, 二月)",
        ),
        (lambda: table_with(HEADINGS, extra=merge_rows), "B2:B3 are merged"),
        (lambda: table_with(HEADINGS, extra=add_chart), "a chart"),
        (lambda: table_with(HEADINGS, extra=add_array), "array formula"),
        (lambda: table_with(HEADINGS, ["合计"]), "no empty row"),
        (lambda: table_with(HEADINGS, [], ["合计"], EXAMPLE), "row 4, below the total"),
        (lambda: table_with(HEADINGS, [], ["合计"], ["例：", "钱示范"]), "row 4, below the total"),
        (lambda: table_with(HEADINGS, [], ["合计"], HEADINGS), "another table"),
        (lambda: "<table><tr><td>姓名</td><td>时长</td></tr></table>".encode(), "Save it as .xlsx"),
        (lambda: forms.plain()[:-40], "damaged"),
        (lambda: b"", "no headings"),
        (lambda: b"a," * 500_001, "larger than 1 MB"),
        (
            lambda: forms.replace_in_part(
                forms.plain(), SHEET, "<cols>", " " * 5_000_000 + "<cols>"
            ),
            "5 MB",
        ),
    ],
)
def test_an_unusable_template_is_refused_with_the_cause(make, cause):
    with pytest.raises(Refusal, match=re.escape(cause)):
        blank_of(make())


def test_the_uploader_can_name_the_sheet_and_the_row():
    assert (
        blank_of(table_with(HEADINGS, extra=add_february), sheet="二月").layout["sheet"] == "二月"
    )
    blank = blank_of(table_with(["表"], ["甲", "乙"], ["钱示范", "3"]), heading_row=2)
    assert (list_headings(blank.layout), blank.removed_rows) == (["甲", "乙"], 1)
    with pytest.raises(Refusal, match="a person's details"):
        blank_of(table_with(HEADINGS, EXAMPLE), heading_row=2)


@pytest.mark.parametrize(
    ("heading", "holds"),
    [
        ("*姓 名（必填）", "name"),
        ("姓名 Name", "name"),
        ("志愿者身份证号码", "identity_number"),
        ("服务时长(分钟)", "minutes"),
        ("服务时长/小时", "hours"),
        ("活动地点", "place"),
        ("志愿者编号", None),
        ("服务对象 / 姓名", None),
        ("负责人电话", None),
        ("累计时长", None),
    ],
)
def test_a_heading_is_proposed_only_if_it_is_unambiguous(heading, holds):
    assert recognise(heading) == holds


def test_only_real_references_are_adjusted():
    formula = 'LOG10(B2)&"B2"&表1[Q1]&$B$2'
    assert copy_formula(formula, 1) == 'LOG10(B3)&"B2"&表1[Q1]&$B$2'
    growth = Growth("It's", first_row=2, last_row=9, foot_row=5, columns=range(3))
    assert growth.adjust("'It''s'!B5+Other!B5+B5", "Other") == "'It''s'!B10+Other!B5+B5"
