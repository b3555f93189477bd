"""Record who passed a course, and remind them 30 days before the qualification expires.

Results are recorded when the course ends, and again after attendance corrections. The office can
revoke or reinstate a pass; its decision is copied to this service because a revoked pass no longer
grants its qualification.

A result is ``void`` if the learner has not passed. Such a result is stored only to replace an
earlier one. Raising ``Hold`` makes the event consumer try again later.

A volunteer's replica has one result per course in ``earned``. ``date`` and ``until`` are the ISO
days of the last lesson and of the expiry, if any. ``lessons`` and ``attended`` count lessons.
``recheck_people`` checks their sign-ups against the qualifications that they now have.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import timedelta

from services.activities.context import Context
from services.activities.core.courses import domain as courses_domain
from services.activities.core.programme.domain import courses
from services.activities.core.programme.domain.lifecycle import is_over
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.programme.domain.role_credits import TRAINING
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.enrolment import qualifications_on, valid_passes
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.eligibility import recheck_people
from shared.contracts.activities_courses import CoursePassed, QualificationDue
from shared.contracts.envelope import Event
from shared.contracts.hours_rewards import TrainingRevoked
from shared.ids import id_from
from shared.messaging.outcomes import Hold
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry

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

_NOTICE_DAYS = 30
_BATCH_SIZE = 500


def update_course_results(events: Sequence[Event], *, context: Context) -> None:
    """Update results on attendance and closure events, for courses that have ended.

    Raises Hold if a learner's result is being updated concurrently.
    """
    learners: defaultdict[str, set[str]] = defaultdict(set)
    closed_ids = set()
    for data in (event["data"] for event in events):
        # An attendance event says what the role ``gives``, and affects one learner. A closure event
        # has the ``course``, and affects them all.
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
    for row in context.store.sign_ups.list_for_course(activity["_id"], volunteer_ids):
        rows[row["volunteer_id"]].append(row)
    people = context.store.people.get_many({*rows, *volunteer_ids})
    for volunteer_id, person in people.items():
        min_percent = context.settings.lesson_percent
        result = courses_domain.course_result(
            activity, rows[volunteer_id], min_percent, context.zone
        )
        before = next(
            (
                course
                for course in _stored_results(person)
                if course["activity_id"] == activity["_id"]
            ),
            {},
        )
        # Compare only the calculated keys. The others, such as ``revoked`` and ``reminded``, are
        # carried over into the new entry.
        stored_result = {name: value for name, value in before.items() if name in (result or {})}
        if not result or result == stored_result or (result["void"] and not before):
            continue
        entry = {**before, **result, "activity_id": activity["_id"]}
        entry["revision"] = before.get("revision", 0) + 1
        organisation = context.store.replicas.organisation(activity["organisation_id"]) or {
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


def _stored_results(person: VolunteerReplica) -> list[Document]:
    results: list[Document] = person.get("earned", [])
    return results


def replicate_revocations(events: Sequence[Event], *, context: Context) -> None:
    """Apply the latest decision on each course pass, then recheck the learners' sign-ups."""
    people = context.store.people.get_many({event["data"]["volunteer_id"] for event in events})
    for event in events:
        data = event["data"]
        revoked = event["type"] == TrainingRevoked.type
        volunteer_id = data["volunteer_id"]
        for entry in people.get(volunteer_id, {}).get("earned", ()):
            # ``training_id`` is the ``pass_id`` published above. ``decision`` is a rising number,
            # by which the store ignores an outdated event.
            if id_from("course", entry["activity_id"], volunteer_id) == data["training_id"]:
                context.store.learners.set_revoked(
                    volunteer_id, entry["activity_id"], data["decision"], revoked=revoked
                )
    recheck_people(people, context=context)


def remind_of_expiry(*, context: Context) -> None:
    """Send one reminder per qualification, unless it has been renewed or separately attested."""
    today = context.today
    now = context.clock()
    cutoff = (today + timedelta(days=_NOTICE_DAYS)).isoformat()
    for person in context.store.learners.list_expiring(today.isoformat(), cutoff, _BATCH_SIZE):
        for entry in valid_passes(person):
            name = entry["qualification"]
            expires_soon = entry["until"] and today.isoformat() <= entry["until"] <= cutoff
            if not (name and expires_soon) or entry.get("reminded"):
                continue
            renewed = name in qualifications_on(person, today + timedelta(days=_NOTICE_DAYS + 1))
            next_course = context.store.learners.next_course(name, now)
            data = {
                "volunteer_id": person["_id"],
                "qualification": name,
                "until": entry["until"],
                "next_course": next_course and next_course["title"],
                "next_date": next_course
                and required(next_course["starts_at"]).astimezone(context.zone).date().isoformat(),
            }
            event = outbox_entry(QualificationDue, person["_id"], data, at=now)
            # A renewed qualification is marked too, without a message, so that it is not read
            # again.
            context.store.learners.set_reminded(person["_id"], entry, [] if renewed else [event])
