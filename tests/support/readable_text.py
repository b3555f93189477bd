"""Turn a page, an API response or a file into the text that its reader could find in it."""

import html
import re
from base64 import urlsafe_b64decode
from contextlib import suppress
from io import BytesIO
from urllib.parse import unquote
from zipfile import ZipFile

from pypdf import PdfReader

_JSON_ESCAPE = re.compile(r"\\u([0-9a-fA-F]{4})")
_BASE64 = re.compile(rb"[\w-]{16,}={0,2}")
_XML_TAG = re.compile(r"<[^>]*>")
_FOLDED_LINE = "\r\n "


def readable_text(content: bytes) -> str:
    """Return the text of HTML, JSON, a calendar, a PDF or a ZIP file such as docx and xlsx."""
    if content.startswith(b"%PDF"):
        return _read_pdf(content)
    if content.startswith(b"PK\x03\x04"):
        return _read_zip(content)
    if _BASE64.fullmatch(content):  # a service's part of a list
        with suppress(ValueError):
            content = urlsafe_b64decode(content)
    text = content.decode(errors="replace").replace(_FOLDED_LINE, "")
    text = _JSON_ESCAPE.sub(lambda match: chr(int(match[1], 16)), text)
    return unquote(html.unescape(text))


def _read_pdf(content: bytes) -> str:
    """Return the properties and the pages. A line may break inside a name, so spaces go."""
    reader = PdfReader(BytesIO(content))
    pages = "".join(page.extract_text() for page in reader.pages)
    return f"{reader.metadata} {''.join(pages.split())}"


def _read_zip(content: bytes) -> str:
    """Return each member's name and text. Word may split a name, so XML is also read untagged."""
    texts = []
    with ZipFile(BytesIO(content)) as archive:
        for name in archive.namelist():
            text = readable_text(archive.read(name))
            texts += [name, text, _XML_TAG.sub("", text)]
    return "\n".join(texts)
