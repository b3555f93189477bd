"""The route that deletes a draft activity."""

from typing import Any

from services.activities.context import Context
from services.activities.domain.not_found import NoSuchActivity
from services.activities.operations.publishing.discard_draft import DiscardDraft, discard_draft
from services.activities.pages import applicants
from shared.pages import Form, Pages, done
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("discarding", __name__, url_prefix="/organise")

    @routes.post("/<string:activity_id>/discard")
    @allow("organiser")
    def discard(activity_id: str) -> Any:
        form, message = Form(), DiscardDraft(activity_id, current())

        def submit() -> str:
            try:
                return discard_draft(message, store=context.store)
            except NoSuchActivity:  # the button was pressed twice
                return ""

        if not form.attempt(submit):
            return applicants.render_page(activity_id, form, context)
        return done(
            "/organise",
            f"草稿{form.result and f'“{form.result}”'}已删除。",
            f"The draft {form.result and f'“{form.result}” '}has been deleted.",
        )

    return routes
