"""A cell is read as it is seen, in every format, and the text that is left out is quoted."""

import io

import docx
import pytest
import xlsxwriter
import xlwt
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls

from shared.spreadsheets import read_sheets


def read(data):
    """Return the first cell's text, and the comments on it. An empty comment is a strike."""
    [sheet] = read_sheets("", data)
    return sheet.lines[0].cells[0], [annotation.comment for annotation in sheet.annotations]


def xlsx(old, new, *, is_inline=False, is_cell_struck=False):
    file = io.BytesIO()
    with xlsxwriter.Workbook(file, {"constant_memory": is_inline}) as book:
        struck = book.add_format({"font_strikeout": True})
        plain = book.add_format({"bold": True})
        # Excel may give the first run's font to the cell, and none to the run.
        runs = (old, plain, new, struck) if is_cell_struck else (struck, old, plain, new)
        book.add_worksheet().write_rich_string("A1", *runs)
    return file.getvalue()


def xls(old, new, *, is_cell_struck=False):
    book = xlwt.Workbook()
    struck = xlwt.easyxf("font: struck_out on")
    runs = [old if is_cell_struck else (old, struck.font), (new, xlwt.easyfont("bold on"))]
    book.add_sheet("a").write_rich_text(0, 0, runs, struck if is_cell_struck else xlwt.XFStyle())
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def xml(old, new):
    cell = f'<Cell><Data Type="String"><S><B>{old}</B></S><Font>{new}</Font></Data></Cell>'
    return f'<Workbook a="b"><Worksheet><Row>{cell}</Row></Worksheet></Workbook>'.encode()


def web(cell, head=""):
    return f"{head}<table><tr><td>{cell}<td>女</table>".encode()


def run(text, properties=""):
    return f'<w:r><w:rPr>{properties}</w:rPr><w:t xml:space="preserve">{text}</w:t></w:r>'


def word(runs):
    document = docx.Document()
    first, second = document.add_table(1, 2).rows[0].cells
    first.paragraphs[0]._p.extend(parse_xml(f"<w:p {nsdecls('w')}>{runs}</w:p>"))
    second.text = "女"
    file = io.BytesIO()
    document.save(file)
    return file.getvalue()


def field(data):
    return f"<w:r><w:fldChar><w:ffData>{data}</w:ffData></w:fldChar></w:r>"


CORRECTIONS = {
    "xlsx": xlsx,
    "inline xlsx": lambda old, new: xlsx(old, new, is_inline=True),
    "xlsx with a struck cell": lambda old, new: xlsx(old, new, is_cell_struck=True),
    "xls": xls,
    "xls with a struck cell": lambda old, new: xls(old, new, is_cell_struck=True),
    "xml": xml,
    "web": lambda old, new: web(f"<del>{old}</del>{new}"),
    "web style": lambda old, new: web(
        f'<span style="text-decoration:line-through"><span></span>{old}</span>{new}'
    ),
    "word": lambda old, new: word(run(old, "<w:strike/>") + run(new)),
}


@pytest.mark.parametrize("name", CORRECTIONS)
def test_a_struck_digit_does_not_join_its_correction(name):
    assert read(CORRECTIONS[name]("1", "2")) == ("2", ["[已划去] 1"])


@pytest.mark.parametrize("name", CORRECTIONS)
def test_a_cell_without_a_correction_keeps_its_text_and_its_strike(name):
    assert read(CORRECTIONS[name]("李梅", "、")) == ("李梅、", [""])


RUBY = f"<w:r><w:ruby><w:rt>{run('lǐ')}</w:rt><w:rubyBase>{run('李')}</w:rubyBase></w:ruby></w:r>"
CONTROL = "<w:sdt><w:sdtPr>{}</w:sdtPr><w:sdtContent>" + run("姓名") + "</w:sdtContent></w:sdt>"
ENTRIES = '<w:listEntry w:val="是"/><w:listEntry w:val="否"/>'


@pytest.mark.parametrize(
    ("runs", "expected"),
    [
        (run("1", "<w:vanish/>") + run("2"), ("2", ["[隐藏文字] 1"])),
        (run("1", '<w:vanish w:val="0"/>') + run("2"), ("12", [])),
        (RUBY + run("梅"), ("李梅", ["[拼音] lǐ"])),
        (CONTROL.format("<w:showingPlcHdr/>"), ("", ["[未填写的提示] 姓名"])),
        (CONTROL.format(""), ("姓名", [])),
        (field('<w:checkBox><w:default w:val="0"/><w:checked/></w:checkBox>'), ("√", [])),
        (field('<w:checkBox><w:default w:val="1"/></w:checkBox>'), ("√", [])),
        (field('<w:checkBox><w:default/><w:checked w:val="0"/></w:checkBox>'), ("□", [])),
        (field(f'<w:ddList><w:result w:val="1"/>{ENTRIES}</w:ddList>'), ("否", [])),
    ],
)
def test_a_word_cell_is_read_as_the_page_shows_it(runs, expected):
    assert read(word(runs)) == expected


def test_a_web_cell_is_read_without_hidden_and_phonetic_text():
    assert read(web("<ruby>李<rt>lǐ</ruby>梅")) == ("李梅", ["[拼音] lǐ"])
    cell = "2<span style='display:none'>1</span>"
    assert read(web(cell)) == ("2", ["[隐藏文字] 1"])
    excel = '<html xmlns:x="urn:schemas-microsoft-com:office:excel">'
    assert read(web(cell, excel)) == ("21", [])


@pytest.mark.parametrize("name", CORRECTIONS)
def test_a_sheet_keeps_the_text_that_release_0_7_read(name):
    [sheet] = read_sheets("", CORRECTIONS[name]("1", "2"))
    assert sheet.former_texts == ((1, 0, "12"),)


def test_release_0_7_read_no_form_field():
    [sheet] = read_sheets("", word(run("党员") + field("<w:checkBox><w:checked/></w:checkBox>")))
    assert sheet.former_texts == ((1, 0, "党员"),)
