"""The guide's routes: all of it for staff at /office/guide, and the volunteers' pages at /guide."""

from flask import Blueprint, Response, abort, make_response, redirect, request, send_from_directory

from shared.office.guide.sources import CONTENTS, DOCS, page_href, page_names, sections_of
from shared.office.guide.topics import help_href
from shared.pages import Pages, show, t
from shared.pages.navigation import Link
from shared.web import allow
from shared.web.problems import language

OFFICE_ROOT, PUBLIC_ROOT = "/office/guide", "/guide"
VOLUNTEER_PAGES = ("volunteers", "sign-up", "hours", "personal-data", "organisers")
"""The last is for a volunteer who is put in charge of an activity."""
_OFFICE_PICTURE_BYTES = 70_000
_PICTURE_SECONDS = 86_400


def pages() -> Pages:
    routes = Pages("guide", __name__)

    @routes.get(OFFICE_ROOT)
    @allow("organiser")
    def show_contents() -> Response:
        """Show the list of pages, or go to the section about the office page ``?page=``."""
        if href := help_href(request.args.get("page", ""), OFFICE_ROOT, language()):
            return make_response(redirect(href))
        return _show(CONTENTS, is_office=True)

    @routes.get(f"{OFFICE_ROOT}/<string:guide_page>")
    @allow("organiser")
    def show_office_page(guide_page: str) -> Response:
        return _show(guide_page, is_office=True)

    @routes.get(PUBLIC_ROOT)
    @routes.get(f"{PUBLIC_ROOT}/<string:guide_page>")
    @allow("public")
    def show_volunteer_page(guide_page: str = VOLUNTEER_PAGES[0]) -> Response:
        return _show(guide_page, is_office=False)

    return routes


def pictures() -> Blueprint:
    """Serve the manual's screenshots, which show only the example's data."""
    routes = Blueprint("guide_pictures", __name__)

    @routes.get(f"{PUBLIC_ROOT}/pictures/<path:name>")
    def send_picture(name: str) -> Response:
        return send_from_directory(DOCS / "pictures", name, max_age=_PICTURE_SECONDS)

    return routes


def _show(name: str, *, is_office: bool) -> Response:
    from shared.office.guide.rendering import Edition, render

    if is_office:
        edition = Edition(OFFICE_ROOT, page_names(), True, _OFFICE_PICTURE_BYTES)
    else:
        edition = Edition(PUBLIC_ROOT, VOLUNTEER_PAGES, False, 0)
    if name not in edition.names:
        abort(404)
    title, *sections = sections_of(name, language())
    others = () if is_office else [other for other in VOLUNTEER_PAGES if other != name]
    return show(
        "guide/page.html",
        title=title.heading,
        back=(OFFICE_ROOT, t("使用指南", "Guide")) if is_office else None,
        anchor=title.anchor,
        body=render(name, language(), edition),
        sections=sections,
        other_pages=[
            Link(page_href(other, PUBLIC_ROOT), sections_of(other, language())[0].heading)
            for other in others
        ],
    )
