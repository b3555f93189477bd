"""Send a file under a name that suits both people and programs (RFC 6266).

Every download goes through ``serve_file``; ``tests/architecture/test_downloads.py`` checks that.
"""

import re
from collections.abc import Iterable
from typing import NamedTuple
from urllib.parse import quote

from flask import Response

from shared.parsing.text import clean_text
from shared.web.problems import language

_MAX_NAME_BYTES = 200  # file systems allow 255, and browsers append " (1)"
_FORBIDDEN = re.compile(r'[\\/:*?"<>|%\s]+')
_NOT_PLAIN = re.compile(r"[^A-Za-z0-9._-]")


class FileName(NamedTuple):
    """A download's names. They stay in the browser's list, so they hold nothing confidential."""

    zh: str
    """The name for a Chinese reader, without the extension. It may include users' text."""
    plain: str
    """The whole ASCII name, for English readers and for programs, which rely on it."""
    is_uploaded: bool = False
    """Whether ``zh`` is the name that a user gave the file, which every reader then gets."""

    @classmethod
    def of_upload(cls, name: str, plain: str) -> "FileName":
        """Keep an uploaded file's name. ``plain`` must have the same extension."""
        return cls(name.rpartition(".")[0] or name, plain, is_uploaded=True)


def content_disposition(name: FileName, language: str, *, inline: bool = False) -> str:
    """Build the header. A browser prefers ``filename*``, which has the Chinese or uploaded name."""
    plain = _NOT_PLAIN.sub("_", name.plain)
    header = f'{"inline" if inline else "attachment"}; filename="{plain}"'
    words = _FORBIDDEN.sub(" ", clean_text(name.zh))
    stem = words.encode()[:_MAX_NAME_BYTES].decode(errors="ignore").strip(". ")
    if not stem or not (language == "zh" or name.is_uploaded):
        return header
    return f"{header}; filename*=UTF-8''{quote(stem, safe='')}.{plain.rpartition('.')[2]}"


def serve_file(
    content: bytes | Iterable[bytes], media_type: str, name: FileName, *, inline: bool = False
) -> Response:
    """Return an uncacheable download, or with ``inline`` a file that the browser may show."""
    headers = {
        "Content-Disposition": content_disposition(name, language(), inline=inline),
        "Cache-Control": "no-store",
        "X-Content-Type-Options": "nosniff",
    }
    if "charset" in media_type:
        return Response(content, content_type=media_type, headers=headers)
    return Response(content, mimetype=media_type, headers=headers)
