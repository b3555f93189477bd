"""Registering for an activity, from its code at the door or from its shared link."""

from typing import Any

from tests.integration.volunteers.browsing import form_with
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.registration.registration_pages_helpers import answers
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import card

DOOR_URL = f"/c/{'x' * 39}?ticket=a1-visitor"
ASKED = ("name", "identity.number", "phone", "password", "consent_version")


def filled_door_form(service: VolunteersService, **overrides: str) -> Any:
    """Follow the sign-in page's first link, and fill in only what the form requires."""
    query = {"next": DOOR_URL, "organisation_id": service.organisation_id("东一村")}
    browser = open_browser(service.app)
    page = browser.get(browser.get("/sign-in", query).html.select_one("main a.btn")["href"])
    assert "/activities/parts/in-view?ticket=a1-visitor" in page.text
    form = form_with(page, "password")
    values = answers(service) | overrides
    for name in ASKED:
        form[name] = values[name]
    return form


def test_one_short_form_leads_straight_back_to_the_code(service: VolunteersService) -> None:
    response = filled_door_form(service).submit(status=303)
    assert response.location == f"{DOOR_URL}&new=1"
    assert not any(text.startswith("notice=") for text in response.headers.getall("Set-Cookie"))
    [person] = service.store.people.find_by_phone("+8613712345678")
    assert person["organisation_id"] == service.organisation_id("东一村")


def test_a_child_is_asked_for_her_guardian(service: VolunteersService) -> None:
    number = card(birth=f"{service.clock().year - 12}0101")
    page = filled_door_form(service, **{"identity.number": number}).submit(status="*")
    assert "监护人" in page.html.find(id="f-guardian").get_text()
    assert page.html.find(id="f-guardian.name")
    assert page.html.find(id="f-identity.number")["value"] == number
    assert not service.store.people.find_by_phone("+8613712345678")


def test_a_shared_link_has_the_short_form_too(service: VolunteersService) -> None:
    path = f"/activities/{'a1' * 12}"
    query = {"next": path, "organisation_id": service.organisation_id("东一镇")}
    page = open_browser(service.app).get("/register", query)
    assert f"/activities/parts/in-view?activity_id={'a1' * 12}" in page.text
    assert page.html.select_one("[data-leads-to]")["data-leads-to"] == path
    form = form_with(page, "password")
    for name in ASKED:
        form[name] = answers(service)[name]
    assert form.submit(status=303).location.endswith(path)
