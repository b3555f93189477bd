"""Map the columns of an uploaded table to import columns, by heading or with a mapping file.

A mapping file is TOML or JSON, with up to four parts::

    dates = ["%d/%m/%Y"]                        # strptime formats, tried before the usual ones
    where = { STATUS = ["open", "full"] }       # only these rows; "*" for all that are not empty
    [fields]                                    # import column = source
    name = "{FIRSTNAME} {SURNAME}"              # a template with {source column} placeholders
    source = "club-2025"                        # a constant
    kind = ["{CATEGORY}", "other"]              # the first that is not empty
    address = { in = "PLACE", after = "at ", before = ";" }  # a piece of a cell
    [values.sex]                                # source value = imported value
    F = "female"

The mapping page writes a simpler form, in which the other headings are matched as usual::

    headings = { "队员" = "name", "电话" = "" }     # heading = import column, or "" to leave it out
    constants = { consent = "yes" }               # for columns that the table lacks
"""

import codecs
import json
import re
import tomllib
from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass, field
from functools import cached_property
from itertools import chain
from typing import Any

from shared.imports.columns import Column, has_text
from shared.imports.headings import index_headings, normalise_heading
from shared.imports.surveys import QUESTION_NUMBER, WENJUANXING_CHANNEL, WENJUANXING_MARK
from shared.refusal import Invalid

_UTF_16 = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
_PLACEHOLDER = re.compile(r"\{([^{}]+)\}")


class BadMapping(Invalid):
    zh, en = "对照文件有误：{zh}。", "The mapping file is not valid: {en}."


class ColumnsMissing(Invalid):
    zh = "表格缺少必填列：{zh}。请使用模板，或指定各列的对应关系。"
    en = "Required columns are missing: {en}. Use the template or map your columns."


class TwinsDiffer(Invalid):
    """Raised when two columns with the same heading hold different values."""

    zh, en = "有两列同名“{name}”，内容不同。", "Two columns named “{name}” have different values."


@dataclass(frozen=True)
class ColumnChoices:
    """Corrections to the automatic matching of headings."""

    headings: Mapping[str, str] = field(default_factory=dict)
    constants: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class FieldMap:
    """A column mapping. ``fields`` lists the sources to try, in order, for each import column."""

    fields: Mapping[str, Sequence[Any]]
    values: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    dates: Sequence[str] = ()
    where: Mapping[str, Sequence[str]] = field(default_factory=dict)
    repeats: Mapping[str, str] = field(default_factory=dict)
    """Survey questions that repeat an earlier one, each with the heading of that one."""
    constants: Mapping[str, str] = field(default_factory=dict)
    chosen: frozenset[str] = frozenset()
    """Headings that the user decided on. They need not agree with a column of the same name."""

    def includes_row(self, cells: Mapping[str, str]) -> bool:
        """Return whether the row passes the ``where`` filter."""
        return all(cells[n] in ws or (cells[n] and "*" in ws) for n, ws in self.where.items())

    def names(self, name: str) -> list[str]:
        """Return the source columns of the import column ``name``."""
        return [
            heading for source in self.fields.get(name, ()) for heading in _source_columns(source)
        ]

    @cached_property
    def used(self) -> set[str]:
        """All source columns that the mapping reads."""
        return {heading for name in self.fields for heading in self.names(name)} | self.where.keys()

    def text(self, name: str, cells: Mapping[str, str]) -> str:
        """Return a row's unparsed text for the import column ``name``. Raises TwinsDiffer."""
        for heading in self.names(name):
            for repeat, first in self.repeats.items():
                if first == heading and has_text(cells[repeat]) and cells[repeat] != cells[heading]:
                    raise TwinsDiffer(field=name, name=normalise_heading(heading))
            occurrence = 2
            while (duplicate := f"{heading} ({occurrence})") in cells:
                if cells[duplicate] != cells[heading] and duplicate not in self.chosen:
                    raise TwinsDiffer(field=name, name=heading)
                occurrence += 1
        texts = (_evaluate_source(source, cells) for source in self.fields.get(name, ()))
        value = next(filter(None, texts), self.constants.get(name, ""))
        return self.values.get(name, {}).get(value.casefold(), value)


def map_by_headings(
    columns: Sequence[Column], header: Sequence[str], choices: ColumnChoices | None = None
) -> FieldMap:
    """Build a complete mapping from the headings. Raises ColumnsMissing."""
    field_map = match_headings(columns, header, choices or ColumnChoices())
    if missing := missing_columns(columns, {*field_map.fields, *field_map.constants}):
        zh, en = "、".join(c.zh for c in missing), ", ".join(c.en for c in missing)
        raise ColumnsMissing(field="file", zh=zh, en=en)
    return field_map


def match_headings(
    columns: Sequence[Column], header: Sequence[str], choices: ColumnChoices
) -> FieldMap:
    """Match headings in either language, including known synonyms. ``choices`` take priority."""
    headings = index_headings(columns)
    matches: dict[str, tuple[int, str]] = {}
    repeats: dict[str, str] = {}
    for title in header:
        rank, name = headings.get(normalise_heading(title), (0, ""))
        if title in choices.headings:
            rank, name = -1, choices.headings[title]
        elif title == WENJUANXING_CHANNEL and WENJUANXING_MARK in header:
            continue
        if name and (name not in matches or rank < matches[name][0]):
            matches[name] = (rank, title)
        elif name and rank == matches[name][0] and QUESTION_NUMBER.match(matches[name][1]):
            repeats[title] = matches[name][1]
    return FieldMap(
        {name: [{"in": title}] for name, (_, title) in matches.items()},
        repeats=repeats,
        constants={name: text for name, text in choices.constants.items() if name not in matches},
        chosen=frozenset(choices.headings),
    )


def missing_columns(columns: Sequence[Column], present: Set[str]) -> list[Column]:
    """List the required columns for which neither they nor a replacement are present."""
    return [c for c in columns if c.required and present.isdisjoint({c.name, *c.unless})]


def read_choices(data: bytes | None, columns: Sequence[Column]) -> ColumnChoices | None:
    """Parse the simple form of a mapping; return None for any other file. Raises BadMapping."""
    if not data:
        return ColumnChoices()
    try:
        config = _load(data)
    except (ValueError, RecursionError):
        return None
    if not config or config.keys() - {"headings", "constants"}:
        return None
    for name, part in config.items():
        if not isinstance(part, dict) or not all(isinstance(text, str) for text in part.values()):
            raise BadMapping(
                field="mapping", zh=f"{name} 的值须为文字", en=f"{name} must hold text"
            )
    choices = ColumnChoices(**config)
    names = {*filter(None, choices.headings.values()), *choices.constants}
    _refuse_unknown(names - {column.name for column in columns})
    return choices


def read_mapping(data: bytes, columns: Sequence[Column]) -> FieldMap:
    """Parse and validate a mapping file. Raises BadMapping."""
    try:
        field_map, unknown = _parse(data)
    except (ValueError, KeyError, TypeError, AttributeError, RecursionError) as error:
        reason = str(error)[:200] or type(error).__name__
        raise BadMapping(field="mapping", zh=f"无法读取（{reason}）", en=reason) from None
    column_names = {column.name for column in columns}
    unknown |= (field_map.fields.keys() - column_names) | (
        field_map.values.keys() - field_map.fields.keys()
    )
    _refuse_unknown(unknown)
    return field_map


def _refuse_unknown(unknown: Set[str]) -> None:
    if unknown:
        names = ", ".join(sorted(unknown))
        raise BadMapping(
            field="mapping", zh=f"无法识别字段 {names}", en=f"there is no field {names}"
        )


def check_header(field_map: FieldMap, header: Sequence[str]) -> None:
    """Raise BadMapping if the table lacks a column that the mapping file names."""
    if absent := field_map.used - set(header):
        names = ", ".join(sorted(absent))
        raise BadMapping(
            field="mapping", zh=f"表格没有列 {names}", en=(f"the table has no column {names}")
        )


def _load(data: bytes) -> dict[str, Any]:
    text = data.decode("utf-16" if data[:2] in _UTF_16 else "utf-8-sig")
    return dict(json.loads(text) if text.lstrip().startswith("{") else tomllib.loads(text))


def _parse(data: bytes) -> tuple[FieldMap, set[str]]:
    """Return the mapping and the names of any unknown sections in the file."""
    config = _load(data)
    fields, where = (
        {name: value if isinstance(value, list) else [value] for name, value in part.items()}
        for part in (config.pop("fields"), config.pop("where", {}))
    )
    for source in chain.from_iterable(fields.values()):
        _source_columns(source)
    values = {
        name: {str(old).casefold(): str(new) for old, new in replacements.items()}
        for name, replacements in config.pop("values", {}).items()
    }
    dates = [str(pattern) for pattern in config.pop("dates", [])]
    return FieldMap(fields, values, dates, where), set(config)


def _source_columns(source: Any) -> list[str]:
    if isinstance(source, dict):
        texts = all(isinstance(text, str) and text for text in source.values())
        if not texts or source.keys() - {"in", "after", "before"}:
            raise ValueError(f"{source}: only the strings in, after and before are allowed")
        return [source["in"]]
    if not isinstance(source, str):
        raise TypeError(f"{source!r} is not a string")
    return _PLACEHOLDER.findall(source)


def _evaluate_source(source: Any, cells: Mapping[str, str]) -> str:
    """Evaluate one source for a row.

    A template whose placeholders are all empty gives "". A single cell is returned unchanged.
    """
    if isinstance(source, dict):
        piece = cells[source["in"]]
        _, mark, rest = piece.partition(source["after"]) if "after" in source else ("", "x", piece)
        return (rest.partition(source["before"])[0] if "before" in source else rest) if mark else ""
    headings = _PLACEHOLDER.findall(source)
    if headings and not any(cells[heading] for heading in headings):
        return ""
    if headings == [source[1:-1]]:
        return cells[headings[0]]
    return " ".join(_PLACEHOLDER.sub(lambda match: cells[match[1]], source).split())
