"""The guide's routes: all of it for staff at /office/guide, and the volunteers' pages at /guide."""

from flask import Blueprint, Response, abort, make_response, redirect, request, send_from_directory

from shared.office.guide.sources import (
    CONTENTS,
    DOCS,
    Group,
    groups_of_contents,
    is_how_to,
    page_href,
    page_names,
    sections_of,
)
from shared.office.guide.topics import help_href
from shared.pages import Pages, show, t
from shared.pages.navigation import Link
from shared.web import allow
from shared.web.problems import language

OFFICE_ROOT = "/office/guide"
PUBLIC_ROOT = "/guide"
_PUBLIC_REFERENCE = ("volunteers", "sign-in", "sign-up", "hours", "personal-data", "organisers")
_PICTURE_SECONDS = 86_400


def pages() -> Pages:
    routes = Pages("guide", __name__)

    @routes.get(OFFICE_ROOT)
    @allow("organiser")
    def show_contents() -> Response:
        """Show the list of pages, or go to the help for the office page ``?page=``."""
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
    def show_volunteer_page(guide_page: str = CONTENTS) -> Response:
        return _show(guide_page, is_office=False)

    return routes


def pictures() -> Blueprint:
    """Serve the manual's screenshots, which show only the example's data."""
    routes = Blueprint("guide_pictures", __name__)

    @routes.get(f"{PUBLIC_ROOT}/pictures/<path:name>")
    def send_picture(name: str) -> Response:
        return send_from_directory(DOCS / "pictures", name, max_age=_PICTURE_SECONDS)

    return routes


def public_names() -> tuple[str, ...]:
    """Return the pages that need no role.

    They include the organisers', for a volunteer who is put in charge of an activity.
    """
    volunteers, organisers, *_ = groups_of_contents("en")
    return (CONTENTS, *volunteers.names, *organisers.names, *_PUBLIC_REFERENCE)


def _show(name: str, *, is_office: bool) -> Response:
    from shared.office.guide.rendering import Edition, render

    root, names = (OFFICE_ROOT, page_names()) if is_office else (PUBLIC_ROOT, public_names())
    if name not in names:
        abort(404)
    title, *sections = sections_of(name, language())
    groups = [
        Group(group.heading, entries)
        for group in groups_of_contents(language())
        if (entries := tuple(entry for entry in group.entries if entry.name in names))
    ]
    roles = [group for group in groups if is_how_to(group.names[0])]
    if name == CONTENTS:
        subjects = [group for group in groups if group not in roles]
        return show(
            "guide/contents.html", title=title.heading, root=root, roles=roles, subjects=subjects
        )
    role = next((group for group in roles if name in group.names and len(group.names) > 1), None)
    role_entries = role.entries if role else ()
    return show(
        "guide/page.html",
        title=title.heading,
        back=(root, t("使用指南", "Guide")),
        anchor=title.anchor,
        body=render(name, language(), Edition(root, names, names_manuals=is_office)),
        is_how_to=is_how_to(name),
        sections=sections,
        role=role and role.heading,
        jobs=[
            Link(page_href(entry.name, root), entry.label, is_current=entry.name == name)
            for entry in role_entries
        ],
    )
