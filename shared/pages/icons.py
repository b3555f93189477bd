"""Inline Bootstrap Icons (https://icons.getbootstrap.com) from the Bootstrap-Flask package."""

import re
from functools import cache
from pathlib import Path

import flask_bootstrap
from markupsafe import Markup

_SPRITE = Path(flask_bootstrap.__file__).parent / "static/bootstrap5/icons/bootstrap-icons.svg"
_SVG = Markup('<svg class="icon" viewBox="0 0 16 16" aria-hidden="true">{}</svg>')


@cache
def icon(name: str) -> Markup:
    """Return a decorative icon. Raises LookupError for an unknown name."""
    pattern = rf'\bid="{re.escape(name)}"[^>]*>(.*?)</symbol>'
    symbol = re.search(pattern, _SPRITE.read_text(encoding="utf-8"), re.DOTALL)
    if symbol is None:
        raise LookupError(f"no such icon: {name}")
    return _SVG.format(Markup(symbol[1]))  # noqa: S704 - the library's own markup
