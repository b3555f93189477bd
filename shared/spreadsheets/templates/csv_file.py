"""A CSV template, which is written back in its own encoding, separator and line ending."""

import codecs
import csv
import io
from contextlib import suppress

from shared.spreadsheets.csv_text import detect_separator


class CsvFile:
    """The rows of a file that ``read_sheets`` has accepted, including the empty ones."""

    def __init__(self, data: bytes) -> None:
        self._encoding = _detect_encoding(data)
        text = data.decode(self._encoding)
        self._line_end = "\n" if "\n" in text and "\r\n" not in text else "\r\n"
        self._hint = ""
        first, _, rest = text.partition("\n")
        if first.lower().startswith("sep=") and len(first.strip()) == len("sep=,"):
            self._hint = f"{first}\n"
            self._separator = first.strip()[-1]
            text = rest
        else:
            self._separator = detect_separator(text)
        self.rows = list(csv.reader(io.StringIO(text, newline=""), delimiter=self._separator))

    def to_bytes(self) -> bytes:
        out = io.StringIO(newline="")
        out.write(self._hint)
        writer = csv.writer(out, delimiter=self._separator, lineterminator=self._line_end)
        writer.writerows(self.rows)
        return out.getvalue().encode(self._encoding)


def _detect_encoding(data: bytes) -> str:
    """Name the encoding. A file of plain ASCII gets a BOM, or Excel would garble Chinese names."""
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return "utf-16"
    if data.startswith(codecs.BOM_UTF8) or data.isascii():
        return "utf-8-sig"
    with suppress(UnicodeDecodeError):
        data.decode("utf-8")
        return "utf-8"
    return "gb18030"
