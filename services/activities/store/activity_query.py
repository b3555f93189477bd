"""Translate the filters of an activity search into a MongoDB query."""

import re
from dataclasses import dataclass
from datetime import datetime

from services.activities.domain.location import EARTH_RADIUS_METRES, Point
from services.activities.store.titles import normalise_title
from shared.storage.mongo import Document
from shared.storage.names import contains_condition, normalise_name


@dataclass(frozen=True, slots=True, kw_only=True)
class ActivityQuery:
    """Search filters; None means no restriction."""

    status: str
    since: datetime | None
    until: datetime | None
    kind: str | None
    place_id: str | None
    text: str | None
    near: Point | None
    radius: float  # metres around ``near``
    paths: list[str] | None  # organisation subtrees

    def filter(self) -> Document:
        match: Document = {"status": self.status}
        if self.since:
            match["ends_at"] = {"$gt": self.since}
        if self.until:
            match["starts_at"] = {"$lt": self.until}
            shift: Document = {"start": {"$lt": self.until}, "cancelled": None}
            if self.since:
                shift["end"] = {"$gt": self.since}
            match["shifts"] = {"$elemMatch": shift}
        if self.kind:
            match["kind"] = self.kind
        if self.place_id:
            match["place_id"] = self.place_id
        if self.text:
            match["$and"] = [{"$or": _search_conditions(self.text)}]
        if self.near:
            circle = [[self.near.longitude, self.near.latitude], self.radius / EARTH_RADIUS_METRES]
            match["point"] = {"$geoWithin": {"$centerSphere": circle}}
        if self.paths is not None:
            match["$or"] = [
                {"organisation_path": {"$regex": f"^{re.escape(path)}"}} for path in self.paths
            ]
        return match


def _search_conditions(text: str) -> list[Document]:
    """Build the conditions that match the title (characters, pinyin, initials) or address."""
    spellings = filter(None, dict.fromkeys((normalise_name(text), normalise_title(text))))
    return [
        *({"search": {"$regex": re.escape(spelling)}} for spelling in spellings),
        {"title": contains_condition(text)},
        {"address": contains_condition(text)},
    ]
