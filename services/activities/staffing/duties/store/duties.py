"""The collections of duties.

``duties`` holds each ``Duty``, and ``duty_entries`` each ``Entry``. ``duty_locks`` has one document
per duty or series, which every change writes first, so that changes are applied one after another.
That document also keeps the answers about unused text in the duty's imported rotas, by a hash.

The days are in ``activities``. Lists show one lead day per duty; the others have ``is_folded``.

Days and months are ISO texts and compare as such: "2026-04-30" < "2026-05" < "2026-05-01".
Filters use ``$not`` with ``$lt`` instead of ``$gte``, so that they also match None, meaning no end.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import cast

from pymongo import ASCENDING, IndexModel, ReplaceOne
from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.activities import BY_END
from services.activities.core.programme.store.writer import ActivityWriter
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.staffing.duties.domain.records import Duty, Entry
from shared.replicas.volunteers import number_variants
from shared.storage.mongo import Db, Document
from shared.storage.names import contains_condition, normalise_name
from shared.storage.repeats import command_id_field, is_retry, push_command_id
from shared.storage.subtrees import in_subtrees

_MAX_ROTA_ANSWERS = 500
_IS_DUTY_DAY: Document = {"duty_id": {"$exists": True}}
_LONGEST_DAY = timedelta(days=2)  # from its first shift's start to the end of a night shift
_IS_COMING_DAY = {"status": "published", "series": {"$type": "string"}}
INDEXES = {
    "duties": [IndexModel([("organisation_path", ASCENDING)])],
    "duty_entries": [
        IndexModel([("duty_id", ASCENDING), ("month", ASCENDING)]),
        IndexModel([("volunteer_id", ASCENDING)]),
    ],
    "activities": [
        IndexModel(
            ["starts_at", "organisation_path"],
            name="coming_days",
            partialFilterExpression=_IS_COMING_DAY,
        ),
        IndexModel(
            [("duty_id", ASCENDING), ("ends_at", ASCENDING)],
            name="duty_days",
            partialFilterExpression=_IS_DUTY_DAY,
        ),
        IndexModel(
            [("is_folded", ASCENDING), ("ends_at", ASCENDING)],
            name="listed_duty_days",
            partialFilterExpression={"is_folded": False},
        ),
    ],
}
_SEAT_FIELDS = (
    *("shift_id", "role_id", "volunteer_id", "name", "name_key", "status", "signed_up_at"),
    *("open", "opens_at", "intervals", "ended", "bound_at", "stand_in_offer", "children_along"),
    *("gives", "unrecorded", "status_before_back_entry", "reason"),
    *("covering", "stands_in_for", "marks", "merged_from", "word", "guardian_id"),
)


def _match_drafting(month: str) -> Document:
    """Match the entries that can draft a change in this month or later."""
    lasting = {"kind": {"$in": ["leave", "standing"]}, "last_day": {"$not": {"$lt": month}}}
    return {"$or": [{"month": {"$gte": month}}, lasting]}


def _match_days(paths: Sequence[str], since: datetime, until: datetime) -> Document:
    """Match the days of these subtrees' duties and series that may reach into a period."""
    period = {"starts_at": {"$gt": since - _LONGEST_DAY, "$lt": until}}
    return {**_IS_COMING_DAY, **period, **in_subtrees("organisation_path", paths)}


def _person_filter(text: str) -> Document:
    conditions: list[Document] = [{"number": {"$in": number_variants(text)}}]
    if key := normalise_name(text):
        conditions += [{"name": contains_condition(key)}, {"pinyin": {"$regex": re.escape(key)}}]
    return {"$or": conditions}


class Duties:
    """Repository of duties and their days."""

    def __init__(self, database: Db) -> None:
        self.rows = database["duties"]
        self._locks = database["duty_locks"]
        self._days = database["activities"]
        self._writer = ActivityWriter(database)
        self._sign_ups = database["sign_ups"]
        self._people = database["people"]

    def lock(self, duty_id: str, session: ClientSession) -> Document:
        """Take the duty's lock and note the command. Return the lock as it was, for is_retry."""
        before = self._locks.find_one({"_id": duty_id}, session=session) or {}
        if not is_retry(before):
            self._write_lock(
                duty_id, {"$push": push} if (push := push_command_id()) else {}, session
            )
        return before

    def lock_for_days(self, duty_id: str, session: ClientSession) -> None:
        """Take the duty's lock without recording the command's id.

        A command may create days before its main change, which must not then look like a retry.
        """
        self._write_lock(duty_id, {}, session)

    def _write_lock(self, duty_id: str, update: Document, session: ClientSession) -> None:
        # The increment makes this a real write, with which a concurrent transaction conflicts.
        update = {"$inc": {"turn": 1}, **update}
        self._locks.update_one({"_id": duty_id}, update, upsert=True, session=session)

    def get_rota_answers(self, duty_id: str, session: ClientSession) -> dict[str, str]:
        lock = self._locks.find_one({"_id": duty_id}, ["rota_answers"], session=session) or {}
        return dict(lock.get("rota_answers", {}))

    def remember_rota_answers(
        self, duty_id: str, answers: Mapping[str, str], session: ClientSession
    ) -> None:
        """Keep these answers for the duty's later rotas. An empty one forgets its question's."""
        earlier = self.get_rota_answers(duty_id, session)
        kept = [(key, answer) for key, answer in earlier.items() if key not in answers]
        kept += [(key, answer) for key, answer in answers.items() if answer]
        update = {"$set": {"rota_answers": dict(kept[-_MAX_ROTA_ANSWERS:])}}
        self._locks.update_one({"_id": duty_id}, update, session=session)

    def get(self, duty_id: str, session: ClientSession | None = None) -> Duty | None:
        return cast(Duty | None, self.rows.find_one({"_id": duty_id}, session=session))

    def insert(self, duty: Duty, session: ClientSession) -> None:
        self.rows.insert_one({**duty, **command_id_field()}, session=session)

    def save(self, duty_id: str, changes: Duty, session: ClientSession) -> None:
        update: Document = {"$set": dict(changes), "$inc": {"revision": 1}}
        if command := push_command_id():
            update["$push"] = command
        self.rows.update_one({"_id": duty_id}, update, session=session)

    def add_month(self, duty_id: str, month: str, session: ClientSession) -> None:
        self.rows.update_one({"_id": duty_id}, {"$addToSet": {"months": month}}, session=session)

    def note_calendar(self, duty_id: str, fingerprint: str, session: ClientSession) -> None:
        self.rows.update_one({"_id": duty_id}, {"$set": {"calendar": fingerprint}}, session=session)

    def set_own_keys(self, activity_id: str, keys: list[str], session: ClientSession) -> None:
        self._writer.annotate({"_id": activity_id}, {"$set": {"own_keys": keys}}, session)

    def ids_with_other_calendar(self, fingerprint: str, today: str) -> list[str]:
        """Return the duties that have not ended, and whose days follow another calendar."""
        query = {"calendar": {"$ne": fingerprint}, "ends_on": {"$not": {"$lt": today}}}
        return [row["_id"] for row in self.rows.find(query, ["_id"])]

    def list_with_days_on(
        self, day: str, paths: Sequence[str]
    ) -> list[tuple[Duty, list[Activity]]]:
        """Return these subtrees' duties that have days for this date, each with those days."""
        duties = self.list_within(paths)
        query = {"duty_id": {"$in": [duty["_id"] for duty in duties]}, "duty_day": day}
        by_duty: dict[str, list[Activity]] = defaultdict(list)
        for row in self._days.find(query, {"outbox": 0}):
            by_duty[row["duty_id"]].append(cast(Activity, row))
        return [(duty, by_duty[duty["_id"]]) for duty in duties if duty["_id"] in by_duty]

    def list_in_charge(
        self, person_id: str, paths: Sequence[str], session: ClientSession
    ) -> list[Duty]:
        query = {"person_in_charge_id": person_id, **in_subtrees("organisation_path", paths)}
        return cast(list[Duty], list(self.rows.find(query, session=session)))

    def hand_over(
        self, duty_id: str, to_id: str, texts: Mapping[str, object], session: ClientSession
    ) -> None:
        """Set the person in charge, and these texts, of the days that the duty gets from now on."""
        update = {"$set": {**texts, "person_in_charge_id": to_id}, "$inc": {"revision": 1}}
        self.rows.update_one({"_id": duty_id}, update, session=session)

    def list_within(self, paths: Sequence[str], limit: int = 0) -> list[Duty]:
        rows = self.rows.find(in_subtrees("organisation_path", paths), limit=limit)
        return cast(list[Duty], list(rows.sort([("title", ASCENDING), ("_id", ASCENDING)])))

    def ids_without_month(self, month: str) -> list[str]:
        """Return the duties that run until this month or later and have no days in it yet."""
        query = {"months": {"$ne": month}, "ends_on": {"$not": {"$lt": month}}}
        return [row["_id"] for row in self.rows.find(query, ["_id"])]

    def list_days(self, duty_id: str, since: datetime, session: ClientSession) -> list[Activity]:
        """Return the duty's days that end after ``since``, in any status."""
        query = {"duty_id": duty_id, "ends_at": {"$gt": since}}
        rows = self._days.find(query, {"outbox": 0}, session=session).sort("ends_at")
        return cast(list[Activity], list(rows))

    def list_day_settings(self, duty_id: str) -> list[Activity]:
        """Return each day's latest agreement, sign-up form and person in charge, by date.

        The read has no session, so it does not see the writes of a running transaction.
        """
        fields = {"duty_day": 1, "status": 1, "sign_up_form": 1, "agreements": {"$slice": -1}}
        fields |= dict.fromkeys(("person_in_charge_id", "charge_ended", "in_charge_since"), 1)
        rows = self._days.find({"duty_id": duty_id}, fields).sort("ends_at")
        return cast(list[Activity], list(rows))

    def list_days_to_close(self, moment: datetime) -> list[Activity]:
        """Return the unclosed days that ended by ``moment`` and were not reopened since."""
        query = {"status": "ended", "ends_at": {"$lte": moment}, **_IS_DUTY_DAY}
        rows = self._days.find(query | {"reopened_at": {"$not": {"$gt": moment}}}, {"outbox": 0})
        return cast(list[Activity], list(rows))

    def ids_with_past_lead(self, now: datetime) -> list[str]:
        """Return the duties whose day in activity lists is over or cancelled."""
        is_past = [{"ends_at": {"$lte": now}}, {"status": {"$ne": "published"}}]
        return self._days.distinct("duty_id", {"is_folded": False, "$or": is_past})

    def list_seats(self, shift_ids: Iterable[str], limit: int = 0) -> list[SignUp]:
        """Return the shifts' sign-ups of any status, with the fields that a month needs."""
        rows = self._sign_ups.find(
            {"shift_id": {"$in": list(shift_ids)}}, _SEAT_FIELDS, limit=limit
        )
        return cast(list[SignUp], list(rows))

    def list_staffed_shift_ids(self, activity: Activity) -> list[str]:
        """Return the shifts that somebody attended."""
        shifts = {"shift_id": {"$in": [shift["shift_id"] for shift in activity["shifts"]]}}
        return sorted(self._sign_ups.distinct("shift_id", shifts | {"intervals.void": False}))

    def list_active_people(
        self, paths: Sequence[str], team_id: str | None, limit: int
    ) -> list[VolunteerReplica]:
        """Return the active people of these subtrees, or those of them who are in a team."""
        query: Document = {"status": "active", **in_subtrees("organisation_path", paths)}
        query |= {"team_ids": team_id} if team_id else {}
        return cast(list[VolunteerReplica], list(self._people.find(query, limit=limit)))

    def filter_people(self, text: str, ids: Sequence[str]) -> list[str]:
        """Return those of these people whose name, pinyin or number matches."""
        return self._people.distinct("_id", {"_id": {"$in": ids}, **_person_filter(text)})

    def find_other_people(
        self, text: str, paths: Sequence[str], except_ids: Sequence[str], limit: int
    ) -> list[VolunteerReplica]:
        """Return active people of these subtrees whose name, pinyin or number matches."""
        scope = in_subtrees("organisation_path", paths)
        query = {"status": "active", "_id": {"$nin": except_ids}}
        rows = self._people.find({"$and": [scope, query, _person_filter(text)]}, limit=limit)
        return cast(list[VolunteerReplica], list(rows))

    def list_drafting_entries(
        self, paths: Sequence[str], since: datetime, until: datetime, month: str
    ) -> list[Entry]:
        """Return the entries that can draft a change in this month or later, oldest first.

        They are those of these subtrees' duties and series that have a day in the period.
        """
        lookup = {
            "from": "duty_entries",
            "localField": "_id",
            "foreignField": "duty_id",
            "pipeline": [{"$match": _match_drafting(month)}],
            "as": "entry",
        }
        pipeline: list[Document] = [
            {"$match": _match_days(paths, since, until)},
            {"$group": {"_id": "$series"}},
            {"$lookup": lookup},
            {"$unwind": "$entry"},
            {"$replaceWith": "$entry"},
        ]
        rows = cast(Iterable[Entry], self._days.aggregate(pipeline, hint="coming_days"))
        return sorted(rows, key=lambda row: (row["at"], row["_id"]))

    def list_coming_days(
        self, series_ids: Sequence[str], paths: Sequence[str], since: datetime, until: datetime
    ) -> list[Activity]:
        """Return the days of these duties and series in a period, soonest first."""
        query = {**_match_days(paths, since, until), "$and": [{"series": {"$in": series_ids}}]}
        rows = self._days.find(query, {"outbox": 0, "search": 0}).sort("starts_at")
        return cast(list[Activity], list(rows.hint("coming_days")))

    def list_series(self, paths: Sequence[str], now: datetime) -> list[Activity]:
        """Return the next activity of each weekly series in these subtrees, by title."""
        coming = {"status": "published", "ends_at": {"$gt": now}}
        coming |= in_subtrees("organisation_path", paths)
        fields = ("title", "address", "starts_at", "shifts")
        first = {name: {"$first": f"${name}"} for name in fields}
        pipeline: list[Document] = [
            {"$match": {**coming, "series": {"$type": "string"}, "duty_id": None}},
            {"$sort": {"starts_at": 1}},
            {"$group": {"_id": "$series", "activity_id": {"$first": "$_id"}, **first}},
            {"$sort": {"title": 1, "_id": 1}},
        ]
        rows = self._days.aggregate(pipeline, hint=BY_END)
        next_by_series = {row["_id"]: row | {"_id": row["activity_id"]} for row in rows}
        # A series has the id of its first activity, which does not name it in ``series``.
        originals = {"_id": {"$in": [*next_by_series]}, **coming}
        for original in self._days.find(originals, fields, hint="_id_"):
            if original["starts_at"] <= next_by_series[original["_id"]]["starts_at"]:
                next_by_series[original["_id"]] = original
        return cast(list[Activity], [*next_by_series.values()])


class DutyEntries:
    """Repository of the duties' people, leave, standing assignments and drafts."""

    def __init__(self, database: Db) -> None:
        self.rows = database["duty_entries"]

    def list_for_month(self, duty_id: str, month: str) -> list[Entry]:
        """Return the entries that can affect a month, oldest first."""
        lasting = {"kind": {"$in": ["member", "leave", "standing"]}}
        is_current = {"last_day": {"$not": {"$lt": month}}}
        alternatives = [{"month": month}, {"drafted_in": month}, lasting | is_current]
        rows = self.rows.find({"duty_id": duty_id, "$or": alternatives})
        return sorted(cast(Iterable[Entry], rows), key=lambda row: (row["at"], row["_id"]))

    def list_drafting(self, duty_ids: Sequence[str], month: str) -> list[Entry]:
        """Return the entries that can draft a change in this month or later, oldest first."""
        rows = self.rows.find({"duty_id": {"$in": duty_ids}, **_match_drafting(month)})
        return sorted(cast(Iterable[Entry], rows), key=lambda row: (row["at"], row["_id"]))

    def get(self, duty_id: str, entry_id: str) -> Entry | None:
        return cast(Entry | None, self.rows.find_one({"_id": entry_id, "duty_id": duty_id}))

    def put(self, entries: Iterable[Entry], session: ClientSession) -> None:
        writes = [ReplaceOne({"_id": row["_id"]}, dict(row), upsert=True) for row in entries]
        if writes:
            self.rows.bulk_write(writes, session=session)

    def delete(self, entries: Iterable[Entry], session: ClientSession) -> None:
        if ids := [entry["_id"] for entry in entries]:
            self.rows.delete_many({"_id": {"$in": ids}}, session=session)

    def settle_listed(self, entries: Sequence[Entry]) -> None:
        """Retire the attendance that an imported rota proposed, once staff have submitted it.

        Entries of people whom the rota named are kept as "imported", for the import's undo.
        The others are deleted.
        """
        if entries:
            own = {"_id": {"$in": [entry["_id"] for entry in entries]}, "kind": "listed"}
            settled = {"$set": {"kind": "imported", "change": "listed"}}
            self.rows.update_many(own | {"listing": "listed"}, settled)
            self.rows.delete_many(own)

    def release_members(self, members: Iterable[Entry], session: ClientSession) -> None:
        """Delete those who joined through a discarded draft, unless they have other entries."""
        for member in members:
            query = {"duty_id": member["duty_id"], "volunteer_id": member["volunteer_id"]}
            other = self.rows.find_one(query | {"kind": {"$ne": "member"}}, session=session)
            if other:  # another month's draft or another import, which decides whether she stays
                kept = member | {"month": other.get("month")}
                kept.pop("rota_id", None)
                if "rota_id" in other:
                    kept["rota_id"] = other["rota_id"]
                self.put([kept], session)
            else:
                self.delete([member], session)

    def delete_member(self, duty_id: str, volunteer_id: str, session: ClientSession) -> None:
        """Delete a person's entries, except those that concern the shifts she still has."""
        kinds = {"$nin": ["removal", "listed", "imported"]}
        query = {"duty_id": duty_id, "volunteer_id": volunteer_id, "kind": kinds}
        self.rows.delete_many(query, session=session)

    def delete_outdated(self, month: str) -> None:
        """Delete the drafts of earlier months, and leave and assignments that ended before."""
        drafts = {"kind": {"$in": ["addition", "removal"]}, "month": {"$lt": month}}
        self.rows.delete_many({"$or": [drafts, {"last_day": {"$lt": month}}]})
