"""A new role and a former cadre's pairing that wait for a confirmation, for a release's data."""

from collections.abc import Iterator
from contextlib import contextmanager

import requests
from bs4 import BeautifulSoup

from deploy.county.waiting import wait_for
from tests.browser.sample_office import Person, SampleOffice
from tests.integration.notifications.vendors import Vendors

CODE_USER_NAME = "上官玉珍"
FORMER_CADRE_NAME = "夏侯美琴"
_SENDING_PAGE = "/office/settings/sending"
_CODE_TEMPLATE = "2220"
_SMS_ACCOUNT = {
    "app_id": "1400006666",
    "secret_id": "our-id",
    "secret_key": "our-secret",
    "sign": "爱心计时",
    "template": "1110",
    "code_template": _CODE_TEMPLATE,
}


def add_unconfirmed_role(office: SampleOffice, vendor: Vendors) -> None:
    """Make an organiser of a volunteer who signs in by SMS code. ``SMS_ADDRESS`` is ``vendor``."""
    person = office.register_volunteer(CODE_USER_NAME)
    with _turn_on_sms(office):
        _sign_in_by_code(office, person, vendor)
    _appoint_organiser(office, person)
    profile = office.get(f"volunteers/{person.volunteer_id}", office.coordinator)
    assert profile["unconfirmed"] == ["shared"], profile


def add_suspended_pairing(office: SampleOffice) -> None:
    """Pair an organiser with a family, and then take her role away."""
    coordinator = office.coordinator
    unit_id = office.organiser.organisation_id
    cadre = office.register_volunteer(FORMER_CADRE_NAME)
    _appoint_organiser(office, cadre)
    family = {"name": "钟阿娥", "types": ["illness"], "consent": "self"}
    family["organisation_id"] = coordinator.organisation_id
    pairing = {
        "family_id": office.post("families", family, coordinator)["family_id"],
        "volunteer_id": cadre.volunteer_id,
    }
    office.post("pairings", pairing, coordinator)
    path = f"/api/v1/grants/{cadre.volunteer_id}/organiser/{unit_id}"
    office.client.send_ok("DELETE", path, token=coordinator.token)
    pairings = office.live_system.county.databases.registers["pairings"]
    wait_for(lambda: pairings.find_one({"suspended_ids": cadre.volunteer_id}), "the suspension")


def _appoint_organiser(office: SampleOffice, person: Person) -> None:
    grant = {
        "volunteer_id": person.volunteer_id,
        "organisation_id": office.organiser.organisation_id,
        "role": "organiser",
    }
    office.post("grants", grant, office.people["administrator"])
    office.settle()


def _sign_in_by_code(office: SampleOffice, person: Person, vendor: Vendors) -> None:
    path = "/api/v1/sessions/sms-code"
    phone = {"phone": person.phone}

    def list_codes() -> list[str]:
        texts = (text for text in vendor.texts if text["TemplateId"] == _CODE_TEMPLATE)
        return [text["TemplateParamSet"][0] for text in texts]

    wait_for(lambda: office.client.send("POST", path, phone).ok, "sign-in by SMS")
    wait_for(list_codes, "the code")
    # Without her password, a first code would set it aside.
    proof = {"code": list_codes()[-1], "password": person.password}
    office.client.send_ok("PUT", path, phone | proof)


@contextmanager
def _turn_on_sms(office: SampleOffice) -> Iterator[None]:
    """Turn it off again afterwards, or whoever opens the data would call the real provider."""
    _submit_form(office, "form:has([name=secret_id])", _SMS_ACCOUNT)
    try:
        yield
    finally:
        _submit_form(office, f"form[action='{_SENDING_PAGE}/sms/off']", {})


def _submit_form(office: SampleOffice, selector: str, values: dict[str, str]) -> None:
    with requests.Session() as browser:
        browser.cookies["session"] = office.people["administrator"].token
        page = browser.get(office.url + _SENDING_PAGE, timeout=30)
        [form] = BeautifulSoup(page.text, "html.parser").select(selector)
        fields = {str(field["name"]): field.get("value") for field in form.select("input[name]")}
        url = office.url + str(form.get("action") or _SENDING_PAGE)
        response = browser.post(url, fields | values, allow_redirects=False, timeout=30)
        assert response.status_code == 303, response.text
