"""A duty with people, a confirmed month, leave and a draft, for a release's data."""

from tests.browser.sample_office import SampleOffice
from tests.releases.listed_people import IMPORTED_NAMES, find_listed_id

DUTY_TITLE = "儿童之家值班"


def add_staffed_duty(office: SampleOffice) -> None:
    """Confirm next month with a standing assignment, and then draft further changes to it."""
    organiser = office.organiser
    duty = {
        "title": DUTY_TITLE,
        "address": "青禾村儿童之家",
        "risks": "无特殊风险。",
        "organisation_id": organiser.organisation_id,
        "weekdays": ["tue", "thu"],
        "times": [{"start": "14:00", "end": "16:00"}],
        "places": 2,
        "monthly_limit": 6,
    }
    duty_path = f"schedule/duties/{office.post('schedule/duties', duty, organiser)['duty_id']}"
    month_path = f"{duty_path}/months/{office.known['duty_month']}"
    regular_id = office.register_volunteer().volunteer_id
    substitute_id = office.register_volunteer().volunteer_id
    listed_id = find_listed_id(office, IMPORTED_NAMES[0])
    members = {"volunteer_ids": [regular_id, substitute_id, listed_id]}
    office.post(f"{duty_path}/people", members, organiser)
    first, second, *_ = office.get(month_path, organiser)["shifts"]

    def assign(shift_id: str, volunteer_id: str, repeat: str) -> None:
        seat = {"shift_id": shift_id, "volunteer_id": volunteer_id, "repeat": repeat}
        office.post(f"{month_path}/assignments", seat, organiser)

    assign(first["shift_id"], regular_id, "weekly")
    assign(second["shift_id"], listed_id, "once")
    office.post(f"{month_path}/confirm", {}, organiser)
    # The leave drafts her removal from the first shift. An afternoon has the same date in UTC.
    leave = {"volunteer_id": regular_id, "first_day": first["start"][:10]}
    office.post(f"{duty_path}/leave", leave, organiser)
    assign(first["shift_id"], substitute_id, "once")
    unnamed = {"volunteer_id": listed_id, "is_named": False}
    office.post(f"{month_path}/sheet-names", unnamed, organiser)
