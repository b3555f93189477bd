"""The ``accounts`` collection: running hour balances, updated with every journal.

The rows are described in ledger/domain/account_types.py. They include the chain heads (chains.py).
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, fields
from operator import attrgetter
from typing import cast

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.hours.core.ledger.domain.account_types import Account, IssuedTotal
from services.hours.core.ledger.domain.blocks import Block
from services.hours.core.ledger.domain.imported import ImportedJournal, imported_attendances
from services.hours.core.ledger.domain.journals import (
    OPTIONAL_COUNTERS,
    parse_account_id,
    volunteer_account,
)
from services.hours.core.ledger.store.chains import RECORD, Chain
from services.hours.core.ledger.store.commands import run_write_command
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document

COLLECTION = RECORD.accounts
INDEXES = [
    IndexModel(
        [("organisation_id", ASCENDING), ("month", ASCENDING)],
        name="issued",
        partialFilterExpression={"organisation_id": {"$exists": True}},
    )
]
_MIN_GROUP = 6  # for fewer accounts, planning one query costs more than updating each by its id


@dataclass(slots=True)
class Change:
    """A batch's increments to one account; ``star`` replaces the announced rating."""

    minutes: int = 0
    back_minutes: int = 0
    journals: int = 0
    attendances: int = 0
    star: int | None = None
    imported_minutes: int = 0
    timed_imports: int = 0


_values_of = attrgetter(*(field.name for field in fields(Change)))


def add_imported(changes: defaultdict[str, Change], journals: Iterable[ImportedJournal]) -> None:
    """Add the journals of imported hours to the changes of their accounts."""
    for journal in journals:
        for line in journal["lines"]:
            change = changes[line["account"]]
            change.minutes += line["minutes"]
            change.imported_minutes += line["minutes"]
            change.attendances += imported_attendances(journal)
            change.journals += 1
        if "windows" in journal or "overlap" in journal:
            changes[journal["lines"][0]["account"]].timed_imports += 1


class Accounts:
    """Repository of hour balances. Each method is one round trip."""

    def __init__(self, database: Db, chain: Chain) -> None:
        self._rows = database[COLLECTION]
        self._chain = chain

    def get_many(self, keys: Sequence[str], session: ClientSession | None) -> dict[str, Account]:
        """Return the existing accounts, with what a posting needs, and the chain head, by id."""
        rows = self._rows.find(
            {"_id": {"$in": [*keys, self._chain.key]}},
            ["minutes", "star", "imported_minutes", "timed_imports", "number", "digest"],
            batch_size=len(keys) + 2,
            session=session,
        )
        return cast("dict[str, Account]", {row["_id"]: row for row in rows})

    def add(
        self,
        changes: Mapping[str, Change],
        existing: Container[str],
        block: Block,
        session: ClientSession,
    ) -> None:
        """Apply the changes, creating missing accounts, and advance the chain head to ``block``.

        ``existing`` names accounts that this transaction has read. They need no upsert, which
        is slow, and those with equal changes, as is common at one shift, share a statement.
        """
        updates = [self._chain.head_update(block)]
        groups: dict[object, list[str]] = {}
        for key, change in changes.items():
            if key in existing:
                groups.setdefault(_values_of(change), []).append(key)
            else:
                updates.append(_build_upsert(key, change))
        for keys in groups.values():
            write = _build_update(changes[keys[0]])
            if len(keys) >= _MIN_GROUP:
                updates.append({"q": {"_id": {"$in": keys}}, "u": write, "multi": True})
            else:
                updates += [{"q": {"_id": key}, "u": write} for key in keys]
        command = {"update": COLLECTION, "updates": updates, "ordered": False}
        run_write_command(self._rows.database, command, session)

    def find_for_volunteer(self, volunteer_id: str) -> Account | None:
        return cast("Account | None", self._rows.find_one({"_id": volunteer_account(volunteer_id)}))

    def issued_totals(
        self, organisation_ids: Iterable[str], first: str, last: str, by: str
    ) -> list[IssuedTotal]:
        """Sum the organisations' minutes, back_minutes and attendances over a range of months.

        ``by`` is the field to group on, returned as ``_id``: "month" or "organisation_id". Hours
        imported with only a year count, as the month "2019", if the range covers that whole year.
        """
        # "2019" sorts just before "2019-01". So a range from January starts at the bare year, and
        # one that stops before December must exclude its last year.
        partial_years = [] if last.endswith("-12") else [last[:4]]
        months = {"$gte": first.removesuffix("-01"), "$lte": last, "$nin": partial_years}
        totals = aggregate_in_memory(
            self._rows,
            [
                {
                    "$match": {
                        "organisation_id": {"$in": list(organisation_ids)},
                        "month": months,
                    }
                },
                {
                    "$group": {
                        "_id": f"${by}",
                        # An organisation's account issues the minutes, so its balance is negative.
                        "minutes": {"$sum": {"$multiply": ["$minutes", -1]}},
                        "back_minutes": {"$sum": {"$multiply": ["$back_minutes", -1]}},
                        "imported_minutes": {"$sum": {"$multiply": ["$imported_minutes", -1]}},
                        "attendances": {"$sum": "$attendances"},
                    }
                },
                {"$sort": {"_id": 1}},
            ],
        )
        return cast("list[IssuedTotal]", totals)


def _build_update(change: Change) -> Document:
    write: Document = {
        "$inc": {
            "minutes": change.minutes,
            "journals": change.journals,
            "attendances": change.attendances,
        }
    }
    for name in OPTIONAL_COUNTERS:
        if increment := getattr(change, name):
            write["$inc"][name] = increment
    if change.star is not None:
        write["$set"] = {"star": change.star}
    return write


def _build_upsert(key: str, change: Change) -> Document:
    write = _build_update(change)
    if id_fields := parse_account_id(key):
        write["$setOnInsert"] = id_fields
    return {"q": {"_id": key}, "u": write, "upsert": True}
