"""A county's own settings for a release's data."""

import base64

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
