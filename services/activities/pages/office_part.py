"""HTML fragments about activities for the office's to-do, search and organisation pages.

The office is the staff area of the site. Its pages embed fragments ("parts") from each service.
"""

from flask import Response, request

from services.activities.context import Context
from services.activities.domain.closure import is_recruiting
from services.activities.domain.records import ActivityView
from services.activities.http.inputs import ActivitiesArgs
from services.activities.views import activities as views
from services.activities.views.my_activities import list_running
from services.activities.views.pending_tasks import count_pending_tasks
from shared.auth import OutOfScope
from shared.pages import Pages, fragment
from shared.web import allow, current

_MAX_ROWS = 8
_MAX_RUNNING = 3


def pages(context: Context) -> Pages:
    routes = Pages("office_part", __name__, url_prefix="/activities/parts")

    @routes.get("/office")
    @allow("organiser")
    def show_pending_tasks() -> Response:
        pending = count_pending_tasks(current(), store=context.store, now=context.clock())
        return fragment("activities/parts/office.html", pending=pending)

    @routes.get("/on-now")
    @allow("organiser")
    def show_running_activities() -> Response:
        """Render the activities that are open for check-in."""
        now = context.clock()
        rows = list_running(current(), _MAX_RUNNING + 1, context=context, now=now)
        return fragment(
            "activities/parts/on_now.html",
            rows=rows[:_MAX_RUNNING],
            has_more=len(rows) > _MAX_RUNNING,
            now=now,
            early=context.settings.check_in_opens_minutes,
        )

    @routes.get("/closure")
    @allow("administrator")
    def show_closure_effects() -> Response:
        """Render the activities that closing ``?organisation_id=`` would cancel."""
        store, now = context.store, context.clock()
        organisation = store.copies.organisation(request.args.get("organisation_id", ""))
        if organisation is None or not current().reaches("administrator", organisation["path"]):
            raise OutOfScope()
        subtree = [unit["_id"] for unit in store.copies.within([organisation["path"]])]
        rows = [row for row in store.activities.unfinished(now, subtree) if is_recruiting(row, now)]
        return fragment("activities/parts/closure.html", rows=rows[:_MAX_ROWS], total=len(rows))

    @routes.get("/search")
    @allow("organiser")
    def show_search_results() -> Response:
        """Render the activities that match ``?q=``, upcoming ones first."""
        query, caller, now = request.args.get("q", "").strip()[:50], current(), context.clock()
        matches: list[ActivityView] = []
        for status in ("published", "ended", "closed"):
            args = ActivitiesArgs().load({"q": query, "status": status}) if query else None
            if args and len(matches) < _MAX_ROWS:
                args["limit"] = _MAX_ROWS - len(matches)
                matches += views.search_activities(args, caller, store=context.store, now=now)[
                    "items"
                ]
        return fragment("activities/parts/search.html", matches=matches)

    return routes
