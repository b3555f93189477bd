"""Create, edit and withdraw news items, and replace default illustrations with uploads."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from services.activities.context import Context
from services.activities.core.news.domain import NoSuchNews
from services.activities.core.news.store import FRONT
from shared.ids import command_id
from shared.pictures import resize_photo
from shared.security.auth import Identity
from shared.storage.mongo import Document

LONGEST_SIDE = 960
"""In pixels, matching the page width."""

_MAX_SIDE_BY_SLOT = {FRONT: 1200}
_DEFAULT_MAX_SIDE = 1600  # pixels, for a category's picture on a poster


@dataclass(frozen=True, slots=True, kw_only=True)
class WriteNews:
    """A news item to save. ``picture`` is an optional upload; ``shown_from`` defaults to now.

    ``about`` is the picture's alternative text. ``news_id`` is given when editing.
    ``key`` is the id for a new item, if it is not to be derived from the command.
    ``place_ids`` are the venues that it reveals; it is deleted if one becomes a shelter,
    whose location is secret. ``activity_ids`` are the activities that it reports.
    """

    title: str
    text: str
    about: str = ""
    shown_from: datetime | None = None
    picture: bytes = b""
    news_id: str | None = None
    key: str | None = None
    place_ids: Sequence[str] | None = None
    activity_ids: Sequence[str] | None = None


def write_news(command: WriteNews, *, by: Identity, context: Context) -> str:
    """Save a news item without protected names or personal numbers, and return its id.

    Raises NoSuchNews, OutOfScope, PhotoTooLarge, NotAPhoto.
    """
    store = context.store.news
    now = context.clock()
    picture = None
    if command.picture:
        picture, _dimensions = resize_photo(command.picture, LONGEST_SIDE, field="picture")
    if command.news_id:
        before = _get_editable_news(command.news_id, by, context)
    else:
        before = _new_news_item(command.key or command_id(), by)
    texts = {"title": command.title, "text": command.text, "about": command.about}
    shown_from = command.shown_from or before.get("shown_from", now)
    news = {**before, **texts, "shown_from": shown_from, "by": by.volunteer_id, "at": now}
    if command.place_ids is not None:
        news["place_ids"] = list(command.place_ids)
    if command.activity_ids is not None:
        news["activity_ids"] = list(command.activity_ids)
    store.save(store.clean(news, context.today))
    if picture:
        store.set_picture(f"news/{news['_id']}", picture)
    return str(news["_id"])


def set_news_withdrawn(news_id: str, withdrawn: bool, *, by: Identity, context: Context) -> None:
    """Withdraw or restore a news item. Raises NoSuchNews, OutOfScope."""
    context.store.news.set_withdrawn(_get_editable_news(news_id, by, context)["_id"], withdrawn)


def _get_editable_news(news_id: str, by: Identity, context: Context) -> Document:
    news = context.store.news.get(news_id)
    if news is None:
        raise NoSuchNews
    by.must_reach("coordinator", news["organisation_path"])
    return news


def _new_news_item(news_id: str, by: Identity) -> Document:
    """Start an item that belongs to the highest organisation which the caller coordinates."""
    path = min(by.paths("coordinator"), key=len)
    # A path lists the ids from the root down, as in "/county/town/".
    organisation_id = path.strip("/").rpartition("/")[2]
    return {
        "_id": news_id,
        "organisation_id": organisation_id,
        "organisation_path": path,
        "taken_back": False,  # the stored name for "withdrawn"
    }


def change_picture(slot: str, data: bytes | None, *, by: Identity, context: Context) -> None:
    """Store the uploaded ``data``, or restore the default if it is None.

    ``slot`` is "front" for the home page's banner, or "kind/<activity kind>".
    Requires a coordinator of the root organisation. Raises OutOfScope, NoPhoto, PhotoTooLarge,
    NotAPhoto.
    """
    root = context.store.replicas.root()
    by.must_reach("coordinator", root["path"] if root else "/")
    resized = (
        None
        if data is None
        else resize_photo(data, _MAX_SIDE_BY_SLOT.get(slot, _DEFAULT_MAX_SIDE), "picture")[0]
    )
    context.store.news.set_picture(slot, resized)
