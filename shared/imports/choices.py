"""A user's corrections to an import. The review page, the API and the command share them.

They are sent as a mapping file, in TOML or JSON, in which every part is optional::

    headings = { "队员" = "name", "电话" = "" }    # the field of a column, or "" to leave it out
    constants = { consent = "yes" }               # for fields that the table lacks
    units = { "时长" = "minutes" }                 # the unit of a column's plain numbers
    merged = { "时长" = "once" }                   # a merged amount counts "once" or in "each" row
    blanks = { "姓名" = "above" }                  # a blank cell is as "above", or "empty"
    values = { types = { "困难户" = "low_income" } }  # by field, a replacement in all rows
    cells = { C7 = "13800138000" }                # "2019年!C7" if the file has several sheets
    rows = { 9 = "skip" }                         # or "keep", "section", "header"; "2019年!9"
    sheets = { "汇总" = "skip" }                   # "skip" or "keep"; one table is "汇总!A3"
    answers = { "new teams" = "create" }          # as the options of a question give them
    confirmed = { "护河" = "amounts" }             # likewise, but remembered for the layout
    counted = { "状态" = { "已驳回" = "skip" } }     # "skip" or "keep" the rows with a value
"""

import hashlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, fields
from typing import Any

from shared.refusal import Invalid

SKIP = "skip"
KEEP = "keep"
SECTION = "section"
HEADER = "header"
ONCE = "once"
EACH = "each"
ABOVE = "above"
EMPTY = "empty"
_ALLOWED = {
    "merged": (ONCE, EACH),
    "blanks": (ABOVE, EMPTY),
    "rows": (SKIP, KEEP, SECTION, HEADER),
    "sheets": (SKIP, KEEP),
    "counted": (SKIP, KEEP),
}
NESTED = ("values", "counted")
Path = Sequence[str]


class BadMapping(Invalid):
    zh = "对照文件有误：{zh}。"
    en = "The mapping file is not valid: {en}."


@dataclass(frozen=True)
class Choices:
    headings: Mapping[str, str] = field(default_factory=dict)
    constants: Mapping[str, str] = field(default_factory=dict)
    units: Mapping[str, str] = field(default_factory=dict)
    merged: Mapping[str, str] = field(default_factory=dict)
    blanks: Mapping[str, str] = field(default_factory=dict)
    values: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    cells: Mapping[str, str] = field(default_factory=dict)
    rows: Mapping[str, str] = field(default_factory=dict)
    sheets: Mapping[str, str] = field(default_factory=dict)
    answers: Mapping[str, str] = field(default_factory=dict)
    confirmed: Mapping[str, str] = field(default_factory=dict)
    counted: Mapping[str, Mapping[str, str]] = field(default_factory=dict)

    @classmethod
    def from_json(cls, parts: Mapping[str, Any]) -> "Choices":
        """Read the parts of a mapping file that are listed in PARTS. Raises BadMapping."""
        for name, part in parts.items():
            if name in NESTED and isinstance(part, dict):
                for table in part.values():
                    _check_part(name, table)
            else:
                _check_part(name, part)
        return cls(**parts)

    @classmethod
    def of(cls, path: Sequence[str], value: str) -> "Choices":
        """Build one choice from its path, such as ("cells", "C7") or ("values", field, text)."""
        return cls.from_json(cls.from_items([(path, value)]).to_json())

    @classmethod
    def combine(cls, sets: Iterable["Choices"]) -> "Choices":
        """Combine sets of choices. Where they differ, the later one counts."""
        return cls.from_items(item for choices in sets for item in choices.items())

    @classmethod
    def from_items(cls, items: Iterable[tuple[Path, str]]) -> "Choices":
        parts: dict[str, Any] = {}
        for (*parents, key), value in items:
            part = parts
            for name in parents:
                part = part.setdefault(name, {})
            part[key] = value
        return cls(**parts)

    def items(self) -> Iterator[tuple[tuple[str, ...], str]]:
        """Yield each choice's path and value."""
        for name in PARTS:
            for key, value in getattr(self, name).items():
                if name in NESTED:
                    yield from (((name, key, old), new) for old, new in value.items())
                else:
                    yield (name, key), value

    def to_json(self) -> dict[str, Any]:
        return {name: dict(part) for name in PARTS if (part := getattr(self, name))}

    def __or__(self, later: "Choices") -> "Choices":
        return Choices.combine((self, later))


PARTS = tuple(part.name for part in fields(Choices))


def digest(*texts: str) -> str:
    """Stand in for texts that a later file must match, but that are not to be stored."""
    return "#" + hashlib.sha256("\n".join(texts).encode(errors="replace")).hexdigest()[:6]


def _check_part(name: str, part: Any) -> None:
    if not isinstance(part, dict) or not all(isinstance(text, str) for text in part.values()):
        raise BadMapping(field="mapping", zh=f"{name} 的值须为文字", en=f"{name} must hold text")
    if name in _ALLOWED and set(part.values()).difference(_ALLOWED[name]):
        words = ", ".join(_ALLOWED[name])
        raise BadMapping(field="mapping", zh=f"{name} 只能填 {words}", en=f"{name} takes {words}")
