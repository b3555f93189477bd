"""Remarks, strikes, comments and hidden parts are put before the uploader, whatever they say."""

import io
import struct
from datetime import date

import docx
import pytest
import xlsxwriter
import xlwt
from docx.enum.text import WD_COLOR_INDEX
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls

from services.registers.records.custom_registers.cases.reading.reader import RegisterReader
from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.rotas.reading import read_rota
from shared.spreadsheets import read_sheets
from tests.unit.registers.custom_registers.sheets import define
from tests.unit.shared.imports.likely_answers_helpers import HOURS, PEOPLE

LIST = [["姓名", "性别"], ["王兰", "女"], ["李梅", "女"]]
ROTA = [["日期", "上午", "下午"], ["6月1日", "王兰", "周红"], ["6月2日", "李梅", "何静"]]


def build(rows, change=lambda book, sheet: None):
    file = io.BytesIO()
    with xlsxwriter.Workbook(file, {"in_memory": True}) as book:
        sheet = book.add_worksheet()
        for number, row in enumerate(rows):
            sheet.write_row(number, 0, row)
        change(book, sheet)
    return file.getvalue()


def review(data, *choices, importer=PEOPLE):
    mapping = add_choices(None, Choices.combine(choices))
    options = {"interpret": importer[1], "for_review": True}
    return extract_table(importer[0], mapping, ("a.xlsx", data), **options)


def names(table):
    return [row.cells["姓名"] for row in table.rows]


def strike_cell(book, sheet):
    sheet.write("A3", "李梅", book.add_format({"font_strikeout": True}))


def strike_run(book, sheet):
    sheet.write_rich_string("A3", "李", book.add_format({"font_strikeout": True}), "海", "梅")


def comment(book, sheet):
    sheet.write_comment("B3", "人已不在")


def hide_row(book, sheet):
    sheet.set_row(2, None, None, {"hidden": True})


@pytest.mark.parametrize("change", [strike_cell, strike_run, comment, hide_row])
def test_a_row_is_kept_or_left_out_by_one_answer(change):
    data = build(LIST, change)
    [question] = review(data).proposals
    [tick] = question.ticks
    for answer, kept in ((tick.on, ["王兰", "李梅"]), (tick.off, ["王兰"])):
        table = review(data, answer)
        assert (names(table), table.proposals) == (kept, [])


def test_a_strike_is_asked_about_and_reported():
    table = review(build(LIST, strike_cell))
    assert [question.key for question in table.proposals] == ["struck"]
    assert [line["zh"] for line in table.describe_unused_text()] == ["李梅：有文字被划掉（删除线）"]


def test_text_that_is_left_out_of_a_line_without_a_record_is_quoted():
    rows = "<tr><td>序号<td>姓名<tr><td>1<td>王兰<tr><td>2<td><b style='display:none'>李梅</b>"
    table = review(f"<table>{rows}</table>".encode())
    assert "[隐藏文字] 李梅" in str(table.describe_unused_text())


def test_a_hidden_column_and_a_hidden_sheet_are_asked_about():
    def hide(book, sheet):
        sheet.set_column(1, 1, None, None, {"hidden": True})
        book.add_worksheet("旧").hide()

    data = build(LIST, hide)
    questions = review(data).proposals
    assert [question.key for question in questions] == ["hidden", "hidden sheets"]
    assert review(data, *(question.options[0].choices for question in questions)).proposals == []


@pytest.mark.parametrize("heading", ["备注", "其他情况", ""])
def test_remarks_without_a_known_word_share_one_question(heading):
    remarks = {"王兰": "实为孙丽萍参加", "李梅": "", "周红": "是她妹妹来的"}
    rows = [[name, "2019-03-01", "2", remark] for name, remark in remarks.items()]
    data = build([["姓名", "日期", "时长", heading], *rows])
    [question] = review(data, importer=HOURS).proposals
    first, second = question.ticks
    table = review(data, first.off, second.on, importer=HOURS)
    assert (names(table), table.proposals) == (["李梅", "周红"], [])


def test_one_of_several_sheets_with_an_unknown_name_has_no_suggested_answer():
    def add_sheet(book, sheet):
        other = book.add_worksheet("老名单（不用）")
        other.write_row(0, 0, LIST[0])
        other.write_row(1, 0, ["周红", "女"])

    [question] = review(build(LIST, add_sheet)).proposals
    assert [tick.is_open for tick in question.ticks] == [True]


def list_doubted(name, data):
    turns = read_rota(read_sheets(name, data), ["王兰", "周红", "李梅", "何静"]).turns
    return [turn.name for turn in turns if turn.unused]


@pytest.mark.parametrize(
    ("row", "column", "doubted"),
    [(2, 1, ["李梅"]), (2, 0, ["李梅", "何静"]), (0, 2, ["周红", "何静"])],
)
def test_a_strike_in_a_rota_governs_its_cell_row_or_column(row, column, doubted):
    def strike(book, sheet):
        sheet.write(row, column, ROTA[row][column], book.add_format({"font_strikeout": True}))

    assert list_doubted("a.xlsx", build(ROTA, strike)) == doubted


def test_a_comment_in_a_rota_governs_its_cell():
    assert list_doubted("a.xlsx", build(ROTA, comment)) == ["李梅"]


def test_a_strike_in_a_word_table_is_read():
    document = docx.Document()
    table = document.add_table(3, 3)
    for row, texts in zip(table.rows, ROTA, strict=True):
        for cell, text in zip(row.cells, texts, strict=True):
            cell.paragraphs[0].add_run(text).font.strike = text == "李梅"
    file = io.BytesIO()
    document.save(file)
    assert list_doubted("a.docx", file.getvalue()) == ["李梅"]


@pytest.mark.parametrize("style", [{"bg_color": "yellow"}, {"font_color": "red"}])
@pytest.mark.parametrize(
    ("note", "coloured", "doubted"),
    [
        (["标色的另有安排"], [(2, 1)], ["李梅"]),
        ([], [(2, 1)], []),
        (["标色的另有安排"], [(1, 1), (1, 2), (2, 1), (2, 2)], []),
    ],
)
def test_a_colour_in_a_rota_is_doubted_if_a_note_may_explain_it(style, note, coloured, doubted):
    def colour(book, sheet):
        black_on_white = book.add_format({"bg_color": "white", "font_color": "black"})
        sheet.write(1, 1, ROTA[1][1], black_on_white)
        for row, column in coloured:
            sheet.write(row, column, ROTA[row][column], book.add_format(style))

    assert list_doubted("a.xlsx", build([*ROTA, note], colour)) == doubted


def test_a_coloured_name_governs_its_marks():
    def colour(book, sheet):
        sheet.write("A3", "李梅", book.add_format({"bg_color": "yellow"}))

    rows = [["姓名", "6月1日", "6月2日"], ["王兰", "√", ""], ["李梅", "", "√"], ["标色的另有安排"]]
    assert list_doubted("a.xlsx", build(rows, colour)) == ["李梅"]


def test_a_remark_under_an_unknown_heading_is_shown():
    data = build([["姓名", "核对情况"], ["王兰", ""], ["李梅", "其实是她妹妹"], ["周红", ""]])
    table = review(data)
    assert (table.list_prose(), table.proposals) == (["核对情况：其实是她妹妹"], [])


@pytest.mark.parametrize(("row", "text"), [(2, "以下人员已退队"), (4, "注：李梅已退队")])
def test_a_text_whose_rows_are_left_out_is_not_asked_about_again(row, text):
    rows = [*LIST[:2], [], LIST[2]]
    data = build(rows, lambda book, sheet: sheet.merge_range(row, 0, row, 1, text))
    [question] = review(data).proposals
    [tick] = question.ticks
    table = review(data, tick.off)
    assert (names(table), table.proposals) == (["王兰"], [])


NAMES = ["王兰", "李梅", "周红", "何静", "孙丽", "赵芳"]
LONG_LIST = [LIST[0], *([name, "女"] for name in NAMES)]
YELLOW = {"bg_color": "yellow"}


def paint(cells, style=YELLOW):
    def change(book, sheet):
        for row, column in cells:
            sheet.write(row, column, LONG_LIST[row][column], book.add_format(style))

    return change


def assert_one_answer_decides(data, quoted, kept):
    [question] = review(data).proposals
    [tick] = question.ticks
    assert quoted in tick.zh
    assert review(data, tick.on).proposals == []
    table = review(data, tick.off)
    assert (names(table), table.proposals) == (kept, [])
    assert any(quoted in line["zh"] for line in review(data).describe_unused_text())


@pytest.mark.parametrize("style", [YELLOW, {"font_color": "red"}])
@pytest.mark.parametrize(
    ("note", "rows"),
    [("注：标色的已退出", [2, 3]), ("注：标色的已退出", [2, 4, 6]), ("图例：另有安排", [2])],
)
def test_coloured_rows_are_asked_about_beside_an_unused_note(note, rows, style):
    data = build([*LONG_LIST, [], [note]], paint([(row, 0) for row in rows], style))
    kept = [name for row, name in enumerate(NAMES, 1) if row not in rows]
    assert_one_answer_decides(data, note, kept)


@pytest.mark.parametrize(
    ("note", "cells"),
    [
        ("图例：另有安排", [(0, 0), (0, 1)]),
        ("图例：另有安排", [(row, column) for row in (1, 3, 5) for column in (0, 1)]),
        ("图例：另有安排", [(row, 1) for row in range(7)]),
        ("填表人：吴敏", [(2, 0)]),
        ("注：本表一式两份，村镇各存一份。", [(2, 0)]),
    ],
    ids=["heading", "bands", "column", "no note", "other note"],
)
def test_decoration_asks_nothing(note, cells):
    assert review(build([*LONG_LIST, [], [note]], paint(cells))).proposals == []


def test_a_partly_red_cell_is_coloured():
    def change(book, sheet):
        sheet.write_rich_string("A3", "李", book.add_format({"font_color": "red"}), "梅")

    assert_one_answer_decides(build([*LIST, [], ["注：红字的另有安排"]], change), "红字", ["王兰"])


@pytest.mark.parametrize("cell", ["A1", "C2", "A9"], ids=["heading", "beside", "like a name"])
def test_a_legend_is_found_wherever_it_stands(cell):
    def change(book, sheet):
        paint([(2, 0)])(book, sheet)
        sheet.write(cell, "姓名（标黄另计）" if cell == "A1" else "标黄另计")

    table = review(build(LONG_LIST, change), Choices({"姓名（标黄另计）": "name"}))
    [question] = [item for item in table.proposals if item.key == "colours"]
    assert question.ticks[0].zh.startswith("李梅：标有颜色")


def test_a_legend_is_asked_about_where_no_colour_was_read():
    [question] = review(build([*LIST, [], ["标黄的另有安排。"]])).proposals
    assert "标黄" in question.ticks[0].zh


def add_text_box(book, sheet):
    sheet.insert_textbox("D2", "此表作废")


def add_page_header(book, sheet):
    sheet.set_header('&C&"宋体,Bold"&14此表作废')


@pytest.mark.parametrize("change", [add_text_box, add_page_header])
def test_text_outside_the_cells_governs_the_table(change):
    assert_one_answer_decides(build(LIST, change), "此表作废", [])
    assert len(list_doubted("a.xlsx", build(ROTA, change))) == 4


def test_an_ordinary_page_header_asks_nothing():
    def change(book, sheet):
        sheet.set_header("&L&A&C青禾村妇联&R&D")
        sheet.set_footer("&C第 &P 页，共 &N 页&RPage &P of &N")

    assert review(build(LIST, change)).proposals == []
    assert list_doubted("a.xlsx", build(ROTA, change)) == []


def test_a_comment_under_the_table_governs_all_rows_and_loses_excels_notice():
    notice = "[Threaded comment] " + "Your version of Excel … " * 9 + "/?linkid=870924\n"
    data = build(LIST, lambda book, sheet: sheet.write_comment("A9", notice + "名单有误"))
    [question] = review(data).proposals
    assert [tick.zh for tick in question.ticks] == ["王兰、李梅：批注“名单有误”"]


def test_a_struck_section_title_governs_its_section():
    def change(book, sheet):
        sheet.write("A2", "一、青禾村", book.add_format({"font_strikeout": True}))

    data = build([LIST[0], [], LIST[1], ["二、红星村"], LIST[2]], change)
    [question] = [item for item in review(data).proposals if item.key == "struck"]
    assert names(review(data, question.ticks[0].off)) == ["李梅"]


def test_a_struck_row_of_a_register_is_asked_about():
    register = RegisterReader(define("amount 活动名称 +人数:人"), date(2026, 1, 15))
    data = build([["活动名称", "人数"], ["送温暖", "20"], ["宣讲", "30"]], strike_cell)
    table = review(data, importer=(register.columns, register.interpret))
    assert "struck" in [question.key for question in table.proposals]


def build_xls(rows, *, yellow_row=None, records=b""):
    """Build an .xls file whose sheet has further BIFF ``records``, which xlwt cannot write."""
    book = xlwt.Workbook()
    sheet = book.add_sheet("Sheet1")
    yellow = xlwt.easyxf("pattern: pattern solid, fore_colour yellow")
    for number, row in enumerate(rows):
        for column, text in enumerate(row):
            sheet.write(number, column, text, *([yellow] if number == yellow_row else []))
    own = sheet.get_biff_data()
    sheet.get_biff_data = lambda: own[:-4] + records + own[-4:]  # before the closing record
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def record(kind, data):
    return struct.pack("<HH", kind, len(data)) + data


def xls_object(text):
    """Return the records OBJ, TXO and CONTINUE of object 7."""
    return (
        record(0x5D, struct.pack("<5H12x4x", 0x15, 18, 0x19, 7, 0))
        + record(0x1B6, struct.pack("<10xHH4x", len(text), 16))
        + record(0x3C, b"\x01" + text.encode("utf-16-le"))
        + record(0x3C, bytes(16))
    )


def test_an_xls_file_keeps_its_comments_text_boxes_and_colours():
    on_b3 = record(0x1C, struct.pack("<5H2x", 2, 1, 0, 7, 0))
    commented = build_xls(LIST, records=xls_object("人已不在") + on_b3)
    assert_one_answer_decides(commented, "人已不在", ["王兰"])
    assert_one_answer_decides(build_xls(LIST, records=xls_object("此表作废")), "此表作废", [])
    coloured = build_xls([*LIST, [], ["注：标黄的另有安排"]], yellow_row=2)
    assert_one_answer_decides(coloured, "标黄", ["王兰"])


def deletion(text):
    return parse_xml(f"<w:del {nsdecls('w')}><w:r><w:delText>{text}</w:delText></w:r></w:del>")


def comment_in_word(document, row):
    document.add_comment(row.cells[0].paragraphs[0].runs, "人已不在")


def delete_in_word(document, row):
    row.cells[0].paragraphs[0]._p.append(deletion("周红"))


def highlight_in_word(document, row):
    row.cells[0].paragraphs[0].runs[0].font.highlight_color = WD_COLOR_INDEX.YELLOW
    document.add_paragraph("标黄的另有安排")


def add_header_in_word(document, row):
    document.sections[0].header.paragraphs[0].text = "此表作废"


def build_word(change):
    document = docx.Document()
    table = document.add_table(3, 2)
    for row, texts in zip(table.rows, LIST, strict=True):
        for cell, text in zip(row.cells, texts, strict=True):
            cell.text = text
    change(document, table.rows[2])
    file = io.BytesIO()
    document.save(file)
    return file.getvalue()


@pytest.mark.parametrize(
    ("change", "quoted", "kept"),
    [
        (comment_in_word, "人已不在", ["王兰"]),
        (delete_in_word, "[修订中删除] 周红", ["王兰"]),
        (highlight_in_word, "标黄", ["王兰"]),
        (add_header_in_word, "此表作废", []),
    ],
)
def test_a_word_table_keeps_what_was_added_to_it(change, quoted, kept):
    assert_one_answer_decides(build_word(change), quoted, kept)


def test_a_row_deleted_in_word_is_quoted_once():
    def delete_row(document, row):
        row._tr.get_or_add_trPr().append(parse_xml(f"<w:del {nsdecls('w')}/>"))
        for cell in row.cells:
            cell.paragraphs[0]._p.append(deletion(cell.text))
            cell.paragraphs[0].runs[0].clear()

    table = review(build_word(delete_row))
    [question] = table.proposals
    assert names(table) == ["王兰"]
    assert [tick.zh for tick in question.ticks] == ["王兰：批注“[修订中删除] 李梅 女”"]


def xml_cell(text, style="", comment=""):
    return f'<Cell ss:StyleID="{style}"><Data ss:Type="String">{text}</Data>{comment}</Cell>'


@pytest.mark.parametrize(
    ("cell", "quoted"),
    [
        (xml_cell("李梅", style="s"), "删除线"),
        (xml_cell("<S>王</S>李梅"), "[已划去] 王"),
        (xml_cell("李梅", comment="<Comment><Data>人已不在</Data></Comment>"), "人已不在"),
    ],
)
def test_an_xml_spreadsheet_keeps_its_strikes_and_comments(cell, quoted):
    rows = [xml_cell("姓名") + xml_cell("性别"), xml_cell("王兰") + xml_cell("女")]
    table = "".join(f"<Row>{row}</Row>" for row in (*rows, cell + xml_cell("女")))
    styles = '<Styles><Style ss:ID="s"><Font ss:StrikeThrough="1"/></Style></Styles>'
    xml = f'<Workbook xmlns:ss="s">{styles}<Worksheet><Table>{table}</Table></Worksheet></Workbook>'
    assert_one_answer_decides(xml.encode(), quoted, ["王兰"])


@pytest.mark.parametrize(
    "row", ["<tr><td><s>李梅</s>", '<tr style="text-decoration:line-through"><td>李梅']
)
def test_a_web_table_keeps_its_strikes(row):
    page = f"<table><tr><td>姓名<td>性别<tr><td>王兰<td>女{row}<td>女</table>"
    assert_one_answer_decides(page.encode(), "删除线", ["王兰"])
