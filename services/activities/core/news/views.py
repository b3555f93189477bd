"""News and pictures for public pages and their link previews."""

from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from services.activities.core.news.domain import TEXT_FIELDS, NoSuchNews, choose_illustration
from services.activities.core.news.store import FRONT
from services.activities.core.programme.domain.not_found import NoSuchActivity
from services.activities.core.programme.views import require_visible
from services.activities.core.shared_texts.store.filters import MentionedPeople
from services.activities.store import Store
from shared.json_types import JsonDict
from shared.pictures.canvas import THEMES, WIDTH, Canvas, Theme
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.paging import Page

_MAX_DESCRIPTION = 120


class LinkPreview(NamedTuple):
    """The summary that a chat app shows for a link. Both addresses are absolute."""

    title: str
    description: str
    url: str
    image: str


def build_link_preview(
    title: str, text: str, path: str, picture_id: str | None, drawing: str, *, site_url: str
) -> LinkPreview:
    """Build a public page's preview, with the drawing if it has no picture."""
    text = " ".join(text.split())
    description = text if len(text) <= _MAX_DESCRIPTION else f"{text[: _MAX_DESCRIPTION - 1]}…"
    image = f"pictures/{picture_id}" if picture_id else f"drawings/{drawing}"
    return LinkPreview(title, description, site_url + path, f"{site_url}/news/{image}.jpg")


def read_drawing(name: str, theme: Theme) -> bytes:
    """Return one of ILLUSTRATIONS as SVG, with its red areas in the site's colour."""
    svg = (Path(__file__).parent / "static" / f"kind-{name}.svg").read_text()
    return svg.replace(f'fill="{THEMES["red"].main}"', f'fill="{theme.main}"').encode()


def draw_preview_image(name: str, colour: str) -> bytes:
    """Return a drawing as a JPEG, since chat apps do not show SVG."""
    height = WIDTH * 9 / 16
    canvas = Canvas(800, height)
    canvas.drawing(read_drawing(name, THEMES[colour]), (0, 0, WIDTH, height))
    return canvas.jpeg()


def get_banner_picture_id(*, store: Store) -> str | None:
    """Return the id of the uploaded banner picture, if any."""
    return store.news.picture_ids([FRONT]).get(FRONT)


def list_published_news(
    *, store: Store, now: datetime, limit: int, cursor: str | None = None
) -> Page[JsonDict]:
    """Return a page of the published news, newest first. Raises CursorInvalid."""
    items, next_cursor = store.news.page_published(now, cursor, limit)
    return _with_pictures(_clean_again(items, store, now), store), next_cursor


def list_all_news(*, store: Store, limit: int, cursor: str | None) -> Page[JsonDict]:
    """Return a page for the office, with scheduled and withdrawn items. Raises CursorInvalid."""
    items, next_cursor = store.news.page_all(cursor, limit)
    return _with_pictures(items, store), next_cursor


def get_news_item(news_id: str, *, store: Store, now: datetime) -> JsonDict:
    """Return a published news item. Raises NoSuchNews."""
    item = store.news.get(news_id)
    if item is None or not _is_published(item, now):
        raise NoSuchNews
    return _with_pictures(_clean_again([item], store, now), store)[0]


def _clean_again(items: list[Document], store: Store, now: datetime) -> list[Document]:
    """Hide a name that was left off after publication, and any personal number that was stored.

    The home page is read often, so a quick test picks the few items that need the whole filter.
    """
    if not items:
        return items
    people = MentionedPeople((), "/", database=store.database, today=now.date())
    quick = people.build_left_off_censor([item[name] for item in items for name in TEXT_FIELDS])
    return [
        store.news.clean(item, now.date())
        if any(quick.clean(item[name]) != item[name] for name in TEXT_FIELDS)
        else item
        for item in items
    ]


def _is_published(item: Document, now: datetime) -> bool:
    return not item["taken_back"] and item["shown_from"] <= now


def can_see_picture(slot: str, identity: Identity | None, *, store: Store, now: datetime) -> bool:
    """Return whether the caller may see the news item or activity that a picture belongs to.

    The site's own pictures, such as the banner, belong to neither and are public.
    """
    owner_kind, _, owner_id = slot.partition("/")
    if owner_kind == "news":
        item = store.news.get(owner_id)
        # The office's list of news shows scheduled and withdrawn items to every coordinator.
        is_coordinator = identity is not None and identity.has("coordinator")
        return item is not None and (is_coordinator or _is_published(item, now))
    if owner_kind == "activity":
        try:
            require_visible(owner_id, identity, store)
        except NoSuchActivity:
            return False
    return True


def _with_pictures(rows: list[Document], store: Store) -> list[JsonDict]:
    pictures = store.news.picture_ids([f"news/{item['_id']}" for item in rows])
    organisations = store.replicas.organisations({item["organisation_id"] for item in rows})
    return [
        item
        | {
            "picture": pictures.get(f"news/{item['_id']}"),
            "drawing": choose_illustration(item["title"], item["text"]),
            "organisation": organisations.get(item["organisation_id"], {}).get("name", ""),
        }
        for item in rows
    ]
