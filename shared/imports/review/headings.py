"""The view model of a reviewed sheet's headings, which say what each column is read as.

Each column of the uploaded sheet has a drop-down of the importer's fields, with the likely ones
first. ``SheetColumn`` is a column of the file; ``Column`` is such a field.
"""

from collections.abc import Iterable, Mapping, Sequence
from heapq import nlargest
from itertools import pairwise
from typing import NamedTuple

from shared.imports.columns import Column
from shared.imports.masking import mask_ids
from shared.imports.reading.facets import label_value
from shared.imports.review.model import FilterValue, SheetColumn, SheetRow, SheetTable
from shared.imports.units import size_of, unit_options
from shared.pages.words import t

_MAX_LIKELY = 4
_MIN_SCORE = 0.2
Options = list[tuple[str, str]]


class FilterItem(NamedTuple):
    label: str
    rows: int
    is_kept: bool


class HeadingView(NamedTuple):
    column: SheetColumn
    text: str
    likely: Options
    others: Options
    units: Options
    is_doubtful: bool
    """True if an open question is about the column's meaning."""
    values: list[FilterItem]

    @property
    def label(self) -> str:
        return f"{self.column['letter']} {self.text}: "

    @property
    def is_filtered(self) -> bool:
        return not all(item.is_kept for item in self.values)

    @property
    def has_blank_rule(self) -> bool:
        """Whether to offer "A blank cell means: the same as above, or not given".

        A column that filters the rows by its ``values`` shows those instead.
        """
        # "blanks" is the rule in force, if any; "has_blanks" is whether a cell is empty now.
        has_blanks = self.column["blanks"] or self.column["has_blanks"]
        return bool(self.column["field"] and has_blanks and not self.values)


def list_headings(
    table: SheetTable,
    rows: Sequence[SheetRow],
    fields: Mapping[str, Column],
    proposed: Mapping[str, str],
    filters: Mapping[str, Sequence[FilterValue]],
) -> list[HeadingView]:
    """Describe the columns. ``proposed`` has the fields that open questions give to headings."""
    used = {column["field"] for column in table["columns"]}
    headings = []
    for index, column in enumerate(table["columns"]):
        name = column["name"]
        texts = {row["cells"][index] for row in rows}
        likely = list_meanings(_rank_meanings(column, texts, fields.values(), used))
        others = [item for item in list_meanings(fields.values()) if item not in likely]
        if name in proposed and (field := fields.get(column["field"] or proposed[name])):
            # Relabel the selected option as "Phone?". Its value stays, so that submitting the form
            # does not answer the question.
            asking = (column["field"], t(f"{field.zh}？", f"{field.en}?"))
            likely = [
                asking if value == column["field"] else (value, text) for value, text in likely
            ]
        values = [
            FilterItem(t(*label_value(item["value"])), item["count"], item["is_kept"])
            for item in filters.get(name, ())
        ]
        units = _list_units(column, fields.get(column["field"]))
        headings.append(
            HeadingView(column, mask_ids(name), likely, others, units, name in proposed, values)
        )
    return headings


def list_meanings(fields: Iterable[Column]) -> Options:
    return [
        ("", t("不导入", "Not used")),
        *((field.name, t(field.zh, field.en)) for field in fields),
    ]


def _rank_meanings(
    column: SheetColumn, texts: set[str], fields: Iterable[Column], used: set[str]
) -> list[Column]:
    """List the likely fields: the present one, then by options, likeness of headings, and need."""
    # Likeness counts the pairs of adjacent characters that a field's name shares with the heading:
    # 联系电话 gives 联系, 系电 and 电话.
    pairs = {*map("".join, pairwise(column["name"][:20].lower()))}

    def score(field: Column) -> float:
        words = (word.casefold() for word in (field.zh, field.en, *field.also))
        likeness = max(sum(pair in word for pair in pairs) / len(word) for word in words)
        has_option = any(map(texts.intersection, field.choices.values()))
        is_missing = field.required and used.isdisjoint((field.name, *field.unless))
        # The other terms normally stay below 3, so the present field leads. The score only orders
        # the drop-down, and never assigns a field.
        return 3 * (field.name == column["field"]) + has_option + likeness + is_missing / 2

    return [field for field in nlargest(_MAX_LIKELY, fields, score) if score(field) > _MIN_SCORE]


def _list_units(column: SheetColumn, field: Column | None) -> Options:
    """List an amount's units. The one in effect keeps the file's spelling as its value."""
    if not (field and field.unit):
        return []
    current = column["unit"]
    size = size_of(current or field.unit, field.unit)
    options = [
        (current if size_of(zh, field.unit) == size else zh, t(zh, en))
        for zh, en in unit_options(field.unit)
    ]
    return options if current in dict(options) else [(current, current or field.unit), *options]
