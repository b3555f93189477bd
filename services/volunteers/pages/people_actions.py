"""Pages that export, message or invite a directory result, or the people ticked in it."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.domain.directory import MESSAGES_PER_DAY
from services.volunteers.http import directory_schemas as schemas
from services.volunteers.operations.directory.export_directory import export_directory
from services.volunteers.operations.directory.search_directory import list_all_results
from services.volunteers.operations.directory.send_office_message import (
    MessageDraft,
    find_audience,
    send_office_message,
)
from services.volunteers.pages.directory_filters import read_search
from services.volunteers.pages.people import results_url
from shared.contracts.activities_invitations import MAX_INVITEES
from shared.english import agree
from shared.imports.http import file_response
from shared.pages import Both, Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.problems import language

_DIRECTORY = Both("志愿者", "Volunteers")
_SKIP_REASONS = {
    "not_active": Both("已停用或退出", "Suspended or left"),
    "opted_out": Both("本人不接收群发通知", "Opted out of group messages"),
    "limit_reached": Both(
        f"今天已收到{MESSAGES_PER_DAY}条", f"Already received {MESSAGES_PER_DAY} today"
    ),
}


def pages(context: Context) -> Pages:
    """Build the blueprint. Each page takes the directory's filters in its query string."""
    routes = Pages("people_actions", __name__, url_prefix="/office/people")

    @routes.get("/export.xlsx")
    @allow("coordinator")
    def export() -> Response:
        filters = read_search(context)
        data = export_directory(filters, "xlsx", language(), actor=current(), context=context)
        return file_response(data, f"volunteers-{context.today}", "xlsx")

    @routes.route("/message", methods=["GET", "POST"])
    @allow("coordinator")
    def write_message() -> Response:
        form, filters = Form(), read_search(context)

        def submit() -> int:
            draft = MessageDraft(**form.load(schemas.OfficeMessageInput()))
            message = send_office_message(filters, draft, actor=current(), context=context)
            return message["recipients"]

        if form.sent and form.attempt(submit):
            count = form.result
            english = agree(f"Message sent to {count} volunteer[s].", count)
            return done(results_url(), f"消息已发给{count}人。", english)
        return show(
            "volunteers/people_message.html",
            title=t("群发通知", "Send a group message"),
            status=form.status,
            back=(results_url(), _DIRECTORY),
            form=form,
            audience=find_audience(filters, context),
            reasons=_SKIP_REASONS,
            max_title=schemas.MAX_TITLE_LENGTH,
            sent=context.store.office_messages.list_sent_by(current().volunteer_id),
        )

    @routes.get("/invite")
    @allow("coordinator")
    def choose_shift() -> Response:
        """Hand the result to the activities service, which lists the shifts and invites."""
        filters = read_search(context)
        return show(
            "volunteers/people_invite.html",
            title=t("邀请参加活动", "Invite to a shift"),
            back=(results_url(), _DIRECTORY),
            people=list_all_results(
                filters, MAX_INVITEES, "list", actor=current(), context=context
            ),
        )

    return routes
