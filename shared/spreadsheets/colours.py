"""Name the fill and font colour of a style, so that cells can be compared by colour."""

from shared.spreadsheets.xml_reader import Attributes

# Spreadsheet programs write black and white in several ways.
_BLACK = ("rgb 000000", "theme 1", "indexed 0", "indexed 8", "indexed 64", "indexed 32767")
_WHITE = ("rgb FFFFFF", "theme 0", "indexed 1", "indexed 9", "indexed 64", "indexed 65")


def name_look(fill: Attributes, font: Attributes) -> str:
    """Return one name for a fill and a font colour, or "" for black on white."""
    fill_name = "" if _name_colour(fill) in _WHITE else _name_colour(fill)
    return f"{fill_name}/{name_font_colour(font)}".removesuffix("/")


def name_font_colour(attributes: Attributes) -> str:
    """Return a name such as "rgb FF0000", or "" for black."""
    name = _name_colour(attributes)
    return "" if name in _BLACK else name


def _name_colour(attributes: Attributes) -> str:
    if (rgb := attributes.get("rgb")) and rgb not in ("auto", "none"):
        return f"rgb {rgb[-6:].upper()}"  # without the opacity
    for kind in ("theme", "indexed"):
        if kind in attributes:
            tint = attributes.get("tint", "")[:5].rstrip("0.")
            return f"{kind} {attributes[kind][:5]} {tint}".strip()
    return ""
