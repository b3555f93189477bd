"""Label records as the options of a list, so that each can be told from the others."""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

Record = Mapping[str, Any]
Option = tuple[str, str]  # id and label
FindOrganisations = Callable[[Iterable[str]], Mapping[str, Record]]


def tree_options(organisations: Sequence[Record]) -> list[Option]:
    """Return the options of organisations in tree order, each indented by its depth."""
    top = min((row["path"].count("/") for row in organisations), default=0)
    return [
        (row["_id"], "\u3000" * (row["path"].count("/") - top) + row["name"])
        for row in organisations
    ]


def owned_options(
    records: Iterable[Record], label_of: Callable[[Any], str], find: FindOrganisations
) -> list[Option]:
    """Return the options of records that have an ``organisation_path``, such as teams or venues.

    A label that occurs twice also names its record's organisation: 妇女之家（红星村妇联）. If that
    is not enough, because the villages are namesakes too, it also names their parents.
    """
    records = list(records)
    labels = [label_of(record) for record in records]
    for levels in (1, 2):
        counts = Counter(labels)
        owner_ids = {
            index: records[index]["organisation_path"].strip("/").split("/")[-levels:]
            for index, label in enumerate(labels)
            if counts[label] > 1
        }
        if not owner_ids:
            break
        owners = find({key for keys in owner_ids.values() for key in keys})
        for index, keys in owner_ids.items():
            if names := " · ".join(owners[key]["name"] for key in keys if key in owners):
                labels[index] = f"{label_of(records[index])}（{names}）"
    return [(record["_id"], label) for record, label in zip(records, labels, strict=True)]
