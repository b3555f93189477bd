"""Load a role that an organiser wants to fill, and screen people for it."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import courses, eligibility
from services.activities.domain.invitations import NoFreePlaces, Screening, weekly_slots
from services.activities.domain.lifecycle import find_shift
from services.activities.domain.records import Activity, Role, Shift, VolunteerReplica
from services.activities.domain.sign_up_rules import counter_id
from services.activities.operations.permissions import get_managed_activity_by_shift
from services.activities.operations.sign_ups.requirements import load_requirements
from shared.auth import Identity


@dataclass(frozen=True, slots=True)
class Vacancy:
    """A role of a shift, loaded for an organiser (``caller``) who manages it."""

    caller: Identity
    activity: Activity
    shift: Shift
    role: Role
    free: int


class Skipped(TypedDict):
    """A person who cannot be invited. The name is None if the caller may not see them."""

    volunteer_id: str
    name: str | None
    reason: str


def get_vacancy(shift_id: str, role_id: str | None, caller: Identity, context: Context) -> Vacancy:
    """Load a role and its free places. Raises NoSuchShift, OutOfScope, ChooseRole, UnknownRole."""
    activity = get_managed_activity_by_shift(shift_id, caller, context.store)
    shift = find_shift(activity, shift_id)
    role = eligibility.choose_role(shift, role_id)
    counter = context.store.places.get(counter_id(shift_id, role["role_id"]))
    free = max(0, counter["places"] - counter["taken"]) if counter else 0
    return Vacancy(caller, activity, shift, role, free)


def check_open(vacancy: Vacancy, context: Context) -> None:
    """Check that people can still sign up for the role.

    Raises NotOpen, WindowNotOpen, WindowClosed, ShiftBegun, NoFreePlaces.
    """
    eligibility.check_window(vacancy.activity, vacancy.shift, context.clock(), context.zone)
    if not vacancy.free:
        raise NoFreePlaces()


def load_screening(
    vacancy: Vacancy, context: Context, session: ClientSession | None = None
) -> Screening:
    activity, shift, now = vacancy.activity, vacancy.shift, context.clock()
    shift_id, store, sessions = shift["shift_id"], context.store.invitations, [shift]
    if shift in courses.lessons(activity):
        others = courses.other_upcoming_lessons(activity, shift_id, vacancy.role, now)
        sessions += [find_shift(activity, lesson_id) for lesson_id, _ in others]
    return Screening(
        requirements=load_requirements(activity, context),
        sessions=sessions,
        slots=weekly_slots(shift, context.zone),
        sign_up_statuses=store.sign_up_statuses(shift_id, session),
        invited_ids={row["volunteer_id"] for row in store.list_for_shift(shift_id, session)},
        now=now,
    )


def screen_people(
    vacancy: Vacancy,
    volunteer_ids: Sequence[str],
    context: Context,
    session: ClientSession | None = None,
) -> tuple[list[VolunteerReplica], list[Skipped]]:
    """Split people into those who can be invited and those who cannot."""
    screening = load_screening(vacancy, context, session)
    people = context.store.people.get_many(volunteer_ids, session)
    suitable, skipped = [], []
    for key in dict.fromkeys(volunteer_ids):
        person = people.get(key)
        if person is None or not vacancy.caller.reaches("organiser", person["organisation_path"]):
            skipped.append(Skipped(volunteer_id=key, name=None, reason="unknown"))
        elif reason := screening.obstacle(person):
            skipped.append(Skipped(volunteer_id=key, name=person["name"], reason=reason))
        else:
            suitable.append(person)
    return suitable, skipped
