"""The rows of a class: an activity that staff have stated to be training.

A class is one course, however many days it has. With lessons it is a course already, and the people
reached count as its learners beside those who are named. Without lessons it is a *logged* class: it
stays among the sessions held, and two further rows make it a course with those people as learners.

The sessions of a class are linked to TRAINING, so that a report can leave them out of its
activities. A day of a duty is never a class.
"""

from collections.abc import Sequence

from services.registers.core.figures.domain.figures import DUTIES, TRAINING
from services.registers.core.figures.domain.rows import EventData, Line
from shared.contracts.activity_fields import CLASS

LOGGED = "logged"
"""The ``kind`` of these course and learner rows."""


def class_row_ids(activity_id: str) -> tuple[str, str]:
    return f"{activity_id}-class", f"{activity_id}-learners"


def class_rows(nature: str, rows: Sequence[Line]) -> list[Line]:
    """Build the rows that count an activity as training, from its other rows in date order."""
    if not rows or any(row["what"] == "course" for row in rows):
        return []
    # A class counts with its last session. There, ``kind`` is the activity's category, ``ids`` has
    # its id and then its links, and ``ends`` is the instant from which the row counts.
    # ``other_links`` says how many of those links are teams or a venue.
    last = rows[-1]
    if DUTIES in last["ids"] or nature != CLASS:
        return []
    course_id, learners_id = class_row_ids(last["ids"][0])
    common = {"kind": LOGGED, **_placement(last)}
    people = sum(row.get("people", 0) for row in rows)
    learners = [{"_id": learners_id, "what": "learner", **common, "people": people}]
    return [{"_id": course_id, "what": "course", **common}, *(learners if people else ())]


def unnamed_learner_rows(activity: EventData, rows: Sequence[Line]) -> list[Line]:
    """Build the row that counts the people reached by a course as its learners."""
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
