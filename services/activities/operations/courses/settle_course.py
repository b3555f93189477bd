"""Find out who has passed a course: when it is over, and when an attendance is corrected later."""

from collections import defaultdict
from collections.abc import Collection, Sequence

from services.activities.context import Context
from services.activities.domain import courses
from services.activities.domain.giving import TRAINING
from services.activities.domain.taking_back import is_over
from services.activities.operations.sign_ups.recheck_eligibility import recheck_people
from shared.contracts.activities_courses import CoursePassed
from shared.contracts.envelope import Event
from shared.ids import id_from
from shared.messaging.outcomes import Hold
from shared.storage.mongo import Document
from shared.storage.outbox import fact


def settle_course(events: Sequence[Event], *, context: Context) -> None:
    """After attendances of learners, and when a course is closed. Until the last lesson is over
    nothing is settled.

    Raises Hold when somebody else settles the same learner just now.
    """
    learners: defaultdict[str, set[str]] = defaultdict(set)
    closed = set()
    for data in (event["data"] for event in events):
        if data.get("gives") == TRAINING:
            learners[data["activity_id"]].add(data["volunteer_id"])
        elif data.get("course"):
            closed.add(data["activity_id"])
    found = context.store.activities.get_many({*learners, *closed}) if learners or closed else {}
    for key, activity in found.items():
        if is_over(activity, context.clock()):
            settle(activity, () if key in closed else learners[key], context=context)


def settle(activity: Document, volunteer_ids: Collection[str] = (), *, context: Context) -> None:
    """Note in the copies of its learners, or of some of them, what each has of the course, and tell
    what has changed. Raises Hold."""
    if courses.terms_of(activity) is None:
        return
    rows: defaultdict[str, list[Document]] = defaultdict(list)
    for row in context.store.learners.rows(activity["_id"], volunteer_ids):
        rows[row["volunteer_id"]].append(row)
    people = context.store.people.those(rows)
    for key, person in people.items():
        least = context.settings.lesson_percent
        found = courses.outcome(activity, rows[key], least, context.zone)
        before = next((one for one in _earned(person) if one["activity_id"] == activity["_id"]), {})
        said = {name: value for name, value in before.items() if name in (found or {})}
        if not found or found == said or (found["void"] and not before):
            continue
        entry = {**before, **found, "activity_id": activity["_id"]}
        entry["revision"] = before.get("revision", 0) + 1
        unit = context.store.copies.organisation(activity["organisation_id"]) or {"name": ""}
        told = {
            "pass_id": id_from("course", activity["_id"], key),
            "volunteer_id": key,
            "activity_id": activity["_id"],
            "activity_title": entry["title"],
            "organisation_id": activity["organisation_id"],
            "organisation_path": activity["organisation_path"],
            "unit": unit["name"],
            **{name: entry[name] for name in _TOLD},
            **({"revoked": True} if entry.get("revoked") else {}),
        }
        event = fact(CoursePassed, key, told, at=context.clock())
        if not context.store.learners.earn(key, entry, before, event):
            raise Hold(f"the course {activity['_id']} is being settled")
    recheck_people(people, context=context)


_TOLD = (
    "qualification", "date", "until", "lessons", "attended", "minutes", "void", "revision",
)  # fmt: skip


def _earned(person: Document) -> list[Document]:
    found: list[Document] = person.get("earned", [])
    return found
