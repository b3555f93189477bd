"""Keyset pagination: a list declares its order as a ``Keyset``, which reads and issues cursors."""

import base64
import binascii
import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Generic, TypedDict, TypeVar

from pymongo import ASCENDING, DESCENDING
from pymongo.collection import Collection

from shared.refusal import Invalid
from shared.storage.mongo import Document

_MAX_INTEGER = 2**53


Item = TypeVar("Item")
Row = TypeVar("Row", bound=Mapping[str, Any])
Page = tuple[list[Item], str | None]
"""A page's rows and the next cursor, which is None on the last page."""
Parser = Callable[[Any], Any]
"""A function that checks or converts one value of a cursor. It may raise CursorInvalid."""


class CursorPage(TypedDict, Generic[Item]):
    """One page of a list."""

    items: list[Item]
    next_cursor: str | None  # None on the last page


class CountedPage(CursorPage[Item]):
    """One page of a list, with the number of items on all pages."""

    total: int


class CursorInvalid(Invalid):
    zh = "页面链接已失效，请从第一页重新开始。"
    en = "This cursor is not valid. Start again from the first page."


def checked(kind: type[Item], is_valid: Callable[[Item], bool] | None = None) -> Parser:
    """Build a parser that refuses values of another type, and those that fail ``is_valid``."""

    def parse(value: Any) -> Item:
        if not isinstance(value, kind) or (is_valid and not is_valid(value)):
            raise CursorInvalid(field="cursor")
        return value

    return parse


def unchecked(value: Any) -> Any:
    """Accept any scalar."""
    return value


@dataclass(frozen=True)
class Keyset:
    """The order of a paged list. Every method that takes a cursor raises CursorInvalid.

    ``fields`` maps the sort fields, which together must be unique, to their parsers. Cursors are
    in clients' hands, so the fields of a released list must not change.
    """

    direction: int
    fields: Mapping[str, Parser]
    nullable: Sequence[str] = ()  # the fields that a row may lack; such rows sort lowest
    refuses_blank: bool = False  # otherwise an empty cursor means the first page
    single_scan: bool = False  # read one index range and skip ties; not for nullable fields

    @property
    def sort(self) -> list[tuple[str, int]]:
        return [(field, self.direction) for field in self.fields]

    def find(
        self,
        collection: Collection[Row],
        query: Document,
        cursor: str | None,
        limit: int,
        projection: Mapping[str, Any] | Sequence[str] | None = None,
        **options: Any,
    ) -> Page[Row]:
        """Return the page of matches after the cursor. ``options`` go to ``Collection.find``."""
        query = self.after(self.position(cursor), query)
        options = {"sort": self.sort, "limit": limit + 1, **options}
        return self.split(list(collection.find(query, projection, **options)), limit)

    def aggregate(
        self,
        collection: Collection[Row],
        query: Document,
        cursor: str | None,
        limit: int,
        stages: Sequence[Document],
    ) -> Page[Row]:
        """Return a page like ``find``, of the sorted rows that also pass ``stages``."""
        match = self.after(self.position(cursor), query)
        sort = dict(self.sort)
        pipeline: list[Document] = [{"$match": match}, {"$sort": sort}, *stages]
        return self.split(list(collection.aggregate([*pipeline, {"$limit": limit + 1}])), limit)

    def split(self, rows: list[Row], limit: int) -> Page[Row]:
        """Make a page of sorted rows. A row beyond ``limit`` shows that another page follows."""
        next_cursor = self.cursor_at(rows[limit - 1]) if len(rows) > limit else None
        return rows[:limit], next_cursor

    def cursor_at(self, row: Mapping[str, Any]) -> str:
        return encode([row.get(field) for field in self.fields])

    def position(self, cursor: str | None) -> Document | None:
        """Return the cursor's values by field, or None for the first page."""
        if cursor is None or not (cursor or self.refuses_blank):
            return None
        values = zip(self.fields.items(), decode(cursor, len(self.fields)), strict=True)
        return {field: parse(value) for (field, parse), value in values}

    def after(self, position: Document | None, query: Document | None = None) -> Document:
        """Narrow ``query`` to the rows that follow a position or a row."""
        if position is None:
            return query or {}
        if self.single_scan:
            # This needs exactly two fields. Ascending by (at, _id), it reads from the same ``at``
            # on, and leaves out the rows of that time up to the cursor's id.
            first, last = self.fields
            onward, back = ("$gte", "$lte") if self.direction == ASCENDING else ("$lte", "$gte")
            seen = {first: position[first], last: {back: position[last]}}
            later = {first: {onward: position[first]}, "$nor": [seen]}
        else:
            later = {"$or": list(self.ranges(position))}
        return {"$and": [query, later]} if query else later

    def ranges(self, position: Document) -> Iterator[Document]:
        """Yield the filters for the rows that follow, nearest first. Each is one index range.

        Ascending by (at, _id), they are "the same at and a greater _id", then "a greater at".
        """
        fields = list(self.fields)
        is_ascending = self.direction == ASCENDING
        while fields:
            field = fields.pop()
            ties = {name: position[name] for name in fields}
            value = position[field]
            if value is not None or field not in self.nullable:
                yield ties | {field: {"$gt" if is_ascending else "$lt": value}}
            # Null sorts lowest, but $gt and $lt never cross between null and other values.
            if field in self.nullable and (value is None) == is_ascending:
                yield ties | {field: {"$ne": None} if is_ascending else None}


def by_time(field: str, direction: int, *, single_scan: bool = False) -> Keyset:
    """Declare the usual order: by a timestamp, and then by id."""
    fields = {field: checked(datetime), "_id": checked(str)}
    return Keyset(direction, fields, refuses_blank=True, single_scan=single_scan)


ASCENDING_IDS = Keyset(ASCENDING, {"_id": str})
DESCENDING_IDS = Keyset(DESCENDING, {"_id": str})


def encode(values: list[Any]) -> str:
    """Encode the last row's sort values as a cursor. Datetimes keep their milliseconds."""
    payload = [
        {"t": value.isoformat()} if isinstance(value, datetime) else value for value in values
    ]
    return base64.urlsafe_b64encode(json.dumps(payload).encode()).decode().rstrip("=")


def page_by_position(items: Sequence[Item], cursor: str | None, limit: int) -> Page[Item]:
    """Cut a page out of a list that is sorted in memory. Raises CursorInvalid."""
    start = 0
    if cursor:
        [start] = decode(cursor, length=1)
        if not isinstance(start, int) or start < 0:
            raise CursorInvalid(field="cursor")
    end = start + limit
    next_cursor = encode([end]) if end < len(items) else None
    return [*items[start:end]], next_cursor


def iterate_pages(read: Callable[[str | None], Page[Item]]) -> Iterator[Item]:
    """Yield the rows of every page. ``read`` returns the page after a cursor.

    >>> list(iterate_pages(lambda cursor: page_by_position("abcde", cursor, 2)))
    ['a', 'b', 'c', 'd', 'e']
    """
    cursor = None
    while True:
        rows, cursor = read(cursor)
        yield from rows
        if cursor is None:
            return


def decode(cursor: str, length: int | None = None) -> list[Any]:
    """Decode a cursor, allowing only scalars so that it cannot inject a query operator.

    Raises CursorInvalid, also if it does not hold ``length`` values.
    """
    try:
        payload = json.loads(base64.urlsafe_b64decode(cursor + "=" * (-len(cursor) % 4)))
        values = [_decode_value(value) for value in payload]
    except (ValueError, TypeError, KeyError, binascii.Error, RecursionError):
        raise CursorInvalid(field="cursor") from None
    if not isinstance(payload, list) or (length is not None and len(values) != length):
        raise CursorInvalid(field="cursor")
    return values


def _decode_value(value: Any) -> Any:
    """Decode one value, rejecting huge integers, lone surrogates and out-of-range years."""
    if isinstance(value, dict):
        moment = datetime.fromisoformat(value["t"])
        if moment.tzinfo is None or not 1900 <= moment.year <= 2200:
            raise ValueError
        return moment
    if isinstance(value, str):
        value.encode()  # raises for a lone surrogate
    elif isinstance(value, int) and abs(value) > _MAX_INTEGER:
        raise ValueError
    elif value is not None and not isinstance(value, int | float | bool):
        raise TypeError
    return value
