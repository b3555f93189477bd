"""Name the fill and font colour of an XLSX style, so that cells can be compared by colour."""

from shared.spreadsheets.xml_reader import Attributes

# Spreadsheet programs write black and white in several ways.
_BLACK = ("rgb 000000", "theme 1", "indexed 0", "indexed 8", "indexed 64")
_WHITE = ("rgb FFFFFF", "theme 0", "indexed 1", "indexed 9", "indexed 64", "indexed 65")


def name_font_colour(attributes: Attributes) -> str:
    """Return a name such as "rgb FF0000", or "" for black."""
    name = _name_colour(attributes)
    return "" if name in _BLACK else name


def name_fill_colour(attributes: Attributes) -> str:
    """Return a name such as "theme 4 0.8", or "" for white."""
    name = _name_colour(attributes)
    return "" if name in _WHITE else name


def _name_colour(attributes: Attributes) -> str:
    if rgb := attributes.get("rgb"):
        return f"rgb {rgb[-6:].upper()}"  # without the opacity
    for kind in ("theme", "indexed"):
        if kind in attributes:
            tint = attributes.get("tint", "")[:5].rstrip("0.")
            return f"{kind} {attributes[kind][:3]} {tint}".strip()
    return ""
