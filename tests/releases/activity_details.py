"""Co-hosts, an issued bulletin, a nickname, a child and held hours for a release's data."""

from datetime import timedelta

from deploy.county.waiting import wait_for
from tests.browser.sample_office import SampleOffice
from tests.releases.listed_people import IMPORTED_NAMES, find_listed_id

CO_HOST = "青禾村卫生室"


def add_issued_bulletin(office: SampleOffice) -> None:
    """Log an activity with a co-host, issue its bulletin and turn that into a news item."""
    coordinator = office.coordinator
    start = office.clock.now() - timedelta(hours=4)
    activity = {
        "title": "健康义诊",
        "kind": "助老",
        "address": "青禾村文化礼堂",
        "organisation_id": office.organiser.organisation_id,
        "co_hosts": [CO_HOST],
        "start": start.isoformat(),
        "end": (start + timedelta(hours=1)).isoformat(),
        "results": {"guests": 30},
        "summary": "为老年妇女测量血压。",
    }
    chosen = {
        "activity_ids": [office.post("activities/held", activity, coordinator)["activity_id"]]
    }
    bulletin = office.post("activities/bulletins", chosen, coordinator)
    path = f"activities/bulletins/{bulletin['bulletin_id']}"
    edit = {"headline": "义诊送到家门口"}
    office.client.send_ok("PATCH", f"/api/v1/{path}", edit, token=coordinator.token)
    office.post(f"{path}/issue", None, coordinator)
    office.client.send_ok("PUT", f"/api/v1/{path}/news", {}, token=coordinator.token)


def add_sign_up_details(office: SampleOffice) -> None:
    """Bring a child along, sign a listed woman up by her nickname, and message the group."""
    organiser = office.organiser
    child_path = f"sign-ups/{office.known['sign_up_id']}/children-along"
    office.post(child_path, {"count": 1}, office.people["volunteer"])
    activity_path = f"activities/{office.known['activity_id']}"
    [shift] = office.get(activity_path, organiser)["shifts"]
    name = IMPORTED_NAMES[1]
    pasted = {
        "text": f"1. {name[1:]}妈妈",
        "word": "接龙",
        "adults": True,
        "choices": [{"row": 0, "volunteer_id": find_listed_id(office, name)}],
    }
    office.post(f"shifts/{shift['shift_id']}/pasted-list", pasted, organiser)
    message = {"text": "如遇下雨，活动顺延。", "statuses": ["accepted"]}
    assert office.post(f"{activity_path}/messages", message, organiser)["unreachable"]


def add_self_recorded_hours(office: SampleOffice) -> None:
    """Merge a profile into that of the leader who checked it in, so that its hours are held."""
    leader = office.register_volunteer()
    double = office.register_volunteer()
    activity = office.publish(
        "图书整理",
        begins=timedelta(minutes=10),
        lasts=timedelta(hours=1),
        person_in_charge_id=leader.volunteer_id,
    )
    [sign_up] = office.sign_up(activity, double)
    for minutes, action in ((10, "in"), (60, "out")):
        office.advance_clock(minutes=minutes)
        rows = [{"sign_up_id": sign_up["sign_up_id"], "action": action}]
        office.post(f"shifts/{sign_up['shift_id']}/roll-call", {"rows": rows}, leader)
    wait_for(lambda: office.get("hours/me", double)["minutes"], "the second profile's hours")
    merge = {
        "into": leader.volunteer_id,
        "reason": "重复注册",
        "documents_checked": True,
        "phone_checked": True,
    }
    office.post(f"volunteers/{double.volunteer_id}/merge", merge, office.people["administrator"])
    held = office.live_system.county.databases.hours["unidentified"]
    wait_for(lambda: held.count_documents({"is_own_witness": True}) > 0, "the held hours")
