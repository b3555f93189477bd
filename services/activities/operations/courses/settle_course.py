"""Record who passed a course once it ends, and again after attendance corrections.

A replica is this service's copy of another service's record, updated by events. Raising Hold has
the event retried later.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence

from services.activities.context import Context
from services.activities.domain import courses
from services.activities.domain.edit_undo import is_over
from services.activities.domain.records import Activity, SignUp, VolunteerReplica
from services.activities.domain.role_credits import TRAINING
from services.activities.operations.sign_ups.recheck_eligibility import recheck_people
from shared.contracts.activities_courses import CoursePassed
from shared.contracts.envelope import Event
from shared.ids import id_from
from shared.messaging.outcomes import Hold
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry


def settle_course(events: Sequence[Event], *, context: Context) -> None:
    """Update results on attendance and closure events, for courses that have ended.

    Raises Hold if a learner's result is being updated concurrently.
    """
    learners: defaultdict[str, set[str]] = defaultdict(set)
    closed_ids = set()
    for data in (event["data"] for event in events):
        if data.get("gives") == TRAINING:
            learners[data["activity_id"]].add(data["volunteer_id"])
        elif data.get("course"):
            closed_ids.add(data["activity_id"])
    activities = (
        context.store.activities.get_many({*learners, *closed_ids})
        if learners or closed_ids
        else {}
    )
    for activity_id, activity in activities.items():
        if is_over(activity, context.clock()):
            record_course_results(
                activity,
                () if activity_id in closed_ids else learners[activity_id],
                context=context,
            )


def record_course_results(
    activity: Activity, volunteer_ids: Collection[str] = (), *, context: Context
) -> None:
    """Store results on the learners' volunteer replicas and publish those that changed.

    An empty ``volunteer_ids`` means all learners. Raises Hold.
    """
    if courses.get_course_terms(activity) is None:
        return
    rows: defaultdict[str, list[SignUp]] = defaultdict(list)
    for row in context.store.learners.list_sign_ups(activity["_id"], volunteer_ids):
        rows[row["volunteer_id"]].append(row)
    people = context.store.people.get_many({*rows, *volunteer_ids})
    for volunteer_id, person in people.items():
        min_percent = context.settings.lesson_percent
        result = courses.course_result(activity, rows[volunteer_id], min_percent, context.zone)
        before = next(
            (
                course
                for course in _stored_results(person)
                if course["activity_id"] == activity["_id"]
            ),
            {},
        )
        stored_result = {name: value for name, value in before.items() if name in (result or {})}
        if not result or result == stored_result or (result["void"] and not before):
            continue
        entry = {**before, **result, "activity_id": activity["_id"]}
        entry["revision"] = before.get("revision", 0) + 1
        organisation = context.store.copies.organisation(activity["organisation_id"]) or {
            "name": ""
        }
        data = {
            "pass_id": id_from("course", activity["_id"], volunteer_id),
            "volunteer_id": volunteer_id,
            "activity_id": activity["_id"],
            "activity_title": entry["title"],
            "organisation_id": activity["organisation_id"],
            "organisation_path": activity["organisation_path"],
            "unit": organisation["name"],
            **{name: entry[name] for name in _EVENT_FIELDS},
            **({"revoked": True} if entry.get("revoked") else {}),
        }
        event = outbox_entry(CoursePassed, volunteer_id, data, at=context.clock())
        if not context.store.learners.save_result(volunteer_id, entry, before, event):
            raise Hold(f"the results of course {activity['_id']} are being updated")
    recheck_people(people, context=context)


_EVENT_FIELDS = (
    "qualification",
    "date",
    "until",
    "lessons",
    "attended",
    "minutes",
    "void",
    "revision",
)


def _stored_results(person: VolunteerReplica) -> list[Document]:
    results: list[Document] = person.get("earned", [])
    return results
