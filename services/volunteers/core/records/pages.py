"""Labels, form options and query strings that the pages of all features share."""

from collections.abc import Iterable, Mapping
from typing import Any

from flask import request
from marshmallow import Schema, ValidationError

from shared.pages import Bilingual
from shared.refusal import Invalid

LEVELS = {
    "city": Bilingual("市", "City"),
    "county": Bilingual("区县", "County or district"),
    "town": Bilingual("镇街", "Town or subdistrict"),
    "village": Bilingual("村（社区）", "Village or community"),
    "grid": Bilingual("网格", "Grid"),
    "unit": Bilingual("单位", "Unit"),
}


def options(
    labels: Mapping[str, Bilingual], keys: Iterable[str] | None = None
) -> list[tuple[str, str]]:
    """Return (value, label) options in the current language."""
    if keys is None:
        keys = labels.keys()
    return [(key, str(labels[key])) for key in keys]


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
