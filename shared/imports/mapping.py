"""Read mapping files, and take each field's text from the cells of a row.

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

Without ``fields``, columns are matched by their headings. Either kind of file may also hold the
parts described in ``shared.imports.choices``, except that ``fields`` replaces ``headings``.
"""

import json
import re
import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import chain
from typing import Any

from shared.imports.choices import PARTS, BadMapping, Choices, Path
from shared.imports.columns import Column, normalise_code
from shared.imports.layout import Heading
from shared.imports.units import with_unit
from shared.parsing.cells import split_list
from shared.parsing.files import UnsupportedEncoding, decode_text
from shared.refusal import Invalid

_PLACEHOLDER = re.compile(r"\{([^{}]+)\}")


class TwinsDiffer(Invalid):
    zh = "表格中有两列都叫“{name}”，但内容不同。"
    en = "Two columns named “{name}” have different values."


@dataclass(frozen=True)
class FieldMap:
    """A column mapping. ``fields`` lists the sources to try, in order, for each import column.

    A source is a template or an {in, after, before} dict, as in the module's example. ``cells``
    maps a row's headings to its texts. ``checks_twins`` is True exactly for a mapping file's
    ``fields``. ``headings``, ``sheet``, ``answers`` (the uploader's) and ``findings`` (the
    importer's notes on the table) are only carried here for the code that parses and reports rows.
    """

    fields: Mapping[str, Sequence[Any]]
    values: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    dates: Sequence[str] = ()
    where: Mapping[str, Sequence[str]] = field(default_factory=dict)
    constants: Mapping[str, str] = field(default_factory=dict)
    checks_twins: bool = True
    """Whether columns with one heading must agree. Matching by heading asks about them instead."""
    units: Mapping[str, str] = field(default_factory=dict)
    """By heading, the unit of plain numbers where it is not the field's own."""
    lists: frozenset[str] = frozenset()
    """The fields in which ``values`` replaces single items."""
    stated: frozenset[str] = frozenset()
    """The fields that captions state."""
    headings: Mapping[str, Heading] = field(default_factory=dict)
    sheet: str = ""
    answers: Mapping[str, str] = field(default_factory=dict)
    findings: object = None
    remarks: frozenset[str] = frozenset()
    """The headings that are read without counting as ``used``."""

    def with_values(self, values: Mapping[str, Mapping[str, str]]) -> "FieldMap":
        """Return this map with further replacements."""
        added = {
            name: {**self.values.get(name, {}), **{_value_key(k): v for k, v in pairs.items()}}
            for name, pairs in values.items()
        }
        return replace(self, values={**self.values, **added})

    def includes_row(self, cells: Mapping[str, str]) -> bool:
        """Return whether the row passes the ``where`` filter."""
        if not self.where:
            return True
        return all(cells[n] in ws or (cells[n] and "*" in ws) for n, ws in self.where.items())

    def names(self, name: str) -> list[str]:
        """Return the source columns of the import column ``name``."""
        return self._names.get(name, [])

    def is_repeated(self, column: Column) -> bool:
        """Check for several columns. Those that a mapping's ``fields`` list are alternatives."""
        return not self.checks_twins and len(self.names(column.name)) > 1

    @cached_property
    def _names(self) -> dict[str, list[str]]:
        return {
            name: [heading for source in sources for heading in _source_columns(source)]
            for name, sources in self.fields.items()
        }

    @cached_property
    def used(self) -> set[str]:
        """All source columns that the mapping reads."""
        headings = {heading for name in self.fields for heading in self.names(name)}
        return (headings - self.remarks) | self.where.keys()

    def text(self, name: str, cells: Mapping[str, str]) -> str:
        """Return a row's unparsed text for the import column ``name``. Raises TwinsDiffer."""
        headings = self.names(name)
        if self.checks_twins:
            for heading in headings:
                occurrence = 2
                # "Twins" share a heading. The reader names the later ones "电话 (2)" and so on.
                while (duplicate := f"{heading} ({occurrence})") in cells:
                    if cells[duplicate] != cells[heading]:
                        raise TwinsDiffer(field=name, name=heading)
                    occurrence += 1
        text = self.replace(name, self.source_text(name, cells))
        return self.add_unit(headings[0], text) if len(headings) == 1 else text

    def source_text(self, name: str, cells: Mapping[str, str]) -> str:
        """Return a field's text before any replacement."""
        for source in self.fields.get(name, ()):
            if text := _evaluate_source(source, cells):
                return text
        return self.constants.get(name, "")

    def replace(self, name: str, text: str) -> str:
        """Apply the field's ``values`` to a text, or to each item of a list."""
        if not (replacements := self.values.get(name)):
            return text
        if (key := _value_key(text)) in replacements or name not in self.lists:
            return replacements.get(key, text)
        items = split_list(text)
        replaced = [replacements.get(_value_key(item), item) for item in items]
        return text if replaced == items else "\n".join(filter(None, replaced))

    def add_unit(self, heading: str, text: str) -> str:
        return with_unit(text, self.units[heading]) if heading in self.units else text


def read_rules(data: bytes | None, columns: Sequence[Column]) -> tuple[FieldMap | None, Choices]:
    """Return a mapping file's ``fields``, if it has any, and its choices. Raises BadMapping."""
    if not data:
        return None, Choices()
    try:
        config = _load(data)
        # Any part that is not a choice means a file with ``fields``, which reads ``values`` itself.
        has_fields = bool(config.keys() - set(PARTS))
        parts = set(PARTS) - {"headings", "values"} if has_fields else set(PARTS)
        choices = Choices.from_json({name: config.pop(name) for name in parts & config.keys()})
        field_map, unknown = _parse(config) if has_fields else (None, set[str]())
    except UnsupportedEncoding:
        raise BadMapping(field="mapping", zh="不是 UTF-8 文本", en="it is not UTF-8 text") from None
    except (KeyError, AttributeError, RecursionError):
        raise BadMapping(
            field="mapping",
            zh="缺少 fields 部分，或某一部分不是“名称 = 值”的形式",
            en="it lacks the section “fields”, or a section is not made of names and values",
        ) from None
    except (ValueError, TypeError) as error:  # these name the line or the value at fault
        reason = str(error)[:200].rstrip(".")
        raise BadMapping(field="mapping", zh=f"无法读取（{reason}）", en=reason) from None
    names = {*filter(None, choices.headings.values()), *choices.constants, *choices.values}
    if field_map:
        names |= field_map.fields.keys()
        unknown |= field_map.values.keys() - names
    variants = variant_fields(columns)
    unknown |= names - variants.keys() - {column.name for column in columns}
    if unknown:
        text = ", ".join(sorted(unknown))
        raise BadMapping(field="mapping", zh=f"无法识别字段 {text}", en=f"there is no field {text}")
    # Turn a variant such as in_2019 into its field, plus an answer that names the variant.
    if not field_map and not names.isdisjoint(variants):
        named = {title: name for title, name in choices.headings.items() if name in variants}
        choices |= Choices(
            headings={title: variants[name] for title, name in named.items()},
            values={variants[n]: pairs for n, pairs in choices.values.items() if n in variants},
            answers={f"{variants[name]} of {title}": name for title, name in named.items()},
        )
    return field_map, choices


def variant_fields(columns: Sequence[Column]) -> dict[str, str]:
    """Map each of the columns' ``variants`` to its field."""
    return {variant: column.name for column in columns for variant in column.variants}


def add_choices(data: bytes | None, choices: Choices, removed: Sequence[Path] = ()) -> bytes:
    """Return a valid mapping file as JSON, with further choices and without the ``removed``.

    A path names one choice, such as ("cells", "C7") or ("values", "sex", "F"). Its first two parts
    alone, ("values", "sex"), remove all choices below them.
    """
    config = _load(data) if data else {}
    gone = set(map(tuple, removed))
    earlier = Choices(**{name: config.pop(name) for name in PARTS if name in config})
    kept = ((path, value) for path, value in earlier.items() if gone.isdisjoint((path, path[:2])))
    combined = Choices.from_items(kept) | choices
    return json.dumps(config | combined.to_json(), default=str).encode()


def _value_key(text: str) -> str:
    return normalise_code(text).casefold()


def check_header(field_map: FieldMap, header: Sequence[str]) -> None:
    """Raise BadMapping if the table lacks a column that the mapping file names."""
    if absent := ", ".join(sorted(field_map.used - set(header))):
        zh = f"表格没有列 {absent}"
        en = f"the table has no column {absent}"
        raise BadMapping(field="mapping", zh=zh, en=en)


def _load(data: bytes) -> dict[str, Any]:
    text = decode_text(data).text
    return dict(json.loads(text) if text.lstrip().startswith("{") else tomllib.loads(text))


def _parse(config: dict[str, Any]) -> tuple[FieldMap, set[str]]:
    """Return the mapping and the names of any unknown sections in the file."""
    fields, where = (
        {name: value if isinstance(value, list) else [value] for name, value in part.items()}
        for part in (config.pop("fields"), config.pop("where", {}))
    )
    for source in chain.from_iterable(fields.values()):
        _source_columns(source)
    values = {
        name: {_value_key(str(old)): str(new) for old, new in replacements.items()}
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
        if "after" in source:
            piece = piece.partition(source["after"])[2]  # empty if the cell lacks that text
        if "before" in source:
            piece = piece.partition(source["before"])[0]
        return piece
    headings = _PLACEHOLDER.findall(source)
    if headings and not any(cells[heading] for heading in headings):
        return ""
    if headings == [source[1:-1]]:
        return cells[headings[0]]
    return " ".join(_PLACEHOLDER.sub(lambda match: cells[match[1]], source).split())
