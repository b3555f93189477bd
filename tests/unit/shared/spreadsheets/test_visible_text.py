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


def styled_word(runs):
    """Return a document in which the style Old is based on one that strikes text through."""
    document = docx.Document(io.BytesIO(word(runs)))
    for name, kind, content in (
        ("Struck", "character", "<w:rPr><w:strike/></w:rPr>"),
        ("Old", "character", '<w:basedOn w:val="Struck"/>'),
        ("Restored", "character", '<w:basedOn w:val="Old"/><w:rPr><w:strike w:val="0"/></w:rPr>'),
        ("Loop", "character", '<w:basedOn w:val="Loop"/>'),
        ("Hint", "paragraph", "<w:rPr><w:vanish/></w:rPr>"),
        ("Void", "paragraph", "<w:rPr><w:strike/></w:rPr>"),
    ):
        attributes = f'{nsdecls("w")} w:styleId="{name}" w:type="{kind}"'
        document.styles.element.append(parse_xml(f"<w:style {attributes}>{content}</w:style>"))
    file = io.BytesIO()
    document.save(file)
    return file.getvalue()


def run_in(style, text):
    return run(text, f'<w:rStyle w:val="{style}"/>')


def paragraph_in(style):
    return f'<w:pPr><w:pStyle w:val="{style}"/></w:pPr>'


@pytest.mark.parametrize(
    ("runs", "expected"),
    [
        (run_in("Old", "1") + run("2"), ("2", ["[已划去] 1"])),
        (run_in("Restored", "1") + run_in("Loop", "2") + run_in("Missing", "3"), ("123", [])),
        (
            paragraph_in("Hint") + run("1") + run("2", '<w:vanish w:val="0"/>'),
            ("2", ["[隐藏文字] 1"]),
        ),
        (paragraph_in("Void") + run("李梅"), ("李梅", [""])),
        (paragraph_in("Void") + run("1") + run_in("Old", "2"), ("2", ["[已划去] 1"])),
    ],
)
def test_a_word_style_strikes_or_hides_like_direct_formatting(runs, expected):
    assert read(styled_word(runs)) == expected


STYLE_SHEET = """<style><!-- /* .new {display:none} */
@import url(a.css); .old, span.Void {color:red; text-decoration: line-through}
@media print {.a {color:red} .new {display:none}} @media screen {.hint {display:none}}
.shown {display:inline} .menu .new {display:none} tr.left > td {text-decoration:line-through}
--></style>"""


@pytest.mark.parametrize(
    ("cell", "expected"),
    [
        ('<span class="big old">1</span><span class=new>2</span>', ("2", ["[已划去] 1"])),
        ("<span class=Void>1</span><b class=Void>2</b>", ("2", ["[已划去] 1"])),
        ("<i class='hint'>1</i>2", ("2", ["[隐藏文字] 1"])),
        ("<i class='shown hint'>1</i><i class=hint style='display:inline'>2</i>", ("12", [])),
    ],
)
def test_a_class_strikes_or_hides_like_an_inline_style(cell, expected):
    assert read(web(cell, STYLE_SHEET)) == expected


def test_a_class_strikes_or_hides_a_whole_row_or_cell():
    rows = "<tr class=hint><td>1<tr class=left><td>2<tr><td>3<td class=old>4<td class=hint>5"
    [sheet] = read_sheets("", f"{STYLE_SHEET}<table>{rows}</table>".encode())
    assert [line.hidden for line in sheet.lines] == [True, False, False]
    assert sheet.annotations == ((2, 0, ""), (3, 1, ""))
    assert sheet.hidden_columns == {2}
