"""Text clean-up, pasted tables, and documents written from text that was stored uncleaned."""

import csv
import io

import pytest
from docx import Document
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from services.registers.core.documents.views.downloads import sheet_as_docx, sheet_as_xlsx
from shared.documents.tables import Table
from shared.imports.columns import parse_list
from shared.parsing.cells import join_list, read_pasted, split_list, strip_list_marker
from shared.parsing.text import clean_text, has_control_characters
from shared.pdf.document import PdfDocument
from shared.spreadsheets import read_sheets
from shared.web.schemas import Prose

DIRTY = "活动\v名称\x01\ufffe\u200b"
CELLS = st.text('村a1 ,"\t\n', max_size=6).map(str.strip)


@seed(1)
@settings(deadline=None)
@given(st.text(st.characters(max_codepoint=0x2100)))
def test_cleaning_keeps_every_visible_character(text):
    cleaned = clean_text(text)
    assert [*filter(str.isprintable, cleaned)] == [*filter(str.isprintable, text)]
    assert clean_text(cleaned) == cleaned
    assert not has_control_characters(cleaned)


@seed(1)
@settings(deadline=None)
@given(st.lists(st.lists(CELLS, min_size=1, max_size=4).filter(any), max_size=4))
def test_a_table_pasted_from_excel_keeps_every_cell(rows):
    clipboard = io.StringIO()
    csv.writer(clipboard, "excel-tab").writerows(rows)
    assert [row.cells for row in read_pasted(clipboard.getvalue())] == rows


def test_pasted_rows_keep_line_numbers_and_typed_quotes():
    rows = read_pasted('\r\n"三八"活动\t300\r\n\r\n　东村')
    assert [(row.number, row.cells, row.indent) for row in rows] == [
        (2, ['"三八"活动', "300"], 0),
        (4, ["东村"], 2),
    ]


@pytest.mark.parametrize("name", ["东村", "3.8活动", "12号网格", "三里村"])
def test_only_list_markers_are_stripped(name):
    for marker in ("", "1. ", "2、", "（三）", "④", "\uf0b7\t", "- "):
        assert strip_list_marker(marker + name) == name


def test_a_list_is_not_split_inside_brackets():
    assert split_list("驾驶（C1，C2）；急救┋手语") == ["驾驶（C1，C2）", "急救", "手语"]


def test_a_list_with_one_item_to_a_line_is_not_cut_at_commas():
    assert split_list("1,500元以下；\r\n老人、儿童") == ["1,500元以下", "老人、儿童"]
    assert parse_list("老人、儿童\n其他〖急救，手语〗") == ["老人、儿童", "急救", "手语"]
    assert split_list("急救、手语、\n驾驶") == ["急救", "手语", "驾驶"]


@pytest.mark.parametrize("items", [[], ["急救", "手语"], ["老人、儿童陪伴"], ["a, b", "c"]])
def test_a_list_shown_in_a_form_reads_back_unchanged(items):
    assert split_list(join_list(items)) == items


def test_a_line_break_counts_once():
    assert Prose(max=3).deserialize("\u202d一\r\n二\u202c") == "一\n二"


def test_a_csv_cell_may_hold_a_line_break_from_word():
    [sheet] = read_sheets("a.csv", "名称,内容\n饺子,和面\v再包\n".encode())
    assert sheet.lines[1].cells == ["饺子", "和面\n再包"]


def test_stored_control_characters_do_not_break_word():
    document = Document(io.BytesIO(sheet_as_docx(Table(DIRTY, [DIRTY], [[DIRTY]], note=DIRTY))))
    assert document.tables[0].cell(1, 0).text == "活动\n名称"


def test_stored_control_characters_do_not_break_excel():
    [sheet] = read_sheets("a.xlsx", sheet_as_xlsx(Table(DIRTY, [DIRTY], [[DIRTY]])))
    assert (sheet.name, sheet.lines[1].cells) == ("活动 名称", ["活动\n名称"])


def test_pdf_omits_emoji_but_marks_a_missing_letter():
    assert (
        PdfDocument().clean("🌹情暖 👩🏽‍🦳 敬老\u200b行1\ufe0f\u20e3🇨🇳\U0001fae9") == "情暖 敬老行1"
    )
    assert PdfDocument().clean("𝐀王\U00030000") == "A王〓"
