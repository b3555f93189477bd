"""The ``journals`` collection: the append-only hours ledger.

The collection also holds the hash-chain blocks, of kind "page" (ledger/domain/blocks.py).
The ``outbox`` of a block carries the events of its journals until they are published.

The index starts with ``volume``, so queries name it too. Imported hours have the volume 0, so
``volume > 0`` means all attendances.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, cast

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.hours.core.ledger.domain.account_types import ChainHead
from services.hours.core.ledger.domain.allocation import REACH
from services.hours.core.ledger.domain.blocks import BLOCK
from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import journal_id
from services.hours.core.ledger.domain.stints import Stint
from services.hours.core.ledger.domain.times import from_epoch_minute, to_epoch_minute, volume_of
from services.hours.core.ledger.store.chains import RECORD, Chain, EncodedBatch
from services.hours.core.ledger.store.commands import run_write_command
from services.hours.core.rules.domain.values import DAY
from shared.storage import paging
from shared.storage.inventory import originating_from
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry, outbox_index
from shared.storage.repeats import command_id_field

COLLECTION = RECORD.journals
INDEXES = [
    IndexModel(
        [
            ("volume", DESCENDING),
            ("volunteer_id", ASCENDING),
            ("check_in_at", DESCENDING),
            ("_id", DESCENDING),
        ],
        name="volumes",
    ),
    IndexModel(
        ["volunteer_id", "date"],
        name="imported_days",
        partialFilterExpression={"volume": IMPORTED_VOLUME},
    ),
    outbox_index(),
]
NO_BLOCK = {"kind": {"$ne": BLOCK}}
_OF_ATTENDANCES = {"kind": {"$in": ["credit", "reversal"]}}
_SUMMARY_PROJECTION = dict.fromkeys(
    (
        "kind",
        "attendance_id",
        "attendance_revision",
        "volunteer_id",
        "merged_from",
        "shift_id",
        "check_in_at",
        "window",
    ),
    1,
)
_BATCH_SIZE = 100_000
# The shortest month, so that stepping by it skips none.
_MONTH = timedelta(days=28)
_CHECK_IN = paging.checked(datetime, lambda moment: 1990 <= moment.year < 2200)
_STATEMENT_ORDER = paging.Keyset(
    DESCENDING,
    {"check_in_at": _CHECK_IN, "_id": paging.checked(str)},
    refuses_blank=True,
    single_scan=True,
)


def journal_collection(database: Db) -> Collection[Journal]:
    """Return the collection, typed for queries that match journals and no blocks."""
    return cast("Collection[Journal]", database[COLLECTION])


class Journals:
    """Repository of hours journals. Each method is one round trip.

    Blocks and imported hours are in no month's volume, so only queries by id exclude them.
    ``after_removal`` is told the ids of the attendances that a posting has voided or reversed.
    """

    def __init__(
        self,
        database: Db,
        chain: Chain,
        *,
        after_removal: Callable[[Sequence[str], ClientSession], None],
    ) -> None:
        self.after_removal = after_removal
        self._rows = journal_collection(database)
        self._database = database
        self._chain = chain

    def nearby_summaries(self, stints: Iterable[Stint], session: ClientSession) -> list[Journal]:
        """Return summaries of nearby journals, enough to rule out duplicates and overlaps.

        Covers each attendance's first journal and the volunteer's journals within a day.
        """
        return self._find(_nearby_query(stints, DAY), _SUMMARY_PROJECTION, session)

    def near(self, stints: Iterable[Stint], session: ClientSession) -> list[Journal]:
        """Return each attendance's first journal and the volunteer's journals within 2 * REACH."""
        return self._find(_nearby_query(stints, 2 * REACH), None, session)

    def chains(
        self, attendance_ids: Iterable[str], session: ClientSession | None = None
    ) -> list[Journal]:
        """Return all journals of these attendances."""
        # Ids are "<attendance id>-000" and so on. "." follows "-", so this matches the prefix.
        ranges = [{"_id": {"$gte": f"{key}-", "$lt": f"{key}."}} for key in attendance_ids]
        return self._find({"$or": ranges, **_OF_ATTENDANCES}, None, session)

    def list_by_ids(self, keys: Sequence[str], session: ClientSession) -> list[Journal]:
        return self._find({"_id": {"$in": list(keys)}, **_OF_ATTENDANCES}, None, session)

    def list_for_volunteers(
        self, volunteer_ids: Sequence[str], session: ClientSession
    ) -> list[Journal]:
        """Return all attendance journals of these volunteers."""
        query = {"volume": {"$gt": 0}, "volunteer_id": {"$in": list(volunteer_ids)}}
        return self._find(query, None, session)

    def list_between(
        self,
        people: Iterable[str],
        first: datetime,
        last: datetime,
        session: ClientSession | None = None,
    ) -> list[Journal]:
        """Return the volunteers' journals with a check-in from ``first`` until before ``last``."""
        volumes = {volume_of(to_epoch_minute(last))}
        moment = first
        while moment < last:
            volumes.add(volume_of(to_epoch_minute(moment)))
            moment += _MONTH
        query = {
            "volume": {"$in": sorted(volumes)},
            "volunteer_id": {"$in": list(people)},
            "check_in_at": {"$gte": first, "$lt": last},
        }
        return list(self._rows.find(query, batch_size=_BATCH_SIZE, session=session))

    def at_shift(self, record: Mapping[str, Any], session: ClientSession | None) -> list[Journal]:
        """Return the journals for the volunteer and shift in ``record``."""
        first = to_epoch_minute(record["shift_start"]) - DAY
        last = to_epoch_minute(record["shift_end"]) + DAY
        query: Document = {
            "volume": {"$gte": volume_of(first), "$lte": volume_of(last)},
            "volunteer_id": record["volunteer_id"],
            "check_in_at": {"$gt": from_epoch_minute(first), "$lt": from_epoch_minute(last)},
            "shift_id": record["shift_id"],
        }
        return self._find(query, None, session)

    def list_at_shifts(self, people: Iterable[str], shift_ids: Iterable[str]) -> list[Journal]:
        """Return the journals that any of these volunteers has at any of these shifts."""
        query = {
            "volume": {"$gt": 0},
            "volunteer_id": {"$in": list(people)},
            "shift_id": {"$in": list(shift_ids)},
        }
        return self._find(query, None, None)

    def find(self, key: str, session: ClientSession | None = None) -> Journal | None:
        return self._rows.find_one({"_id": key, **_OF_ATTENDANCES}, session=session)

    def services(self, keys: Iterable[str]) -> dict[str, Journal]:
        """Return the activity title and check-in time, or import source, of these journals."""
        fields = {"activity_title": 1, "check_in_at": 1, "source": 1}
        return {row["_id"]: row for row in self._rows.find({"_id": {"$in": list(keys)}}, fields)}

    def encode(
        self, journals: Sequence[Mapping[str, Any]], accounts: Mapping[str, ChainHead], at: datetime
    ) -> EncodedBatch:
        """Prepare the next block, without a round trip; ``accounts`` includes the chain head."""
        if command_fields := command_id_field():
            journals = [{**journal, **command_fields} for journal in journals]
        return self._chain.build_block(journals, accounts, at)

    def append(
        self, batch: EncodedBatch, outbox: list[OutboxEntry], session: ClientSession
    ) -> None:
        """Insert journals and their block. Raises BulkWriteError if a journal already exists."""
        run_write_command(self._database, self._chain.insert_command(batch, outbox), session)

    def statement(
        self, volunteer_id: str, origins: Sequence[str], cursor: str | None, limit: int
    ) -> paging.Page[Journal]:
        """Return a page of the volunteer's journals that ``origins`` earned, latest first.

        ``origins`` are the ids of her profile and of the duplicates that are merged into it now.
        """
        query: Document = {"volume": {"$gt": 0}, "volunteer_id": volunteer_id}
        query |= originating_from(origins)
        if last := _STATEMENT_ORDER.position(cursor):
            query["volume"] = {"$lte": volume_of(to_epoch_minute(last["check_in_at"]))}
        sort = [("volume", DESCENDING), *_STATEMENT_ORDER.sort]
        return _STATEMENT_ORDER.find(self._rows, query, cursor, limit, sort=sort, hint="volumes")

    def _find(
        self, query: Document, fields: Document | None, session: ClientSession | None
    ) -> list[Journal]:
        return list(self._rows.find(query, fields, batch_size=_BATCH_SIZE, session=session))


def _nearby_query(stints: Iterable[Stint], reach: int) -> Document:
    """Build a query for journals within ``reach`` minutes of each stint.

    Stints on the same day share a clause: a batch usually covers one day, a replay many.
    """
    heads: list[str] = []
    people: dict[int, set[str]] = {}
    spans: dict[int, tuple[int, int]] = {}
    for stint in stints:
        heads.append(journal_id(stint.attendance_id, 0))
        day = stint.check_in // DAY
        people.setdefault(day, set()).add(stint.volunteer_id)
        low, high = spans.get(day, (stint.check_in, stint.check_in))
        spans[day] = (min(low, stint.check_in), max(high, stint.check_in))
    clauses: list[Document] = [{"_id": {"$in": heads}}]
    for day, (low, high) in spans.items():
        first = low - reach
        last = high + 1 + reach
        clauses.append(
            {
                "volume": {"$in": list({volume_of(first), volume_of(last)})},
                "volunteer_id": {"$in": list(people[day])},
                "check_in_at": {"$gt": from_epoch_minute(first), "$lt": from_epoch_minute(last)},
            }
        )
    return {"$or": clauses}
