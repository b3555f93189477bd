"""A CSV template, which is written back in its own encoding, separator and line ending."""

import csv
import io

from shared.parsing.files import decode_text
from shared.spreadsheets.csv_text import detect_separator


class CsvFile:
    """The rows of a file that ``read_sheets`` has accepted, including the empty ones."""

    def __init__(self, data: bytes) -> None:
        text, encoding = decode_text(data)
        # A file of plain ASCII gets a BOM, or Excel would garble the Chinese names put into it.
        self._encoding = "utf-8-sig" if data.isascii() else encoding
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
