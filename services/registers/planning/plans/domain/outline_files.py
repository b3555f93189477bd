"""Read an uploaded plan, a Word file or plain text, into an outline.

The spreadsheet code is reused to unzip and decode safely, which is why errors about tables are
caught here. ``field`` is the form input at which an error is shown.
"""

import re

from services.registers.planning.plans.domain.outline import (
    MAX_CHARACTERS,
    Outline,
    PlanUnreadable,
    too_long,
)
from services.registers.planning.plans.domain.outline_reader import read_paragraphs, read_text
from services.registers.planning.plans.domain.outline_word import WordDocument
from shared.spreadsheets.csv_text import decode_text
from shared.spreadsheets.package import Package
from shared.spreadsheets.sheets import MAX_BYTES, NotATable, TableTooLarge

_FIELD = "file"  # the field that a refusal names
MAX_FILE_BYTES = MAX_BYTES
_MIN_TEXT_BESIDE_PICTURES = 50  # a scan may have a typed title or a scanner's watermark

_SAVE = (
    "请用 Word 或 WPS 打开，另存为 .docx 后上传",
    "open it in Word or WPS and save it as .docx",
)
_PASTE = (
    "请上传原 Word 文档，或识别、复制其中的文字后粘贴",
    "upload the original Word file, or paste its text, using text recognition if needed",
)
_REASONS = {
    "old": (
        f"这是 .doc、.wps 等其他格式，{_SAVE[0]}",
        f"it is in another format, such as .doc or .wps; {_SAVE[1]}",
    ),
    "damaged": (f"文档已损坏，{_SAVE[0]}", f"the document is damaged; {_SAVE[1]}"),
    "embedded": (
        f"正文是嵌入的网页或文件，{_SAVE[0]}",
        f"its text is in an embedded file; {_SAVE[1]}",
    ),
    "pdf": (f"这是 PDF，{_PASTE[0]}", f"it is a PDF; {_PASTE[1]}"),
    "picture": (f"这是图片或扫描件，{_PASTE[0]}", f"it is a picture or a scan; {_PASTE[1]}"),
    "password": (
        "文档设有密码，请取消密码后再上传",
        "it is password-protected; remove the password and upload it again",
    ),
    "other": (
        "这不是 Word 文档或文本文件，请上传 .docx、.txt 文件，或粘贴文字",
        "it is not a Word or text file; upload a .docx or .txt file, or paste the text",
    ),
    "encoding": (
        "文本编码不明，请另存为 UTF-8，或粘贴文字",
        "its encoding was not recognised; save it as UTF-8, or paste the text",
    ),
    "large": (
        "文件超过 10 MB 或解压后超过 50 MB，请删除其中的图片，或粘贴文字",
        "it is larger than 10 MB, or 50 MB uncompressed; remove its pictures, or paste the text",
    ),
}
# The first bytes of unsupported files, by their key in _REASONS. "old" has the .doc container, and
# the RTF, web and XML formats that Word can also save.
_SIGNATURES = {
    "old": (
        b"\xd0\xcf\x11\xe0",
        b"{\\rtf",
        b"MIME-Version",
        b"<?xml",
        b"<html",
        b"<!DOCTYPE",
        b"<!doctype",
    ),
    "pdf": (b"%PDF",),
    "picture": (b"\x89PNG", b"\xff\xd8\xff", b"GIF8", b"II*\x00", b"MM\x00*", b"RIFF"),
    "other": (b"Rar!", b"7z\xbc\xaf"),
}
_BINARY = re.compile("[\x00-\x06]")


def read_file(data: bytes) -> Outline:
    """Read a .docx or .txt file, told apart by content. Raises PlanUnreadable."""
    if len(data) > MAX_FILE_BYTES:
        raise _refusal("large")
    # A .docx file is a ZIP archive. With a password, it is in the same container as a .doc file.
    if data.startswith(b"PK\x03\x04"):
        return _read_word(data)
    if data.startswith(b"\xd0\xcf") and "EncryptedPackage".encode("utf-16-le") in data:
        raise _refusal("password")
    # Skip a UTF-8 byte order mark.
    beginning = data[:100].removeprefix(b"\xef\xbb\xbf").lstrip()
    for reason, signatures in _SIGNATURES.items():
        if beginning.startswith(signatures):
            raise _refusal(reason)
    if data[4:8] == b"ftyp":  # a phone's HEIC photo
        raise _refusal("picture")
    # This only avoids decoding a huge file. ``read_text`` applies the exact limit.
    if len(data) > 8 * MAX_CHARACTERS:
        raise too_long(_FIELD)
    try:
        text = decode_text(data, lambda zh, en: NotATable(name="", zh=zh, en=en))
    except NotATable:
        raise _refusal("other" if b"\x00" in data else "encoding") from None
    if _BINARY.search(text):
        raise _refusal("other")
    return read_text(text, _FIELD)


def _refusal(reason: str) -> PlanUnreadable:
    zh, en = _REASONS[reason]
    return PlanUnreadable(field=_FIELD, zh=zh, en=en)


def _read_word(data: bytes) -> Outline:
    try:
        package = Package(data, "word")
        if not any(path.startswith("word/") for path in package.paths):
            # content.xml marks an OpenDocument file.
            raise _refusal("old" if "content.xml" in package.paths else "other")
        document = WordDocument(package, _FIELD)
        paragraphs = document.read_paragraphs()
        # Notes tell the user what was not read, such as pictures.
        notes = document.list_notes()
    except PlanUnreadable:
        raise
    except TableTooLarge:
        raise _refusal("large") from None
    except Exception as error:  # damaged archives and XML raise errors of many kinds
        raise _refusal("damaged") from error
    length = sum(len(paragraph.text.strip()) for paragraph in paragraphs)
    if length < _MIN_TEXT_BESIDE_PICTURES and not any(paragraph.rows for paragraph in paragraphs):
        # In Word's XML, altChunk is an embedded file, and blip and imagedata are pictures.
        if "altChunk" in document.tags:
            raise _refusal("embedded")
        if document.tags & {"blip", "imagedata"}:
            raise _refusal("picture")
    return read_paragraphs(paragraphs, _FIELD)._replace(notes=notes)
