"""Organisers draft, publish, copy, edit and cancel activities, and take that back."""

from datetime import timedelta

from tests.simulation.feature import Feature
from tests.simulation.features.picking import people_where
from tests.simulation.features.programme import (
    build_shift,
    create_draft,
    find_activities,
    label_activity,
    pick_host,
    pick_manager,
    publish,
    send_edit,
    upcoming_shifts,
)
from tests.simulation.features.responses import ask_questions

feature = Feature()

_CONDITIONS = {
    "nothing": {"minimum_age": None, "maximum_age": None, "qualifications": [], "team_ids": []},
    "an age of 18 or more": {"minimum_age": 18, "maximum_age": None},
    "an age of 50 or more": {"minimum_age": 50, "maximum_age": None},
    "an age of 50 or less": {"minimum_age": None, "maximum_age": 50},
    "first aid": {"qualifications": ["急救"]},
}
_DETAILS = {
    "the address": {"address": "村委会"},
    "the title": {"title": "邻里互助"},
}


def _pick_activity(county, turn, *statuses):
    activity = turn.pick("activity", find_activities(county, *statuses or ["published"]))
    return activity, pick_manager(county, turn, activity)


def _shifts_as_input(activity) -> dict[str, dict]:
    """Return the uncancelled shifts by id, as an edit sends them."""
    keys = ("role_id", "name", "places", "gives")
    return {
        shift["shift_id"]: {
            "shift_id": shift["shift_id"],
            "start": shift["start"].isoformat(),
            "end": shift["end"].isoformat(),
            "roles": [{key: role[key] for key in keys if key in role} for role in shift["roles"]],
        }
        for shift in activity["shifts"]
        if not shift["cancelled"]
    }


def _edit(county, turn, record, change: str, **fields):
    """Preview an edit and save it, now and then for the later weeks too."""
    organiser, activity_id = pick_manager(county, turn, record), record.activity["_id"]
    is_series = bool(record.activity.get("series")) and turn.chance("later weeks")
    turn.say(f"{organiser} {change}{', and likewise in later weeks' * is_series}")
    send_edit(county, organiser, f"POST activities/{activity_id}/effects", **fields)
    send_edit(county, organiser, f"PATCH activities/{activity_id}{'/series' * is_series}", **fields)
    for activity in find_activities(county, "published") if "shifts" in fields else ():
        label_activity(county, activity.id)


@feature.action(weight=3)
def publish_activity(county, turn):
    organiser, organisation = pick_host(county, turn)
    days, places = turn.pick("days", (50, 10, 1)), turn.pick("places", (2, 1, 3))
    mode = "organiser_chooses" if turn.chance("approval", 0.3) else "first_come"
    count, has_form = turn.pick("shifts", (1, 2)), turn.chance("questions", 0.7)
    turn.say(
        f"{organiser} publishes activity {county.step_number} for {organisation} "
        f"(in {days} days, {places} places, {mode}{', with questions' * has_form})"
    )
    starts = [county.from_now(days=days + day) for day in range(count)]
    shifts = [build_shift(start, places=places) for start in starts]
    activity = publish(county, organiser, organisation, shifts=shifts, mode=mode)
    if has_form:
        ask_questions(county, organiser, activity["activity_id"])


@feature.action(weight=0.5)
def draft(county, turn):
    organiser, organisation = pick_host(county, turn)
    turn.say(f"{organiser} drafts activity {county.step_number} for {organisation}")
    shifts = [build_shift(county.from_now(days=20), places=2)]
    create_draft(county, organiser, organisation, shifts=shifts)


@feature.action(weight=0.5)
def copy(county, turn):
    activity = turn.pick("activity", find_activities(county))
    organiser = pick_manager(county, turn, activity)
    turn.say(f"{organiser} copies {activity} to activity {county.step_number}")
    key = county.call(organiser, f"POST activities/{activity.id}/copy")["activity_id"]
    label_activity(county, key)
    shifts = [build_shift(county.from_now(days=20), places=2)]
    send_edit(county, organiser, f"PATCH activities/{key}", shifts=shifts)
    label_activity(county, key)


@feature.action(weight=1.5)
def publish_draft(county, turn):
    activity, organiser = _pick_activity(county, turn, "draft")
    turn.say(f"{organiser} publishes the draft {activity}")
    county.call(organiser, f"POST activities/{activity.id}/publish")


@feature.action(weight=0.3)
def discard_draft(county, turn):
    activity, organiser = _pick_activity(county, turn, "draft")
    turn.say(f"{organiser} deletes the draft {activity}")
    county.post_page(organiser, f"/organise/{activity.id}/discard")


@feature.action()
def change_details(county, turn):
    activity = turn.pick("activity", find_activities(county, "published"))
    detail = turn.pick("detail", _DETAILS)
    _edit(county, turn, activity, f"changes {detail} in {activity}", **_DETAILS[detail])


@feature.action()
def change_deadline(county, turn):
    edit_deadline(county, turn, turn.pick("activity", find_activities(county, "published")))


def edit_deadline(county, turn, activity) -> None:
    hours = turn.pick("hours", (72, 2, 120))
    change = f"ends cancellations for {activity} {hours} hours before the start"
    _edit(county, turn, activity, change, withdrawal_minutes=hours * 60)


@feature.action(weight=2)
def change_conditions(county, turn):
    activity = turn.pick("activity", find_activities(county, "published"))
    teams = {f"membership of {row}": {"team_ids": [row.id]} for row in county.things("team")[:2]}
    conditions = _CONDITIONS | teams
    name = turn.pick("condition", conditions)
    _edit(county, turn, activity, f"requires {name} for {activity}", **conditions[name])


@feature.action(weight=2)
def change_places(county, turn):
    shift, places = turn.pick("shift", upcoming_shifts(county)), turn.pick("places", (3, 1, 2, 4))
    shifts = _shifts_as_input(shift.activity)
    shifts[shift.id]["roles"][0]["places"] = places
    _edit(county, turn, shift, f"gives {shift} {places} places", shifts=[*shifts.values()])


@feature.action()
def reschedule(county, turn):
    shift, hours = turn.pick("shift", upcoming_shifts(county)), turn.pick("hours", (24, 1, -24))
    shifts = _shifts_as_input(shift.activity)
    for key in ("start", "end"):
        shifts[shift.id][key] = (shift[key] + timedelta(hours=hours)).isoformat()
    _edit(county, turn, shift, f"moves {shift} by {hours} hours", shifts=[*shifts.values()])


@feature.action(weight=0.7)
def add_shift(county, turn):
    activity = turn.pick("activity", find_activities(county, "published"))
    gives = activity["shifts"][0]["roles"][0].get("gives", "service")
    added = build_shift(activity["ends_at"] + timedelta(days=1), places=2, gives=gives)
    shifts = [*_shifts_as_input(activity).values(), added]
    _edit(county, turn, activity, f"adds a shift to {activity}", shifts=shifts)


@feature.action(weight=0.4)
def add_role(county, turn):
    shift = turn.pick("shift", [row for row in upcoming_shifts(county) if len(row["roles"]) == 1])
    shifts = _shifts_as_input(shift.activity)
    shifts[shift.id]["roles"].append({"name": "引导员", "places": 1})
    _edit(county, turn, shift, f"adds a role to {shift}", shifts=[*shifts.values()])


@feature.action(weight=0.7)
def hand_over(county, turn):
    activity = turn.pick("activity", find_activities(county, "published"))
    host = county.current_organisation(activity["organisation_id"])
    residents = people_where(county, {"organisation_path": {"$regex": f"^{host['path']}"}})
    person = turn.pick("person", residents)
    change = f"puts {person} in charge of {activity}"
    _edit(county, turn, activity, change, person_in_charge_id=person.id)


@feature.action()
def take_over(county, turn):
    activity = turn.pick("activity", find_activities(county, "published", in_charge_gone=True))
    organiser = turn.pick("organiser", county.staff("organiser", activity["organisation_id"]))
    turn.say(f"{organiser} takes over {activity}")
    county.post_page(organiser, f"/organise/{activity.id}/take-over")


@feature.action(weight=0.4)
def change_host(county, turn):
    activity = turn.pick("activity", find_activities(county, "draft"))
    host = turn.pick("organisation", county.organisations)
    _edit(county, turn, activity, f"makes {host} the host of {activity}", organisation_id=host.id)


@feature.action()
def cancel_activity(county, turn):
    activity, organiser = _pick_activity(county, turn)
    turn.say(f"{organiser} cancels {activity}")
    county.call(organiser, f"POST activities/{activity.id}/cancel", reason="下雨")


@feature.action()
def cancel_shift(county, turn):
    shift = turn.pick("shift", upcoming_shifts(county))
    organiser = pick_manager(county, turn, shift)
    turn.say(f"{organiser} cancels {shift}")
    county.call(organiser, f"POST shifts/{shift.id}/cancel", reason="下雨")


@feature.action(weight=3)
def take_back(county, turn):
    changed = find_activities(county, **{"before.until": {"$gt": county.now}})
    activity = turn.pick("activity", changed)
    organiser = pick_manager(county, turn, activity)
    turn.say(f"{organiser} takes back the last change to {activity}")
    county.call(organiser, f"POST activities/{activity.id}/take-back")
