"""Translate roster filters into a MongoDB query and index hint."""

import re
import unicodedata
from dataclasses import dataclass
from datetime import datetime

from services.activities.core.sign_ups.store.sign_ups import LONGEST_SHIFT
from shared.storage.mongo import Document
from shared.storage.names import contains_condition, normalise_name

_NAME_PUNCTUATION = "·•‧・･∙⋅．.'’‘ʼ＇`´-‐‑‒–—"
"""Punctuation that can appear in personal names."""
PRESENCE: dict[str, Document] = {
    "in": {"open.at": {"$exists": True}},
    "came": {"first_in_at": {"$ne": None}},
    "absent": {"first_in_at": None},
    # Those who had a place and no check-in are divided by whether anyone took attendance.
    "not_checked_in": {
        "first_in_at": None,
        "$nor": [
            {"status": {"$nin": ["accepted", "no_show"]}},
            {"status": "accepted", "unrecorded": {"$ne": None}},
        ],
    },
    "unconfirmed": {
        "first_in_at": None,
        "unrecorded": {"$in": ["waiting", "submitted"]},
        "$nor": [{"status": {"$ne": "accepted"}}],
    },
}
"""The conditions by ``presence``. None has the key ``status``, which the status filter sets."""


def finished_condition(now: datetime) -> Document:
    """Build the condition for a sign-up whose shift is over and whose volunteer has left."""
    return {"end": {"$lte": now}, "open": None}


@dataclass(frozen=True, slots=True)
class VisibleRows:
    """The sign-ups that a caller may see: those finished by ``now``, and the listed ones."""

    now: datetime
    sign_up_ids: tuple[str, ...]

    def condition(self) -> Document:
        return {"$or": [finished_condition(self.now), {"_id": {"$in": list(self.sign_up_ids)}}]}


@dataclass(frozen=True, slots=True)
class RosterQuery:
    """Roster filters; None means no restriction.

    A shift matches if any part of it lies between ``since`` and ``until``, so an overnight shift
    appears on both days. ``kept_ids`` are volunteers whose merged duplicates match the search.
    """

    activity_id: str | None = None
    shift_id: str | None = None
    team_id: str | None = None
    volunteer_id: str | None = None
    organisation_ids: tuple[str, ...] | None = None
    since: datetime | None = None
    until: datetime | None = None
    statuses: tuple[str, ...] = ()
    presence: str | None = None
    text: str | None = None
    phone_tail: str | None = None
    kept_ids: tuple[str, ...] = ()
    visible: VisibleRows | None = None

    def index(self, sort: str) -> str | None:
        """Return the best index for these filters and the ``sort`` order.

        None leaves the choice to MongoDB, where it depends on the shift's share of the activity.
        """
        if self.volunteer_id:
            return "volunteer_id_1_start_1"
        sort_key = sort.removeprefix("-")
        if sort_key == "name" and len(self.statuses) == 1:
            sort_key = "status"  # within one status, this index is ordered by name
        if self.shift_id:
            return "roster_shift_id_status" if sort_key == "status" else None
        if self.activity_id:
            return f"roster_activity_id_{sort_key}"
        scope = "team_ids" if self.team_id else "organisation_ids"
        by_name = sort_key in ("name", "status") and not (self.team_id or self.since or self.until)
        return f"roster_{scope}_{'name' if by_name else 'start'}"

    def filter(self) -> Document:
        """Build the MongoDB filter. User input appears only as plain values or escaped patterns."""
        scope = {
            "activity_id": self.activity_id,
            "shift_id": self.shift_id,
            "team_ids": self.team_id,
            "volunteer_id": self.volunteer_id,
        }
        query: Document = {name: value for name, value in scope.items() if value}
        if self.organisation_ids is not None:
            query["organisation_ids"] = {"$in": list(self.organisation_ids)}
        query |= self._period()
        if self.statuses:
            query["status"] = {"$in": list(self.statuses)}
        if self.presence:
            query |= PRESENCE[self.presence]
        if self.kept_ids:
            query["$or"] = [self.person_filter(), {"volunteer_id": {"$in": list(self.kept_ids)}}]
        else:
            query |= self.person_filter()
        if self.visible:
            query["$and"] = [*query.get("$and", ()), self.visible.condition()]
        return query

    def person_filter(self) -> Document:
        """Build the filter by name, number and phone, which fits sign-ups and volunteers alike."""
        query: Document = {}
        if self.text:
            query["$and"] = [_name_or_number_filter(self.text)]
        if self.phone_tail:
            query["phone"] = {"$regex": re.escape(self.phone_tail) + "$"}
        return query

    def _period(self) -> Document:
        """Build the period filter, bounding ``start`` as tightly as possible for the index."""
        start: Document = {"$lt": self.until} if self.until else {}
        if self.since is None:
            return {"start": start} if start else {}
        return {"start": start | {"$gt": self.since - LONGEST_SHIFT}, "end": {"$gt": self.since}}


def name_search_filter(text: str) -> Document:
    """Build a filter for names containing ``text`` as characters, pinyin or initials.

    Text with a symbol that does not occur in names is matched literally.
    """
    if not all(map(_is_name_character, text)):
        return {"name": {"$regex": re.escape(text)}}
    if not (normalised := normalise_name(text)).isascii() or not normalised:
        return {"name": contains_condition(text)}
    return {"$or": [{"pinyin": {"$regex": normalised}}, {"name": contains_condition(text)}]}


def _is_name_character(char: str) -> bool:
    # The Unicode categories of letters, numbers, combining marks and spaces.
    return unicodedata.category(char)[0] in "LNMZ" or char in _NAME_PUNCTUATION


def _name_or_number_filter(text: str) -> Document:
    """Build a filter that matches ``text`` against the volunteer number or the name."""
    normalised = normalise_name(text)
    if normalised.isascii() and any(char.isdigit() for char in normalised):
        return {"number": {"$regex": re.escape(normalised), "$options": "i"}}
    return name_search_filter(text)
