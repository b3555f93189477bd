"""Remarks, strikes, comments and hidden parts are put before the uploader, whatever they say."""

import io

import docx
import pytest
import xlsxwriter

from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.rotas.reading import read_rota
from shared.spreadsheets import read_sheets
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


def review(data, *choices, importer=PEOPLE, on_page=True):
    mapping = add_choices(None, Choices.combine(choices))
    options = {"interpret": importer[1], "for_review": True, "on_page": on_page}
    return extract_table(importer[0], mapping, ("a.xlsx", data), **options)


def names(table):
    return [row.cells["姓名"] for row in table.rows]


def strike_cell(book, sheet):
    sheet.write("A3", "李梅", book.add_format({"font_strikeout": True}))


def strike_run(book, sheet):
    sheet.write_rich_string("A3", "李", book.add_format({"font_strikeout": True}), "梅")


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


def test_a_program_is_told_of_a_strike_but_not_asked():
    table = review(build(LIST, strike_cell), on_page=False)
    assert table.proposals == []
    assert [line["zh"] for line in table.describe_unused_text()] == ["李梅：有文字被划掉（删除线）"]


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
    assert review(data, importer=HOURS, on_page=False).proposals == []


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


@pytest.mark.parametrize(
    ("remark", "other"), [("换了号码，新号13800138009", "无误"), ("其实是她妹妹", "已故")]
)
def test_a_remark_under_an_unknown_heading_is_shown(remark, other):
    data = build([["姓名", "核对情况"], ["王兰", "无误"], ["李梅", remark], ["周红", other]])
    *earlier, last = review(data).proposals
    assert any(tick.zh.startswith("李梅") for tick in last.ticks)
    answers = [question.options[0].choices for question in earlier]
    assert review(data, *answers).proposals == [last]
    assert len(review(data, on_page=False).proposals) == len(earlier)


@pytest.mark.parametrize(("row", "text"), [(2, "以下人员已退队"), (4, "注：李梅已退队")])
def test_a_text_whose_rows_are_left_out_is_not_asked_about_again(row, text):
    rows = [*LIST[:2], [], LIST[2]]
    data = build(rows, lambda book, sheet: sheet.merge_range(row, 0, row, 1, text))
    [question] = review(data).proposals
    [tick] = question.ticks
    table = review(data, tick.off)
    assert (names(table), table.proposals) == (["王兰"], [])
