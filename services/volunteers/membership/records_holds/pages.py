"""The page on which a second person confirms the hand-over of confidential records."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.membership.records_holds.operations import confirm_hold
from services.volunteers.membership.records_holds.views import HOLD, list_holds
from shared.pages import Pages, done, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the /office/organisations/holds blueprint."""
    routes = Pages("records_holds", __name__, url_prefix=HOLD.href)

    @routes.get("")
    @allow("coordinator")
    def show_holds() -> Response:
        return show(
            "records_holds/holds.html",
            title=str(HOLD.label),
            back=("/office/organisations", t("组织机构", "Organisations")),
            holds=list_holds(current(), context=context),
        )

    @routes.post("/<string:hold_id>/confirm")
    @allow("coordinator")
    def confirm(hold_id: str) -> Response:
        confirm_hold(hold_id, actor=current(), context=context)
        return done(HOLD.href, "已确认交接。", "Hand-over confirmed.")

    return routes
