"""Create the example's pending approvals, honours, rewards, reported figures and archives."""

from collections.abc import Sequence
from datetime import date, timedelta
from functools import partial

from deploy.county import actions
from deploy.county.clock import Timeline
from deploy.example import county
from deploy.example.activities import Absence
from deploy.example.awards import complete_awards
from deploy.example.returns import send_notice
from deploy.example.state import ExampleCounty
from deploy.example.talks import annual_events, log_talks
from services.registers.reporting.work_reports.pages.routes import default_period
from shared.json_types import JsonDict

_HOUR = 16


def schedule_recognition(example: ExampleCounty, timeline: Timeline) -> None:
    """Schedule the entry of honours and training records."""

    def schedule(path: str, days_ago: int, values: JsonDict) -> None:
        body = {"date": example.date(-days_ago), "unit": county.COUNTY, **values}
        timeline.at(example.at(-days_ago, _HOUR), partial(example.coordinator.post, path, body))

    for days_ago, title, name in county.HONOURS:
        holder_id = example.users[name].volunteer_id
        schedule("honours", days_ago, {"title": title, "volunteer_id": holder_id})
    for days_ago, title, content, minutes, names in county.TRAININGS:
        training = {
            "organisation_id": example.county_id,
            "title": title,
            "content": content,
            "minutes": minutes,
            "volunteer_ids": [example.users[name].volunteer_id for name in names],
        }
        schedule("trainings", days_ago, training)


def create_office_work(example: ExampleCounty, absences: Sequence[Absence]) -> None:
    """Create something for each role to act on. The clock must have reached yesterday evening."""
    with example.in_background(
        partial(_submit_back_entries, example, absences),
        partial(_request_corrections, example, absences[-1].shift),
        partial(_add_office_records, example),
        partial(log_talks, example, annual_events(example.today.date())),
    ):
        complete_awards(example)
        enter_figures(example)
        send_notice(example)


def _submit_back_entries(example: ExampleCounty, absences: Sequence[Absence]) -> None:
    for absence in absences:
        back_entry = actions.submit_back_entry(example.organiser, *absence)
        actions.attach_proof(example.organiser, back_entry)


def last_reported_day(today: date) -> date:
    """Return the latest day so far in the work report that opens by default."""
    year, half = default_period(today)
    return min(today, date(year, 6, 30) if half else date(year, 12, 31))


def enter_figures(example: ExampleCounty) -> None:
    """Enter the figures from other departments for the work report, and an office's own."""
    day = last_reported_day(example.today.date())
    scope = {"organisation_id": example.county_id, "day": day.isoformat()}
    for fact, number in county.REPORTED.items():
        body = {"fact": fact, "number": number, "paper": "权益部和卫健局报表"}
        example.coordinator.post("reported", scope | body)
    own = {"title": "美丽庭院示范户", "unit": "户", "kind": "amount"}
    defined = example.coordinator.post("indicators", own | {"organisation_id": example.county_id})
    body = {"fact": defined["indicator_id"], "number": 65, "paper": "挂牌名单"}
    example.coordinator.post("reported", scope | body)


def _request_corrections(example: ExampleCounty, shift: JsonDict) -> None:
    """Submit two correction requests, and have the organiser check one."""
    users = {user.volunteer_id: user for user in example.users.values()}
    rows = actions.read_roster(example.organiser, shift, "accepted")
    present = [users[row["volunteer_id"]] for row in rows if row["attendances"]]
    for volunteer in present[:2]:
        correction_id = actions.request_correction(volunteer, actions.list_credits(volunteer)[0])
    actions.check_correction(example.organiser, correction_id)


def _add_office_records(example: ExampleCounty) -> None:
    """Add rewards, signatories, an unconfirmed rule change and a transfer request."""
    county_id = example.county_id
    day = example.today.date()
    for offer in county.OFFERS:
        example.coordinator.post("offers", {"organisation_id": county_id, **offer})
    example.coordinator.put(f"certificates/issuers/{county_id}", county.SIGNATORIES)
    rules = {"from": (day + timedelta(days=14)).isoformat(), "values": {"notice_days": 5}}
    example.coordinator.post("rules", {"organisation_id": county_id, **rules})
    transfer = {
        "from_organisation_id": example.organisations[county.TOWN],
        "to_organisation_id": county_id,
    }
    example.users["顾晓雯"].post("transfers", transfer)


def request_archives(example: ExampleCounty) -> None:
    """Request the archive packages, which the workers build after the start."""
    year = example.at(-45).year  # the year with most of the programme's three months
    body = {"organisation_id": example.county_id, "year": year, "fonds": "J001"}
    for path in ("archives", "archives/activities"):
        example.coordinator.post(path, body)
