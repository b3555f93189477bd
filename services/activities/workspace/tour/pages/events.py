"""The activities lines in the guided tour's strip: events, and the check-in, which has none."""

from services.activities.context import Context
from services.activities.core.sign_ups.domain.roster_rows import valid_intervals
from shared.office.tour_events import Line, Subject, list_event_lines, part_pages
from shared.pages import Pages, t


def pages(context: Context) -> Pages:
    def list_lines(subject: Subject) -> list[Line]:
        lines = list_event_lines(subject)
        sign_up = context.store.sign_ups.get_for_shift(subject.shift_id, subject.volunteer_id)
        if sign_up is None or sign_up["activity_id"] != subject.activity_id:
            return lines
        arrivals = [interval["check_in_at"] for interval in valid_intervals(sign_up)]
        if sign_up["open"]:
            arrivals.append(sign_up["open"]["at"])
        text = t(
            "她已签到（签退后才通知其他服务）",
            "She checked in (the others are told when she leaves)",
        )
        return lines + [Line(time=at.isoformat(), type="", text=text) for at in arrivals]

    return part_pages("activities", list_lines)
