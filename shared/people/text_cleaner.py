"""Apply the filter for shared text to the texts within a record, a table or an event."""

from collections.abc import Callable, Collection
from typing import Any, TypeVar, cast

Value = TypeVar("Value")
Clean = Callable[[str], str]


def rewrite_texts(value: Value, rewrite: Clean, keys: Collection[str] | None = None) -> Value:
    """Return a copy with its texts rewritten: all, or those anywhere below one of ``keys``.

    >>> rewrite_texts({"id": "a", "rows": [{"text": "b", "size": 1}]}, str.upper, ["text"])
    {'id': 'a', 'rows': [{'text': 'B', 'size': 1}]}
    """

    def copy(item: Any, is_text: bool) -> Any:
        if isinstance(item, str):
            return rewrite(item) if is_text and item else item
        if isinstance(item, dict):
            return {key: copy(row, is_text or key in (keys or ())) for key, row in item.items()}
        if isinstance(item, list | tuple):
            rows = [copy(row, is_text) for row in item]
            return getattr(item, "_make", type(item))(rows)  # a named tuple has ``_make``
        return item

    return cast(Value, copy(value, keys is None))


def list_texts(value: object, keys: Collection[str] | None = None) -> set[str]:
    """Return the texts that ``rewrite_texts`` rewrites."""
    texts: set[str] = set()

    def collect(text: str) -> str:
        texts.add(text)
        return text

    rewrite_texts(value, collect, keys)
    return texts


def list_office_ids(records: object) -> set[str]:
    """Return the organisations that these records belong to, as far as they say so."""
    return list_texts(records, ["organisation_id"])


class TextCleaner:
    """A cleaner for one request, which loads a filter only for texts that it has not seen.

    ``load_filter`` returns a method of the ``TextFilter`` for the given texts.
    """

    def __init__(self, load_filter: Callable[[Collection[str]], Clean]) -> None:
        self._load_filter = load_filter
        self._cleaned: dict[str, str] = {}

    def clean(self, value: Value, keys: Collection[str] | None = None) -> Value:
        """Return a copy as it may be shared. ``keys`` are as for ``rewrite_texts``."""
        if texts := list_texts(value, keys) - self._cleaned.keys():
            clean = self._load_filter(texts)
            cleaned = {text: clean(text) for text in texts}
            self._cleaned |= {text: text for text in cleaned.values()} | cleaned
        return rewrite_texts(value, self._cleaned.__getitem__, keys)
