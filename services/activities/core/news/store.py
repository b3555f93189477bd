"""The ``news`` and ``pictures`` collections: content for the home page.

news      _id, title, text, about (the picture's alt text), shown_from, taken_back (withdrawn),
          organisation_id, organisation_path, by, at, and from a bulletin place_ids (its venues)
          and activity_ids
pictures  _id, derived from place and data so that a URL always serves the same picture;
          place = "front" | "kind/<kind>" | "news/<id>" | "activity/<id>", unique;
          data: resized JPEG
"""

from collections.abc import Iterable
from datetime import date, datetime
from typing import NamedTuple

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.activities.core.news.domain import TEXT_FIELDS
from services.activities.core.shared_texts.store.filters import clean_texts
from shared.ids import id_from
from shared.storage.mongo import Db, Document
from shared.storage.paging import Page, by_time

NEWS = "news"
PICTURES = "pictures"
FRONT = "front"
INDEXES = {
    NEWS: [IndexModel([("taken_back", ASCENDING), ("shown_from", DESCENDING)])],
    PICTURES: [IndexModel([("place", ASCENDING)], unique=True)],
}
_NEWEST_FIRST = by_time("shown_from", DESCENDING)


class StoredPicture(NamedTuple):
    slot: str  # such as "news/<id>" or "activity/<id>"
    data: bytes


class News:
    """Repository of news items and pictures."""

    def __init__(self, database: Db) -> None:
        self._news = database[NEWS]
        self._pictures = database[PICTURES]

    def get(self, news_id: str) -> Document | None:
        return self._news.find_one({"_id": news_id})

    def page_published(self, now: datetime, cursor: str | None, limit: int) -> Page[Document]:
        """Return a page of the news items that are public now, newest first."""
        match = {"taken_back": False, "shown_from": {"$lte": now}}
        return _NEWEST_FIRST.find(self._news, match, cursor, limit)

    def page_all(self, cursor: str | None, limit: int) -> Page[Document]:
        """Return a page of the news items, including scheduled and withdrawn ones."""
        return _NEWEST_FIRST.find(self._news, {}, cursor, limit)

    def clean(self, item: Document, today: date) -> Document:
        """Return the item without protected names and personal numbers."""
        texts = clean_texts(
            [item[name] for name in TEXT_FIELDS],
            item.get("activity_ids", ()),
            item["organisation_path"],
            database=self._news.database,
            today=today,
        )
        return item | dict(zip(TEXT_FIELDS, texts, strict=True))

    def save(self, item: Document) -> None:
        """Insert or replace a news item."""
        self._news.replace_one({"_id": item["_id"]}, item, upsert=True)

    def set_withdrawn(self, news_id: str, withdrawn: bool) -> None:
        self._news.update_one({"_id": news_id}, {"$set": {"taken_back": withdrawn}})

    def picture(self, picture_id: str, session: ClientSession | None = None) -> bytes | None:
        picture = self._pictures.find_one({"_id": picture_id}, {"data": 1}, session=session)
        return bytes(picture["data"]) if picture else None

    def find_picture(self, picture_id: str) -> StoredPicture | None:
        row = self._pictures.find_one({"_id": picture_id})
        return StoredPicture(row["place"], bytes(row["data"])) if row else None

    def picture_ids(self, slots: Iterable[str]) -> dict[str, str]:
        """Return the picture id for each of these page positions that has one."""
        if not (positions := [*slots]):
            return {}
        query = {"place": {"$in": positions}}
        return {row["place"]: row["_id"] for row in self._pictures.find(query, {"place": 1})}

    def set_picture(
        self, slot: str, data: bytes | None, session: ClientSession | None = None
    ) -> str | None:
        """Replace the picture at a page position and return its id. None restores the default."""
        self._pictures.delete_many({"place": slot}, session=session)
        if data is None:
            return None
        key = id_from(slot, data.hex())
        self._pictures.insert_one({"_id": key, "place": slot, "data": data}, session=session)
        return key
