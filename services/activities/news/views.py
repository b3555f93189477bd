"""News and pictures for the home page."""

from datetime import datetime

from services.activities.news.domain import NoSuchNews, choose_illustration
from services.activities.news.store import FRONT
from services.activities.store import Store
from shared.json_types import JsonDict
from shared.storage.mongo import Document


def get_banner_picture_id(*, store: Store) -> str | None:
    """Return the id of the uploaded banner picture, if any."""
    return store.news.picture_ids([FRONT]).get(FRONT)


def list_published_news(*, store: Store, now: datetime, limit: int) -> list[JsonDict]:
    """Return the published news, newest first."""
    return _with_pictures(store.news.list_published(now, limit), store)


def list_all_news(*, store: Store, limit: int) -> list[JsonDict]:
    """Return the news for the office, including scheduled and withdrawn items."""
    return _with_pictures(store.news.list_latest(limit), store)


def get_news_item(news_id: str, *, store: Store, now: datetime) -> JsonDict:
    """Return a published news item. Raises NoSuchNews."""
    item = store.news.get(news_id)
    if item is None or item["taken_back"] or item["shown_from"] > now:
        raise NoSuchNews
    return _with_pictures([item], store)[0]


def _with_pictures(rows: list[Document], store: Store) -> list[JsonDict]:
    pictures = store.news.picture_ids([f"news/{item['_id']}" for item in rows])
    organisations = store.copies.organisations({item["organisation_id"] for item in rows})
    return [
        item
        | {
            "picture": pictures.get(f"news/{item['_id']}"),
            "drawing": choose_illustration(item["title"], item["text"]),
            "organisation": organisations.get(item["organisation_id"], {}).get("name", ""),
        }
        for item in rows
    ]
