"""Fill the sample office with records, from a finished shift to pending requests.

Each step stores the ids of its records in ``office.known``.
"""

import io
from datetime import timedelta

import segno

from deploy.county.waiting import wait_for
from deploy.local.ports import free_port
from tests.browser.sample_awards import add_award_round
from tests.browser.sample_care import add_care_records
from tests.browser.sample_committee import add_committee
from tests.browser.sample_office import Plain, SampleOffice
from tests.browser.sample_register import add_register
from tests.browser.sample_rights_desk import set_up_desk

HOUR = timedelta(hours=1)
_DAWN = 6  # local hour: eleven hours later, when the browser opens, it is still the same day
TABLES = {
    "volunteers": "姓名,性别,出生日期,证件号码,手机号,本人同意\n周小红,女,某天,无,无,是\n",
    "activities": "活动名称,活动类别,日期\n不知何时的活动,助老,某天\n",
}


def add_history(office: SampleOffice) -> None:
    """Create all the records. Takes about ten seconds."""
    office.begin_at(_DAWN)
    office.settle()
    helper, late = office.register_volunteer(), office.register_volunteer()
    office.people |= {"helper": helper, "late": late}
    _team(office)
    over = _finished_shift(office)
    _requests(office, over)
    _bulletin(office, over)
    _finding(office)
    _rules(office)
    _rewards_and_certificates(office)
    _import(office)
    _import_hours(office)
    _hand_over(office)
    _plan(office)
    add_award_round(office)
    add_committee(office)
    add_register(office)
    _send_notice(office)
    _news(office)
    _paused_webhook(office)
    _upcoming_activities(office)
    _duty(office)
    _running_activity(office)
    set_up_desk(office)
    add_care_records(office)
    for role, person in office.people.items():
        office.known[f"{role}_id"] = person.volunteer_id
    office.known["volunteer_id"] = helper.volunteer_id
    office.known["organisation_id"] = office.organiser.organisation_id
    message = office.get("messages", office.people["volunteer"])["items"][0]
    office.known["message_id"] = message["id"]


def _team(office: SampleOffice) -> None:
    body = {
        "name": "青禾巾帼志愿服务队",
        "organisation_id": office.organiser.organisation_id,
        "leader_ids": [office.organiser.volunteer_id],
    }
    team = office.post("teams", body, office.coordinator)
    office.known["team_id"] = team["team_id"]
    path = f"/api/v1/teams/{team['team_id']}/members/{office.people['volunteer'].volunteer_id}"
    office.client.send_ok("PUT", path, token=office.organiser.token)


def _finished_shift(office: SampleOffice) -> Plain:
    """Create a credited nine-hour shift: two people attended and one did not check in."""
    volunteer, helper, late = (office.people[item] for item in ("volunteer", "helper", "late"))
    over = office.publish("敬老院陪伴", begins=HOUR, lasts=9 * HOUR, kind="助老")
    rows = office.sign_up(over, volunteer, helper, late)
    office.known |= {"over_id": over["activity_id"], "over_sign_up_id": rows[0]["sign_up_id"]}
    office.advance_clock(minutes=55)
    office.call(over, "in", rows[:2])
    office.advance_clock(hours=2)
    office.call(over, "out", rows[:1])
    office.advance_clock(hours=7, minutes=2)
    office.call(over, "out", rows[1:2])

    def credited() -> bool:
        statements = [office.get("hours/me/statement", item) for item in (volunteer, helper)]
        return all(item["items"] for item in statements)

    wait_for(credited, "their hours")
    line = office.get("hours/me/statement", volunteer)["items"][0]
    office.known["journal_id"] = line["journal_id"]
    office.known["attendance_id"] = line["attendance_id"]
    return over


def _bulletin(office: SampleOffice, over: Plain) -> None:
    chosen = {"activity_ids": [over["activity_id"]]}
    bulletin = office.post("activities/bulletins", chosen, office.organiser)
    office.known["bulletin_id"] = bulletin["bulletin_id"]


def _requests(office: SampleOffice, over: Plain) -> None:
    """Create a pending back-entry with proof, a batch, an objection and a correction request."""
    volunteer, helper, late = (office.people[role] for role in ("volunteer", "helper", "late"))
    shift = over["shifts"][0]
    entry = {
        "shift_id": shift["shift_id"],
        "volunteer_id": late.volunteer_id,
        "check_in_at": shift["start"],
        "check_out_at": (office.clock.now() - 7 * HOUR).isoformat(),
        "reason": "手机没电，未能签到，现场照片为证",
    }
    office.advance_clock(hours=1, minutes=10)  # check-out has closed
    filed = office.post("back-entries", entry, office.organiser)
    office.known["back_entry_id"] = filed["back_entry_id"]
    proof = ("proof.png", picture(), "image/png")
    path = f"/api/v1/back-entries/{filed['back_entry_id']}/proof"
    office.client.upload(path, proof, token=office.organiser.token, key="proof")
    lines = [{"shift_id": shift["shift_id"], "person": "钱小红", "new": True}]
    batch = {"lines": lines, "reason": "签到表遗失"}
    office.known["batch_id"] = office.post("attendances/batches", batch, office.organiser)[
        "batch_id"
    ]
    line = office.known["journal_id"]
    doubted = office.get("hours/me/statement", helper)["items"][0]["journal_id"]
    wait_for(lambda: in_notice(office, doubted), "the public notice")
    body = {"journal_id": doubted, "reason": "当天没有看到她，请核实"}
    office.known["objection_id"] = office.post("objections", body, late)["objection_id"]
    credited = office.get("hours/me/statement", volunteer)["items"][0]
    body = {
        "journal_id": line,
        "check_in_at": credited["check_in_at"],
        "check_out_at": (office.clock.now() - 8 * HOUR).isoformat(),
        "text": "我比签退的时间晚走二十分钟，请更正。",
    }
    filed = office.post("corrections", body, volunteer)
    office.known["correction_id"] = filed["correction_id"]
    days = office.get("approvals", office.coordinator)["items"]
    office.known["day"] = days[0]["date"]
    profile = {
        "from_organisation_id": office.organiser.organisation_id,
        "to_organisation_id": office.coordinator.organisation_id,
    }
    office.known["transfer_id"] = office.post("transfers", profile, volunteer)["transfer_id"]


def _finding(office: SampleOffice) -> None:
    """Run the detectors, whose strict test limits flag the nine hours, and freeze a wallet."""
    office.live_system.stack.run_module("hours", "tests.browser.run_detectors")
    findings = office.get("findings", office.coordinator)["items"]
    office.known["finding_id"] = findings[0]["finding_id"]
    path = f"hours/volunteers/{office.people['late'].volunteer_id}/freeze"
    office.post(path, {"reason": "核实中"}, office.coordinator)


def in_notice(office: SampleOffice, journal_id: str) -> bool:
    """Return whether these hours are on public notice. Entries arrive asynchronously."""
    path = f"notices?organisation_id={office.coordinator.organisation_id}&limit=200"
    items: list[Plain] = office.get(path, office.coordinator)["items"]
    return journal_id in [item["journal_id"] for item in items]


def picture() -> bytes:
    """Return a small PNG to use as a proof or photo."""
    buffer = io.BytesIO()
    segno.make("proof").save(buffer, kind="png", scale=4)
    return buffer.getvalue()


def _rules(office: SampleOffice) -> None:
    """Create rules that await a second approver, and a trial run of other rules."""
    where, day = office.coordinator.organisation_id, office.clock.now() + 48 * HOUR
    body = {"organisation_id": where, "from": day.date().isoformat(), "values": {"step": 5}}
    office.known["rule_row_id"] = office.post("rules", body, office.coordinator)["row_id"]
    day -= 96 * HOUR
    body["from"], body["to"] = day.date().isoformat(), office.clock.now().date().isoformat()
    trial = office.post("rules/trials", body | {"values": {"grace_after": 0}}, office.coordinator)
    office.known["trial_id"] = trial["trial_id"]


def _rewards_and_certificates(office: SampleOffice) -> None:
    """Create an offer, an honour, the certificate signer and a certificate."""
    where = office.coordinator.organisation_id
    body = {
        "organisation_id": where,
        "title": "晴雨伞",
        "place": "妇女之家",
        "minutes": 30,
        "stock": 5,
    }
    office.known["offer_id"] = office.post("offers", body, office.coordinator)["offer_id"]
    title = {"title": "优秀志愿者", "date": office.clock.now().date().isoformat()}
    who = {"volunteer_id": office.people["helper"].volunteer_id}
    honour = office.post("honours", title | who, office.coordinator)
    office.known["honour_id"] = honour["honour_id"]
    signs = {"responsible": "周敏", "handler": "何静", "contact": "0575-82012338"}
    path = f"/api/v1/certificates/issuers/{office.organiser.organisation_id}"
    office.client.send_ok("PUT", path, signs, token=office.coordinator.token)
    today = office.clock.now().date()
    period = {"from": (today - timedelta(days=300)).isoformat(), "to": today.isoformat()}
    [certificate] = office.post("certificates", period, office.people["volunteer"])["items"]
    office.known |= {
        "certificate_number": certificate["number"],
        "certificate_code": certificate["code"],
    }


def _plan(office: SampleOffice) -> None:
    """Create a plan item, a project, a place, a call for projects and an application."""
    year = office.clock.now().year
    where = {"organisation_id": office.organiser.organisation_id}
    task = {
        "title": "家教巡回报告",
        "year": year,
        "first_month": 1,
        "last_month": 12,
        "sessions": 9,
    }
    project = {"title": "暖心行动", "starts": f"{year}-01-01", "ends": f"{year}-12-31"}
    project["budget"] = "场地 3000"
    place = {"title": "青禾村妇女之家", "type": "women", "address": "青禾村8号"}
    for name, body in (("task", task), ("project", project), ("place", place)):
        application = office.post(f"{name}s", body | where, office.organiser)
        office.known[f"{name}_id"] = application[f"{name}_id"]
    call = {"title": "公益创投", "yuan": 100_000, "starts": f"{year}-01-01"}
    call |= {"organisation_id": office.coordinator.organisation_id, "apply_by": f"{year}-12-31"}
    office.known["call_id"] = office.post("calls", call, office.coordinator)["call_id"]
    applied = project | where | {"call_id": office.known["call_id"], "own_yuan": 1_000}
    application = office.post("applications", applied, office.organiser)
    office.known["application_id"] = application["application_id"]
    spent = {"reason": "场地布置", "yuan": 300, "day": f"{year}-01-01", "budget_line": "场地"}
    body = spent | {"project_id": office.known["project_id"]}
    office.known["expense_id"] = office.post("expenses", body, office.organiser)["expense_id"]
    report = {"fact": "screened", "number": 120, "day": f"{year}-01-01", "paper": "县医院报表"}
    application = office.post("reported", report | where, office.coordinator)
    office.known["reported_id"] = application["reported_id"]
    indicator = {"title": "挂牌家庭", "unit": "户", "kind": "stock"}
    defined = office.post("indicators", indicator | where, office.coordinator)
    office.known["indicator_id"] = defined["indicator_id"]
    venue_type = office.post("venue-types", {"title": "妇女微家"} | where, office.coordinator)
    office.known["venue_type_id"] = venue_type["venue_type_id"]
    rate = {"title": "孕产妇死亡率", "unit": "1/10万", "direction": "fall", "target": 12}
    rate |= {"year": year - 2, "end_year": year + 2, "department": "卫健局"}
    rate["yearly_values"] = [{"year": year - 1, "value": 12.5}]
    monitored = office.post("monitored-indicators", rate | where, office.coordinator)
    office.known["monitored_indicator_id"] = monitored["monitored_indicator_id"]
    office.known |= {"year": str(year), "register": "activities"}


def _send_notice(office: SampleOffice) -> None:
    year = office.clock.now().year
    body = {"title": "Count the groups", "due": f"{year + 1}-12-31", "audience": "children"}
    body |= {"indicators": ["womens_groups"], "first": f"{year}-01-01", "last": f"{year}-12-31"}
    notice = office.post("office-notices", body, office.coordinator)
    office.known["office_notice_id"] = notice["notice_id"]
    office.known["return_id"] = notice["returns"][0]["return_id"]


def _paused_webhook(office: SampleOffice) -> None:
    """Add an endpoint that needs no receiver: the activities published later wait in its list."""
    office.settle()
    administrator = office.people["administrator"]
    body = {"name": "Town website", "url": f"http://127.0.0.1:{free_port()}/"}
    body |= {"organisation_id": office.organiser.organisation_id}
    endpoint = office.post("webhooks", body | {"topics": ["activity"]}, administrator)
    office.post(f"webhooks/{endpoint['endpoint_id']}/pause", {}, administrator)
    office.known["endpoint_id"] = endpoint["endpoint_id"]


def _news(office: SampleOffice) -> None:
    output = office.live_system.stack.run_module("activities", "deploy.example.front_page")
    office.known["news_id"] = output


def _import(office: SampleOffice) -> None:
    """Upload lists for preview, each with one invalid row."""
    where = {"organisation_id": office.coordinator.organisation_id, "dry_run": "true"}
    kind = {"Content-Type": "multipart/form-data; boundary=scene"}
    for name, table in TABLES.items():
        job = office.client.send_ok(
            "POST",
            f"/api/v1/imports/{name}",
            _form(where, table),
            token=office.coordinator.token,
            headers=kind,
        )
        office.known[f"{name}_job_id"] = job["id"]


def _import_hours(office: SampleOffice) -> None:
    """Submit earlier hours for the coordinator to approve."""
    fields = {"organisation_id": office.coordinator.organisation_id, "source": "Register 2019"}
    table = f"志愿者编号,服务日期,服务时长\n{office.people['volunteer'].number},2019-03-05,13\n"
    job = office.client.send_ok(
        "POST",
        "/api/v1/imports/hours",
        _form(fields, table),
        token=office.people["administrator"].token,
        headers={"Content-Type": "multipart/form-data; boundary=scene"},
    )
    path, office.known["import_id"] = f"imports/hours/{job['id']}", job["id"]
    wait_for(lambda: office.get(path, office.coordinator)["state"] == "done", "the import of hours")


def _hand_over(office: SampleOffice) -> None:
    """Set up another platform's template, and hand the hours over with it."""
    token = office.coordinator.token
    fields = {"organisation_id": office.organiser.organisation_id, "name": "省志愿服务平台"}
    template = office.client.send_ok(
        "POST",
        "/api/v1/records/templates",
        _form(fields, "姓名,服务日期,服务时长"),
        token=token,
        headers={"Content-Type": "multipart/form-data; boundary=scene"},
    )
    path = f"records/templates/{template['template_id']}"
    settings = {
        "name": fields["name"],
        "since": (office.clock.now().date() - timedelta(days=300)).isoformat(),
        "columns": [{"holds": column["holds"]} for column in template["columns"]],
        "row_unit": "service",
        "includes_minors": True,
    }
    office.client.send_ok("PUT", f"/api/v1/{path}", settings, token=token)
    handover = office.post(f"{path}/handovers", {}, office.coordinator)
    office.known["template_id"] = template["template_id"]
    office.known["handover_id"] = handover["handover_id"]


def _form(fields: dict[str, str], table: str) -> bytes:
    parts = [
        f'--scene\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n{value}\r\n'
        for name, value in fields.items()
    ]
    parts.append(
        '--scene\r\nContent-Disposition: form-data; name="file"; filename="people.csv"\r\n'
        f"Content-Type: text/csv\r\n\r\n{table}\r\n--scene--\r\n"
    )
    return "".join(parts).encode()


def _upcoming_activities(office: SampleOffice) -> None:
    """Create next week's activities: one open, one needing approval and one draft."""
    volunteer, helper = office.people["volunteer"], office.people["helper"]
    week = timedelta(days=7)
    coming = office.publish("环湖清洁", begins=week, lasts=2 * HOUR)
    [row] = office.sign_up(coming, volunteer)
    office.known |= {"activity_id": coming["activity_id"], "sign_up_id": row["sign_up_id"]}
    chosen = office.publish("反家暴讲堂", begins=week + HOUR, lasts=HOUR, mode="organiser_chooses")
    office.sign_up(chosen, helper)
    office.known["chosen_id"] = chosen["activity_id"]
    start = office.clock.now() + 2 * week
    office.known["draft_id"] = office.draft("春联送福", start, start + HOUR)
    text = {"text": "请提前十五分钟到场，带好手套。", "statuses": ["accepted"]}
    office.post(f"activities/{coming['activity_id']}/messages", text, office.organiser)


def _duty(office: SampleOffice) -> None:
    """Create a duty on Sunday evenings, and draft the helper for a shift of next month."""
    body = {
        "title": "妇女之家值班",
        "address": "青禾村妇女之家",
        "risks": "无特殊风险。",
        "organisation_id": office.organiser.organisation_id,
        "weekdays": ["sun"],
        "times": [{"start": "19:00", "end": "20:30"}],
        "places": 2,
    }
    duty_id = office.post("schedule/duties", body, office.organiser)["duty_id"]
    month = f"{office.clock.now().replace(day=15) + timedelta(days=30):%Y-%m}"
    path = f"schedule/duties/{duty_id}/months/{month}"
    shift_id = office.get(path, office.organiser)["shifts"][0]["shift_id"]
    seat = {
        "shift_id": shift_id,
        "volunteer_id": office.people["helper"].volunteer_id,
        "repeat": "weekly",
    }
    office.post(f"{path}/assignments", seat, office.organiser)
    last_day = {"first_day": f"{month}-28", "reason": "场地检修"}
    closure = office.post(f"schedule/duties/{duty_id}/closures", last_day, office.organiser)
    office.known |= {"duty_id": duty_id, "duty_month": month, "closure_id": closure["closure_id"]}


def _running_activity(office: SampleOffice) -> None:
    """Start a day-long activity. The volunteer is expected and the helper has checked in."""
    running = office.publish("文明劝导", begins=timedelta(minutes=10), lasts=23 * HOUR)
    rows = office.sign_up(running, office.people["volunteer"], office.people["helper"])
    office.advance_clock(minutes=15)
    office.call(running, "in", rows[1:])
    office.known |= {
        "running_id": running["activity_id"],
        "shift_id": running["shifts"][0]["shift_id"],
        "here_sign_up_id": rows[1]["sign_up_id"],
    }
