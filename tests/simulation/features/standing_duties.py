"""Standing duties: their settings, people and leave, and drafting and confirming a month."""

from collections import Counter
from datetime import date, timedelta

from tests.simulation.feature import Feature, NotApplicable
from tests.simulation.features.intentions import track
from tests.simulation.features.programme import (
    find_sign_ups,
    label_activity,
    pick_host,
    pick_volunteer,
    send_edit,
)
from tests.simulation.laws import one_answer, snapshots
from tests.simulation.laws.undo import require_same
from tests.simulation.violations import Violation
from tests.support.moments import START

feature = Feature(needs=["sign_ups"])

feature.check(one_answer.duty_days_agree)
feature.check(one_answer.chinese_messages_are_chinese)

_MAX_DUTIES = 2
_MAX_QUESTIONS = 4
_WEDNESDAY = 2
_SHIFT_NUMBERS = (0, 1, 2)
_TIMES = {
    "mornings": [{"start": "09:00", "end": "11:30"}],
    "two shifts a day": [{"start": "08:30", "end": "12:00"}, {"start": "12:00", "end": "17:00"}],
    "nights": [{"start": "22:00", "end": "06:00"}],
}
_EDITS = {
    "the time": {"times": [{"start": "11:30", "end": "17:00"}]},
    "the number of shifts": {"times": _TIMES["two shifts a day"]},
    "the weekday": {"weekdays": ["thu"]},
    "the number of weekdays": {"weekdays": ["wed", "thu"]},
    "the address": {"address": "社区服务站"},
    "the places": {"places": 1},
    "the qualifications": {"qualifications": ["急救"]},
}


def _month_ahead(county, count: int) -> str:
    first = county.now.astimezone(START.tzinfo).date().replace(day=1)
    return f"{first + timedelta(days=31 * count):%Y-%m}"


def _label_days(county) -> None:
    query = {"duty_id": {"$exists": True}}
    days = county.db.activities["activities"].find(query, ["shifts.shift_id"])
    for day in list(days.sort(["starts_at", "_id"])):
        if any(shift["shift_id"] not in county.memory.labels for shift in day["shifts"]):
            label_activity(county, day["_id"])


def _pick_duty(county, turn):
    duty = turn.pick("duty", county.things("duty"))
    organiser = turn.pick("organiser", county.staff("organiser", duty.facts["organisation_id"]))
    return duty, organiser, f"schedule/duties/{duty.id}"


def _pick_month(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    return duty, organiser, f"{path}/months/{turn.pick('month', duty.facts['months'])}"


def _pick_seat(county, turn, duty, month_path: str, name: str = "sign-up"):
    query = {"duty_id": duty.id, "duty_day": {"$regex": f"^{month_path[-7:]}"}}
    day_ids = county.db.activities["activities"].distinct("_id", query)
    return turn.pick(name, find_sign_ups(county, "accepted", activity_id={"$in": day_ids}))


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


def _confirm_all(county, organiser, duty) -> None:
    for month in duty.facts["months"]:
        path = f"schedule/duties/{duty.id}/months/{month}"
        if county.call(organiser, f"GET {path}")["has_draft"]:
            _confirm(county, organiser, path)


@feature.action(weight=1.5)
def create(county, turn):
    if len(county.things("duty")) >= _MAX_DUTIES:
        raise NotApplicable  # so that actions collide, and each check stays quick
    organiser, organisation = pick_host(county, turn)
    times = turn.pick("times", _TIMES)
    months = [_month_ahead(county, 1)]
    if turn.chance("two months"):
        months.append(_month_ahead(county, 2))
    turn.say(
        f"{organiser} creates duty {county.step_number} for {organisation} "
        f"({times}, {' and '.join(months)})"
    )
    body = {
        "title": f"妇女之家值班{county.step_number}",
        "address": "妇女之家",
        "risks": "无特殊风险",
        "organisation_id": organisation.id,
        "weekdays": ["wed"],
        "times": _TIMES[times],
        "places": 2,
        "starts_on": f"{months[0]}-01",
        "ends_on": f"{months[-1]}-28",
    }
    duty = county.call(organiser, "POST schedule/duties", **body)
    county.add("duty", duty["duty_id"], organisation_id=organisation.id, months=months)
    _label_days(county)


@feature.action(weight=3)
def edit_or_end(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    edit = turn.pick("edit", [*_EDITS, "the end"])
    body = dict(_EDITS.get(edit, {}))
    if body and turn.chance("from a date"):
        body["from_day"] = f"{turn.pick('month', duty.facts['months'])}-10"
    since = f" from {body['from_day']}" if "from_day" in body else ""
    turn.say(f"{organiser} changes {edit} of {duty}{since}")
    county.call(organiser, f"PATCH {path}" if body else f"POST {path}/end", **body)
    _label_days(county)


@feature.action(weight=1.5)
def edit_day(county, turn):
    duty, organiser, path = _pick_month(county, turn)
    number = turn.pick("shift", _SHIFT_NUMBERS)
    edit = turn.pick("edit", ("address", "date", "places"))
    turn.say(f"{organiser} changes the {edit} of one day of {duty}")
    shift_id = _find_shift_id(county, organiser, path, number)
    day = county.db.activities["activities"].find_one({"shifts.shift_id": shift_id})
    if not day:
        return
    shifts = []
    delay = timedelta(days=edit == "date")
    for shift in (row for row in day["shifts"] if not row["cancelled"]):
        roles = [
            {key: role[key] for key in ("role_id", "name", "places")} for role in shift["roles"]
        ]
        if edit == "places":
            roles[0]["places"] = 4
        times = {key: (shift[key] + delay).isoformat() for key in ("start", "end")}
        shifts.append({"shift_id": shift["shift_id"], "roles": roles, **times})
    fields = {"address": "文化礼堂"} if edit == "address" else {"shifts": shifts}
    send_edit(county, organiser, f"PATCH activities/{day['_id']}", **fields)


@feature.action(weight=1.5)
def close_or_reopen(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    month = turn.pick("month", duty.facts["months"])
    if closure_id := duty.facts.get("closure_id"):
        turn.say(f"{organiser} calls off the closure of {duty}")
        county.call(organiser, f"DELETE {path}/closures/{closure_id}")
        del duty.facts["closure_id"]
    else:
        turn.say(f"{organiser} closes {duty} for the first half of {month}")
        period = {"first_day": f"{month}-01", "last_day": f"{month}-15"}
        closure = county.call(organiser, f"POST {path}/closures", reason="装修", **period)
        duty.facts["closure_id"] = closure["closure_id"]
    _label_days(county)


@feature.action()
def declare_holiday(county, turn):
    duty = turn.pick("duty", county.things("duty"))
    first = date.fromisoformat(f"{duty.facts['months'][0]}-08")
    day = first + timedelta(days=(_WEDNESDAY - first.weekday()) % 7)
    is_called_off = turn.chance("called off", 0.4)
    turn.say(f"{day} is declared {'an ordinary day' if is_called_off else 'a holiday'}")
    if is_called_off:
        county.call(county.administrator, f"DELETE calendar/days?day={day}")
    else:
        body = {"day": str(day), "working": False, "reason": "政府通知"}
        county.call(county.administrator, "PUT calendar/days", **body)
    _label_days(county)


@feature.action(weight=7)
def assign(county, turn):
    duty, organiser, path = _pick_month(county, turn)
    person = pick_volunteer(county, turn)
    number = turn.pick("shift", _SHIFT_NUMBERS)
    repeat = turn.pick("repeat", ("once", "weekly", "fortnightly"))
    confirms = turn.chance("confirm", 0.7)
    turn.say(f"{organiser} drafts {person} for {duty} ({repeat}){' and confirms' * confirms}")
    seat = {"shift_id": _find_shift_id(county, organiser, path, number), "volunteer_id": person.id}
    county.call(organiser, f"POST {path}/assignments", **seat, repeat=repeat)
    if confirms:
        _confirm_all(county, organiser, duty)


@feature.action(weight=2)
def unassign(county, turn):
    duty, organiser, path = _pick_month(county, turn)
    row = _pick_seat(county, turn, duty, path)
    onwards = turn.chance("onwards")
    turn.say(f"{organiser} drafts the removal of {row}{' and later ones' * onwards}")
    seat = {"shift_id": row["shift_id"], "volunteer_id": row["volunteer_id"]}
    county.call(organiser, f"POST {path}/removals", **seat, onwards=onwards)


@feature.action(weight=2)
def swap_or_replace(county, turn):
    duty, organiser, path = _pick_month(county, turn)
    row = _pick_seat(county, turn, duty, path)
    body = {"shift_id": row["shift_id"], "volunteer_id": row["volunteer_id"]}
    if turn.chance("swap"):
        other = _pick_seat(county, turn, duty, path, "other sign-up")
        turn.say(f"{organiser} swaps {row} with {other}")
        body |= {"other_shift_id": other["shift_id"], "other_volunteer_id": other["volunteer_id"]}
        county.call(organiser, f"POST {path}/swaps", **body)
    else:
        person = pick_volunteer(county, turn)
        turn.say(f"{organiser} replaces {row} with {person}")
        county.call(organiser, f"POST {path}/replacements", **body, replacement_id=person.id)


def _try_copy(county, organiser, month_path: str) -> dict[str, list[str]]:
    """Return the people whom copying gives each shift, and discard the copy."""
    shifts = county.call(organiser, f"POST {month_path}/copy")["shifts"]
    county.call(organiser, f"POST {month_path}/discard")
    return {
        shift["shift_id"]: sorted(seat["volunteer_id"] for seat in shift["people"])
        for shift in shifts
    }


@feature.action(weight=2)
def swap_and_copy(county, turn):
    """Require that a swap does not change what the next month's copy has."""
    duty, organiser, path = _pick_duty(county, turn)
    is_drafted = {"duty_id": duty.id, "month": {"$ne": None}, "is_settled": {"$ne": True}}
    if len(duty.facts["months"]) < 2 or county.db.activities["duty_entries"].find_one(is_drafted):
        raise NotApplicable  # discarding the copy would discard that draft too
    first, second = (f"{path}/months/{month}" for month in duty.facts["months"][:2])
    row = _pick_seat(county, turn, duty, first)
    other = _pick_seat(county, turn, duty, first, "other sign-up")
    turn.say(f"{organiser} swaps {row} with {other}, and copies the month")
    county.bus.settle()
    _confirm(county, organiser, first)
    before = _try_copy(county, organiser, second)
    body = {"shift_id": row["shift_id"], "volunteer_id": row["volunteer_id"]}
    body |= {"other_shift_id": other["shift_id"], "other_volunteer_id": other["volunteer_id"]}
    county.call(organiser, f"POST {first}/swaps", **body)
    _confirm(county, organiser, first)
    for _, detail in snapshots.find_differences(before, _try_copy(county, organiser, second)):
        county.report(Violation("Only what was named", "a swap changes the copied month", detail))


@feature.action(weight=0.7)
def bring_children(county, turn):
    duty, _, path = _pick_month(county, turn)
    row = _pick_seat(county, turn, duty, path)
    count = turn.pick("children", (1, 0, 2))
    turn.say(f"{row} brings {count} children along")
    county.bus.settle()
    before = snapshots.read_shifts(county, duty.id)
    person = county.person(row["volunteer_id"])
    county.call(person, f"POST sign-ups/{row.id}/children-along", count=count)
    after = snapshots.read_shifts(county, duty.id)
    for field, detail in snapshots.find_differences(before, after, ["children_along"]):
        county.report(Violation("Only what was named", f"a child along changes {field}", detail))


@feature.action(weight=4)
def act_on_month(county, turn):
    duty, organiser, path = _pick_month(county, turn)
    action = turn.pick("action", ("confirm", "copy", "fill", "discard"))
    turn.say(f"{organiser} chooses {action} in {path[-7:]} of {duty}")
    if action == "confirm":
        _confirm(county, organiser, path)
    else:
        county.call(organiser, f"POST {path}/{action}")


@feature.action(weight=2)
def import_rota(county, turn):
    """Paste a rota and accept each first answer. It notifies nobody, and its undo restores all."""
    duty, organiser, path = _pick_month(county, turn)
    person = pick_volunteer(county, turn)
    ending = turn.pick("then", ("undoes it", "confirms it", "leaves it"))
    turn.say(f"{organiser} imports a rota with {person} into {duty} and {ending}")
    county.bus.settle()
    record = county.db.activities["people"].find_one({"_id": person.id}) or {}
    before = snapshots.read_duty(county, duty.id)
    text = f"{int(path[-2:])}月值班表\n每周三全天：{record.get('name') or '钱红'}"
    known_ids = {row["rota_id"] for row in county.call(organiser, f"GET {path}/rotas")["items"]}
    rotas = county.call(organiser, f"POST {path}/rotas", text=text)["items"]
    [rota_id] = {row["rota_id"] for row in rotas} - known_ids
    for _ in range(_MAX_QUESTIONS):
        [questions] = [row["questions"] for row in rotas if row["rota_id"] == rota_id]
        for question in questions[:1]:
            answer = {"key": question["key"], "value": question["options"][0]["value"]}
            rotas = county.call(organiser, f"POST {path}/rotas/answers", rota_id=rota_id, **answer)
            rotas = rotas["items"]
    if ending == "confirms it":
        _confirm(county, organiser, path)
    elif ending == "undoes it":
        county.call(organiser, f"POST {path}/rotas/undo", rota_id=rota_id)
        require_same(county, "an imported rota", before, snapshots.read_duty(county, duty.id))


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
    body = {} if removes else {"monthly_limit": 1, "weekdays": ["wed"]}
    county.call(organiser, f"{'DELETE' if removes else 'PATCH'} {path}/people/{person.id}", **body)


@feature.action(weight=1.5)
def record_leave(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    person, cancels = _pick_member(county, turn, duty), turn.chance("cancel", 0.3)
    turn.say(f"{organiser} records leave for {person} in {duty}{' and cancels it' * cancels}")
    days = {
        "first_day": f"{duty.facts['months'][0]}-01",
        "last_day": f"{duty.facts['months'][0]}-10",
    }
    leave = county.call(organiser, f"POST {path}/leave", volunteer_id=person.id, **days)
    if cancels:
        county.call(organiser, f"DELETE {path}/leave/{leave['leave_id']}")


@feature.action()
def call_off_confirmed_leave(county, turn):
    duty, organiser, month_path = _pick_month(county, turn)
    row = _pick_seat(county, turn, duty, month_path)
    turn.say(f"{organiser} confirms leave for {row}, calls it off and confirms again")
    _confirm_all(county, organiser, duty)
    county.bus.settle()
    before = snapshots.read_duty(county, duty.id)
    path = f"schedule/duties/{duty.id}/leave"
    day = str(row["start"].astimezone(START.tzinfo).date())
    body = {"volunteer_id": row["volunteer_id"], "first_day": day, "last_day": day}
    leave = county.call(organiser, f"POST {path}", **body)
    _confirm_all(county, organiser, duty)
    county.call(organiser, f"DELETE {path}/{leave['leave_id']}")
    drafted = snapshots.read_shifts(county, duty.id).values()
    is_hindered = any(seat["problem"] for shift in drafted for seat in shift["people"].values())
    _confirm_all(county, organiser, duty)
    if not (is_hindered or snapshots.list_drafts(before["shifts"])):
        require_same(county, "confirmed leave", before, snapshots.read_duty(county, duty.id))


@feature.action()
def leave_name_off(county, turn):
    duty, organiser, path = _pick_duty(county, turn)
    person = _pick_member(county, turn, duty)
    is_named = turn.chance("named again", 0.3)
    turn.say(f"{organiser} {'names' if is_named else 'stops naming'} {person} on {duty}")
    route = f"POST {path}/months/{duty.facts['months'][0]}/sheet-names"
    county.call(organiser, route, volunteer_id=person.id, is_named=is_named)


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
