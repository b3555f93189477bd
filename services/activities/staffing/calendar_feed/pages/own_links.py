"""The part of /me/sessions that lists a volunteer's calendar link, kiosk code and kiosks.

It shows none of their secrets.
"""

from flask import Response

from services.activities.context import Context
from services.activities.on_site.kiosks.operations.devices import list_own_kiosks
from services.activities.staffing.calendar_feed.operations import get_link
from shared.pages import Pages
from shared.pages.rendering import fragment
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("own_links", __name__)

    @routes.get("/activities/parts/own-links")
    @allow("volunteer")
    def list_own_links() -> Response:
        caller = current()
        store = context.store
        generation = store.generations.get_for_caller(caller)
        code = store.kiosk_codes.get_state(
            caller.volunteer_id, generation, context.settings.code_keys
        )
        link = get_link(caller, context=context)
        return fragment(
            "calendar_feed/own_links.html",
            fetched_at=link["last_fetched_at"],
            has_link_ended=link["replaces_ended_link"],
            has_code=code.digits is not None,
            has_code_ended=code.has_ended,
            kiosks=list_own_kiosks(caller, context=context),
        )

    return routes
