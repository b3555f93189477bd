"""Inline Bootstrap Icons (https://icons.getbootstrap.com) from the Bootstrap-Flask package."""

import re
from functools import cache
from importlib.util import find_spec
from pathlib import Path

from markupsafe import Markup

_PACKAGE = find_spec("flask_bootstrap")  # only its files are used; importing it loads WTForms
BOOTSTRAP_FOLDER = Path(str(_PACKAGE and _PACKAGE.origin)).parent / "static/bootstrap5"
_SPRITE = BOOTSTRAP_FOLDER / "icons/bootstrap-icons.svg"
_SVG = Markup('<svg class="icon" viewBox="0 0 16 16" aria-hidden="true">{}</svg>')


@cache
def icon(name: str) -> Markup:
    """Return a decorative icon. Raises LookupError for an unknown name."""
    pattern = rf' id="{re.escape(name)}"[^>]*>(.*?)</symbol>'
    symbol = re.search(pattern, _SPRITE.read_text(encoding="utf-8"), re.DOTALL)
    if symbol is None:
        raise LookupError(f"no such icon: {name}")
    return _SVG.format(Markup(symbol[1]))  # noqa: S704 - the library's own markup
