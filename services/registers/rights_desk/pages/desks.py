"""The pages for appointing desk members, and the menu entries and reminders that only they see."""

from typing import Any

from flask import Response, request

from services.registers.context import Context
from services.registers.figures.views.confidential_types import REGISTERED
from services.registers.rights_desk.cases.members import DESK_MEMBERS, URL
from services.registers.rights_desk.cases.policy import own_desks
from services.registers.rights_desk.cases.upkeep import count_work, desk_types
from shared.cases.pages import CasePages
from shared.cases.views import CasePage
from shared.pages import Pages, fragment
from shared.pages.navigation import MENU
from shared.pages.rendering import empty_fragment
from shared.web import allow, current


class DeskMemberPages(CasePages):
    """The appointments, below a summary of who can serve on each desk now."""

    list_template = "rights_desk/desks.html"
    context: Context

    def list_context(self, page: CasePage) -> dict[str, Any]:
        store, user = self.context.store, current()
        desks = store.desks.tree().by_id.values()
        return {
            "desks": [desk for desk in desks if user.reaches("coordinator", desk.path)],
            "has_key": store.data_keys.available,
        }


def blueprints(context: Context) -> list[Pages]:
    parts = Pages("desk_parts", __name__, url_prefix="/registers/parts")

    @parts.get("/desk-menu")
    @allow("coordinator")
    def show_menu() -> Response:
        if not own_desks(current(), context):
            return empty_fragment()
        entries = [entry for section in MENU for entry in section.pages if entry.desk_only]
        return fragment(
            "rights_desk/parts/desk_menu.html", entries=entries, page=request.args.get("page")
        )

    @parts.get("/desk-work")
    @allow("coordinator")
    def show_work() -> Response:
        if not own_desks(current(), context):
            return empty_fragment()
        work = [
            (
                case_type.title,
                REGISTERED[case_type.name].url,
                count_work(case_type, current(), context),
            )
            for case_type in desk_types()
        ]
        return fragment("rights_desk/parts/desk_work.html", work=work)

    return [DeskMemberPages(DESK_MEMBERS, context, URL).blueprint(), parts]
