"""Arrivals at the door for a release's data."""

from datetime import timedelta

from deploy.county.waiting import wait_for
from tests.browser.sample_office import PASSWORD, Person, Plain, SampleOffice
from tests.releases.listed_people import find_listed_id

DOOR_TITLE = "广场宣传"
WAITING_TITLE = "河道巡护"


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


def add_door_decisions(office: SampleOffice) -> None:
    """Let three people wait: one is accepted, one is turned away, and one leaves and returns."""
    accepted, turned_away, returning = (office.register_volunteer() for _ in range(3))
    shift_id = _open_door(office, WAITING_TITLE)
    sign_up_ids = [
        _type_digits(office, shift_id, person)["sign_up_id"]
        for person in (accepted, turned_away, returning)
    ]
    chosen = {"sign_up_ids": sign_up_ids[:1]}
    assert office.post(f"shifts/{shift_id}/arrivals/accept", chosen, office.organiser)["accepted"]
    office.post(f"sign-ups/{sign_up_ids[1]}/not-here", None, office.organiser)
    office.advance_clock(minutes=5)
    assert _type_digits(office, shift_id, returning, leaving=True)["left_at"]
    office.advance_clock(minutes=5)
    assert _type_digits(office, shift_id, returning)["state"] == "waiting"


def add_listed_match(office: SampleOffice) -> None:
    """Give a listed woman's place to the account that she registers at the door."""
    shift_id = _open_door(office, "楼道清理")
    name, phone = "司徒彩珍", "13915790001"
    pasted = {"text": f"1. {name} {phone}", "word": "接龙", "adults": True}
    as_new = {"choices": [{"row": 0, "new": True}]}
    [row] = office.post(f"shifts/{shift_id}/pasted-list", pasted | as_new, office.organiser)["rows"]
    assert row["outcome"] == "done", row
    find_listed_id(office, name)
    office.settle()
    account = {
        "name": name,
        "phone": phone,
        "password": PASSWORD,
        "sex": "female",
        "birth_date": "1963-05-06",
        "identity": {"kind": "passport", "number": "G87654321"},
        "residence_code": "330603",
        "organisation_id": office.organiser.organisation_id,
        "consent_version": office.client.get("/api/v1/volunteers/terms")["consent_version"],
    }
    office.client.send_ok("POST", "/api/v1/volunteers", account)
    office.settle()
    sign_in = {"phone": phone, "password": PASSWORD}
    token = office.client.send_ok("POST", "/api/v1/sessions", sign_in)["access_token"]
    digits = {"digits": office.code(shift_id)["digits"]}
    arrival = office.client.send_ok("POST", "/api/v1/check-ins/join", digits, token=token)
    office.post(f"sign-ups/{arrival['sign_up_id']}/listed-match", {"same": True}, office.organiser)


def _open_door(office: SampleOffice, title: str) -> str:
    """Publish a shift of four hours, let it begin, and return its id."""
    activity = office.publish(title, begins=timedelta(minutes=5), lasts=timedelta(hours=4))
    office.advance_clock(minutes=5)
    return str(activity["shifts"][0]["shift_id"])


def _type_digits(office: SampleOffice, shift_id: str, person: Person, **more: object) -> Plain:
    return office.post(
        "check-ins/join", {"digits": office.code(shift_id)["digits"], **more}, person
    )
