"""Remember the choices of a confirmed import for the next file with the same layout.

    imports_layouts: {_id: hash of the importer, organisation and headings, choices, saved_at}

*Choices* are the user's corrections (shared/imports/choices.py). Once a user has said that the
column 队员 holds names, the organisation's next file with the same headings is read that way.

Only choices about the layout are kept: no cell, row, person, constant or answer, and only digests
of the values that filter rows. A confidential importer's choices are encrypted, and are recalled
only for the same uploader.
"""

import re
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from shared.ids import id_from
from shared.imports.choices import Choices, digest
from shared.imports.columns import Column
from shared.imports.importer import Importer
from shared.imports.layout import Layout
from shared.imports.masking import mask_ids
from shared.imports.reading.proposals import UNUSUAL
from shared.imports.store.reviews import pack, unpack
from shared.imports.units import stated_units, unit_captions
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db

COLLECTION = "imports_layouts"
INDEXES = [ExpiryIndex("saved_at", 3 * 365 * 24 * 3600)]
_DIGEST = re.compile("#[0-9a-f]{6}")
_NAMES_OF_GROUPS = ("organisation", "parent", "team", "teams")


def layout_id(importer: Importer, layouts: Sequence[Layout], facts: Mapping[str, Any]) -> str:
    """Identify a file's layout. A title that states another unit makes it another layout."""
    natives = {column.unit for column in importer.columns if column.unit}
    headers = {"\t".join(heading.name for heading in layout.headings) for layout in layouts}
    headers |= {item.label for layout in layouts for item in layout.headings if item.parts[1:]}
    captions = [text for item in layouts for text in (item.sheet_name, *item.titles, *item.notes)]
    units = {unit for native in natives for unit in stated_units(unit_captions(captions), native)}
    owner = facts["by"] if importer.confidential else ""
    return id_from(importer.name, facts["organisation_id"], owner, *sorted(headers), *sorted(units))


def recall(database: Db, importer: Importer, key: str) -> Choices:
    if not (stored := database[COLLECTION].find_one({"_id": key})):
        return Choices()
    data = stored["choices"]
    return Choices(**unpack(importer.unseal(data, key) if importer.confidential else data))


def remember(database: Db, importer: Importer, key: str, choices: Choices, now: datetime) -> None:
    """Replace what is remembered for a layout."""
    values = {
        column.name: kept
        for column in filter(_names_no_person, importer.columns)
        if (kept := _without_ids(choices.values.get(column.name, {})))
    }
    # "counted" keeps or skips rows by a column's value. Recalled values are digests already.
    counted = {
        name: {text if _DIGEST.fullmatch(text) else digest(text): use for text, use in part.items()}
        for name, part in choices.counted.items()
        if mask_ids(name) == name
    }
    # A declined guess ("") and the acceptance of ill-fitting values (UNUSUAL) hold for one file.
    confirmed = {
        key: v for key, v in choices.confirmed.items() if v and not key.startswith(UNUSUAL)
    }
    kept_choices = Choices(_without_ids(choices.headings), units=choices.units, values=values)
    kept_choices |= Choices(confirmed=_without_ids(confirmed), counted=counted)
    if not (parts := kept_choices.to_json()):
        return forget(database, key)
    data = importer.seal(pack(parts), key) if importer.confidential else pack(parts)
    database[COLLECTION].replace_one({"_id": key}, {"choices": data, "saved_at": now}, upsert=True)
    return None


def forget(database: Db, key: str) -> None:
    database[COLLECTION].delete_one({"_id": key})


def _names_no_person(column: Column) -> bool:
    """Check that a field holds categories or groups, whose replacements are safe to store."""
    is_category = column.has_options or column.suggestions or column.holds_list
    return not (column.secret or column.identifies) and (
        bool(is_category) or column.name in _NAMES_OF_GROUPS
    )


def _without_ids(pairs: Mapping[str, str]) -> dict[str, str]:
    return {key: value for key, value in pairs.items() if mask_ids(key) == key}
