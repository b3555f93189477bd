"""Clean up text that arrives from browsers, Word, Excel and WeChat.

Request fields and table cells are cleaned on the way in. Document writers clean again, because
stored records may hold characters that Word and Excel reject.
"""

import re
import unicodedata

# Chinese characters, for use inside the brackets of a regular expression.
HAN = "〇\u3400-\u4dbf\u4e00-\u9fff\U00020000-\U0003ffff"
# Word and PowerPoint use \v for a line break inside a paragraph.
_LINE_BREAK = re.compile("\r\n|[\r\v\f\u2028\u2029]")
# Joiners and variation selectors stay: emoji and several scripts need them.
_INVISIBLE = re.compile("[\xad\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]")
_CONTROL = re.compile("[\x00-\x08\x0e-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")
_CODE_SEPARATOR = re.compile(r"[\s\u2010-\u2015\u2212-]")


def clean_text(text: str) -> str:
    """Turn every line break into a line feed; remove invisible and control characters."""
    if text.isprintable():
        return text
    return _CONTROL.sub("", _INVISIBLE.sub("", _LINE_BREAK.sub("\n", text)))


def clean_code(text: str) -> str:
    """Return a typed code as it was issued: half-width capitals, without spaces or dashes."""
    return _CODE_SEPARATOR.sub("", unicodedata.normalize("NFKC", clean_text(text))).upper()


def has_control_characters(text: str) -> bool:
    """Return whether the text holds characters that no office document can store."""
    return bool(_CONTROL.search(text))
