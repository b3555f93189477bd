"""The public news pages and images, and the office pages that manage them."""

from datetime import datetime
from functools import partial
from typing import Any, NamedTuple

from flask import Response, abort, request
from marshmallow import fields, validate

from services.activities.context import Context
from services.activities.core.news import views as news_views
from services.activities.core.news.domain import (
    DEFAULT_ILLUSTRATION,
    ILLUSTRATIONS,
    MAX_ABOUT,
    MAX_TEXT,
    MAX_TITLE,
    TEXT_FIELDS,
)
from services.activities.core.news.operations import (
    WriteNews,
    change_picture,
    set_news_withdrawn,
    write_news,
)
from services.activities.core.news.store import FRONT
from shared.json_types import JsonDict
from shared.pages import EditForm, Form, Pages, Undo, done, show, t
from shared.pictures.previews import PreviewSize, make_preview
from shared.pictures.render_cache import PICTURES
from shared.replicas.site import load_site
from shared.web import allow, current, current_or_none
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Input, Instant, Prose, Text

_PAGE_SIZE = 10
# Width and height in pixels, and the size in bytes to stay within.
_CARD = PreviewSize(144, 144, 2_500)
_COVER = PreviewSize(640, 280, 16_000)
_WHOLE = PreviewSize(640, 640, 28_000, is_cropped=False)

BASE_PATH = "/office/front"
_OFFICE_PAGE_SIZE = 50


def public_pages(context: Context) -> Pages:
    routes = Pages("news", __name__)
    store = context.store

    @routes.get("/news")
    @allow("public")
    def show_latest_news() -> Response:
        cursor = request.args.get("cursor") or None
        items, next_cursor = news_views.list_published_news(
            store=store, now=context.clock(), limit=_PAGE_SIZE, cursor=cursor
        )
        title = t("新闻", "News")
        return show(
            "news/list.html",
            title=title,
            news=items,
            next_href=f"/news?cursor={next_cursor}" if next_cursor else "",
            first_href="/news" if cursor else "",
            link_preview=news_views.build_link_preview(
                title,
                " · ".join(item["title"] for item in items),
                "/news",
                None,
                DEFAULT_ILLUSTRATION,
                site_url=context.url,
            ),
        )

    @routes.get("/news/<string:news_id>")
    @allow("public")
    def show_item(news_id: str) -> Response:
        item = news_views.get_news_item(news_id, store=store, now=context.clock())
        back = ("/news", t("新闻", "News"))
        title = item["title"]
        path = f"/news/{news_id}"
        preview = news_views.build_link_preview(
            title, item["text"], path, item["picture"], item["drawing"], site_url=context.url
        )
        return show("news/item.html", title=title, back=back, item=item, link_preview=preview)

    @routes.get("/news/drawings/<string:drawing>.jpg")
    @allow("public")
    def serve_drawing(drawing: str) -> Response:
        if drawing not in ILLUSTRATIONS:
            abort(404)
        colour = load_site(context.store.database).colour  # the same for all, as it is cached
        image = PICTURES.render(news_views.draw_preview_image, drawing, colour)
        headers = {"Cache-Control": "public, max-age=86400"}
        return Response(image, mimetype="image/jpeg", headers=headers)

    @routes.get("/news/pictures/<string:picture_id>.jpg")
    @allow("public")
    def serve_picture(picture_id: str) -> Response:
        return _serve_picture(picture_id, context)

    @routes.get("/news/pictures/<string:picture_id>/card.webp")
    @allow("public")
    def serve_card_picture(picture_id: str) -> Response:
        return _serve_picture(picture_id, context, _CARD)

    @routes.get("/news/pictures/<string:picture_id>/cover.webp")
    @allow("public")
    def serve_cover_picture(picture_id: str) -> Response:
        return _serve_picture(picture_id, context, _COVER)

    @routes.get("/news/pictures/<string:picture_id>/whole.webp")
    @allow("public")
    def serve_whole_picture(picture_id: str) -> Response:
        return _serve_picture(picture_id, context, _WHOLE)

    return routes


def _serve_picture(picture_id: str, context: Context, size: PreviewSize | None = None) -> Response:
    """Serve a picture to those who may see its news item or activity."""
    store = context.store
    picture = store.news.find_picture(picture_id)
    if picture is None:
        abort(404)
    can_see = partial(news_views.can_see_picture, picture.slot, store=store, now=context.clock())
    is_public = can_see(None)
    if not (is_public or can_see(current_or_none())):
        abort(404)
    if size:
        response = Response(make_preview(picture.data, size), mimetype="image/webp")
    else:
        response = Response(picture.data, mimetype="image/jpeg")
    if is_public:  # a replacement gets a new URL
        response.headers["Cache-Control"] = "public, max-age=31536000, immutable"
    return response


class NewsPage(Input):
    """The news form. Its image is uploaded as a separate file field."""

    title = Text(required=True, max=MAX_TITLE)
    text = Prose(required=True, max=MAX_TEXT)
    about = Text(load_default="", min=0, max=MAX_ABOUT)
    shown_from = Instant(load_default=None, allow_none=True)


class PicturePage(Input):
    """The image form. ``place`` is "front" or "kind/<activity kind>"."""

    place = fields.String(required=True, validate=validate.Regexp(r"(front|kind/.{1,50})$"))


def office_pages(context: Context) -> Pages:
    """Build the coordinators' pages. Only top-level coordinators can change images."""
    routes = Pages("front_office", __name__, url_prefix=BASE_PATH)

    @routes.get("")
    @allow("coordinator")
    def show_overview() -> Response:
        return _render_overview(Form(), context)

    @routes.route("/news", methods=["GET", "POST"])
    @routes.route("/news/<string:news_id>", methods=["GET", "POST"])
    @allow("coordinator")
    def edit_news_item(news_id: str | None = None) -> Response:
        """Create or edit a news item."""
        return _edit_news_item(news_id, context)

    @routes.post("/news/<string:news_id>/<any('back','again'):way>")
    @allow("coordinator")
    def withdraw_or_restore(news_id: str, way: str) -> Response:
        set_news_withdrawn(news_id, way == "back", by=current(), context=context)
        if way == "back":
            undo = Undo(f"{BASE_PATH}/news/{news_id}/again")
            return done(BASE_PATH, "新闻已撤回，首页不再显示。", "News item withdrawn.", undo=undo)
        return done(BASE_PATH, "已恢复显示。", "News item restored.")

    @routes.post("/pictures")
    @allow("coordinator")
    def update_picture() -> Response:
        """Replace an image or restore the default."""
        form = Form()

        def act() -> None:
            slot = form.load(PicturePage())["place"]
            # "ours" is the name of the button that restores the default.
            data = None if "ours" in request.form else _read_upload()
            change_picture(slot, data, by=current(), context=context)

        if form.attempt(act):
            return done(BASE_PATH, "图片已更换。", "Image updated.")
        return _render_overview(form, context)

    return routes


def _edit_news_item(news_id: str | None, context: Context) -> Response:
    if news_id:
        lock_for_edit(news_id)
    news_item = context.store.news.get(news_id) if news_id else None
    form = EditForm(news_item, record=news_item) if news_item else Form()

    def act() -> str:
        values: dict[str, Any] = form.load(NewsPage())
        message = WriteNews(**values, picture=_read_upload(), news_id=news_id)
        return write_news(message, by=current(), context=context)

    if form.sent and form.attempt(act):
        if _was_cleaned(form, context):
            return done(
                BASE_PATH,
                "新闻已保存。文中的手机号、身份证号或不能公开的姓名已隐去，请查看。",
                "News item saved. Some names or personal numbers in it were hidden.",
            )
        return done(
            BASE_PATH,
            "新闻已保存，将显示在首页。",
            "News item saved. It will appear on the home page.",
        )
    return show(
        "news/form.html",
        title=t("发布新闻", "Add news item")
        if news_item is None
        else t("修改新闻", "Edit news item"),
        status=form.status,
        back=(BASE_PATH, t("首页和新闻", "News")),
        form=form,
    )


def _render_overview(form: Form, context: Context) -> Response:
    store = context.store
    root = context.store.replicas.root()
    kinds = store.programme.kinds(context.clock())
    slots = [(FRONT, t("首页大图", "Home page banner"))]
    cursor = request.args.get("cursor") or None
    items, next_cursor = news_views.list_all_news(
        store=store, limit=_OFFICE_PAGE_SIZE, cursor=cursor
    )
    return show(
        "news/office.html",
        title=t("首页和新闻", "News"),
        status=form.status,
        form=form,
        news=[_build_row(item, context.clock()) for item in items],
        next_href=f"{BASE_PATH}?cursor={next_cursor}" if next_cursor else "",
        first_href=BASE_PATH if cursor else "",
        picture_slots=[*slots, *((f"kind/{kind}", kind) for kind in kinds)],
        custom_pictures=store.news.picture_ids([FRONT, *(f"kind/{kind}" for kind in kinds)]),
        manages_site=root is not None and current().reaches("coordinator", root["path"]),
    )


class NewsRow(NamedTuple):
    item: JsonDict
    badge: tuple[str, str]
    can_edit: bool


def _build_row(item: JsonDict, now: datetime) -> NewsRow:
    if item["taken_back"]:
        badge = t("已撤回", "Withdrawn"), "secondary"
    elif item["shown_from"] > now:
        badge = t("定时发布", "Scheduled"), "warning"
    else:
        badge = t("显示中", "Published"), "success"
    return NewsRow(item, badge, current().reaches("coordinator", item["organisation_path"]))


def _was_cleaned(form: Form, context: Context) -> bool:
    """Return whether the saved item differs from what the form submitted."""
    typed = form.load(NewsPage())
    saved = context.store.news.get(form.result) or typed
    return any(saved[name] != typed[name] for name in TEXT_FIELDS)


def _read_upload() -> bytes:
    upload = request.files.get("picture")
    return upload.read() if upload else b""
