"""Small pieces of HTML for templates."""

import re
from collections.abc import Sequence
from typing import NamedTuple
from unicodedata import east_asian_width

from markupsafe import Markup, escape

from shared.pages.choices import is_long_list

_UNBROKEN = re.compile(r"[\u4e00-\u9fff]\d{4}-\d{4,}|\d\d:\d\d–\d\d:\d\d")
_SEARCH_FIELD = re.compile(r'<div class="search-field">.*?</div>', re.DOTALL)
_FIRST_SENTENCE = re.compile(r"([^<“]+?)(。|\.(?= |$))")
_MAX_HEADLINE_WIDTH = 60
_MIN_OPTIONS_IN_COLUMNS = 6
_MAX_BUTTON_WIDTH = 16
# (the greatest width of a label, in Latin letters; the CSS classes for such a list)
_OPTION_COLUMNS = ((5, "options options-tiny"), (14, "options options-short"), (36, "options"))


class Headed(NamedTuple):
    """A text under its headline, either of which may be empty."""

    headline: str
    rest: str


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


def _width(text: str) -> int:
    """Return a text's width in Latin letters; a Chinese character is as wide as two."""
    return sum(2 if east_asian_width(character) in "WF" else 1 for character in text)


def split_headline(text: object, title: str = "") -> Headed:
    """Head a text with ``title``, or else with its own first sentence if that is short.

    "暂无消息。通知会显示在这里。" has the headline "暂无消息。".
    """
    html = escape(text).strip()
    sentence = _FIRST_SENTENCE.match(html)
    if title or not sentence or _width(sentence[1]) > _MAX_HEADLINE_WIDTH:
        return Headed(title, html)
    return Headed(html[: sentence.end()], html[sentence.end() :])


def option_columns(options: Sequence[Sequence[object]]) -> str:
    """Return the classes that set (value, label) options in columns, unless they are searched."""
    if len(options) < _MIN_OPTIONS_IN_COLUMNS or is_long_list(options):
        return ""
    widest = max(_width(str(option[1])) for option in options)
    return next((classes for width, classes in _OPTION_COLUMNS if widest <= width), "")


def fits_buttons(options: Sequence[Sequence[object]]) -> bool:
    """Return whether (value, label) options are few and short enough for a row of buttons.

    >>> fits_buttons([("phone", "来电"), ("visit", "来访")]), fits_buttons([("phone", "来电")])
    (True, False)
    """
    is_few = 1 < len(options) < _MIN_OPTIONS_IN_COLUMNS
    return is_few and all(_width(str(option[1])) <= _MAX_BUTTON_WIDTH for option in options)


def split_search_fields(filters: Markup) -> tuple[Markup, Markup]:
    """Return the search fields of a row of filters, and the rest of it."""
    html = str(escape(filters))
    fields = "".join(_SEARCH_FIELD.findall(html))
    rest = _SEARCH_FIELD.sub("", html)
    return Markup(fields), Markup(rest)  # noqa: S704 - escaped
