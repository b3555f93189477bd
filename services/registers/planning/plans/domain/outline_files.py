"""Read an uploaded plan, a Word file or plain text, into an outline.

The spreadsheet code is reused to unzip and decode safely, which is why errors about tables are
caught here. ``field`` is the form input at which an error is shown.
"""

import re

from services.registers.planning.plans.domain.outline import (
    Outline,
    PlanUnreadable,
)
from services.registers.planning.plans.domain.outline_reader import read_paragraphs, read_text
from services.registers.planning.plans.domain.outline_word import WordDocument
from shared.parsing.files import IMAGES, FileKind, UnsupportedEncoding, decode_text, find_kind
from shared.spreadsheets.package import Package
from shared.spreadsheets.sheets import MAX_BYTES, TableTooLarge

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
_REASON_BY_KIND: dict[FileKind, str] = {
    "ole": "old",
    "rtf": "old",
    "pdf": "pdf",
    **dict.fromkeys(IMAGES, "picture"),
}
# The web and XML formats in which Word can also save.
_MARKUP = re.compile(r"\s*(MIME-Version|<\?xml|<html|<!doctype)", re.IGNORECASE)
_BINARY = re.compile("[\x00-\x06]")


def read_file(data: bytes) -> Outline:
    """Read a .docx or .txt file, told apart by content. Raises PlanUnreadable."""
    if len(data) > MAX_FILE_BYTES:
        raise _refusal("large")
    kind = find_kind(data)
    # A .docx file is a ZIP archive. With a password, it is in the same container as a .doc file.
    if kind == "zip":
        return _read_word(data)
    if kind == "ole" and "EncryptedPackage".encode("utf-16-le") in data:
        raise _refusal("password")
    if kind:
        raise _refusal(_REASON_BY_KIND.get(kind, "other"))
    try:
        text = decode_text(data).text
    except UnsupportedEncoding:
        raise _refusal("other" if b"\x00" in data else "encoding") from None
    if _MARKUP.match(text):
        raise _refusal("old")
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
