"""A single back-entry, imports beside recorded service and a team's dates, for a release's data."""

from datetime import datetime, timedelta

from deploy.county.waiting import wait_for
from tests.browser.sample_history import picture
from tests.browser.sample_office import ZONE, Person, Plain, SampleOffice
from tests.releases.imports import import_table

BACK_ENTERED_NAME = "端木爱珍"
UNDECIDED_NAME = "公孙巧云"
SAME_SERVICE_NAME = "令狐水娟"
OTHER_SERVICE_NAME = "长孙凤仙"
OVERLAPPING_NAME = "宇文金花"
TEAM_NAME = "银龄互助队"
TEAM_MEMBER_NAME = "尉迟荷英"
_REASON = {"reason": "已核对签到表"}


def add_single_back_entry(office: SampleOffice) -> None:
    """Approve a back-entry of two hours that was filed by itself."""
    person = office.register_volunteer(BACK_ENTERED_NAME)
    _enter_afterwards(office, _record_morning(office, "村道清扫", days_ago=2), person)


def add_doubtful_imports(office: SampleOffice) -> None:
    """Import three hours each for four women, and then record two hours on the same day.

    Three rows have no times. The office says that one is the same service and one is other service,
    and leaves the third open. The row with times shares an hour with the recorded service.
    """
    shift = _record_morning(office, "河岸保洁", days_ago=3)
    day = datetime.fromisoformat(shift["start"]).astimezone(ZONE).date()
    names = (UNDECIDED_NAME, SAME_SERVICE_NAME, OTHER_SERVICE_NAME)
    untimed = [office.register_volunteer(name) for name in names]
    timed = office.register_volunteer(OVERLAPPING_NAME)
    # Rows with the same title would share one anomaly.
    rows = [f"{person.number},第{n}组探访,{day},,,3" for n, person in enumerate(untimed, 1)]
    rows.append(f"{timed.number},敬老探访,{day},10:00,13:00,3")
    table = "\n".join(["志愿者编号,活动名称,服务日期,开始时间,结束时间,服务时长（小时）", *rows])
    path = import_table(office, "hours", "探访.csv", table, source="探访记录")
    office.post(f"{path}/approve", {}, office.coordinator)
    for person in (*untimed, timed):
        _wait_for_minutes(office, person, 180)
        _enter_afterwards(office, shift, person)
    _wait_for_minutes(office, timed, 240)

    def find_anomalies() -> dict[str, str]:
        findings = office.get("findings?kind=same_day_import", office.coordinator)["items"]
        return {person["name"]: row["finding_id"] for row in findings for person in row["people"]}

    office.live_system.stack.run_module("hours", "tests.browser.run_detectors")
    finding_ids = find_anomalies()
    office.post(f"findings/{finding_ids[SAME_SERVICE_NAME]}/decline", _REASON, office.coordinator)
    office.post(f"findings/{finding_ids[OTHER_SERVICE_NAME]}/dismiss", _REASON, office.coordinator)
    _wait_for_minutes(office, untimed[2], 300)


def add_team_periods(office: SampleOffice) -> None:
    """Let a member serve on two days, and say that she belonged to her team only on the first."""
    member = office.register_volunteer(TEAM_MEMBER_NAME)
    for days_ago in (8, 4):
        _enter_afterwards(office, _record_morning(office, "陪诊", days_ago=days_ago), member)
    team = {"name": TEAM_NAME, "organisation_id": office.organiser.organisation_id}
    path = f"/api/v1/teams/{office.post('teams', team, office.coordinator)['team_id']}"
    token = office.coordinator.token
    office.client.send_ok("PUT", f"{path}/members/{member.volunteer_id}", token=token)
    today = office.clock.now().astimezone(ZONE).date()
    periods = [
        {"since": str(today - timedelta(days=10)), "until": str(today - timedelta(days=6))},
        {"since": str(today - timedelta(days=2))},
    ]
    body = {"periods": periods}
    office.client.send_ok("PUT", f"{path}/periods/{member.volunteer_id}", body, token=token)


def _record_morning(office: SampleOffice, title: str, *, days_ago: int) -> Plain:
    """Record a past activity from 9:00 to 11:00, and return its shift."""
    day = office.clock.now().astimezone(ZONE) - timedelta(days=days_ago)
    start = day.replace(hour=9, minute=0, second=0, microsecond=0)
    activity = {
        "title": title,
        "kind": "助老",
        "organisation_id": office.organiser.organisation_id,
        "start": start.isoformat(),
        "end": (start + timedelta(hours=2)).isoformat(),
    }
    held = office.post("activities/held", activity, office.organiser)
    replicas = office.live_system.county.databases.hours["activities"]
    wait_for(lambda: replicas.find_one(held["activity_id"]), "the hours replica")
    shift: Plain = held["shifts"][0]
    return shift


def _enter_afterwards(office: SampleOffice, shift: Plain, person: Person) -> None:
    """File and approve a single back-entry for the whole shift, and wait for its credit."""
    minutes = office.get("hours/me", person)["back_minutes"]
    entry = {
        "shift_id": shift["shift_id"],
        "volunteer_id": person.volunteer_id,
        "check_in_at": shift["start"],
        "check_out_at": shift["end"],
    }
    filed = office.post("back-entries", entry | _REASON, office.organiser)
    path = f"back-entries/{filed['back_entry_id']}"
    proof = ("签到表.png", picture(), "image/png")
    office.client.upload(f"/api/v1/{path}/proof", proof, token=office.organiser.token, key=path)
    digest = {"proof_sha256": office.get(path, office.coordinator)["proof"]["sha256"]}
    office.post(f"{path}/approve", digest, office.coordinator)
    wait_for(lambda: office.get("hours/me", person)["back_minutes"] > minutes, "the credit")


def _wait_for_minutes(office: SampleOffice, person: Person, minutes: int) -> None:
    wait_for(lambda: office.get("hours/me", person)["minutes"] == minutes, f"{minutes} minutes")
