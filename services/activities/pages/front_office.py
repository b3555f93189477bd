"""/office/front: news and pictures of the front page, by the office."""

from typing import Any

from flask import Response, request
from marshmallow import fields, validate

from services.activities.context import Context
from services.activities.operations.news.change_picture import change_picture
from services.activities.operations.news.write_news import WriteNews, take_back_news, write_news
from services.activities.store.news import FRONT
from services.activities.views import front as views
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Input, Instant, Prose, Text

HERE = "/office/front"
_MOST = 50


class NewsPage(Input):
    """The picture comes as a file beside it."""

    title = Text(required=True, max=60)
    text = Prose(required=True, max=3000)
    about = Text(load_default="", min=0, max=100)
    shown_from = Instant(load_default=None, allow_none=True)


class PicturePage(Input):
    """``place``: "front", or "kind/" and a kind of activity."""

    place = fields.String(required=True, validate=validate.Regexp(r"(front|kind/.{1,50})$"))


def pages(context: Context) -> Pages:
    """For coordinators; the pictures for who coordinates the whole tree."""
    routes = Pages("front_office", __name__, url_prefix=HERE)
    _reading(routes, context)
    _writing(routes, context)
    _picturing(routes, context)
    return routes


def _reading(routes: Pages, context: Context) -> None:
    @routes.get("")
    @allow("coordinator")
    def overview() -> Response:
        return _shown(Form(), context)


def _shown(form: Form, context: Context) -> Response:
    store, root = context.store, context.store.copies.root()
    kinds = store.programme.kinds(context.clock())
    places = [(FRONT, t("首页大图", "The large one of the front page"))]
    return show(
        "activities/front_office.html",
        title=t("首页和新闻", "Front page and news"),
        status=form.status,
        form=form,
        news=views.all_news(store=store, most=_MOST),
        places=[*places, *((f"kind/{kind}", kind) for kind in kinds)],
        theirs=store.news.pictures([FRONT, *(f"kind/{kind}" for kind in kinds)]),
        whole=root is not None and current().reaches("coordinator", root["path"]),
        now=context.clock(),
    )


def _writing(routes: Pages, context: Context) -> None:
    @routes.route("/news", methods=["GET", "POST"])
    @routes.route("/news/<string:news_id>", methods=["GET", "POST"])
    @allow("coordinator")
    def write(news_id: str | None = None) -> Response:
        """News in two minutes: a title, a few lines, a picture."""
        if news_id:
            lock_for_edit(news_id)
        known = context.store.news.get(news_id) if news_id else None
        form = EditForm(known, record=known) if known else Form()

        def act() -> str:
            asked: dict[str, Any] = form.load(NewsPage())
            message = WriteNews(**asked, picture=_file(), news_id=news_id)
            return write_news(message, by=current(), context=context)

        if form.sent and form.attempt(act):
            return done(HERE, "已保存，首页会显示。", "Saved. The front page shows it.")
        return show(
            "activities/news_write.html",
            title=t("写新闻", "Write news") if known is None else t("修改新闻", "Change the news"),
            status=form.status,
            back=(HERE, t("首页和新闻", "Front page and news")),
            form=form,
        )

    @routes.post("/news/<string:news_id>/<any('back','again'):way>")
    @allow("coordinator")
    def take_back(news_id: str, way: str) -> Response:
        take_back_news(news_id, way == "back", by=current(), context=context)
        if way == "back":
            return done(HERE, "已收回，首页不再显示。", "Taken back: nobody sees it any more.")
        return done(HERE, "已重新显示。", "It is shown again.")


def _picturing(routes: Pages, context: Context) -> None:
    @routes.post("/pictures")
    @allow("coordinator")
    def picture() -> Response:
        """Another picture, or ours again."""
        form = Form()

        def act() -> None:
            place = form.load(PicturePage())["place"]
            data = None if "ours" in request.form else _file()
            change_picture(place, data, by=current(), context=context)

        if form.attempt(act):
            return done(HERE, "图片已更换。", "The picture was changed.")
        return _shown(form, context)


def _file() -> bytes:
    sent = request.files.get("picture")
    return sent.read() if sent else b""
