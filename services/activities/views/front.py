"""News and pictures for the home page."""

from collections.abc import Iterable
from datetime import datetime
from typing import Any

from services.activities.domain.kind_pictures import drawing_of
from services.activities.domain.news import NoSuchNews
from services.activities.store import Store
from services.activities.store.news import FRONT
from shared.storage.mongo import Document

Plain = dict[str, Any]


def pictured(cards: Iterable[Plain], *, store: Store) -> list[Plain]:
    """Add ``picture`` (uploaded for the kind) and ``drawing`` (the default) to each card."""
    card_list = list(cards)
    uploaded = store.news.pictures({f"kind/{card['kind']}" for card in card_list})
    return [
        card
        | {
            "picture": uploaded.get(f"kind/{card['kind']}"),
            "drawing": drawing_of(card["title"], card["kind"]),
        }
        for card in card_list
    ]


def front_picture(*, store: Store) -> str | None:
    """Return the id of the uploaded banner picture, if any."""
    return store.news.pictures([FRONT]).get(FRONT)


def news(*, store: Store, now: datetime, most: int) -> list[Plain]:
    """Return the published news, newest first."""
    return _with_pictures(store.news.shown(now, most), store)


def all_news(*, store: Store, most: int) -> list[Plain]:
    """Return the news for the office, including scheduled and withdrawn items."""
    return _with_pictures(store.news.latest(most), store)


def one_news(news_id: str, *, store: Store, now: datetime) -> Plain:
    """Return a published news item. Raises NoSuchNews."""
    item = store.news.get(news_id)
    if item is None or item["taken_back"] or item["shown_from"] > now:
        raise NoSuchNews
    return _with_pictures([item], store)[0]


def _with_pictures(rows: list[Document], store: Store) -> list[Plain]:
    pictures = store.news.pictures([f"news/{item['_id']}" for item in rows])
    organisations = store.copies.organisations({item["organisation_id"] for item in rows})
    return [
        item
        | {
            "picture": pictures.get(f"news/{item['_id']}"),
            "drawing": drawing_of(item["title"], item["text"]),
            "organisation": organisations.get(item["organisation_id"], {}).get("name", ""),
        }
        for item in rows
    ]
