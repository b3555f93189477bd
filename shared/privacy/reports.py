"""Remove a person from the texts that Kindhours wrote about uploaded files.

Most names in free text stay after an erasure, because their author can edit them. Nobody can edit
an import's report, which quotes the file's cells and suggests people by name and volunteer number.
"""

import re
from collections.abc import Sequence
from typing import Any

from shared.imports import jobs
from shared.people.known_people import erased_name_pattern
from shared.privacy.redaction import REDACTED
from shared.storage.inventory import Report
from shared.storage.mongo import Document

IMPORT_JOBS = Report(
    jobs.COLLECTION,
    ("problems", "left_out", "unused_text", "edits", "ignored", "summary", "file_name"),
)
REMOVED = {
    "zh": "因有人注销账号，为保护其个人信息，此处内容已删除。",
    "en": "This text was removed when an account was deleted.",
}
# Other keys, such as a warning's "kind", hold codes.
_TEXT_KEYS = frozenset({"zh", "en", "value", "column", "sheet", "rows"})


class NameRedactor:
    """A remover of one person's names. It also finds her volunteer numbers."""

    def __init__(self, names: Sequence[str], numbers: Sequence[str]) -> None:
        self._numbers = list(numbers)
        longest_first = sorted(names, key=len, reverse=True)
        self._patterns = [
            re.compile(erased_name_pattern(name), re.IGNORECASE)
            for name in longest_first
            if name.strip()
        ]

    def is_mentioned(self, text: str) -> bool:
        return self._has_number(text) or any(pattern.search(text) for pattern in self._patterns)

    def _has_number(self, text: str) -> bool:
        return any(number in text for number in self._numbers)

    def redact_report(self, report: Report, document: Document) -> Document:
        """Return a copy of the document with the person removed from the report's fields."""
        fields = {name: document[name] for name in report.fields if name in document}
        if fields.get("edits"):
            # The edit "C7: 黄晓燕 → 黄小燕" links another spelling to her, so it is removed whole.
            fields["edits"] = [
                without_text(edit) if self.is_mentioned(edit["en"]) else edit
                for edit in fields["edits"]
            ]
        fields = {name: self._redact(value) for name, value in fields.items()}
        return document | fields

    def _redact(self, value: Any) -> Any:
        if isinstance(value, list):
            return [self._redact(item) for item in value]
        if isinstance(value, dict):
            # "Did you mean 王芳 123…?" is removed whole, as it may have an earlier name or
            # quote a cell that misspells the name.
            if self._has_number(value.get("en") or ""):
                value = without_text(value)
            return {
                key: self._redact(item) if key in _TEXT_KEYS or isinstance(item, list) else item
                for key, item in value.items()
            }
        if isinstance(value, str):
            for pattern in self._patterns:
                value = pattern.sub(REDACTED, value)
        return value


def without_text(message: Document) -> Document:
    """Return a report's message without its wording and its quoted cell. Other keys stay."""
    quoted = {"value": REDACTED} if message.get("value") else {}
    return message | REMOVED | quoted
