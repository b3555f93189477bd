"""Weekly series and courses: repeating, signing up for all dates, leaving, and lessons."""

from tests.simulation.feature import Feature
from tests.simulation.features.intentions import give_up_cancelled, track
from tests.simulation.features.programme import (
    build_shift,
    find_activities,
    find_sign_ups,
    pick_host,
    pick_manager,
    pick_volunteer,
    publish,
    repeat_weekly,
    send_edit,
    series_of,
    upcoming_shifts,
)
from tests.simulation.features.responses import ask_questions
from tests.simulation.features.sign_ups import pick_family, pick_own_sign_up, sign_up

feature = Feature(needs=["sign_ups"])

_IN_SERIES = {"series": {"$exists": True}}


def _pick_week(county, turn):
    activity = turn.pick("activity", find_activities(county, "published", **_IN_SERIES))
    return activity, pick_manager(county, turn, activity)


def _give_up_later(county, person, activity_ids, after, **query):
    query |= {"volunteer_id": person.id, "activity_id": {"$in": activity_ids}}
    rows = find_sign_ups(county, start={"$gt": after}, **query)
    give_up_cancelled(county, [row.row for row in rows])


@feature.action(weight=2)
def publish_series(county, turn):
    organiser, organisation = pick_host(county, turn)
    days, places = turn.pick("days", (45, 2)), turn.pick("places", (2, 1, 3))
    turn.say(f"{organiser} publishes activity {county.step_number} for three weeks")
    shifts = [build_shift(county.from_now(days=days), places=places)]
    key = publish(county, organiser, organisation, shifts=shifts)["activity_id"]
    ask_questions(county, organiser, key)
    repeat_weekly(county, organiser, key, times=2, publish=True)


@feature.action()
def repeat(county, turn):
    activity = turn.pick("activity", find_activities(county, "published"))
    organiser, as_draft = pick_manager(county, turn, activity), turn.chance("draft", 0.2)
    turn.say(f"{organiser} repeats {activity} a week later{', as a draft' * as_draft}")
    repeat_weekly(county, organiser, activity.id, times=1, publish=not as_draft)


@feature.action(weight=8)
def sign_up_for_series(county, turn):
    shift = turn.pick("shift", upcoming_shifts(county, **_IN_SERIES))
    is_family = turn.chance("family", 0.25)
    person, children = (
        pick_family(county, turn) if is_family else (pick_volunteer(county, turn), [])
    )
    sign_up(county, turn, person, shift, children, is_series=True)


@feature.action(weight=3)
def leave_series(county, turn):
    weeks = [activity.id for activity in find_activities(county, **_IN_SERIES)]
    row, person, shift = pick_own_sign_up(county, turn, activity_id={"$in": weeks})
    turn.say(f"{person} cancels {shift} and all later dates")
    with track(county, "gives up"):
        county.call(person, f"POST shifts/{row['shift_id']}/series/withdraw")
    weeks = series_of(county, row.activity)
    if all(len(week["shifts"]) == 1 for week in weeks):  # or the repeats are not obvious
        _give_up_later(county, person, [week.id for week in weeks], row["start"])


@feature.action(weight=0.7)
def cancel_series(county, turn):
    activity, organiser = _pick_week(county, turn)
    turn.say(f"{organiser} cancels {activity} and all later weeks")
    county.call(organiser, f"POST activities/{activity.id}/series/cancel", reason="场地维修")


@feature.action(weight=0.7)
def change_address_of_series(county, turn):
    activity, organiser = _pick_week(county, turn)
    turn.say(f"{organiser} changes the address of {activity} and all later weeks")
    address = f"{county.step_number}号楼"
    send_edit(county, organiser, f"PATCH activities/{activity.id}/series", address=address)


@feature.action(weight=0.5)
def read_rota(county, turn):
    activity, organiser = _pick_week(county, turn)
    turn.say(f"{organiser} exports the rota of {activity}")
    county.call(organiser, f"GET activities/{activity.id}/rota/export?format=csv")


@feature.action(weight=1.5)
def publish_course(county, turn):
    organiser, organisation = pick_host(county, turn)
    mode = "organiser_chooses" if turn.chance("approval", 0.3) else "first_come"
    days = turn.pick("days", (2, 45))
    turn.say(f"{organiser} publishes a first-aid course, activity {county.step_number} ({mode})")
    starts = [county.from_now(days=days + day) for day in range(2)]
    shifts = [build_shift(start, places=2, gives="training") for start in starts]
    course = {"qualification": "急救", "share": 50, "months": 1}
    publish(county, organiser, organisation, shifts=shifts, course=course, mode=mode)


@feature.action(weight=4)
def enrol(county, turn):
    lesson = turn.pick("lesson", upcoming_shifts(county, course={"$ne": None}))
    sign_up(county, turn, pick_volunteer(county, turn), lesson)


@feature.action(weight=1.5)
def leave_course(county, turn):
    row, person, _ = pick_own_sign_up(county, turn, gives="training")
    turn.say(f"{person} leaves the course {county.label_of(row['activity_id'])}")
    with track(county, "gives up"):
        county.call(person, f"POST activities/{row['activity_id']}/sign-ups/withdraw")
    _give_up_later(county, person, [row["activity_id"]], county.now, gives="training")


@feature.action(weight=2)
def fill_in_attendance_sheet(county, turn):
    row = turn.pick("sign-up", find_sign_ups(county, "accepted", "no_show", gives="training"))
    organiser, mark = pick_manager(county, turn, row), turn.pick("mark", ("was-there", "excuse"))
    turn.say(f"After the lesson, {organiser} marks {row} with {mark}")
    county.wait_until(row["end"])
    county.call(organiser, f"POST sign-ups/{row.id}/{mark}")
