"""Arrivals at the door for a release's data."""

from datetime import timedelta

from deploy.county.waiting import wait_for
from tests.browser.sample_office import SampleOffice

DOOR_TITLE = "广场宣传"


def add_door_arrivals(office: SampleOffice) -> None:
    """Let three people join: one is credited, one is not there, and one leaves while she waits."""
    present, absent, waiting = (office.register_volunteer() for _ in range(3))
    activity = office.publish(DOOR_TITLE, begins=timedelta(minutes=10), lasts=timedelta(hours=1))
    office.advance_clock(minutes=10)
    shift_id = activity["shifts"][0]["shift_id"]
    code = office.code(shift_id)
    joined = office.post("check-ins/join", {"token": code["url"]}, present)
    forwarded = office.post("check-ins/join", {"token": code["url"]}, absent)
    typed = office.post("check-ins/join", {"digits": code["digits"]}, waiting)
    assert (joined["state"], typed["state"]) == ("joined", "waiting")
    office.post(f"sign-ups/{forwarded['sign_up_id']}/not-here", None, office.organiser)

    office.advance_clock(minutes=40)
    leaving = {"digits": office.code(shift_id)["digits"], "leaving": True}
    assert office.post("check-ins/join", leaving, waiting)["left_at"]
    office.call(activity, "out", [joined])
    switch_path = f"activities/{activity['activity_id']}/joining"
    office.post(switch_path, {"allowed": False}, office.organiser)
    wait_for(lambda: office.get("hours/me", present)["minutes"], "the hours from the door")
