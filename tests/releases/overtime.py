"""Requests for time outside a shift, for a release's data."""

from datetime import datetime, timedelta

from deploy.county.waiting import wait_for
from tests.browser.sample_office import Person, SampleOffice


def add_overtime(office: SampleOffice) -> None:
    """Let two volunteers ask for half an hour before their shift. One is accepted; one waits."""
    accepted, waiting = office.register_volunteer(), office.register_volunteer()
    activity = office.publish("爱心食堂", begins=timedelta(minutes=5), lasts=timedelta(minutes=30))
    sign_ups = office.sign_up(activity, accepted, waiting)
    office.advance_clock(minutes=4)
    office.call(activity, "in", sign_ups)
    office.advance_clock(minutes=32)
    office.call(activity, "out", sign_ups)
    [shift] = activity["shifts"]
    arrival = datetime.fromisoformat(shift["start"]) - timedelta(minutes=30)
    request = {
        "check_in_at": arrival.isoformat(),
        "check_out_at": shift["end"],
        "text": "提前半小时来洗菜、摆桌椅",
        "has_overtime": True,
    }
    _ask(office, waiting, request)
    path = _ask(office, accepted, request)
    office.post(f"{path}/check", {"finding": "属实"}, office.organiser)
    office.post(f"{path}/decide", {"decision": "accept", "reason": "属实"}, office.coordinator)
    wait_for(lambda: office.get("hours/me", accepted)["minutes"] == 60, "the overtime")


def _ask(office: SampleOffice, person: Person, request: dict[str, object]) -> str:
    """File the request about the person's only entry, and return its path."""
    wait_for(lambda: office.get("hours/me/statement", person)["items"], "the shift's hours")
    [line] = office.get("hours/me/statement", person)["items"]
    filed = office.post("corrections", request | {"journal_id": line["journal_id"]}, person)
    return f"corrections/{filed['correction_id']}"
