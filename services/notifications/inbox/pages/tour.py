"""The inbox's lines in the guided tour's strip of events."""

from services.notifications.context import Context
from shared.office import tour_events
from shared.office.tour_events import Line, Subject
from shared.pages import Pages, t
from shared.security.auth import Identity
from shared.web.problems import language

_MAX_MESSAGES = 50


def pages(context: Context) -> Pages:
    def list_lines(subject: Subject) -> list[Line]:
        """List her messages about the activity, and about a star that came with its credit."""
        reader = Identity(subject.volunteer_id, number="")
        latest, _ = context.store.inbox.page(reader, unread=False, cursor=None, limit=_MAX_MESSAGES)
        own = [row for row in latest if row["about"].get("activity_id") == subject.activity_id]
        times = {row["at"] for row in own}
        own += [row for row in latest if row["kind"] == "star_reached" and row["at"] in times]
        text = t("她收到消息“%s”", "She was told: “%s”")
        return [
            {
                "time": row["at"].isoformat(),
                "type": "",
                "text": text % row["texts"][language()]["title"],
            }
            for row in own
        ]

    return tour_events.part_pages("notifications", list_lines)
