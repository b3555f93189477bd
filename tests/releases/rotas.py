"""A duty with imported rotas, group back-entries and later changes, for a release's data."""

from datetime import date, timedelta

from deploy.county.waiting import wait_for
from tests.browser.sample_history import picture
from tests.browser.sample_office import ZONE, Person, Plain, SampleOffice

ROTA_DUTY_TITLE = "巾帼驿站值班"
_WEEKDAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
_WEEK = timedelta(days=7)


def add_rota_duty(office: SampleOffice) -> None:
    """Run a weekly duty's first day, and change its later ones. Advances the clock."""
    office.begin_at(7)
    today = office.clock.now().astimezone(ZONE).date()
    organiser = office.organiser
    duty = {
        "title": ROTA_DUTY_TITLE,
        "address": "青禾村巾帼驿站",
        "risks": "无特殊风险。",
        "organisation_id": organiser.organisation_id,
        "weekdays": [_WEEKDAYS[today.weekday()]],
        "times": [{"start": f"{hour:02}:00", "end": f"{hour + 1:02}:00"} for hour in (8, 10, 13)],
        "places": 3,
        "on_holidays": True,
        "ends_on": str(today + 3 * _WEEK),
    }
    path = f"schedule/duties/{office.post('schedule/duties', duty, organiser)['duty_id']}"
    people = [office.register_volunteer() for _ in range(3)]
    members = {"volunteer_ids": [person.volunteer_id for person in people]}
    office.post(f"{path}/people", members, organiser)
    month_path = f"{path}/months/{today:%Y-%m}"
    names = [person.name for person in people]
    # Nobody records the third shift's attendance.
    turns = [f"{times} {'、'.join(names)}" for times in ("8:00-9:00", "10:00-11:00", "13:00-14:00")]
    _paste_rota(office, path, today, *turns)
    office.post(f"{month_path}/confirm", {}, organiser)
    first, second, *_ = office.get(month_path, organiser)["shifts"]
    assert len(first["people"]) == len(people), first
    office.advance_clock(hours=9)
    _record_afterwards(office, first, people)
    office.known["mistaken_batch_id"] = _record_afterwards(office, second, people)
    # This rota stays a draft, with a question about the unknown name.
    _paste_rota(office, path, today + _WEEK, f"8:00-9:00 {names[1]}、诸葛云")
    change = {"address": "青禾村文化礼堂", "from_day": str(today + 2 * _WEEK)}
    office.client.send_ok("PATCH", f"/api/v1/{path}", change, token=organiser.token)
    closed = str(today + 3 * _WEEK)
    closure = {"first_day": closed, "last_day": closed, "reason": "场地检修"}
    office.post(f"{path}/closures", closure, organiser)


def add_remembered_answer(office: SampleOffice) -> None:
    """Answer a question about a rota's remark, which the duty remembers for its later rotas."""
    organiser = office.organiser
    activities = office.live_system.county.databases.activities
    [duty_id] = activities["duties"].distinct("_id", {"title": ROTA_DUTY_TITLE})
    path = f"schedule/duties/{duty_id}"
    day = date.fromisoformat(office.get(path, organiser)["ends_on"]) - _WEEK
    name = office.get(f"{path}/people", organiser)["items"][0]["name"]
    rotas_path = f"{path}/months/{day:%Y-%m}/rotas"
    text = f"{day.month}月{day.day}日 8:00-9:00 {name}（带钥匙）"
    rotas = office.post(rotas_path, {"text": text}, organiser)["items"]
    [rota] = [rota for rota in rotas if "带钥匙" in str(rota["questions"])]
    [question] = rota["questions"]
    answer = {
        "rota_id": rota["rota_id"],
        "key": question["key"],
        "value": question["options"][0]["value"],
    }
    office.post(f"{rotas_path}/answers", answer, organiser)
    remembered = {"_id": duty_id, f"rota_answers.{question['key']}": {"$exists": True}}
    assert activities["duty_locks"].find_one(remembered)


def _paste_rota(office: SampleOffice, duty_path: str, day: date, *turns: str) -> None:
    text = "\n".join(f"{day.month}月{day.day}日 {turn}" for turn in turns)
    office.post(f"{duty_path}/months/{day:%Y-%m}/rotas", {"text": text}, office.organiser)


def _record_afterwards(office: SampleOffice, shift: Plain, people: list[Person]) -> str:
    """Submit and approve a batch in which the last person is absent, and return its id."""
    photo = office.client.upload(
        "/api/v1/back-entries/photos",
        ("签到表.png", picture(), "image/png"),
        token=office.organiser.token,
        key=shift["shift_id"],
    )
    lines = [
        {"shift_id": shift["shift_id"], "volunteer_id": person.volunteer_id} for person in people
    ]
    lines[-1]["is_absent"] = True
    batch = {"lines": lines, "reason": "按纸质签到表补录", "photo_ids": [photo["photo_id"]]}
    batch_id = office.post("attendances/batches", batch, office.organiser)["batch_id"]
    path = f"back-entries/batches/{batch_id}"
    token = office.coordinator.token
    wait_for(lambda: office.client.send("GET", f"/api/v1/{path}", token=token).ok, "the batch")
    proof = {"proof_sha256": office.get(path, office.coordinator)["proof_sha256"]}
    office.post(f"{path}/approve", proof, office.coordinator)
    wait_for(lambda: office.get("hours/me", people[0])["minutes"], "the batch's hours")
    return str(batch_id)
