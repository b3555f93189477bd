"""Hidden names, a volunteer's background and her notification settings, for a release's data."""

from datetime import timedelta

from deploy.county.waiting import wait_for
from tests.browser.sample_office import Person, SampleOffice

LEFT_OFF_NAME = "闻人秀英"
ERASED_NAME = "澹台月娥"
READER_NAME = "濮阳秋萍"
DETAILED_NAME = "慕容桂芬"
BACKGROUND = {
    "political_status": "party_member",
    "ethnicity": "hui",
    "education": "college",
    "workplace": "青禾镇中心小学",
}
PREFERENCES = {"language": "en", "email": {"hours_credited": False}, "sms": False, "wechat": None}


def add_hidden_names(office: SampleOffice) -> None:
    """Name two volunteers in a message, and then leave their names off shared lists.

    One chooses that herself. The office does it for the other, who is then erased.
    """
    left_off = office.register_volunteer(LEFT_OFF_NAME)
    erased = office.register_volunteer(ERASED_NAME)
    reader = office.register_volunteer(READER_NAME)
    activity = office.publish("旧衣整理", begins=timedelta(days=10), lasts=timedelta(hours=1))
    office.sign_up(activity, left_off, erased, reader)
    message = {"text": f"请{LEFT_OFF_NAME}和{ERASED_NAME}带好纸箱。", "statuses": ["accepted"]}
    office.post(f"activities/{activity['activity_id']}/messages", message, office.organiser)
    wait_for(lambda: ERASED_NAME in str(office.get("messages", reader)), "the message")

    _leave_name_off(office, left_off, by=left_off)
    _leave_name_off(office, erased, by=office.coordinator)
    administrator = office.people["administrator"]
    erasure = f"volunteers/{erased.volunteer_id}/erasure"
    office.post(erasure, {"number": erased.number, "received": "in_person"}, administrator)
    wait_for(lambda: office.get(erasure, administrator)["completed_at"], "the erasure")


def add_personal_details(office: SampleOffice) -> None:
    """Let the office state a volunteer's background, and let her choose her notifications."""
    person = office.register_volunteer(DETAILED_NAME)
    path = f"/api/v1/volunteers/{person.volunteer_id}/background"
    office.client.send_ok("PATCH", path, BACKGROUND, token=office.coordinator.token)
    office.client.send_ok("PUT", "/api/v1/preferences", PREFERENCES, token=person.token)


def _leave_name_off(office: SampleOffice, person: Person, *, by: Person) -> None:
    path = f"/api/v1/volunteers/{person.volunteer_id}/name-choice"
    office.client.send_ok("PUT", path, {"is_left_off": True}, token=by.token)
    lists = office.live_system.county.databases.activities["left_off_names"]
    wait_for(lambda: lists.find_one({"volunteer_ids": person.volunteer_id}), "the published list")
