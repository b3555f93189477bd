"""Find the activities that match a search word, through their search entries.

An activity's *entry* is indexed by *pieces*, short substrings of its texts; see
programme/store/search_pieces.py. A word has several *choices* of pieces to look up, and any one
finds all its matches. For 志愿义诊, a rare 义诊 is quicker to read than a common 志愿. The entries
found are then compared with the whole word. ``holder_id`` is the caller as a person in charge.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import islice
from math import ceil
from typing import cast

from pymongo import ASCENDING, DESCENDING
from pymongo.collection import Collection
from pymongo.cursor import Cursor

from services.activities.core.programme.domain.charge import led_by
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.search import text_filter
from services.activities.core.programme.store.search_index import COLLECTION, LISTED, scope_of
from services.activities.core.programme.store.search_pieces import AlternativePieces, piece_choices
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

_FIELDS = (
    *("title", "status", "address", "organisation_path", "person_in_charge_id", "charge_ended"),
    *("starts_at", "ends_at", "shifts.shift_id", "held_in", "day_part"),
)
_MAX_PROBES = 6
_FEW = 50  # entries that are quicker to read than to look for a rarer piece


@dataclass(frozen=True, slots=True)
class _IndexRange:
    """The entries within ``bounds``, in the order in which an index has them for each piece."""

    entries: Collection[Document]
    index: str
    bounds: Document
    field: str
    direction: int

    def find(
        self, choice: AlternativePieces, where: Document, fields: Document
    ) -> Cursor[Document]:
        query = {"pieces": {"$in": choice}, **self.bounds, **where}
        return self.entries.find(query, fields, hint=self.index).sort(self.field, self.direction)

    def rarest_choice(self, word: str) -> AlternativePieces:
        """Return a piece that few entries have, or else the one with the sparsest entries."""
        choices = piece_choices(word)
        if len(choices) == 1:
            return choices[0]
        # Sample up to _MAX_PROBES choices, from the word's end. ``reach`` is the start or week at
        # which the index has yielded _FEW entries: the further along that is, the rarer the piece.
        reach = {}
        for choice in choices[:: -ceil(len(choices) / _MAX_PROBES)]:
            beyond = self.find(choice, {}, {"_id": 0, self.field: 1}).skip(_FEW).limit(1)
            if (entry := next(beyond, None)) is None:
                return choice
            reach[choice] = entry[self.field]
        return sorted(reach, key=reach.__getitem__, reverse=self.direction == ASCENDING)[0]


def find_activities(
    database: Db,
    words: Sequence[str],
    *,
    holder_id: str | None,
    paths: Sequence[str],
    now: datetime,
    limit: int,
) -> list[Activity]:
    """Return upcoming activities, soonest first, and then the others, latest first.

    Anyone may open an upcoming activity. The others must be the volunteer's or within ``paths``.
    """
    rows = database["activities"]
    entries = database[COLLECTION]
    upcoming: Document = {"status": "published", "ends_at": {"$gt": now}}
    ids = [key for word in words for key in _soonest_ids(entries, word, upcoming, limit)]
    activities = _load(rows, ids, upcoming, ASCENDING, limit)
    if not (missing := limit - len(activities)):
        return activities
    others: Document = {"$nor": [upcoming]}
    ids = [key for word in words for key in _latest_ids(entries, word, others, paths, missing)]
    if holder_id:
        ids += _ids_led_elsewhere(database, holder_id, words, others, paths, missing)
    managed = [led_by(holder_id), in_subtrees("organisation_path", paths)]
    return activities + _load(rows, ids, others | {"$or": managed}, DESCENDING, missing)


def _soonest_ids(
    entries: Collection[Document], word: str, where: Document, limit: int
) -> list[str]:
    index = _IndexRange(entries, "published", {"status": "published"}, "starts_at", ASCENDING)
    matches = index.find(index.rarest_choice(word), where | text_filter(word), {"_id": 1})
    return [entry["_id"] for entry in matches.limit(limit)]


def _latest_ids(
    entries: Collection[Document], word: str, where: Document, paths: Sequence[str], limit: int
) -> list[str]:
    scope = in_subtrees("scope", map(scope_of, paths))
    index = _IndexRange(entries, "weeks", scope, "week", DESCENDING)
    choice = index.rarest_choice(word)
    where = where | text_filter(word) | in_subtrees("organisation_path", paths)
    matches = list(index.find(choice, where, {"week": 1}).limit(limit))
    if len(matches) == limit:  # a week is not sorted by start, so it may have later matches
        last_week = index.find(choice, where | {"week": matches[-1]["week"]}, {"_id": 1})
        matches += last_week.sort("starts_at", DESCENDING).limit(limit)
    return [entry["_id"] for entry in matches]


def _ids_led_elsewhere(
    database: Db,
    holder_id: str,
    words: Sequence[str],
    where: Document,
    paths: Sequence[str],
    limit: int,
) -> list[str]:
    """Search the activities outside ``paths`` of which this one person is in charge.

    A few are all read. Among many, only those whose entries match are.
    """
    rows = database["activities"]
    own: Document = {"person_in_charge_id": holder_id}
    led_paths = rows.distinct("organisation_path", own)
    if not (elsewhere := [path for path in led_paths if not path.startswith(tuple(paths))]):
        return []
    scope: Document = {"organisation_path": {"$in": elsewhere}}
    if rows.count_documents(own | scope, hint="in_charge", limit=_FEW + 1) <= _FEW:
        query = led_by(holder_id) | where | text_filter(*words) | LISTED | scope
        matches = rows.find(query, ["_id"], hint="in_charge").sort("starts_at", DESCENDING)
        return [row["_id"] for row in matches.limit(limit)]
    scopes = {"scope": {"$in": [*map(scope_of, elsewhere)]}}
    index = _IndexRange(database[COLLECTION], "weeks", scopes, "week", DESCENDING)
    ids = []
    for word in words:
        query = where | text_filter(word) | scope
        with index.find(index.rarest_choice(word), query, {"week": 1}) as entries:
            ids += _latest_led_ids(rows, entries.batch_size(_FEW), holder_id, limit)
    return ids


def _latest_led_ids(
    rows: Collection[Document], entries: Iterator[Document], holder_id: str, limit: int
) -> list[str]:
    """Take entries, latest week first, until ``limit`` of them are this person's activities."""
    led: list[Document] = []
    while batch := list(islice(entries, _FEW)):
        query = {"_id": {"$in": [entry["_id"] for entry in batch]}, **led_by(holder_id)}
        led_ids = rows.distinct("_id", query, hint="_id_")
        led += [entry for entry in batch if entry["_id"] in led_ids]
        # A week is not sorted by start, so the last one is read to its end.
        if len(led) >= limit and batch[-1]["week"] < led[limit - 1]["week"]:
            break
    return [entry["_id"] for entry in led]


def _load(
    rows: Collection[Document], ids: list[str], visible: Document, direction: int, limit: int
) -> list[Activity]:
    """Load activities by start. The activity itself, not its entry, decides who may see it."""
    if not ids:
        return []
    matches = rows.find({"_id": {"$in": ids}, **visible}, _FIELDS, hint="_id_")
    return cast(list[Activity], list(matches.sort("starts_at", direction).limit(limit)))
