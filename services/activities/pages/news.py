"""Public news pages, and the route that serves news and home page images."""

from flask import Response, abort

from services.activities.context import Context
from services.activities.views import home_page as views
from shared.pages import Pages, show, t
from shared.web import allow

_MAX_NEWS = 30


def pages(context: Context) -> Pages:
    routes, store = Pages("news", __name__), context.store

    @routes.get("/news")
    @allow("public")
    def show_latest_news() -> Response:
        items = views.list_published_news(store=store, now=context.clock(), limit=_MAX_NEWS)
        return show("activities/news.html", title=t("新闻", "News"), news=items)

    @routes.get("/news/<string:news_id>")
    @allow("public")
    def show_item(news_id: str) -> Response:
        item = views.get_news_item(news_id, store=store, now=context.clock())
        back = ("/news", t("新闻", "News"))
        return show("activities/news_item.html", title=item["title"], back=back, item=item)

    @routes.get("/news/pictures/<string:picture_id>.jpg")
    @allow("public")
    def serve_picture(picture_id: str) -> Response:
        """Serve an image. It can be cached indefinitely, as a replacement gets a new URL."""
        data = store.news.picture(picture_id)
        if data is None:
            abort(404)
        response = Response(data, mimetype="image/jpeg")
        response.headers["Cache-Control"] = "public, max-age=31536000, immutable"
        return response

    return routes
