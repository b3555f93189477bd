"""Create the example's pending approvals, honours, rewards and manually reported figures.

The example is the fictional sample data that a trial installation starts with.
"""

import io
from datetime import date, datetime, timedelta

import segno

from deploy.example import county
from deploy.example.activity_steps import times_of
from deploy.example.annual_events import log_annual_events
from deploy.example.api_client import ExampleClient
from deploy.example.awards import complete_awards
from deploy.example.language import translate
from services.registers.reports.pages import default_period
from shared.json_types import JsonDict


def create_office_work(cast: ExampleClient, shift: JsonDict, absent: JsonDict) -> None:
    """Create something for each role to act on, following yesterday's ``shift``."""
    cast.send("messages/read-all", None, "volunteer")
    _submit_back_entry(cast, shift, absent)
    _request_corrections(cast, shift)
    _add_office_records(cast)
    complete_awards(cast)
    _enter_figures(cast)
    log_annual_events(cast)


def last_reported_day(today: date) -> date:
    """Return the latest day so far in the work report that opens by default."""
    year, half = default_period(today)
    return min(today, date(year, 6, 30) if half else date(year, 12, 31))


def _enter_figures(cast: ExampleClient) -> None:
    """Enter the figures from other departments that the work report needs."""
    day = last_reported_day(cast.today.date())
    scope = {"organisation_id": cast.units[county.COUNTY], "day": day.isoformat()}
    for fact, number in county.REPORTED.items():
        body = {"fact": fact, "number": number, "paper": "权益部和卫健局报表"}
        cast.send("reported", scope | body, "coordinator")


def _submit_back_entry(cast: ExampleClient, shift: JsonDict, absent: JsonDict) -> None:
    """Submit a back-entry with proof, pending the coordinator's decision."""
    start, end = times_of(shift)
    body = {
        "shift_id": shift["shift_id"],
        "volunteer_id": absent["volunteer_id"],
        "check_in_at": start.isoformat(),
        "check_out_at": end.isoformat(),
        "reason": "手机没电，未能签到，现场照片为证",
    }
    filed = cast.send("back-entries", body, "organiser")
    path = f"/api/v1/back-entries/{filed['back_entry_id']}/proof"
    proof = (translate("现场照片.png", cast.language), _picture(), "image/png")
    cast.client.upload(path, proof, token=cast.token("organiser"), key="proof")


def _picture() -> bytes:
    buffer = io.BytesIO()
    segno.make("on site").save(buffer, kind="png", scale=8)
    return buffer.getvalue()


def _request_corrections(cast: ExampleClient, shift: JsonDict) -> None:
    """Submit two correction requests, and have the organiser check one."""
    people = {person.volunteer_id: name for name, person in cast.people.items()}
    rows = cast.get(f"rosters?shift_id={shift['shift_id']}&status=accepted&limit=50", "organiser")
    present = [people[row["volunteer_id"]] for row in rows["items"] if row["attendances"]]
    for name in present[:2]:
        entry = cast.get("hours/me/statement?limit=1", name)["items"][0]
        check_out = datetime.fromisoformat(entry["check_out_at"]) - timedelta(minutes=20)
        body = {
            "journal_id": entry["journal_id"],
            "check_in_at": entry["check_in_at"],
            "check_out_at": check_out.isoformat(),
            "text": "我提前二十分钟离开了，请更正。",
        }
        filed = cast.send("corrections", body, name)
    finding = {"finding": "已核对现场照片，情况属实。"}
    cast.send(f"corrections/{filed['correction_id']}/check", finding, "organiser")


def _add_office_records(cast: ExampleClient) -> None:
    """Add honours, rewards, signatories, an unconfirmed rule change and a transfer request."""
    county_id, day = cast.units[county.COUNTY], cast.at(0, 0).date()
    for title, names in county.HONOURS.items():
        for name in names:
            body = {
                "volunteer_id": cast.people[name].volunteer_id,
                "title": title,
                "date": (day - timedelta(days=9)).isoformat(),
                "unit": county.COUNTY,
            }
            cast.send("honours", body, "coordinator")
    for offer in county.OFFERS:
        cast.send("offers", {"organisation_id": county_id, **offer}, "coordinator")
    cast.send(f"certificates/issuers/{county_id}", county.SIGNATORIES, "coordinator", method="PUT")
    rules = {"from": (day + timedelta(days=14)).isoformat(), "values": {"notice_days": 5}}
    cast.send("rules", {"organisation_id": county_id, **rules}, "coordinator")
    transfer = {"from_organisation_id": cast.units[county.TOWN], "to_organisation_id": county_id}
    cast.send("transfers", transfer, "顾晓雯")
