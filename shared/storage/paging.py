"""Opaque cursors for keyset pagination."""

import base64
import binascii
import json
from datetime import datetime
from typing import Any, Generic, TypedDict, TypeVar

from shared.refusal import Invalid

_MAX_INTEGER = 2**53


Item = TypeVar("Item")


class CursorPage(TypedDict, Generic[Item]):
    """One page of a list."""

    items: list[Item]
    next_cursor: str | None  # None on the last page


class CountedPage(CursorPage[Item]):
    """One page of a list, with the number of items on all pages."""

    total: int


class CursorInvalid(Invalid):
    """Raised for a malformed cursor."""

    zh = "翻页标记无效，请从第一页重新开始。"
    en = "This cursor is not valid. Start again from the first page."


def encode(values: list[Any]) -> str:
    """Encode the last row's sort values as a cursor. Datetimes keep their milliseconds."""
    payload = [
        {"t": value.isoformat()} if isinstance(value, datetime) else value for value in values
    ]
    return base64.urlsafe_b64encode(json.dumps(payload).encode()).decode().rstrip("=")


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


def decode_time_cursor(cursor: str | None) -> tuple[datetime, str] | None:
    """Decode a (timestamp, id) cursor, or return None for the first page. Raises CursorInvalid."""
    if cursor is None:
        return None
    moment, key = decode(cursor, 2)
    if not isinstance(moment, datetime) or not isinstance(key, str):
        raise CursorInvalid(field="cursor")
    return moment, key


def _decode_value(value: Any) -> Any:
    """Decode one value, rejecting huge integers, lone surrogates and out-of-range years."""
    if isinstance(value, dict):
        moment = datetime.fromisoformat(value["t"])
        if moment.tzinfo is None or not 1900 <= moment.year <= 2200:
            raise ValueError
        return moment
    if isinstance(value, str):
        value.encode()
    elif isinstance(value, int) and abs(value) > _MAX_INTEGER:
        raise ValueError
    elif value is not None and not isinstance(value, int | float | bool):
        raise TypeError
    return value
