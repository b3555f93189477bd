"""The ``registrations`` collection: where each volunteer was registered at the end of each year.

_id = volunteer_id, at and year (of registration), years: {"2026": {revision, organisation_id,
left}}, first (the earliest state), undated (imported without a date of registration, and so new in
no year)

``years`` holds the last state of each year with a change. The key "0000" is the state found when
the migration began the history, which stands in for the unrecorded years before.

``first`` is a volunteer's home in the years before she was entered, for which she can have imported
hours and back-entries. If she is entered at A and moves to B, both in 2026, ``years`` has only B,
and her hours of 2025 stay in A's table. A row without ``first`` has it in its earliest year.

``placed`` is {revision, organisation_id, instead_of}: her first home below the organisation under
which she was first filed. It is her home in the earlier years too; see ``find_first_home``.

``head_counts`` is written with it: _id = organisation; by year, its ``growth`` and who is ``new``.

``growth`` is a year's net change, so a head count is its sum up to that year. A volunteer who
registers at A in 2024 and moves to B in 2026 gives A +1 in 2024 and -1 in 2026, and B +1 in 2026.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, time, tzinfo
from itertools import islice
from typing import Any, NamedTuple

from pymongo import UpdateOne
from pymongo.client_session import ClientSession

from shared.contracts.envelope import Event
from shared.contracts.volunteers import VolunteerRegistered
from shared.people.profiles import find_first_home
from shared.storage.format import Progress, rewrite
from shared.storage.mongo import Db, Document, transaction
from shared.time.periods import last_day

REGISTRATIONS = "registrations"
HEAD_COUNTS = "head_counts"
_BATCH_SIZE = 1_000

Heads = Counter[tuple[str, str]]
"""Amounts by organisation id and field of ``head_counts``."""


class HeadCount(NamedTuple):
    registered: int  # at the end of the year
    new: int  # registered during it


class Memberships:
    """The history of volunteers' organisations."""

    def __init__(self, database: Db) -> None:
        self._rows = database[REGISTRATIONS]
        self._counts = database[HEAD_COUNTS]

    def record(self, events: Sequence[Event], zone: tzinfo) -> None:
        """Update the history from volunteer events, which may be repeated or out of order."""
        writes = []
        for event in events:
            at = datetime.fromisoformat(event["time"])
            person = event["data"]
            change: Document = {
                "$max": {f"years.{at.astimezone(zone).year}": _state(person)},
                "$min": {"first": _state(person)},
            }
            first_id = find_first_home(person)
            if first_id and first_id in person["organisation_path"].split("/")[:-2]:
                change["$min"]["placed"] = {
                    "revision": person["revision"],
                    "organisation_id": person["organisation_id"],
                    "instead_of": first_id,
                }
            if event["type"] == VolunteerRegistered.type:
                # An import may state an earlier date, or "" if the date is unknown. Without the
                # key, the event's time is the time of registration.
                if stated := person.get("registered_on"):
                    at = min(at, datetime.combine(last_day(stated), time.min, zone))
                    change["$max"][f"years.{at.astimezone(zone).year}"] = _state(person)
                elif stated == "":
                    change["$set"] = {"undated": True}
                change["$min"] |= {"at": at, "year": at.astimezone(zone).year}
            writes.append(UpdateOne({"_id": person["volunteer_id"]}, change, upsert=True))
        query = {"_id": {"$in": [event["data"]["volunteer_id"] for event in events]}}

        def save(session: ClientSession) -> None:
            before = list(self._rows.find(query, session=session))
            updates = [*_keep_first_states(before), *writes]
            self._rows.bulk_write(updates, ordered=False, session=session)
            heads = count_heads(self._rows.find(query, session=session))
            heads.subtract(count_heads(before))
            self._add(heads, session)

        if writes:
            transaction(self._rows.database, save)

    def _add(self, heads: Heads, session: ClientSession | None) -> None:
        fields: dict[str, dict[str, int]] = {}
        for (key, field), amount in heads.items():
            if amount:
                fields.setdefault(key, {})[field] = amount
        writes = [UpdateOne({"_id": key}, {"$inc": fields[key]}, upsert=True) for key in fields]
        if writes:
            self._counts.bulk_write(writes, ordered=False, session=session)

    def count(self, organisation_ids: Sequence[str], year: int) -> HeadCount:
        """Count the volunteers who belonged to these organisations at the end of ``year``."""
        query = {"_id": {"$in": list(organisation_ids)}}
        rows = list(self._counts.find(query, batch_size=len(organisation_ids) + 1))
        return HeadCount(
            sum(n for row in rows for key, n in row.get("growth", {}).items() if int(key) <= year),
            sum(row.get("new", {}).get(str(year), 0) for row in rows),
        )

    def count_new_among(
        self, volunteer_ids: Sequence[str], organisation_ids: Sequence[str], year: int
    ) -> int:
        """Count these volunteers' part of the organisations' new ones."""
        heads = count_heads(self._rows.find({"_id": {"$in": [*volunteer_ids]}}))
        return sum(heads[key, f"new.{year}"] for key in organisation_ids)

    def rebuild(self, zone: tzinfo, progress: Progress = lambda _, __: None) -> None:
        """Count everyone afresh. Nothing else may write meanwhile."""

        def add_year(row: Document) -> Document:
            return {"$set": {"year": row["at"].astimezone(zone).year}}

        rewrite(self._rows, {"at": {"$ne": None}, "year": None}, add_year, progress)
        self._counts.delete_many({})
        self._add(count_heads(self._rows.find()), None)


def count_heads(registrations: Iterable[Document]) -> Heads:
    """Return what these volunteers add to the head counts. A merged duplicate adds nothing.

    Someone whose import was undone adds nothing to earlier years either.
    """
    heads = Heads()
    for row in registrations:
        first = row.get("year", 0)
        history = sorted(row.get("years", {}).items())
        if history and history[-1][1].get("undone"):
            continue
        home: str | None = None
        # States from before the year of registration, such as "0000", count as of that year.
        for year, state in {max(int(key), first): state for key, state in history}.items():
            if home:
                heads[home, f"growth.{year}"] -= 1
            home = None if state["left"] or state.get("merged") else state["organisation_id"]
            if home:
                heads[home, f"growth.{year}"] += 1
            if year == row.get("year") and not (row.get("undated") or state.get("merged")):
                heads[state["organisation_id"], f"new.{year}"] += 1
    return heads


def _keep_first_states(rows: Iterable[Document]) -> list[UpdateOne]:
    """Give ``first`` to the rows that lack it, before a move overwrites their earliest year."""
    return [
        UpdateOne({"_id": row["_id"]}, {"$min": {"first": row["years"][min(row["years"])]}})
        for row in rows
        if "first" not in row and row.get("years")
    ]


def _state(person: Mapping[str, Any]) -> Document:
    """Build a year's entry. ``revision`` is first, so that $max and $min compare by it."""
    return {
        "revision": person["revision"],
        "organisation_id": person["organisation_id"],
        "left": person["status"] == "left",
        **({"merged": True} if person.get("merged_into") else {}),
        **({"undone": True} if person.get("undone") else {}),
    }


def record_initial_memberships(database: Db, progress: Progress) -> None:
    """Migration: start each volunteer's history with their present organisation and status."""
    people = database["people"].find()
    total = database["people"].count_documents({})
    done = 0
    while batch := list(islice(people, _BATCH_SIZE)):
        database[REGISTRATIONS].bulk_write(
            [
                UpdateOne({"_id": row["_id"]}, {"$set": {"years.0000": _state(row)}}, upsert=True)
                for row in batch
            ]
        )
        done += len(batch)
        progress(done, total)
