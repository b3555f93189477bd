"""Activities that state what they count as, for a release's data."""

from datetime import timedelta

from deploy.county.waiting import wait_for
from tests.browser.sample_office import ZONE, SampleOffice

STATED_NATURES = {"健康讲座": "culture", "春节慰问": "meeting"}
"""Each title suggests another nature, so a release that infers it again is noticed."""
CLASS_TITLE = "月嫂技能班"
LEARNER_NAME = "皇甫小妹"


def add_stated_natures(office: SampleOffice) -> None:
    """State one activity's nature when it is recorded, and correct another's afterwards."""
    (stated, stated_nature), (corrected, corrected_nature) = STATED_NATURES.items()
    _record_activity(office, stated, days=1, nature=stated_nature)
    path = f"/api/v1/activities/{_record_activity(office, corrected, days=1)}/nature"
    office.client.send_ok("PUT", path, {"nature": corrected_nature}, token=office.organiser.token)


def add_class_of_days(office: SampleOffice) -> None:
    """Record a past class of three mornings with one named learner."""
    learner_id = office.register_volunteer(LEARNER_NAME).volunteer_id
    _record_activity(office, CLASS_TITLE, days=3, nature="class", trainee_ids=[learner_id])
    path = f"trainings?volunteer_id={learner_id}"
    wait_for(lambda: office.get(path, office.coordinator)["items"], "the learner's training")


def _record_activity(office: SampleOffice, title: str, *, days: int, **more: object) -> str:
    """Record an activity from 9:00 to 11:00 on each of the last days, and return its id."""
    morning = office.clock.now().astimezone(ZONE).replace(hour=9, minute=0, second=0, microsecond=0)
    activity = {
        "title": title,
        "kind": "助老",
        "organisation_id": office.organiser.organisation_id,
        "start": (morning - timedelta(days=days)).isoformat(),
        "end": (morning - timedelta(days=1) + timedelta(hours=2)).isoformat(),
        "results": {"guests": 20},
        **more,
    }
    return str(office.post("activities/held", activity, office.organiser)["activity_id"])
