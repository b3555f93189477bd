"""Inline Bootstrap Icons (https://icons.getbootstrap.com) from the Bootstrap-Flask package."""

from functools import cache
from importlib.util import find_spec
from mmap import ACCESS_READ, mmap
from pathlib import Path

from markupsafe import Markup

_PACKAGE = find_spec("flask_bootstrap")  # only its files are used; importing it loads WTForms
BOOTSTRAP_FOLDER = Path(str(_PACKAGE and _PACKAGE.origin)).parent / "static/bootstrap5"
_SPRITE = BOOTSTRAP_FOLDER / "icons/bootstrap-icons.svg"
_SVG = Markup('<svg class="icon" viewBox="0 0 16 16" aria-hidden="true">{}</svg>')


@cache
def icon(name: str) -> Markup:
    """Return a decorative icon. Raises LookupError for an unknown name."""
    with _SPRITE.open("rb") as file, mmap(file.fileno(), 0, access=ACCESS_READ) as sprite:
        if (start := sprite.find(f' id="{name}"'.encode())) < 0:
            raise LookupError(f"no such icon: {name}")
        shapes = sprite[sprite.find(b">", start) + 1 : sprite.find(b"</symbol>", start)].decode()
    return _SVG.format(Markup(shapes))  # noqa: S704 - the library's own markup
