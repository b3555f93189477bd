"""Helpers that test_sign_in_pages.py shares with other test files."""

from typing import Any

from tests.integration.volunteers.conftest import VolunteersService
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD


def submit_sign_in(
    service: VolunteersService, phone: str, password: str = PASSWORD, to: str = "/sign-in"
) -> Any:
    """Submit the sign-in form in a new browser; return the browser and the response."""
    browser = open_browser(service.app)
    form = browser.get(to).forms[0]
    form["phone"], form["password"] = phone, password
    return browser, form.submit(expect_errors=True)


def phone_of(service: VolunteersService, role: str) -> str:
    return str(service.person(role)["phone"])
