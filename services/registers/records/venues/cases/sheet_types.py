"""Decide the type of an imported venue, from its cell, its name or the user's answer."""

from collections.abc import Mapping

from services.registers.core.figures.domain.venue_types import VenueType
from services.registers.records.venues import domain
from services.registers.records.venues.cases.sheet_columns import type_label_in
from shared.imports.columns import CellMissing, normalise_code
from shared.imports.importer import ParsedRow
from shared.imports.questions import Question, answer, unknown_value


def _type_from_name(title: str, types: Mapping[str, VenueType]) -> str | None:
    """Return the type that a venue's name contains, such as 妇女之家 in 东村妇女之家."""
    # Only an office's own types have an id, and their key is their title.
    custom_types = [value for value, kind in types.items() if kind.id and value in title]
    # Any sign of a shelter comes first, because a shelter's address must never be stored.
    for value in custom_types:
        if types[value].is_shelter:
            return value
    if domain.SHELTER_NAME.search(title):
        return "shelter"
    if len(custom_types) == 1:
        return custom_types[0]
    if label := type_label_in(title):
        return next(value for value, kind in types.items() if kind.zh == label)
    return None


def read_type(row: ParsedRow, types: Mapping[str, VenueType]) -> str:
    """Return a venue's type, or raise an error that asks for it.

    The order of preference is the row's own cell, the venue's name, a caption of the table, and the
    user's answer for all venues without a type.
    """
    title = row.values["title"]
    stated = row.values["type"]
    key = "venues without type"
    has_own_cell = stated and "type" not in row.captioned
    if not has_own_cell and (named_type := _type_from_name(title, types)):
        return named_type
    chosen = normalise_code(stated or row.answers.get(key) or "").casefold()
    for value in types:
        if normalise_code(value).casefold() == chosen:
            return value
    if stated:
        known = [(value, kind.zh, kind.en) for value, kind in types.items()]
        raise domain.UnknownVenueType(field="type").asking(unknown_value("type", stated, known))
    options = [answer(key, value, kind.zh, kind.en) for value, kind in types.items()]
    zh = "没有写类型的阵地是哪一类？"
    en = "What type are the venues that state none?"
    raise CellMissing(field="type").asking(Question(key, zh, en, options))
