"""The declaration of a service's powers, and the query for their holders.

Each service lists its kinds in ``store/inventory.py``, and tests/architecture/test_powers.py finds
undeclared ones.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import KW_ONLY, dataclass
from datetime import date
from typing import Any, TypedDict

from pymongo.client_session import ClientSession

from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document


class HeldPower(TypedDict):
    """A kind of power that a person holds in one organisation. It names no case or family."""

    kind: str
    organisation_id: str | None
    zh: str
    en: str
    page: str


@dataclass(frozen=True, slots=True)
class Power:
    """A kind of power, with its label.

    holder        the dotted path of the holder's id, which may lead through lists
    page          where the power is handed over or granted again, if it can be. ``{holder_id}`` is
                  filled in, and ``{id}`` for a record of the volunteers service
    in_force      the filter for the documents that give the power
    organisation  the dotted path of the id of the organisation in which it is held; None if that
                  would reveal where a confidential case lies
    last_day      the key beside the holder's id that holds the date on which the power ends
    suspended     the key of the list of those holders whose power awaits a confirmation
    is_team       whether ``holder`` names a team, all of whose members hold the power
    """

    kind: str
    zh: str
    en: str
    _: KW_ONLY
    collection: str
    holder: str
    page: str
    in_force: Document
    organisation: str | None = "organisation_id"
    last_day: str | None = None
    suspended: str | None = None
    is_team: bool = False


def find_held(
    database: Db,
    powers: Iterable[Power],
    *,
    holder_ids: Collection[str] | None = None,
    today: date = date.min,
    session: ClientSession | None = None,
) -> dict[str, list[HeldPower]]:
    """Return the powers in force by holder, of these people or of everyone.

    The number of queries depends only on the number of kinds.
    """
    held: dict[str, list[HeldPower]] = {}
    for power in powers:
        rows = _find_rows(database, power, holder_ids, session)
        named = [(key, row) for row in rows for key in _named_ids(power, row, today)]
        if power.is_team:
            members = _find_members(database, {team_id for team_id, _ in named}, session)
            named = [(key, row) for team_id, row in named for key in members.get(team_id, ())]
        for holder_id, row in named:
            if holder_ids is None or holder_id in holder_ids:
                entries = held.setdefault(holder_id, [])
                entries += (new for new in _describe(power, row, holder_id) if new not in entries)
    for entries in held.values():
        entries.sort(key=lambda row: (row["kind"], row["organisation_id"] or "", row["page"]))
    return held


def _find_rows(
    database: Db, power: Power, holder_ids: Collection[str] | None, session: ClientSession | None
) -> list[Document]:
    """Return the distinct values of the fields that the power reads."""
    conditions = [power.in_force]
    if holder_ids is not None and not power.is_team:
        conditions.append({power.holder: {"$in": list(holder_ids)}})
    paths = (
        power.holder,
        power.organisation,
        power.suspended,
        "_id" if "{id}" in power.page else None,
    )
    fields = {path.partition(".")[0] for path in paths if path}
    pipeline: list[Document] = [
        {"$match": {"$and": conditions}},
        {"$group": {"_id": {name: f"${name}" for name in fields}}},
    ]
    groups = aggregate_in_memory(database[power.collection], pipeline, session=session)
    return [row["_id"] for row in groups]


def _named_ids(power: Power, row: Document, today: date) -> Iterator[str]:
    parent, _, key = power.holder.rpartition(".")
    suspended_ids = set(_values_at(row, power.suspended)) if power.suspended else set()
    for entry in _values_at(row, parent):
        if not power.last_day or entry[power.last_day] >= today.isoformat():
            yield from (held for held in _values_at(entry, key) if held not in suspended_ids)


def _find_members(
    database: Db, team_ids: Collection[str], session: ClientSession | None
) -> dict[str, list[str]]:
    if not team_ids:
        return {}
    members: dict[str, list[str]] = {}
    query = {"team_ids": {"$in": list(team_ids)}}
    for person in database["people"].find(query, ["team_ids"], session=session):
        for team_id in person["team_ids"]:
            members.setdefault(team_id, []).append(person["_id"])
    return members


def _describe(power: Power, row: Document, holder_id: str) -> Iterator[HeldPower]:
    page = power.page.format(id=row.get("_id"), holder_id=holder_id)
    organisation_ids = list(_values_at(row, power.organisation)) if power.organisation else []
    for key in organisation_ids or [None]:
        yield HeldPower(kind=power.kind, organisation_id=key, zh=power.zh, en=power.en, page=page)


def _values_at(value: object, path: str) -> Iterator[Any]:
    if isinstance(value, list):
        for item in value:
            yield from _values_at(item, path)
    elif path and isinstance(value, Mapping):
        key, _, rest = path.partition(".")
        yield from _values_at(value.get(key), rest)
    elif not path and value is not None:
        yield value
