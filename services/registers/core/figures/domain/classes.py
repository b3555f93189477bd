"""Logged classes: training that was recorded as an ordinary activity, without enrolled learners.

A class stays one of the sessions held. Its two further rows make it one course as well, with the
people reached as its learners. An activity with lessons is a course already. If it has only one
lesson, as a training session that was recorded afterwards does, the people reached were at that
lesson too, and count as its learners beside those who are named.

The sessions of a class or a course are linked to TRAINING, so that a report can leave them out of
its activities. A day of a duty is never a class, whatever its title.
"""

import re
from collections.abc import Sequence

from services.registers.core.figures.domain.figures import DUTIES, TRAINING
from services.registers.core.figures.domain.rows import EventData, Line
from shared.parsing.class_titles import is_class, strip_suffix

LOGGED = "logged"
"""The ``kind`` of these course and learner rows."""

# Used only for the work report's text. A bare 会 is not enough: 培训会 is no meeting.
_MEETING = re.compile(
    "会议|(?:(?:座谈|推进|部署|动员|总结|表彰|研讨|交流|协调|筹备|议事|恳谈|评审|述职|评议|现场|联席"
    "|工作|调度|执委|常委|妇代|[例年大）)])会|座谈|仪式|典礼|调研|选举)(?:活动)?$"
    r"|\b(?:meeting|conference|congress|ceremony)s?\b",
    re.IGNORECASE,
)


def is_meeting(title: str, category: str) -> bool:
    """Check whether an activity is one that people attend, rather than a service to them."""
    return any(_MEETING.search(strip_suffix(words)) for words in (title, category))


def class_row_ids(activity_id: str) -> tuple[str, str]:
    return f"{activity_id}-class", f"{activity_id}-learners"


def class_rows(title: str, rows: Sequence[Line]) -> list[Line]:
    """Build the rows that count an activity as training, from its other rows in date order."""
    if not rows or any(row["what"] == "course" for row in rows):
        return []
    # A class counts with its last session. There, ``kind`` is the activity's category, ``ids`` has
    # its id and then its links, and ``ends`` is the instant from which the row counts.
    # ``other_links`` says how many of those links are teams or a venue.
    last = rows[-1]
    if DUTIES in last["ids"] or not is_class(title, last["kind"]):
        return []
    course_id, learners_id = class_row_ids(last["ids"][0])
    common = {"kind": LOGGED, **_placement(last)}
    people = sum(row.get("people", 0) for row in rows)
    learners = [{"_id": learners_id, "what": "learner", **common, "people": people}]
    return [{"_id": course_id, "what": "course", **common}, *(learners if people else ())]


def unnamed_learner_rows(activity: EventData, rows: Sequence[Line]) -> list[Line]:
    """Build the row that counts the people reached by a course of one lesson as its learners."""
    if len(activity["shifts"]) != 1:
        return []
    _, learners_id = class_row_ids(activity["activity_id"])
    learners = {"_id": learners_id, "what": "learner"}
    return [
        {**learners, "kind": row["kind"], **_placement(row), "people": row["people"]}
        for row in rows
        if row["what"] == "course" and row["people"]
    ]


def mark_training(rows: Sequence[Line]) -> list[Line]:
    """Return one activity's rows, with its sessions linked to TRAINING if it is also a course."""
    if not any(row["what"] == "course" for row in rows):
        return [*rows]
    return [link_to_training(row) if row["what"] == "session" else row for row in rows]


def link_to_training(session: Line) -> Line:
    activity_id, *links = session["ids"]
    return {**session, "ids": [activity_id, TRAINING, *links]}


def _placement(row: Line) -> Line:
    """Return the fields that say when and where a row counts."""
    return {
        name: row[name] for name in ("day", "ends", "path", "ids", "other_links") if name in row
    }
