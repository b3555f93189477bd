"""The tables of a Word file become one sheet, within the limits of any other upload."""

import io
import zipfile

import pytest

from shared.spreadsheets import Merge, NotATable, TableTooLarge, read_sheets
from tests.support.word_files import build_word_file

_NAMESPACE = 'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"'


def from_xml(body: str, prologue: str = "") -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        xml = f"{prologue}<w:document {_NAMESPACE}><w:body>{body}</w:body></w:document>"
        archive.writestr("word/document.xml", xml)
    return out.getvalue()


def run(text: str) -> str:
    return f"<w:r><w:t>{text}</w:t></w:r>"


def cell(runs: str, span: int = 1) -> str:
    return f'<w:tc><w:tcPr><w:gridSpan w:val="{span}"/></w:tcPr><w:p>{runs}</w:p></w:tc>'


def table(*rows: str, widths: tuple[int, ...] = ()) -> str:
    grid = "".join(f'<w:gridCol w:w="{width}"/>' for width in widths)
    content = "".join(f"<w:tr>{row}</w:tr>" for row in rows)
    return f"<w:tbl><w:tblGrid>{grid}</w:tblGrid>{content}</w:tbl>"


def read_cells(data: bytes) -> list[list[str]]:
    [sheet] = read_sheets("名单.docx", data)
    return [line.cells for line in sheet.lines]


PAIR = table(cell(run("姓名")) + cell(run("电话")))


def test_tables_keep_their_merged_cells_and_the_paragraphs_around_them() -> None:
    first = [["村", "值班人", "<"], ["青禾村", "王芳\n李梅", "赵兰"], ["^", "孙红", ""]]
    data = build_word_file("三月值班表", first, "", "四月", [["村", "值班人"]], "注：周末除外")
    [sheet] = read_sheets("值班.docx", data)
    assert [(line.number, line.cells) for line in sheet.lines] == [
        (1, ["三月值班表", "", ""]),
        (2, ["村", "值班人", ""]),
        (3, ["青禾村", "王芳\n李梅", "赵兰"]),
        (4, ["青禾村", "孙红", ""]),
        (6, ["四月", "", ""]),
        (7, ["村", "值班人", ""]),
        (8, ["注：周末除外", "", ""]),
    ]
    assert sheet.merged[:3] == (Merge(1, 0, 1, 2), Merge(2, 1, 2, 2), Merge(3, 0, 4, 0))


@pytest.mark.parametrize(
    ("runs", "text"),
    [
        (f"<w:del>{run('王芳')}</w:del><w:ins>{run('李梅')}</w:ins>", "李梅"),
        (f"<w:sdt><w:sdtContent>{run('3月8日')}</w:sdtContent></w:sdt>", "3月8日"),
        ('<w:r><w:sym w:font="Wingdings 2" w:char="0052"/></w:r>', "√"),
        ('<w:r><w:sym w:font="Webdings" w:char="F021"/></w:r>', "[符号]"),
        (run("王芳") + '<w:r><w:footnoteReference w:id="1"/></w:r>', "王芳[脚注]"),
    ],
)
def test_a_cell_has_the_text_that_word_shows(runs: str, text: str) -> None:
    assert read_cells(from_xml(table(cell(run("1")) + cell(runs)))) == [["1", text]]


def test_a_border_dragged_slightly_aside_makes_no_column() -> None:
    heading = cell(run("姓名")) + cell(run("电话"), span=2)
    row = cell(run("王芳"), span=2) + cell(run("138"))
    [sheet] = read_sheets("a.docx", from_xml(table(heading, row, widths=(2000, 40, 2000))))
    assert [line.cells for line in sheet.lines] == [["姓名", "电话"], ["王芳", "138"]]
    assert sheet.merged == ()


def test_a_row_that_starts_late_stays_under_its_heading() -> None:
    late = '<w:trPr><w:gridBefore w:val="1"/></w:trPr>' + cell(run("138"))
    data = from_xml(table(cell(run("姓名")) + cell(run("电话")), late))
    assert read_cells(data) == [["姓名", "电话"], ["", "138"]]


@pytest.mark.parametrize(
    "wrapper", [table("<w:tc>{}</w:tc>"), "<w:p><w:r><w:txbxContent>{}</w:txbxContent></w:r></w:p>"]
)
def test_a_table_in_a_frame_or_text_box_is_read_once(wrapper: str) -> None:
    assert read_cells(from_xml(wrapper.format(PAIR))) == [["姓名", "电话"]]


@pytest.mark.parametrize(
    ("data", "reason"),
    [
        (from_xml(f"<w:p>{run('通知')}</w:p>"), "without a table"),
        (from_xml(table(cell(run("青禾村")) + f"<w:tc>{PAIR}</w:tc>")), "another table inside"),
        (from_xml(PAIR, '<!DOCTYPE d [<!ENTITY a "b">]>'), "damaged"),
        (from_xml("<w:sdt>" * 200 + "</w:sdt>" * 200 + "<w:p>"), "damaged"),
        (
            b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + "WordDocument\0".encode("utf-16-le"),
            "save it as .docx",
        ),
        (b'<?xml version="1.0"?><?mso-application progid="Word.Document"?>', "save it as .docx"),
    ],
    ids=["no table", "nested", "DTD", "unfinished", "doc", "Word XML"],
)
def test_an_unreadable_document_is_refused_with_advice(data: bytes, reason: str) -> None:
    with pytest.raises(NotATable) as refused:
        read_sheets("名单.docx", data)
    assert reason in refused.value.text("en")


@pytest.mark.parametrize(
    ("piece", "count", "reason"),
    [(" ", 50_000_001, "50 MB uncompressed"), ("<w:p/>", 600_001, "document is too long")],
)
def test_the_limits_apply_before_the_document_is_opened(piece: str, count: int, reason: str):
    # The unfinished tag would be reported as damage if the whole document were parsed.
    with pytest.raises(TableTooLarge) as refused:
        read_sheets("名单.docx", from_xml(piece * count + "<w:p>"))
    assert reason in str(refused.value.facts["en"])


def test_the_limits_on_rows_and_columns_apply() -> None:
    filled = cell(run("王芳"))
    for body in (table(*[filled] * 300), table(filled * 301)):
        with pytest.raises(TableTooLarge):
            read_sheets("名单.docx", from_xml(body), max_rows=10)
