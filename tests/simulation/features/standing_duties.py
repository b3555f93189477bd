"""Standing duties: their settings, people and leave, and drafting and confirming a month."""

from collections import Counter
from datetime import timedelta

from tests.moments import START
from tests.simulation.feature import Feature
from tests.simulation.features.intentions import track
from tests.simulation.features.programme import label_activity, pick_host, pick_volunteer
from tests.simulation.violations import Violation

feature = Feature(needs=["sign_ups"])

_EDITS = {
    "the time": {"times": [{"start": "14:00", "end": "16:00"}]},
    "the weekday": {"weekdays": ["thu"]},
    "the places": {"places": 1},
    "the qualifications": {"qualifications": ["急救"]},
}


def _next_month(county) -> str:
    first = county.now.astimezone(START.tzinfo).date().replace(day=1)
    return f"{first + timedelta(days=31):%Y-%m}"


def _label_days(county) -> None:
    days = county.db.activities["activities"].find({"duty_id": {"$exists": True}}, ["_id"])
    for day in list(days.sort(["starts_at", "_id"])):
        label_activity(county, day["_id"])


def _pick_duty(county, turn):
    duty = turn.pick("duty", county.things("duty"))
    organiser = turn.pick("organiser", county.staff("organiser", duty.facts["organisation_id"]))
    return duty, organiser, f"schedule/duties/{duty.id}"


def _pick_member(county, turn, duty):
    query = {"duty_id": duty.id, "kind": "member"}
    ids = county.db.activities["duty_entries"].distinct("volunteer_id", query)
    return turn.pick("person", [person for person in county.people if person.id in ids])


def _find_shift_id(county, organiser, month_path: str, number: int) -> str:
    shifts = county.call(organiser, f"GET {month_path}")["shifts"]
    return shifts[number % len(shifts)]["shift_id"] if shifts else "0" * 24


def _confirm(county, organiser, month_path: str) -> None:
    """Confirm a month. Exactly those whose places change get a message, and only one."""
    county.bus.settle()
    _label_days(county)
    month = county.call(organiser, f"GET {month_path}")
    changes = [seat for shift in month["shifts"] for seat in shift["people"] if not seat["problem"]]
    ids = {seat["volunteer_id"] for seat in changes if seat["state"] != "confirmed"}
    drafted = {seat["volunteer_id"] for seat in changes if seat["state"] == "drafted"}
    messages, query = county.db.notifications["messages"], {"kind": "duty_roster_changed"}
    before = messages.distinct("_id", query)
    with track(county, "admits", [person for person in county.people if person.id in drafted]):
        county.call(organiser, f"POST {month_path}/confirm", version=month["version"])
    county.bus.settle()
    sent = Counter(row["volunteer_id"] for row in messages.find(query | {"_id": {"$nin": before}}))
    if any(sent[key] != 1 for key in ids) or max(sent.values(), default=1) > 1:
        kind = "confirming a duty's month does not send each person one message"
        county.report(
            Violation("Everyone notified", kind, f"{sorted(sent.values())} for {len(ids)}.")
        )


@feature.action(weight=2)
def create(county, turn):
    organiser, organisation = pick_host(county, turn)
    turn.say(f"{organiser} creates duty {county.step_number} for {organisation}")
    body = {
        "title": f"妇女之家值班{county.step_number}",
        "address": "妇女之家",
        "risks": "无特殊风险",
        "organisation_id": organisation.id,
        "weekdays": ["wed"],
        "times": [{"start": "09:00", "end": "11:30"}],
        "places": 2,
        "starts_on": f"{_next_month(county)}-01",
        "ends_on": f"{_next_month(county)}-28",
    }
    duty = county.call(organiser, "POST schedule/duties", **body)
    county.add("duty", duty["duty_id"], organisation_id=organisation.id, month=_next_month(county))
    _label_days(county)


@feature.action()
def edit_or_end(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    edit = turn.pick("edit", [*_EDITS, "the end"])
    turn.say(f"{organiser} changes {edit} of {duty}")
    county.call(
        organiser, f"PATCH {path}" if edit in _EDITS else f"POST {path}/end", **_EDITS.get(edit, {})
    )
    _label_days(county)


@feature.action(weight=6)
def assign(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    person, number = pick_volunteer(county, turn), turn.pick("week", (0, 1))
    repeat, confirms = (
        turn.pick("repeat", ("once", "weekly", "fortnightly")),
        turn.chance("confirm"),
    )
    turn.say(f"{organiser} drafts {person} for {duty} ({repeat}){' and confirms' * confirms}")
    path += f"/months/{duty.facts['month']}"
    seat = {"shift_id": _find_shift_id(county, organiser, path, number), "volunteer_id": person.id}
    county.call(organiser, f"POST {path}/assignments", **seat, repeat=repeat)
    if confirms:
        _confirm(county, organiser, path)


@feature.action(weight=2)
def unassign(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    person, number = _pick_member(county, turn, duty), turn.pick("week", (0, 1))
    onwards = turn.chance("onwards")
    turn.say(f"{organiser} takes {person} off a day of {duty}{' and later ones' * onwards}")
    path += f"/months/{duty.facts['month']}"
    seat = {"shift_id": _find_shift_id(county, organiser, path, number), "volunteer_id": person.id}
    county.call(organiser, f"POST {path}/removals", **seat, onwards=onwards)


@feature.action(weight=4)
def act_on_month(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    action = turn.pick("action", ("confirm", "copy", "fill", "discard"))
    turn.say(f"{organiser} chooses {action} in the month of {duty}")
    path += f"/months/{duty.facts['month']}"
    if action == "confirm":
        _confirm(county, organiser, path)
    else:
        county.call(organiser, f"POST {path}/{action}")


@feature.action()
def add_everyone(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    turn.say(f"{organiser} adds everyone to {duty}")
    county.call(organiser, f"POST {path}/people", everyone=True)


@feature.action()
def limit_or_remove_member(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    person, removes = _pick_member(county, turn, duty), turn.chance("remove")
    turn.say(f"{organiser} {'removes' if removes else 'limits'} {person} in {duty}")
    body = {} if removes else {"monthly_limit": 1}
    county.call(organiser, f"{'DELETE' if removes else 'PATCH'} {path}/people/{person.id}", **body)


@feature.action(weight=1.5)
def record_leave(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    person, cancels = _pick_member(county, turn, duty), turn.chance("cancel", 0.3)
    turn.say(f"{organiser} records leave for {person} in {duty}{' and cancels it' * cancels}")
    days = {"first_day": f"{duty.facts['month']}-01", "last_day": f"{duty.facts['month']}-10"}
    leave = county.call(organiser, f"POST {path}/leave", volunteer_id=person.id, **days)
    if cancels:
        county.call(organiser, f"DELETE {path}/leave/{leave['leave_id']}")


@feature.check
def duties_are_sound(county):
    """Require one activity per day, one day in lists, and no entry of an erased person."""
    database = county.db.activities
    for duty in county.things("duty"):
        days = list(database["activities"].find({"duty_id": duty.id}, {"outbox": 0}))
        dates = [day["duty_day"] for day in days if day["status"] != "cancelled"]
        if len(dates) != len(set(dates)):
            yield Violation("Exact", "a duty has a day twice", f"{duty}.")
        if days and sum(not day["is_folded"] for day in days) != 1:
            yield Violation("Exact", "activity lists do not show a duty once", f"{duty}.")
    gone = {"$or": [{"closed": "erased"}, {"merged_into": {"$type": "string"}}]}
    query = {"volunteer_id": {"$in": database["people"].distinct("_id", gone)}}
    if county.things("duty") and database["duty_entries"].count_documents(query):
        yield Violation("Not lost", "a duty's entry stays with an erased or merged profile", "")
