"""Tell what kind of file an upload is, and turn a text file's bytes into text."""

import re
from typing import Literal, NamedTuple

import chardet
import puremagic

FileKind = Literal[
    "zip", "ole", "pdf", "rtf", "jpeg", "png", "webp", "heic", "other image", "archive", "shortcut"
]
"""A "zip" file may be an .xlsx or .docx file, and an "ole" file an .xls or .doc file."""

IMAGES: tuple[FileKind, ...] = ("jpeg", "png", "webp", "heic", "other image")

_KIND_BY_EXTENSION: dict[str, FileKind] = {
    ".docx": "zip", ".doc": "ole", ".pdf": "pdf", ".rtf": "rtf",
    ".jpg": "jpeg", ".png": "png", ".webp": "webp", ".heic": "heic", ".heif": "heic",
    ".gif": "other image", ".tif": "other image", ".bmp": "other image",
    ".rar": "archive", ".7z": "archive", ".gz": "archive",
    ".lnk": "shortcut", ".url": "shortcut",
}  # fmt: skip
_SIGNATURE_BYTES = 64
_GENERIC_HEIF = (b"ftypmif1", b"ftypmsf1")  # some Android phones' photos, which puremagic lacks
# Big5 is a candidate only so that it can be refused: nearly every Big5 file is also valid GB18030,
# and a short list can be mistaken either way.
_BIG5 = "big5hkscs"
_ENCODINGS = ("ascii", "utf-8", "utf-8-sig", "utf-16", "gb18030", _BIG5)
# Under English headings, one or two names are too little for chardet. The first pattern is Big5's
# common characters, of which one is rare in GB18030. The second is a word of GB18030
# characters that are also two-byte letters in UTF-8.
_COMMON_BIG5 = re.compile(
    rb"(?:[\0-\x7f]|[\xa4-\xc6][\xa1-\xfe])*+[\xa4-\xc6][@-~]"
    rb"(?:[\0-\x7f]|[\xa4-\xc6][@-~\xa1-\xfe])*+"
)
_GB_WORD = rb"(?<![A-Za-z])(?:[\xc2-\xdf][\xa1-\xbf]){2,}+(?![A-Za-z])"
_ONLY_GB_WORDS = re.compile(rb"(?:[\0-\x7f]*+" + _GB_WORD + rb")++[\0-\x7f]*+")


class DecodedText(NamedTuple):
    text: str
    encoding: str


class UnsupportedEncoding(ValueError):
    """Raised with the cause in both languages, as the first half of a sentence."""

    def __init__(self, zh: str, en: str) -> None:
        super().__init__(en)
        self.zh = zh
        self.en = en


def find_kind(data: bytes) -> FileKind | None:
    """Return a file's kind by its first bytes, or None for text and for unknown kinds.

    >>> find_kind(b"%PDF-1.7"), find_kind(b"BMI,name")
    ('pdf', None)
    """
    beginning = data[:_SIGNATURE_BYTES]
    if beginning[4:12] in _GENERIC_HEIF:
        return "heic"
    try:
        matches = puremagic.magic_string(beginning)
    except (puremagic.PureError, ValueError):
        return None
    for match in matches:
        # A table can begin with the letters of a signature, such as a bitmap's "BM".
        may_be_text = match.byte_match.isalpha() and b"\0" not in beginning
        if match.offset >= 0 and not may_be_text and match.extension in _KIND_BY_EXTENSION:
            return _KIND_BY_EXTENSION[match.extension]
    return None


def decode_text(data: bytes) -> DecodedText:
    """Decode UTF-8, UTF-16 with a BOM, or GB18030. Raises UnsupportedEncoding."""
    detected = chardet.detect(
        data,
        max_bytes=len(data) + 1,
        include_encodings=_ENCODINGS,
        no_match_encoding="utf-8",
        compat_names=False,
    )
    encoding = detected["encoding"] or "utf-8"  # None is for a file with control characters
    if _ONLY_GB_WORDS.fullmatch(data):
        raise UnsupportedEncoding(
            "无法确定编码是 GBK 还是 UTF-8", "its encoding may be either GBK or UTF-8"
        )
    if encoding == _BIG5 or (encoding == "gb18030" and _COMMON_BIG5.fullmatch(data)):
        raise UnsupportedEncoding(
            "编码可能是繁体中文的 Big5", "its encoding seems to be Big5 (traditional Chinese)"
        )
    text = data.decode(encoding, "replace")
    if "\ufffd" in text:
        line = text.count("\n", 0, text.index("\ufffd")) + 1
        raise UnsupportedEncoding(
            f"编码不明或有误，第 {line} 行无法识别",
            f"its encoding is unknown or damaged, so line {line} cannot be read",
        )
    return DecodedText(text, encoding)
