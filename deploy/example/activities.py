"""Run the example's programme: its history, the shift in progress and the next two weeks.

An ``event`` here is an ``ExampleActivity``, the script for one activity, while ``activity`` and
``shift`` are API responses. ``event.day`` counts days from today, ``unit`` is the host
organisation's name, and the first ``absent`` people on a shift never check in. People are given by
their keys in ``example.users``: a name, or "volunteer" for the demo volunteer's account.

A ``Timeline`` collects steps, and its ``run`` moves the simulated clock to each. A sign-up's id is
``id_from(shift id, volunteer id)``. ``keyed=False`` sends a request without an idempotency key.
"""

from collections.abc import Callable, Iterable, Sequence
from datetime import datetime, timedelta
from functools import partial
from itertools import cycle, islice
from typing import NamedTuple

from deploy.county import actions
from deploy.county.clock import Timeline
from deploy.county.users import User
from deploy.county.waiting import wait_for
from deploy.example import county, programme
from deploy.example.early_history import early_activities
from deploy.example.population import register_residents
from deploy.example.programme import ExampleActivity
from deploy.example.state import ExampleCounty
from shared.ids import id_from
from shared.json_types import JsonDict

_LESSONS = 3
_CHECKED_IN = 4
_RECENT_DAYS = 14
"""Hours from these last days are credited before the clock moves on, so that the right ones are
still on public notice. Older ones may be credited a few simulated days after their shift."""


class Absence(NamedTuple):
    """A volunteer who did not check in at her shift."""

    shift: JsonDict
    volunteer_id: str


class Crew(NamedTuple):
    """The people who sign up for a shift, by their keys in ``example.users``."""

    event: ExampleActivity
    shift: JsonDict
    names: Sequence[str]


class Rota:
    """A round-robin rota of volunteers that skips each activity's organiser."""

    def __init__(self) -> None:
        self._names = cycle(programme.ROTA)

    def take(self, event: ExampleActivity) -> list[str]:
        """Return the next ``event.sign_ups`` volunteers."""
        organiser = county.ORGANISERS[event.unit]
        return list(islice((name for name in self._names if name != organiser), event.sign_ups))


def hold_intakes(example: ExampleCounty, on_progress: Callable[[datetime], None]) -> None:
    """Register the newcomers of the early history, and hold each activity that is an intake."""
    for month in early_activities(example.today.date()):
        if not month.is_intake:
            continue
        event = month.event
        example.clock.move_to(example.at(event.day - 1, event.hour))
        register_residents(example, month.names)
        activity = _publish(example, event)
        [shift] = activity["shifts"]
        _fill(example, [Crew(event, shift, month.names)])
        timeline = Timeline()
        _schedule_shift(example, timeline, event, shift, month.present)
        _schedule_results(example, timeline, event, activity)
        timeline.run(example.clock, on_progress)
        _wait_for_credits(example, shift, len(month.present))


def schedule_past_activities(
    example: ExampleCounty, timeline: Timeline, rota: Rota
) -> list[Absence]:
    """Publish and fill the activities of the busy months, and add them to the timeline.

    Returns the absences that need a back-entry, yesterday's last.
    """
    absences = []
    crews = _schedule_saturdays(example, timeline)
    for event, activity in _publish_all(example, programme.past(example.today.date())):
        [shift] = activity["shifts"]
        names = rota.take(event)
        if event.title in programme.VOLUNTEER_EVENINGS:
            names.append("volunteer")
        crews.append(Crew(event, shift, names))
        _schedule_shift(example, timeline, event, shift, names[event.absent :])
        if event.title in programme.CLOSED:
            _schedule_results(example, timeline, event, activity)
        if event.title in programme.BACK_ENTERED:
            absences.append(Absence(shift, example.users[names[0]].volunteer_id))
    crews.append(_schedule_course(example, timeline, rota))
    _fill(example, crews)
    return absences


def _schedule_saturdays(example: ExampleCounty, timeline: Timeline) -> list[Crew]:
    """Publish and schedule the children's club, and return each Saturday's crew."""
    event = programme.SATURDAYS
    days = [week.day for week in programme.saturdays(example.today.date())]
    activity = _publish(example, event, days)
    for shift in activity["shifts"]:
        _schedule_shift(example, timeline, event, shift, programme.CARERS)
    _schedule_closing(example, timeline, event, activity)
    return [Crew(event, shift, programme.CARERS) for shift in activity["shifts"]]


def _schedule_shift(
    example: ExampleCounty,
    timeline: Timeline,
    event: ExampleActivity,
    shift: JsonDict,
    present: Sequence[str],
) -> None:
    """Schedule a shift's roll calls. The demo volunteer, who is last, leaves her evenings early."""
    roll_call = partial(actions.roll_call, _organiser(example, event), shift, keyed=False)
    ids = _sign_up_ids(example, shift, present)
    start, end = actions.times_of(shift)
    staying = ids
    timeline.at(start, partial(roll_call, "in", ids))
    if event.title in programme.VOLUNTEER_EVENINGS:
        # VOLUNTEER_EVENINGS maps a title to the minutes by which she leaves early.
        early = timedelta(minutes=programme.VOLUNTEER_EVENINGS[event.title])
        timeline.at(end - early, partial(roll_call, "out", ids[-1:]))
        staying = ids[:-1]
    timeline.at(end, partial(roll_call, "out", staying))
    if end > example.at(-_RECENT_DAYS):
        timeline.at(end, partial(_wait_for_credits, example, shift, len(ids)))


def _sign_up_ids(example: ExampleCounty, shift: JsonDict, names: Iterable[str]) -> list[str]:
    return [id_from(shift["shift_id"], example.users[name].volunteer_id) for name in names]


def _wait_for_credits(example: ExampleCounty, shift: JsonDict, people: int) -> None:
    """Wait for the shift's hours to be credited, so that they are dated before the clock moves."""
    journals = example.databases.hours["journals"]
    query = {"shift_id": shift["shift_id"]}
    wait_for(lambda: journals.count_documents(query) >= people, "the hours of a shift")


def _schedule_results(
    example: ExampleCounty, timeline: Timeline, event: ExampleActivity, activity: JsonDict
) -> None:
    """Schedule the entry of the results, and then the closing."""
    record = partial(_record_results, _organiser(example, event), activity, event)
    timeline.at(actions.times_of(activity["shifts"][-1])[1], record)
    _schedule_closing(example, timeline, event, activity)


def _record_results(organiser: User, activity: JsonDict, event: ExampleActivity) -> None:
    """Record the activity's results and summary, which feed the work report."""
    path = f"activities/{activity['activity_id']}"
    results = {"guests": event.guests, "goods": event.goods}
    organiser.put(f"{path}/results", results, keyed=False)
    if summary := programme.SUMMARIES.get(event.title):
        organiser.put(f"{path}/summary", {"summary": summary}, keyed=False)


def _schedule_closing(
    example: ExampleCounty, timeline: Timeline, event: ExampleActivity, activity: JsonDict
) -> None:
    close = partial(actions.transition_activity, _organiser(example, event), activity, "close")
    timeline.at(actions.times_of(activity["shifts"][-1])[1], close)


def _schedule_course(example: ExampleCounty, timeline: Timeline, rota: Rota) -> Crew:
    """Publish and schedule the completed course, and return its learners.

    One learner misses a lesson; another misses two and fails.
    """
    event = programme.COURSE
    activity = _publish(example, event, _lesson_days(event))
    learners = ["volunteer", *rota.take(event)]
    for lesson, shift in enumerate(activity["shifts"]):
        roll_call = partial(actions.roll_call, _organiser(example, event), shift, keyed=False)
        # Each lesson loses one more person from the end of the list. Signing up for the first
        # lesson has enrolled them in all.
        ids = _sign_up_ids(example, shift, learners[: len(learners) - lesson])
        start, end = actions.times_of(shift)
        timeline.at(start, partial(roll_call, "in", ids))
        timeline.at(end - timedelta(minutes=1), partial(roll_call, "out", ids))
    _schedule_closing(example, timeline, event, activity)
    return Crew(event, activity["shifts"][0], learners)


def _lesson_days(course: ExampleActivity) -> list[int]:
    return [course.day + 7 * week for week in range(_LESSONS)]


def publish_upcoming(example: ExampleCounty, rota: Rota) -> None:
    """Publish the next two weeks, with a course and a shift for those who passed the last one."""
    crews = [
        Crew(event, activity["shifts"][0], rota.take(event))
        for event, activity in _publish_all(example, programme.UPCOMING)
    ]
    for event, days in programme.REPEATED:
        shifts = _publish(example, event, days)["shifts"]
        crews += [Crew(event, shift, rota.take(event)) for shift in shifts]
    club = programme.SATURDAYS
    carers = [name for name in programme.CARERS if name != "volunteer"]
    shifts = _publish(example, club, programme.coming_saturdays(example.today.date()))["shifts"]
    crews += [Crew(club, shift, carers) for shift in shifts]
    course = programme.NEXT_COURSE
    first_lesson = _publish(example, course, _lesson_days(course))["shifts"][0]
    crews.append(Crew(course, first_lesson, rota.take(course)))
    _fill(example, crews)
    # The DUTY shift requires the course's qualification, so wait for a pass to be stored.
    # ``earned`` holds a person's course results, and a ``void`` one is no pass.
    passed = {"earned": {"$elemMatch": {"activity_id": {"$exists": True}, "void": False}}}
    people = example.databases.activities["people"]
    wait_for(lambda: people.count_documents(passed) > 0, "the course qualifications")
    actions.sign_up(example.volunteer, _publish(example, programme.DUTY)["shifts"][0])
    draft = programme.DRAFT
    _organiser(example, draft).post("activities", _build_draft(example, draft, [draft.day]))


def start_current_shift(
    example: ExampleCounty, rota: Rota, now: datetime
) -> tuple[JsonDict, list[str]]:
    """Return a shift that is under way, and the names of those who have yet to check in.

    The example's volunteer account is left out, to be free for the guided tour.
    """
    duty = programme.duty_at(now.hour)
    shift: JsonDict = _publish(example, duty)["shifts"][0]
    names = rota.take(duty)
    _fill(example, [Crew(duty, shift, names)])
    example.clock.move_to(actions.times_of(shift)[0])
    scan = {"token": _organiser(example, duty).get(f"shifts/{shift['shift_id']}/code")["url"]}
    example.map(lambda name: example.users[name].post("check-ins", scan), names[:_CHECKED_IN])
    return shift, names[_CHECKED_IN:]


def _organiser(example: ExampleCounty, event: ExampleActivity) -> User:
    return example.users[county.ORGANISERS[event.unit]]


def _fill(example: ExampleCounty, crews: Iterable[Crew]) -> None:
    """Put the crews on their shifts, in one burst of requests.

    The town WILLOW takes no sign-ups online, so its cadre enters those who have phoned.
    """
    requests: list[Callable[[], None]] = []
    # Sorting separates a weekly crew's shifts, as one person's concurrent sign-ups would conflict.
    for event, shift, names in sorted(crews, key=lambda crew: actions.times_of(crew.shift)):
        users = [example.users[name] for name in names]
        if event.unit == county.WILLOW:
            ids = [user.volunteer_id for user in users]
            requests.append(partial(actions.enter_people, example.cadre, shift, ids, "电话报名"))
        else:
            requests += [partial(_sign_up, user, shift) for user in users]
    example.run_concurrently(*requests)


def _sign_up(user: User, shift: JsonDict) -> None:
    """Sign up without an idempotency key, which would add two writes."""
    path = f"shifts/{shift['shift_id']}/sign-ups"
    response = user.send("POST", path, {}, keyed=False)
    if response.problem != "already-signed-up":  # the answer to a retry
        response.checked(f"POST {path}")


def _publish(example: ExampleCounty, event: ExampleActivity, days: Sequence[int] = ()) -> JsonDict:
    """Publish an activity with a shift on each of ``days``, by default on its own day."""
    body = _build_draft(example, event, days or [event.day])
    return actions.publish(_organiser(example, event), body)


def _publish_all(
    example: ExampleCounty, events: Sequence[ExampleActivity]
) -> Iterable[tuple[ExampleActivity, JsonDict]]:
    return zip(events, example.map(partial(_publish, example), events), strict=True)


def _build_draft(example: ExampleCounty, event: ExampleActivity, days: Sequence[int]) -> JsonDict:
    starts = [example.at(day, event.hour) for day in days]
    is_course = event.gives == "training"
    role = {"name": "学员" if is_course else "志愿者", "places": event.places, "gives": event.gives}
    roles = [role | ({"minimum": event.minimum} if event.minimum else {})]
    about = programme.ABOUT_COURSE if is_course else programme.DESCRIPTIONS[event.kind]
    belongs_to = example.find_plan_items(event.kind, sorted({start.year for start in starts}))
    if event.kind in example.projects:
        belongs_to.append(example.projects[event.kind])
    return {
        "title": event.title,
        "kind": event.kind,
        "description": f"{about}\n请提前十分钟到场，结束后记得签退。",
        "risks": "注意交通安全和防滑；身体不适请及时告知负责人。",
        "bring": event.bring,
        "address": event.address,
        "organisation_id": example.organisations[event.unit],
        "belongs_to": belongs_to,
        "place_id": example.places.get(event.address),
        "qualifications": [event.qualification] if event.qualification else [],
        # A pass needs 60% of the lessons, and its qualification lasts 24 months.
        "course": {"qualification": programme.FIRST_AID, "share": 60, "months": 24}
        if is_course
        else None,
        "mode": "organiser_chooses" if event.has_selection else "first_come",
        "shifts": [actions.build_shift(start, event.hours, roles) for start in starts],
    }
