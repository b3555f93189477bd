"""The activities that count towards a plan item, project or venue, as events of its timeline."""

from collections import Counter
from dataclasses import replace

from services.registers.core.figures.domain.figures import SCHEDULED_TYPES, Figure
from services.registers.core.figures.views.figure_rows import list_figure_rows
from services.registers.core.figures.views.figures import (
    FigureScope,
    figure_api_url,
    figure_page_url,
)
from shared.cases import TimelineEvent
from shared.language.english import agree
from shared.pages import t
from shared.time.periods import first_day, is_day

MAX_EVENTS = 20


def activity_events(key: str, scope: FigureScope) -> list[TimelineEvent]:
    """List the latest sessions and courses held, and a link to any earlier ones.

    As behind a figure, only coordinators see them.
    """
    if not scope.by.reaches("coordinator", scope.organisation["path"]):
        return []
    scope = replace(scope, period=scope.period.until(scope.context.today.isoformat()))
    rows = []
    links = []
    for what in SCHEDULED_TYPES:
        figure = Figure(filters={"what": what, "ids": key})
        latest, next_cursor = list_figure_rows(scope, figure, None, MAX_EVENTS)
        rows += [row for row in latest if "activity_id" in row and is_day(row["day"])]
        if next_cursor:
            title = t("查看更早的活动", "See earlier activities")
            href = figure_page_url(figure_api_url(figure, scope))
            links.append(TimelineEvent(first_day(latest[-1]["day"]), title, href=href))
    courses = [row for row in rows if row["what"] == "course"]
    learners = count_learners({row["activity_id"] for row in courses}, scope) if courses else {}
    for row in courses:
        row["people"] = learners.get(row["activity_id"], 0)
    events = [
        TimelineEvent(
            first_day(row["day"]),
            row["title"],
            details=[row["organisation"], _describe_people(row.get("people", 0))],
            href=f"/organise/{row['activity_id']}",
        )
        for row in rows
    ]
    return [*events, *links]


def count_learners(course_ids: set[str], scope: FigureScope) -> dict[str, int]:
    """Count each course's learners, named or not."""
    attendances = scope.context.store.lines.attendance_by_day("learner", course_ids)
    learners: Counter[str] = Counter()
    for (course_id, _), number in attendances.items():
        learners[course_id] += number
    return learners


def _describe_people(count: int) -> str:
    return t(f"{count}人次", agree(f"{count:,} [person|people]", count)) if count else ""
