"""The inbox pages (/messages). Opening a message marks it as read."""

from itertools import groupby
from typing import Any

from flask import Response, request

from services.notifications.channels.domain.configuration import MessageNotFound
from services.notifications.context import Context
from services.notifications.inbox import views as inbox_views
from services.notifications.inbox.operations import set_all_read, set_read
from services.notifications.inbox.pages.kinds import SYMBOLS, related_link
from services.notifications.inbox.schemas import MessagesArgs
from shared.language.english import agree
from shared.pages import Pages, done, fragment, show, t
from shared.web import allow, current
from shared.web.problems import language

HERE = "/messages"
_PAGE_SIZE = 20
_MAX_BADGE_COUNT = 99


def pages(context: Context) -> Pages:
    """Build the inbox routes. Another user's message returns 404."""
    routes = Pages("inbox", __name__)

    @routes.get(HERE)
    @allow("volunteer")
    def show_inbox() -> Response:
        params = {name: request.args[name] for name in ("cursor", "unread") if name in request.args}
        args = MessagesArgs().load(params)
        reader = current()
        query = inbox_views.InboxQuery(args["unread"], args["cursor"], _PAGE_SIZE)
        page = inbox_views.list_messages(reader, query, store=context.store, language=language())
        months = groupby(page["items"], lambda row: f"{row['at'].astimezone(context.zone):%Y-%m}")
        return show(
            "inbox/inbox.html",
            title=t("消息", "Messages"),
            inbox=page,
            months=[(month, list(messages)) for month, messages in months],
            symbols=SYMBOLS,
            unread_only=args["unread"],
            first=not args["cursor"],
            unread=inbox_views.count_unread(reader, store=context.store)["unread"],
        )

    @routes.get(f"{HERE}/<string:message_id>")
    @allow("volunteer")
    def show_message(message_id: str) -> Response:
        """Show a message and mark it as read."""
        try:
            row = set_read(message_id, current(), context=context)
        except MessageNotFound:
            # Messages about other people are hidden from some sessions, such as one without a
            # password. Explain how to get access instead of answering 404.
            current().require_powers()
            raise
        message: dict[str, Any] = inbox_views.serialise_message(
            row, store=context.store, language=language()
        )
        return show(
            "inbox/message.html",
            title=message["title"],
            message=message,
            related=related_link(message["kind"], message["about"]),
            back=(HERE, t("消息", "Messages")),
        )

    @routes.post(f"{HERE}/read-all")
    @allow("volunteer", provisional=True)
    def mark_inbox_read() -> Response:
        count = set_all_read(current(), context=context)
        return done(
            HERE,
            f"{count}条消息已标为已读。",
            agree(f"{count} message[s] marked as read.", count),
        )

    @routes.get("/notifications/parts/unread")
    @allow("volunteer")
    def unread() -> Response:
        """Render the unread count for the navigation badge."""
        count = context.store.inbox.count_unread(current(), _MAX_BADGE_COUNT + 1)
        return fragment("inbox/unread.html", count=count, limit=_MAX_BADGE_COUNT)

    return routes
