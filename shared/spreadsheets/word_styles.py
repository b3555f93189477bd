"""Find out whether a run of a Word document is struck or hidden, directly or through its styles."""

from collections.abc import Mapping

from shared.spreadsheets.visible_text import HIDDEN, STRUCK
from shared.spreadsheets.xml_reader import Attributes, XmlReader, local_name

# A run's properties whose text is no part of a value. Earlier ones outrank later ones.
_LABELS = {"vanish": HIDDEN, "strike": STRUCK, "dstrike": STRUCK}
_MAX_ANCESTORS = 20  # a damaged file's styles may be based on each other

Properties = Mapping[str, str | None]
"""The children of a run's ``rPr``: each one's ``val`` by its name without a namespace."""


def is_on(value: str | None) -> bool:
    """Check the ``val`` of a switch, which is on if it has none."""
    return value not in ("0", "false", "off")


class WordStyles(XmlReader):
    """The styles in styles.xml. The constructor raises ValueError and ExpatError."""

    def __init__(self, part: bytes) -> None:
        super().__init__()
        self._path: list[str] = []
        self._style = ""
        self._parents: dict[str, str] = {}
        self._switches: dict[tuple[str, str], bool] = {}  # by style and property
        self.read(part)

    def start(self, tag: str, attributes: Attributes) -> None:
        self.depth += 1
        self.texts.clear()
        self._path.append(local_name(tag))
        values = {local_name(key): text for key, text in attributes.items()}
        match self._path[1:]:
            case ["style"]:
                self._style = values.get("styleId", "")
            case ["style", "basedOn"]:
                self._parents[self._style] = values.get("val", "")
            case ["style", "rPr", name] if name in _LABELS and self._style:
                self._switches[self._style, name] = is_on(values.get("val"))

    def end(self, tag: str) -> None:
        self.depth -= 1
        self._path.pop()

    def find_label(self, properties: Properties, paragraph_style: str) -> str:
        """Return the reason why a run's text is no part of a value, or ""."""
        for name, label in _LABELS.items():
            if name in properties:
                is_set = is_on(properties[name])
            else:
                by_paragraph = self._sets(paragraph_style, name)
                by_run = self._sets(properties.get("rStyle") or "", name)
                # In Word, two styles that both hide or strike cancel out. A double strike stays.
                is_set = (by_paragraph or by_run) if name == "dstrike" else by_paragraph != by_run
            if is_set:
                return label
        return ""

    def _sets(self, style: str, name: str) -> bool:
        """Check a property in a style, or else in the nearest one that it is based on."""
        for _ in range(_MAX_ANCESTORS):
            if (style, name) in self._switches:
                return self._switches[style, name]
            if style not in self._parents:
                break
            style = self._parents[style]
        return False
