"""Parse page query strings with the same schemas as the API."""

from typing import Any

from flask import request
from marshmallow import Schema, ValidationError

from shared.refusal import Invalid


class AddressUnreadable(Invalid):
    zh = "链接中的查询条件无效，请重新搜索。"
    en = "The search filters in this link are not valid. Try searching again."


def parse_query(schema: Schema, *names: str, **extra: Any) -> dict[str, Any]:
    """Validate the named query parameters and ``extra``, omitting blanks.

    Raises AddressUnreadable.
    """
    params = {name: request.args.get(name, "").strip() for name in names}
    try:
        parsed: dict[str, Any] = schema.load(
            {name: value for name, value in {**params, **extra}.items() if value}
        )
    except ValidationError:
        raise AddressUnreadable() from None
    return parsed
