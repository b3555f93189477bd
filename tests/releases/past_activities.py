"""Activities that were recorded afterwards, for a release's data: corrected, or self-approved."""

from datetime import datetime, timedelta

from deploy.county.waiting import wait_for
from services.activities.past.back_entries.store import BATCHES
from tests.browser.sample_history import picture
from tests.browser.sample_office import Person, Plain, SampleOffice

CORRECTED_TITLE = "普法宣传"
_HOUR = timedelta(hours=1)
_REASON = {"reason": "已核对签到表"}


def add_past_corrections(office: SampleOffice) -> None:
    """Correct an activity's end and its people, undo that, and leave a third correction waiting."""
    stayed, absent, forgotten = (office.register_volunteer() for _ in range(3))
    shift = _record_attendance(office, CORRECTED_TITLE, [stayed, absent], office.coordinator)
    shift_id = shift["shift_id"]
    sign_ups = office.live_system.county.databases.activities["sign_ups"]
    query = {"shift_id": shift_id, "volunteer_id": absent.volunteer_id}
    wait_for(lambda: sign_ups.distinct("intervals.credited", query), "the roster's attendance")
    [attendance_id] = sign_ups.distinct("intervals.attendance_id", query)
    earlier_end = datetime.fromisoformat(shift["end"]) - _HOUR
    shortened = {"shifts": [{"shift_id": shift_id, "end": earlier_end.isoformat()}]} | _REASON
    lines = [
        {"attendance_id": attendance_id, "is_absent": True},
        {"shift_id": shift_id, "volunteer_id": forgotten.volunteer_id},
    ]
    correction = _submit(office, "attendances/corrections", shortened | {"lines": lines})
    _approve(office, correction, office.coordinator)
    _wait_for_minutes(office, stayed, 60)
    _wait_until_correctable(office, shift_id, earlier_end)
    undo = _submit(office, f"attendances/corrections/{correction}/undo", None)
    _approve(office, undo, office.coordinator)
    _wait_for_minutes(office, stayed, 120)
    _wait_until_correctable(office, shift_id, earlier_end + _HOUR)
    _submit(office, "attendances/corrections", shortened)


def add_own_approvals(office: SampleOffice) -> None:
    """Merge three profiles into their approver's. Confirm one finding, and decline another."""
    administrator = office.people["administrator"]
    approver = _appoint_coordinator(office)
    doubles = [office.register_volunteer() for _ in range(3)]
    for day, double in enumerate(doubles, start=2):
        _record_attendance(office, "入户宣讲", [double], approver, days_ago=day)
    merge = {
        "into": approver.volunteer_id,
        "reason": "重复注册",
        "documents_checked": True,
        "phone_checked": True,
    }
    for double in doubles:
        office.post(f"volunteers/{double.volunteer_id}/merge", merge, administrator)

    def list_findings() -> list[Plain]:
        return list(office.get("findings?kind=own_approval", office.coordinator)["items"])

    wait_for(lambda: len(list_findings()) == len(doubles), "the findings of own approvals")
    confirmed, declined, _ = list_findings()
    office.post(f"findings/{confirmed['finding_id']}/dismiss", _REASON, office.coordinator)
    office.post(f"findings/{declined['finding_id']}/decline", _REASON, office.coordinator)
    _wait_for_minutes(office, approver, 120)


def add_training_session(office: SampleOffice) -> None:
    """Record a training session, whose trainee gets a training record and no hours."""
    trainee_ids = [office.register_volunteer().volunteer_id]
    _record_activity(office, "急救培训", days_ago=1, trainee_ids=trainee_ids)


def add_recording_reminder(office: SampleOffice) -> None:
    """Remind the organiser's unit, which gets a coordinator for this, to record the last week."""
    _appoint_coordinator(office)
    today = office.clock.now().date()
    reminder = {
        "organisation_id": office.organiser.organisation_id,
        "from": str(today - timedelta(days=7)),
        "to": str(today),
    }
    office.post("hours/reminders", reminder, office.coordinator)


def _appoint_coordinator(office: SampleOffice) -> Person:
    """Register a coordinator of the organiser's unit, and return her with a token for that role."""
    person = office.register_volunteer()
    grant = {
        "volunteer_id": person.volunteer_id,
        "organisation_id": office.organiser.organisation_id,
        "role": "coordinator",
    }
    office.post("grants", grant, office.people["administrator"])
    office.settle()
    sign_in = {"phone": person.phone, "password": person.password}
    person.token = office.client.send_ok("POST", "/api/v1/sessions", sign_in)["access_token"]
    return person


def _record_activity(office: SampleOffice, title: str, *, days_ago: int, **more: object) -> Plain:
    """Record a past activity of two hours, and return its shift."""
    start = office.clock.now().replace(second=0, microsecond=0) - timedelta(days=days_ago)
    activity = {
        "title": title,
        "kind": "助老",
        "organisation_id": office.organiser.organisation_id,
        "start": start.isoformat(),
        "end": (start + 2 * _HOUR).isoformat(),
        **more,
    }
    shift: Plain = office.post("activities/held", activity, office.organiser)["shifts"][0]
    return shift


def _record_attendance(
    office: SampleOffice, title: str, people: list[Person], approver: Person, *, days_ago: int = 1
) -> Plain:
    """Record a past activity that these people attended. Return its shift once it is credited."""
    shift = _record_activity(office, title, days_ago=days_ago)
    photo = office.client.upload(
        "/api/v1/back-entries/photos",
        ("签到表.png", picture(), "image/png"),
        token=office.organiser.token,
        key=shift["shift_id"],
    )
    lines = [
        {"shift_id": shift["shift_id"], "volunteer_id": person.volunteer_id} for person in people
    ]
    batch = {"lines": lines, "photo_ids": [photo["photo_id"]]} | _REASON
    _approve(office, _submit(office, "attendances/batches", batch), approver)
    _wait_for_minutes(office, people[0], 120)
    return shift


def _submit(office: SampleOffice, route: str, body: object) -> str:
    """Submit a batch as the organiser, and return its id once it can be decided."""
    batch_id = str(office.post(route, body, office.organiser)["batch_id"])
    path = f"/api/v1/back-entries/batches/{batch_id}"
    wait_for(lambda: office.client.send("GET", path, token=office.coordinator.token).ok, "a batch")
    return batch_id


def _approve(office: SampleOffice, batch_id: str, approver: Person) -> None:
    """Approve a batch, and wait until the activities service has followed the decision."""
    path = f"back-entries/batches/{batch_id}"
    proof = {"proof_sha256": office.get(path, approver)["proof_sha256"]}
    office.post(f"{path}/approve", proof, approver)
    batches = office.live_system.county.databases.activities[BATCHES]
    wait_for(lambda: batches.find_one({"_id": batch_id, "status": "approved"}), "the approval")


def _wait_until_correctable(office: SampleOffice, shift_id: str, end: datetime) -> None:
    """Wait until the shift has this end, and its roster has followed the last decision."""
    activities = office.live_system.county.databases.activities["activities"]
    moved = {"shifts": {"$elemMatch": {"shift_id": shift_id, "end": end}}}
    wait_for(lambda: activities.find_one(moved), "the shift's new end")
    path = "/api/v1/attendances/corrections/preview"
    body = {"shifts": [{"shift_id": shift_id, "end": (end + _HOUR).isoformat()}]}
    token = office.organiser.token
    wait_for(lambda: office.client.send("POST", path, body, token=token).ok, "the roster")


def _wait_for_minutes(office: SampleOffice, person: Person, minutes: int) -> None:
    wait_for(lambda: office.get("hours/me", person)["minutes"] == minutes, f"{minutes} minutes")
