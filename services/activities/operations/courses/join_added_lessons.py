"""Let the learners of a course into lessons that were added since they signed up."""

from collections import defaultdict
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import courses, eligibility, following, placing
from services.activities.operations.sign_ups.move_up import told_of_place
from services.activities.operations.sign_ups.save_row import row_of, save_row
from services.activities.operations.sign_ups.sign_up import EVENTS
from services.activities.operations.sign_ups.take_place import Road, take_place
from shared.ids import id_from
from shared.storage.mongo import Document
from shared.storage.outbox import fact

_ROADS: dict[str, Road] = {"applied": "organiser_chooses", "waitlisted": "waitlist"}


def join_added_lessons(activity_id: str, *, context: Context) -> None:
    """Who has a place in the course gets one in each new lesson, as long as there are any; who
    waits or has applied does so there too. Each is told once. A repeat finds nobody."""
    activity = context.store.activities.require(activity_id)
    if activity["status"] == "published":
        for volunteer_id in joining(activity, context=context):
            _join(activity_id, volunteer_id, context)


def joining(activity: Document, *, context: Context) -> list[str]:
    """The learners who are not in each lesson ahead yet; who has a place in others comes first."""
    now = context.clock()
    if not courses.ahead(activity, now):
        return []
    learners: defaultdict[str, list[Document]] = defaultdict(list)
    for row in context.store.learners.rows(activity["_id"]):
        learners[row["volunteer_id"]].append(row)
    found = [
        (courses.standing_in(rows, now) != "accepted", rows[0]["signed_up_at"], key)
        for key, rows in learners.items()
        if courses.added(activity, rows, now)
    ]
    return [key for *_, key in sorted(found)]


def _join(activity_id: str, volunteer_id: str, context: Context) -> None:
    store, settings, now = context.store, context.settings, context.clock()

    def work(session: ClientSession) -> None:
        activity = store.activities.require(activity_id, session)
        person = store.people.get(volunteer_id, session)
        if person is None or person["status"] != "active" or activity["status"] != "published":
            return
        keys = [id_from(one["shift_id"], volunteer_id) for one in courses.lessons(activity)]
        rows = store.sign_ups.those(keys, session)
        road = _ROADS.get(courses.standing_in(rows, now), "first_come")
        found: list[tuple[Document, dict[str, Any]]] = []
        for shift, role in courses.added(activity, rows, now):
            row = row_of(None, activity, shift, role, person, None, now, settings)
            row["team_waived"] = any(map(eligibility.is_team_waived, rows))
            placed = take_place(row, None, road, store=store, session=session)
            row |= {"status": placed.status, "queue": placed.queue}
            more: dict[str, Any] = {"done_by": "organiser"}
            more |= {"position": placed.position} if placed.position else {}
            if placed.status == "accepted":
                more |= following.overlapping(row, row, person)
                person["busy"] = placing.with_place(person["busy"], row, now)
            found.append((row, more))
        store.people.set_busy(volunteer_id, person["busy"], session)
        lessons = courses.told_of((row for row, _ in found), apart=True)
        for row, more in found:
            number = lessons[row["_id"]]
            if number > 1:
                more["lessons"] = number
            told = told_of_place({"revision": 0, **row}, activity, settings, person["busy"], **more)
            event = fact(EVENTS[row["status"]], row["_id"], told, at=now) if number else None
            save_row(row, None, event, store=store, session=session)

    store.transaction(work)
