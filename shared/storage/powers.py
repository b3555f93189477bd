"""The declaration of a service's powers, and the query for their holders.

A power is anything that opens or changes another person's data. Each service lists its kinds in
``store/inventory.py``, and tests/architecture/test_powers.py finds undeclared ones.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import KW_ONLY, dataclass
from typing import TypedDict

from pymongo.client_session import ClientSession

from shared.storage.mongo import Db, Document


class HeldPower(TypedDict):
    """A kind of power that a person holds in one organisation. It names no case or family."""

    kind: str
    organisation_id: str
    zh: str
    en: str
    page: str


@dataclass(frozen=True, slots=True)
class Power:
    """A kind of power, with its label.

    holder        the dotted path of the holder's id, which may lead through lists
    page          where the power is handed over or granted again. ``{organisation_id}`` and
                  ``{holder_id}`` are filled in, and ``{id}`` for a record that is not confidential
    in_force      the filter for the documents that give the power
    organisation  the dotted path of the id of the organisation in which it is held
    """

    kind: str
    zh: str
    en: str
    _: KW_ONLY
    collection: str
    holder: str
    page: str
    in_force: Document
    organisation: str = "organisation_id"


def find_held(
    database: Db,
    powers: Iterable[Power],
    holder_ids: Collection[str] | None = None,
    session: ClientSession | None = None,
) -> dict[str, list[HeldPower]]:
    """Return the powers in force by holder, of these people or of everyone. One query per kind."""
    held: dict[str, list[HeldPower]] = {}
    for power in powers:
        query = power.in_force
        if holder_ids is not None:
            query = {"$and": [query, {power.holder: {"$in": list(holder_ids)}}]}
        fields = [power.holder, power.organisation]
        for row in database[power.collection].find(query, fields, session=session):
            for holder_id in _values_at(row, power.holder):
                if holder_ids is None or holder_id in holder_ids:
                    entries = held.setdefault(holder_id, [])
                    entries += (new for new in _held(power, row, holder_id) if new not in entries)
    for entries in held.values():
        entries.sort(key=lambda entry: (entry["kind"], entry["organisation_id"], entry["page"]))
    return held


def _held(power: Power, row: Document, holder_id: str) -> Iterator[HeldPower]:
    for organisation_id in _values_at(row, power.organisation):
        page = power.page.format(
            id=row["_id"], organisation_id=organisation_id, holder_id=holder_id
        )
        yield {
            "kind": power.kind,
            "organisation_id": organisation_id,
            "zh": power.zh,
            "en": power.en,
            "page": page,
        }


def _values_at(value: object, path: str) -> Iterator[str]:
    if isinstance(value, list):
        for item in value:
            yield from _values_at(item, path)
    elif path and isinstance(value, Mapping):
        key, _, rest = path.partition(".")
        yield from _values_at(value.get(key), rest)
    elif not path and isinstance(value, str):
        yield value
