"""The page on which a coordinator exports a year's records for archiving (/desk/archives).

An export consists of two ZIP files, called packages. This service builds the one with the
office's records, and the activities service builds the one with the activities.
"""

from typing import cast

from flask import Response, make_response, redirect, request

from services.registers.context import Context
from services.registers.core.replicas.views import resolve_organisation
from shared.annual_archives.items import RETENTION_CLASSES, SERIES
from shared.annual_archives.pages import URL, package_pages
from shared.annual_archives.schemas import NewArchive
from shared.annual_archives.service import ArchiveRequest, Archives
from shared.pages import Form, Pages, show, t
from shared.storage.archives import PACKAGE_ORDER
from shared.web import allow, current

_LAST_FILING_MONTH = 6  # a year is filed in the first half of the next


def blueprints(context: Context) -> list[Pages]:
    """Return the routes of the page and of this service's packages."""
    routes = Pages("archives", __name__, url_prefix=URL)
    archives = Archives("office", context)

    @routes.route("", methods=["GET", "POST"])
    @allow("coordinator")
    def show_archives() -> Response:
        """Show the form and earlier exports. On POST, start building both ZIP files."""
        by = current()
        today = context.today
        chosen = request.values.get("organisation_id") or None
        organisation = resolve_organisation(chosen, by, context=context)
        fonds, retention = archives.last_settings(organisation["_id"])
        is_first = archives.store.latest(organisation["_id"]) is None
        form = Form(
            {
                "organisation_id": organisation["_id"],
                "year": today.year - 1 if today.month <= _LAST_FILING_MONTH else today.year,
                "fonds": fonds,
                "retention": retention,
                "duties": "monthly",
            }
        )
        if form.sent and form.attempt(
            lambda: archives.create(cast(ArchiveRequest, form.load(NewArchive())), by)
        ):
            # The browser repeats the POST, so one button starts both packages.
            return make_response(redirect("/activities/archives/start", 307))
        watch = "watch" in request.args and not form.sent
        return show(
            "annual_archives/archives.html",
            title=t("年度归档", "Archives"),
            form=form,
            status=form.status,
            organisation=organisation,
            organisations=context.store.replicas.choices(by.paths("coordinator")),
            has_fonds=bool(fonds),
            shows_form=not watch and bool(is_first or chosen or form.sent or "new" in request.args),
            series=SERIES,
            retention_classes=[(code, t(*label)) for code, label in RETENTION_CLASSES.items()],
            watch=watch,
            lists={
                service: _package_list_url(service, watch)
                for service in ("activities", "registers")
            },
        )

    return [routes, package_pages(archives, "registers", context.store.replicas.person)]


def _package_list_url(service: str, watch: bool) -> str:
    """Return the URL of the HTML fragment that lists a service's packages.

    ``watch`` is set while the user follows the progress of an export.
    """
    after = PACKAGE_ORDER.position(request.args.get(service) or None)
    cursor = PACKAGE_ORDER.cursor_at(after) if after else ""
    return f"/{service}/parts/archives?watch={watch:d}&cursor={cursor}"
