"""Add links, codes, keys and sessions to a release's data. They must outlast an upgrade."""

from datetime import timedelta
from typing import TypedDict

import requests
from bs4 import BeautifulSoup

from deploy.county.waiting import wait_for
from tests.browser.sample_office import Person, SampleOffice
from tests.releases.accounts import INVITED_NAME, AccountInvitation, invite_to_sign_in

_CALENDAR = "/my/shifts/calendar"
SHIFT_TITLE = "妇女之家值班"


class Credentials(TypedDict):
    """What people and programs hold. Links have no host.

    The owner of ``kiosk_code`` and ``calendar_link`` is expected at the kiosk's venue, for a
    shift that has begun. ``replaced_…`` are her earlier ones.
    """

    api_key: str
    kiosk_token: str
    kiosk_code: str
    replaced_kiosk_code: str
    calendar_link: str
    replaced_calendar_link: str
    organiser_calendar_link: str
    staff_invitation_link: str
    account_invitation: AccountInvitation  # from 0.6 on
    coordinator_refresh_token: str
    volunteer_refresh_token: str


def add_credentials(office: SampleOffice) -> Credentials:
    """Call this last: some of them end when the clock advances."""
    expected, present = office.register_volunteer(), office.register_volunteer()
    kiosk_token = _pair_kiosk(office)
    activity = office.publish(
        SHIFT_TITLE,
        begins=timedelta(minutes=10),
        lasts=timedelta(hours=4),
        place_id=office.known["place_id"],
    )
    office.sign_up(activity, expected, present)
    office.advance_clock(minutes=11)
    scan = {"token": kiosk_token, "code": _issue_kiosk_code(office, present)}
    office.client.send_ok("POST", "/api/v1/kiosks/scans", scan)
    replaced_code = _issue_kiosk_code(office, expected)
    replaced_link = _calendar_link(office, expected)
    return {
        "api_key": _create_api_key(office),
        "kiosk_token": kiosk_token,
        "kiosk_code": _issue_kiosk_code(office, expected),
        "replaced_kiosk_code": replaced_code,
        "calendar_link": _calendar_link(office, expected, renew=True),
        "replaced_calendar_link": replaced_link,
        "organiser_calendar_link": _calendar_link(office, office.organiser),
        "staff_invitation_link": _invite_organiser(office),
        "account_invitation": invite_to_sign_in(office, INVITED_NAME),
        "coordinator_refresh_token": _sign_in(office, office.coordinator),
        "volunteer_refresh_token": _sign_in(office, expected),
    }


def _pair_kiosk(office: SampleOffice) -> str:
    body = {"place_id": office.known["place_id"], "name": "前台"}
    code = {"pairing_code": office.post("kiosks", body, office.organiser)["pairing_code"]}
    return str(office.client.send_ok("POST", "/api/v1/kiosks/pairings", code)["token"])


def _issue_kiosk_code(office: SampleOffice, person: Person) -> str:
    return str(office.post(f"kiosks/codes/{person.volunteer_id}", None, person)["code"])


def _calendar_link(office: SampleOffice, person: Person, *, renew: bool = False) -> str:
    with requests.Session() as browser:
        browser.cookies["session"] = person.token
        page = BeautifulSoup(browser.get(office.url + _CALENDAR, timeout=30).text, "html.parser")
        if renew:
            inputs = page.select(f"form[action='{_CALENDAR}/renew'] input[name]")
            form = {str(field["name"]): field.get("value") for field in inputs}
            response = browser.post(f"{office.url}{_CALENDAR}/renew", form, timeout=30)
            response.raise_for_status()
            page = BeautifulSoup(response.text, "html.parser")
    [address] = page.select("#address")
    return address.text.removeprefix(office.url)


def _create_api_key(office: SampleOffice) -> str:
    body = {
        "name": "Town website",
        "organisation_id": office.coordinator.organisation_id,
        "permissions": ["activities:read", "rosters:read", "hours:read", "organisations:read"],
        "expires_on": (office.clock.now() + timedelta(days=200)).date().isoformat(),
    }
    key = str(office.post("grants/keys", body, office.people["administrator"])["key"])
    wait_for(lambda: office.client.send("GET", "/api/v1/activities", token=key).ok, "the API key")
    return key


def _invite_organiser(office: SampleOffice) -> str:
    body = {"organisation_id": office.organiser.organisation_id, "role": "organiser"}
    url = office.post("grants/invitations", body, office.coordinator)["url"]
    return str(url).removeprefix(office.url)


def _sign_in(office: SampleOffice, person: Person) -> str:
    body = {"phone": person.phone, "password": person.password}
    return str(office.client.send_ok("POST", "/api/v1/sessions", body)["refresh_token"])
