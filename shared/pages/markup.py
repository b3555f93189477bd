"""Small pieces of HTML for templates."""

import re

from markupsafe import Markup, escape

_UNBROKEN = re.compile(r"[\u4e00-\u9fff]\d{4}-\d{4,}|\d\d:\d\d–\d\d:\d\d")
_SEARCH_FIELD = re.compile(r'<div class="search-field">.*?</div>', re.DOTALL)


def attributes(**values: object) -> Markup:
    """Return escaped attributes, each after a space. An underscore in a name becomes a hyphen.

    True gives a bare attribute. Empty values are left out, but the number 0 is kept.
    """
    parts = []
    for key, value in values.items():
        name = key.replace("_", "-")
        if value is True:
            parts.append(f" {escape(name)}")
        elif value or (value == 0 and value is not False):
            parts.append(f' {escape(name)}="{escape(str(value))}"')
    return Markup("".join(parts))  # noqa: S704 - escaped


def unbroken_numbers(text: str) -> Markup:
    """Escape a text and keep each case number (家2026-0002) and time range on one line."""
    html = _UNBROKEN.sub(r'<span class="text-nowrap">\g<0></span>', str(escape(text)))
    return Markup(html)  # noqa: S704 - escaped


def split_search_fields(filters: Markup) -> tuple[Markup, Markup]:
    """Return the search fields of a row of filters, and the rest of it."""
    html = str(escape(filters))
    fields, rest = "".join(_SEARCH_FIELD.findall(html)), _SEARCH_FIELD.sub("", html)
    return Markup(fields), Markup(rest)  # noqa: S704 - escaped
