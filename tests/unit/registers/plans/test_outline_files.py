"""Reading a plan from a Word or text file."""

import io
import random
import zipfile
from contextlib import suppress

import docx
import pytest

from services.registers.planning.plans.domain.outline import Cell, PlanUnreadable
from services.registers.planning.plans.domain.outline_files import read_file

OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
PICTURE = "<w:p><w:r><w:drawing><a:blip/></w:drawing></w:r></w:p>"


def word_file(body, prologue="", **parts):
    """Return a .docx with this body, and further parts such as ``numbering``."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, xml in {"document": f"<w:body>{body}</w:body>", **parts}.items():
            root = f'<w:{name} xmlns:w="w" xmlns:a="a" xmlns:mc="mc">{xml}</w:{name}>'
            archive.writestr(f"word/{name}.xml", prologue + root)
    return out.getvalue()


def run(text):
    return f"<w:r><w:t>{text}</w:t></w:r>"


def paragraph(text, list_id=0, level=0):
    numbering = f'<w:numPr><w:ilvl w:val="{level}"/><w:numId w:val="{list_id}"/></w:numPr>'
    return f"<w:p><w:pPr>{numbering}</w:pPr>{run(text)}</w:p>"


def saved(document):
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()


def test_automatic_numbering_becomes_the_markers_that_word_shows():
    formats = [
        ("chineseCounting", "%1、"),
        ("chineseCountingThousand", "（%2）"),
        ("decimal", "%3."),
    ]
    levels = "".join(
        f'<w:lvl w:ilvl="{at}"><w:numFmt w:val="{style}"/><w:lvlText w:val="{text}"/></w:lvl>'
        for at, (style, text) in enumerate(formats)
    )
    numbering = (
        f'<w:abstractNum w:abstractNumId="0">{levels}</w:abstractNum>'
        '<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>'
        '<w:num w:numId="2"><w:abstractNumId w:val="0"/>'
        '<w:lvlOverride w:ilvl="0"><w:startOverride w:val="11"/></w:lvlOverride></w:num>'
    )
    places = [(1, 0), (1, 1), (1, 2), (1, 2), (1, 1), (1, 0), (1, 1), (2, 0), (2, 0)]
    body = "".join(paragraph("走访家庭", *place) for place in places)
    markers = [block.marker for block in read_file(word_file(body, numbering=numbering)).blocks]
    assert markers == ["一、", "（一）", "1.", "2.", "（二）", "二、", "（一）", "十一、", "十二、"]


def test_styles_give_the_title_headings_and_numbers():
    document = docx.Document()
    for level, text in enumerate(["巾帼新征程", "家庭工作", "家教"]):
        document.add_heading(text, level)
    document.add_paragraph("举办讲座。", "List Number")
    assert [block[:4] for block in read_file(saved(document)).blocks] == [
        ("title", "巾帼新征程", "", 0),
        ("heading", "家庭工作", "", 1),
        ("heading", "家教", "", 2),
        ("prose", "举办讲座。", "1.", 3),
    ]


def test_a_merged_month_is_kept_once_and_applies_to_each_of_its_rows():
    document = docx.Document()
    table = document.add_table(4, 2)
    table.cell(1, 0).merge(table.cell(2, 0))
    table.cell(3, 0).merge(table.cell(3, 1))
    texts = {(0, 0): "时间", (0, 1): "工作内容", (1, 0): "3月", (1, 1): "走访家庭", (3, 0): "备注"}
    for place, text in (texts | {(2, 1): "1.举办讲座2场\n2.植树"}).items():
        table.cell(*place).text = text
    outline = read_file(saved(document))
    rows = outline.blocks[0].rows
    assert [row[0] for row in rows[1:]] == [Cell("3月", rows=2), Cell(""), Cell("备注", columns=2)]
    assert [(item.title, item.months.first) for item in outline.items] == [
        ("走访家庭", 3),
        ("举办讲座2场", 3),
        ("植树", 3),
    ]
    assert [(target.item, target.amount) for target in outline.targets] == [(1, 2)]


def test_text_in_links_controls_boxes_and_footnotes_is_read_once_and_the_rest_is_named():
    box = f"<w:txbxContent>{paragraph('文本框。')}</w:txbxContent>"
    body = (
        f"<w:p><w:hyperlink>{run('链接，')}</w:hyperlink><w:ins>{run('插入。')}</w:ins>"
        "<w:del><w:r><w:delText>删除</w:delText></w:r></w:del>"
        f"<w:r><w:footnoteReference w:id='7'/><w:br/></w:r>{run('换行。')}"
        f"<mc:AlternateContent><mc:Choice>{box}</mc:Choice><mc:Fallback>{box}</mc:Fallback>"
        f"</mc:AlternateContent></w:p><w:sdt><w:sdtContent>{paragraph('控件。' * 20)}"
        f"</w:sdtContent></w:sdt>{PICTURE}"
    )
    footnote = f"<w:footnote w:id='7'>{paragraph('脚注。')}</w:footnote>"
    outline = read_file(word_file(body, footnotes=footnote, header1=paragraph("内部资料")))
    texts = [block.text for block in outline.blocks]
    assert texts == ["链接，插入。[1]", "换行。", "文本框。", "控件。" * 20, "[1] 脚注。"]
    assert [english for _, english in outline.notes] == [
        "Pictures were not read. Type in any text that they hold.",
        "Tracked changes were read as if all were accepted.",
        "A header or footer was not read: 内部资料",
    ]


def test_struck_and_hidden_text_is_left_out_and_quoted():
    struck = "<w:r><w:rPr><w:strike/></w:rPr><w:t>1</w:t></w:r>"
    hidden = "<w:r><w:rPr><w:vanish/></w:rPr><w:t>待定</w:t></w:r>"
    outline = read_file(word_file(f"<w:p>{run('举办讲座')}{struck}{run('2场。')}{hidden}</w:p>"))
    assert [block.text for block in outline.blocks] == ["举办讲座2场。"]
    assert outline.notes[0][1] == "This text was not read: [已划去] 1; [隐藏文字] 待定"


def test_text_that_a_style_strikes_is_left_out():
    styles = '<w:style w:styleId="Old"><w:rPr><w:strike/></w:rPr></w:style>'
    struck = '<w:r><w:rPr><w:rStyle w:val="Old"/></w:rPr><w:t>1</w:t></w:r>'
    file = word_file(f"<w:p>{run('举办讲座')}{struck}{run('2场。')}</w:p>", styles=styles)
    assert [block.text for block in read_file(file).blocks] == ["举办讲座2场。"]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "gbk", "utf-16"])
def test_a_text_file_is_read_in_the_encodings_of_notepad(encoding):
    outline = read_file("妇联工作计划\r\n一、走访家庭".encode(encoding))
    assert [block.text for block in outline.blocks] == ["妇联工作计划", "走访家庭"]


WIDE_CELL = '<w:tc><w:tcPr><w:gridSpan w:val="999999999"/></w:tcPr></w:tc>'
REFUSED = {
    "doc": (lambda: OLE, "save it as .docx"),
    "password": (lambda: OLE + "EncryptedPackage".encode("utf-16-le"), "remove the password"),
    "pdf": (lambda: b"%PDF-1.7", "PDF.*paste"),
    "photo": (lambda: b"\xff\xd8\xff\xe0", "scan"),
    "scan": (lambda: word_file(paragraph("扫描全能王") + PICTURE), "scan"),
    "web page": (lambda: word_file("<w:altChunk/>"), "embedded"),
    "no bytes": (lambda: b"", "no text"),
    "no text": (lambda: word_file("<w:p/>"), "no text"),
    "cut off": (lambda: word_file(paragraph("计划"))[:60], "damaged"),
    "entity": (lambda: word_file(paragraph("&a;"), '<!DOCTYPE a [<!ENTITY a "b">]>'), "damaged"),
    "large": (lambda: b"a" * 10_000_001, "10 MB"),
    "zip bomb": (lambda: word_file(" " * 50_000_001), "50 MB"),
    "elements": (lambda: word_file("<w:p/>" * 400_001), "split"),
    "cells": (lambda: word_file(f"<w:tbl><w:tr>{WIDE_CELL * 2}</w:tr></w:tbl>"), "split"),
}


@pytest.mark.parametrize("kind", REFUSED)
def test_an_unreadable_file_is_refused_with_what_to_do(kind):
    build, advice = REFUSED[kind]
    with pytest.raises(PlanUnreadable, match=advice) as refusal:
        read_file(build())
    assert refusal.value.field == "file"
    assert "请" in refusal.value.text("zh")


def test_a_corrupted_file_is_read_whole_or_refused():
    chance, data = random.Random(45), word_file(paragraph("一、举办两期培训班"))
    for _ in range(200):
        damaged = bytearray(data)
        damaged[chance.randrange(4, len(data))] = chance.randrange(256)
        with suppress(PlanUnreadable):
            assert read_file(bytes(damaged)).blocks[0].text == "举办两期培训班"
