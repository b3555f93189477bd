"""Run the example's programme: its history, the shift in progress and the next two weeks.

People are given by their keys in ``example.users``: a name, or "volunteer" for the demo
volunteer's account.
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
from deploy.example.early_history import early_activities, list_intake_names
from deploy.example.population import register_residents
from deploy.example.programme import ActivityScript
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

    script: ActivityScript
    shift: JsonDict
    names: Sequence[str]


class Rota:
    """A round-robin rota of volunteers that skips each activity's organiser."""

    def __init__(self) -> None:
        self._names = cycle(programme.ROTA)

    def take(self, script: ActivityScript) -> list[str]:
        """Return the next ``script.sign_ups`` volunteers."""
        organiser = county.ORGANISERS[script.host]
        return list(islice((name for name in self._names if name != organiser), script.sign_ups))


def hold_intakes(example: ExampleCounty, on_progress: Callable[[datetime], None]) -> None:
    """Hold each activity that is an intake. A year's newcomers register before its first."""
    today = example.today.date()
    for month in early_activities(today):
        if not month.is_intake:
            continue
        script = month.script
        example.clock.move_to(example.at(script.day - 1, script.hour))
        register_residents(example, list_intake_names(today, example.at(script.day).year))
        activity = _publish(example, script)
        [shift] = activity["shifts"]
        _fill(example, [Crew(script, shift, month.names)])
        timeline = Timeline()
        _schedule_shift(example, timeline, script, shift, month.present)
        _schedule_results(example, timeline, script, activity)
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
    for script, activity in _publish_all(example, programme.past(example.today.date())):
        [shift] = activity["shifts"]
        names = rota.take(script)
        if script.title in programme.VOLUNTEER_EVENINGS:
            names.append("volunteer")
        crews.append(Crew(script, shift, names))
        _schedule_shift(example, timeline, script, shift, names[script.absent :])
        if script.title in programme.CLOSED:
            _schedule_results(example, timeline, script, activity)
        if script.title in programme.BACK_ENTERED:
            absences.append(Absence(shift, example.users[names[0]].volunteer_id))
    crews.append(_schedule_course(example, timeline, rota))
    _fill(example, crews)
    return absences


def _schedule_saturdays(example: ExampleCounty, timeline: Timeline) -> list[Crew]:
    """Publish and schedule the children's club, and return each Saturday's crew."""
    script = programme.SATURDAYS
    days = [week.day for week in programme.saturdays(example.today.date())]
    activity = _publish(example, script, days)
    for shift in activity["shifts"]:
        _schedule_shift(example, timeline, script, shift, programme.CARERS)
    _schedule_closing(example, timeline, script, activity)
    return [Crew(script, shift, programme.CARERS) for shift in activity["shifts"]]


def _schedule_shift(
    example: ExampleCounty,
    timeline: Timeline,
    script: ActivityScript,
    shift: JsonDict,
    present: Sequence[str],
) -> None:
    """Schedule a shift's roll calls. The demo volunteer, who is last, leaves her evenings early."""
    roll_call = partial(actions.roll_call, _organiser(example, script), shift, keyed=False)
    ids = _sign_up_ids(example, shift, present)
    start, end = actions.times_of(shift)
    staying = ids
    timeline.at(start, partial(roll_call, "in", ids))
    if script.title in programme.VOLUNTEER_EVENINGS:
        early = timedelta(minutes=programme.VOLUNTEER_EVENINGS[script.title])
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
    example: ExampleCounty, timeline: Timeline, script: ActivityScript, activity: JsonDict
) -> None:
    """Schedule the entry of the results, and then the closing."""
    record = partial(_record_results, _organiser(example, script), activity, script)
    timeline.at(actions.times_of(activity["shifts"][-1])[1], record)
    _schedule_closing(example, timeline, script, activity)


def _record_results(organiser: User, activity: JsonDict, script: ActivityScript) -> None:
    """Record the activity's results and summary, which feed the work report."""
    path = f"activities/{activity['activity_id']}"
    results = {"guests": script.guests, "goods": script.goods}
    organiser.put(f"{path}/results", results, keyed=False)
    if summary := programme.SUMMARIES.get(script.title):
        organiser.put(f"{path}/summary", {"summary": summary}, keyed=False)


def _schedule_closing(
    example: ExampleCounty, timeline: Timeline, script: ActivityScript, activity: JsonDict
) -> None:
    close = partial(actions.transition_activity, _organiser(example, script), activity, "close")
    timeline.at(actions.times_of(activity["shifts"][-1])[1], close)


def _schedule_course(example: ExampleCounty, timeline: Timeline, rota: Rota) -> Crew:
    """Publish and schedule the completed course, and return its learners.

    One learner misses a lesson; another misses two and fails.
    """
    script = programme.COURSE
    activity = _publish(example, script, _lesson_days(script))
    learners = ["volunteer", *rota.take(script)]
    for lesson, shift in enumerate(activity["shifts"]):
        roll_call = partial(actions.roll_call, _organiser(example, script), shift, keyed=False)
        # Each lesson loses one more person from the end of the list. Signing up for the first
        # lesson has enrolled them in all.
        ids = _sign_up_ids(example, shift, learners[: len(learners) - lesson])
        start, end = actions.times_of(shift)
        timeline.at(start, partial(roll_call, "in", ids))
        timeline.at(end - timedelta(minutes=1), partial(roll_call, "out", ids))
    _schedule_closing(example, timeline, script, activity)
    return Crew(script, activity["shifts"][0], learners)


def _lesson_days(course: ActivityScript) -> list[int]:
    return [course.day + 7 * week for week in range(_LESSONS)]


def publish_upcoming(example: ExampleCounty, rota: Rota) -> None:
    """Publish the next two weeks, with a course and a shift for those who passed the last one."""
    crews = [
        Crew(script, activity["shifts"][0], rota.take(script))
        for script, activity in _publish_all(example, programme.UPCOMING)
    ]
    for script, days in programme.REPEATED:
        shifts = _publish(example, script, days)["shifts"]
        crews += [Crew(script, shift, rota.take(script)) for shift in shifts]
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


def _organiser(example: ExampleCounty, script: ActivityScript) -> User:
    return example.users[county.ORGANISERS[script.host]]


def _fill(example: ExampleCounty, crews: Iterable[Crew]) -> None:
    """Put the crews on their shifts, in one burst of requests.

    The town WILLOW takes no sign-ups online, so its cadre enters those who have phoned.
    """
    requests: list[Callable[[], None]] = []
    # Sorting separates a weekly crew's shifts, as one person's concurrent sign-ups would conflict.
    for script, shift, names in sorted(crews, key=lambda crew: actions.times_of(crew.shift)):
        users = [example.users[name] for name in names]
        if script.host == county.WILLOW:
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


def _publish(example: ExampleCounty, script: ActivityScript, days: Sequence[int] = ()) -> JsonDict:
    """Publish an activity with a shift on each of ``days``, by default on its own day."""
    body = _build_draft(example, script, days or [script.day])
    return actions.publish(_organiser(example, script), body)


def _publish_all(
    example: ExampleCounty, scripts: Sequence[ActivityScript]
) -> Iterable[tuple[ActivityScript, JsonDict]]:
    return zip(scripts, example.map(partial(_publish, example), scripts), strict=True)


def _build_draft(example: ExampleCounty, script: ActivityScript, days: Sequence[int]) -> JsonDict:
    starts = [example.at(day, script.hour) for day in days]
    is_course = script.gives == "training"
    role = {
        "name": "学员" if is_course else "志愿者",
        "places": script.places,
        "gives": script.gives,
    }
    roles = [role | ({"minimum": script.minimum} if script.minimum else {})]
    about = programme.ABOUT_COURSE if is_course else programme.DESCRIPTIONS[script.kind]
    belongs_to = example.find_plan_items(script.kind, sorted({start.year for start in starts}))
    if script.kind in example.projects:
        belongs_to.append(example.projects[script.kind])
    return {
        "title": script.title,
        "kind": script.kind,
        "nature": script.nature,
        "description": f"{about}\n请提前十分钟到场，结束后记得签退。",
        "risks": "注意交通安全和防滑；身体不适请及时告知负责人。",
        "bring": script.bring,
        "address": script.address,
        "organisation_id": example.organisations[script.host],
        "belongs_to": belongs_to,
        "place_id": example.venues.get(script.address),
        "qualifications": [script.qualification] if script.qualification else [],
        # A pass needs 60% of the lessons, and its qualification lasts 24 months.
        "course": {"qualification": programme.FIRST_AID, "share": 60, "months": 24}
        if is_course
        else None,
        "mode": "organiser_chooses" if script.has_selection else "first_come",
        "shifts": [actions.build_shift(start, script.hours, roles) for start in starts],
    }
