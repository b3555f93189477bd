"""Keep the copy of a volunteer; rosters follow it, and who is suspended or leaves gives her places
back. Who returns from a suspension has them again, as far as they are free."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import facts, placing
from services.activities.domain.ending import LEAVING, SUSPENSION, Ending
from services.activities.operations import Means
from services.activities.operations.courses.join_added_lessons import join_added_lessons
from services.activities.operations.sign_ups.recheck_eligibility import recheck_people
from services.activities.operations.sign_ups.reschedule_sign_ups import reschedule_sign_ups
from services.activities.operations.sign_ups.restore_sign_ups import restore_sign_ups
from services.activities.operations.sign_ups.withdraw import release
from shared.storage.mongo import Document

_CAUSES = {"suspended": SUSPENSION, "left": LEAVING}


def keep_volunteer(states: Sequence[Mapping[str, Any]], *, context: Context) -> None:
    """``states`` are data of VolunteerState, in any order; the highest revision stays.

    What is done beyond the copy is judged by the copy as it then is, so a late event of a
    suspension that is over takes nothing from anybody.
    """
    context.store.people.keep(states)
    new = {s["volunteer_id"] for s in states if s["revision"] == 1 and s.get("identified", True)}
    known = {s["volunteer_id"] for s in states} - new
    people = context.store.people.those(known)
    context.store.followers.follow_people(
        {key: facts.person_of(one) for key, one in people.items()}
    )
    active = {key for key, one in people.items() if one["status"] == "active"}
    context.store.activities.note_charge(sorted(set(people) - active), sorted(active))
    reasons = {(s["volunteer_id"], s["revision"]): s.get("reason") for s in states}
    for key, person in people.items():
        if person["status"] != "active":
            why = reasons.get((key, person["revision"]))
            ending = Ending("withdrawn", _CAUSES[person["status"]], why)
            _give_back(person, ending, context)
    _restore(people.values(), context)
    recheck_people(active, context=context)


def _give_back(person: Document, ending: Ending, context: Context) -> None:
    """End her live sign-ups of shifts that are not over, activity by activity; if she is there now,
    that ends too."""

    def work(sign_up_ids: list[str], session: ClientSession) -> None:
        rows = context.store.sign_ups.those(sign_up_ids, session)
        live = [row for row in rows if row["status"] in placing.LIVE]
        release(live, ending, Means(context.store, context.settings, context.clock(), session))

    held = context.store.sign_ups.not_over(person["_id"], context.clock())
    for sign_up_ids in _by_activity(held):
        context.store.transaction(partial(work, sign_up_ids))


def _by_activity(rows: Iterable[Document]) -> Iterable[list[str]]:
    """The ids of sign-ups, those of somebody in one activity together."""
    ids: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
    for row in rows:
        ids[row["volunteer_id"], row["activity_id"]].append(row["_id"])
    return ids.values()


def _restore(people: Iterable[Document], context: Context) -> None:
    """Give those who are active what a suspension took from them."""
    active = [person["_id"] for person in people if person["status"] == "active"]

    def work(sign_up_ids: list[str], session: ClientSession) -> None:
        means = Means(context.store, context.settings, context.clock(), session)
        restore_sign_ups(sign_up_ids, SUSPENSION, means)

    ended = context.store.sign_ups.ended_by(SUSPENSION, active, context.clock())
    for sign_up_ids in _by_activity(ended):
        context.store.transaction(partial(work, sign_up_ids))
    for activity_id in {row["activity_id"] for row in ended}:
        reschedule_sign_ups(activity_id, context=context)  # it may have changed meanwhile
        join_added_lessons(activity_id, context=context)
