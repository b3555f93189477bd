"""A county's own settings for a release's data."""

import base64
from datetime import timedelta

from tests.browser.sample_history import picture
from tests.browser.sample_office import SampleOffice

LOCAL_SETTINGS = {
    "name": "柯桥巾帼志愿",
    "name_en": "Keqiao Volunteers",
    "colour": "green",
    "welcome": "欢迎加入柯桥区巾帼志愿服务。",
    "contact": "0575-84126000",
    "sms_code_limit": 200,
}


def add_local_settings(office: SampleOffice) -> None:
    """Give the coordinator's county its own name, logo, contact details and share of SMS codes."""
    body = LOCAL_SETTINGS | {"logo": base64.b64encode(picture()).decode()}
    path = f"/api/v1/branches/{office.coordinator.organisation_id}"
    office.client.send_ok("PATCH", path, body, token=office.people["administrator"].token)


def add_day_off(office: SampleOffice) -> None:
    """Add an exception to the working days, on a Wednesday after the duties' planned months."""
    today = office.clock.now().date()
    day = today + timedelta(weeks=12, days=2 - today.weekday())
    body = {"day": str(day), "working": False, "reason": "全区调休"}
    token = office.people["administrator"].token
    office.client.send_ok("PUT", "/api/v1/calendar/days", body, token=token)
