"""Activity search: the search keys of titles, and the MongoDB query for a set of filters."""

import re
import unicodedata
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from itertools import groupby, islice, product

from services.activities.core.programme.domain.location import EARTH_RADIUS_METRES, Point
from shared.language.pinyin import character_readings
from shared.storage.mongo import Document
from shared.storage.names import contains_condition, normalise_name
from shared.storage.subtrees import in_subtrees

_MAX_READINGS = 16  # pinyin spellings of a title, which multiply with each ambiguous character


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
    shows_duty_once: bool = False  # list one day of each standing duty, instead of every day
    synonyms: tuple[str, ...] = ()  # further texts that count as a match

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
        if self.shows_duty_once:
            match["is_folded"] = {"$ne": True}
        if self.kind:
            match["kind"] = self.kind
        if self.place_id:
            match["place_id"] = self.place_id
        if self.text:
            match["$and"] = [text_filter(self.text, *self.synonyms)]
        if self.near:
            circle = [[self.near.longitude, self.near.latitude], self.radius / EARTH_RADIUS_METRES]
            match["point"] = {"$geoWithin": {"$centerSphere": circle}}
        if self.paths is not None:
            match |= in_subtrees("organisation_path", self.paths)
        return match


def text_filter(*texts: str) -> Document:
    """Build the filter for activities whose title or address matches any of the texts."""
    return {"$or": [condition for text in texts for condition in text_conditions(text)]}


def text_conditions(text: str) -> list[Document]:
    """Build the conditions that match the title (characters, pinyin, initials) or address."""
    spellings = filter(None, dict.fromkeys((normalise_name(text), normalise_title(text))))
    return [
        *({"search": {"$regex": re.escape(spelling)}} for spelling in spellings),
        {"title": contains_condition(text)},
        {"address": contains_condition(text)},
    ]


def matches_text(title: str, address: str, text: str) -> bool:
    """Return whether a search for the text finds this title or address, neither being stored."""
    shown = [*title_search_keys(title), normalise_name(title), normalise_name(address)]
    spellings = filter(None, (normalise_name(text), normalise_title(text)))
    return any(spelling in key for spelling in spellings for key in shown)


def normalise_title(text: str) -> str:
    """Normalise text for comparison: lower case, no spaces, no full-width forms."""
    return "".join(unicodedata.normalize("NFKC", text).lower().split())


def title_search_keys(title: str) -> list[str]:
    """Return a title's search keys: the normalised title, its pinyin readings and initials."""
    readings = islice(product(*_syllables(title.lower())), _MAX_READINGS)
    keys = {normalise_title(title): None}
    for reading in readings:
        keys["".join(reading).replace(" ", "")] = None
        keys["".join(part[0] for part in reading if part.strip())] = None
    return list(keys)


def _syllables(text: str) -> Iterator[tuple[str, ...]]:
    """Yield the readings of each Chinese character, and each run of other characters as it is."""
    for is_chinese, run in groupby(text, lambda character: bool(character_readings(character))):
        if is_chinese:
            yield from map(character_readings, run)
        else:
            yield ("".join(run),)
