"""The fields by which a service's records refer to people, organisations and other records.

Undoing an import keeps whatever is referred to. Each service lists its references in
``store/references.py``. Most follow from its inventory, so a new collection counts by default.

For example, an imported volunteer who has since signed up is not removed, because the sign-up holds
that volunteer's id.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from types import MappingProxyType
from typing import NamedTuple

from pymongo.client_session import ClientSession

from shared.storage.inventory import Inventory
from shared.storage.mongo import Db


class Reference(NamedTuple):
    """A field that holds a ``subject``'s id after ``prefix``, or its path.

    ``reason`` is a key of shared.imports.undo.reasons.REASONS.
    """

    subject: str  # the kind of record referred to, such as "person"
    collection: str
    field: str
    reason: str
    prefix: str = ""
    where: Mapping[str, object] = MappingProxyType({})
    is_path: bool = False


def references_to_people(
    inventory: Inventory, reason: str, ignored: Collection[str]
) -> Iterator[Reference]:
    """Yield the fields that name a person, except in the ``ignored`` collections."""
    fields = [
        (entry.collection, owner, entry.prefix)
        for entry in inventory.personal
        for owner in entry.owner
    ]
    fields += [(power.collection, power.holder, "") for power in inventory.powers]
    for name in inventory.not_powers:
        collection, _, field = name.partition(".")
        fields.append((collection, field, ""))
    for collection, field, prefix in dict.fromkeys(fields):
        if collection not in ignored:
            yield Reference("person", collection, field, reason, prefix)


def references_to_organisations(
    inventory: Inventory, reason: str, ignored: Collection[str] = ()
) -> Iterator[Reference]:
    """Yield the fields of the records that belong to an organisation. Replicas do not count."""
    for entry in inventory.located:
        if entry.collection in ignored:
            continue
        if entry.on_move == "rewrite":
            yield Reference("organisation", entry.collection, entry.path, reason, is_path=True)
        elif entry.on_move == "lookup":
            yield Reference("organisation", entry.collection, "organisation_id", reason)


def find_referenced(
    database: Db,
    references: Sequence[Reference],
    subject: str,
    ids: Sequence[str],
    ids_by_path: Mapping[str, str] = MappingProxyType({}),
    session: ClientSession | None = None,
) -> dict[str, str]:
    """Map each id that is referred to to the reason of the first such reference."""
    reasons: dict[str, str] = {}
    for reference in references:
        if reference.subject != subject:
            continue
        wanted = ids_by_path if reference.is_path else {reference.prefix + key: key for key in ids}
        query = {**reference.where, reference.field: {"$in": [*wanted]}}
        rows = database[reference.collection]
        for value in rows.distinct(reference.field, query, session=session):
            if isinstance(value, str) and value in wanted:
                reasons.setdefault(wanted[value], reference.reason)
    return reasons
