"""Helpers that test_registration_pages.py shares with other test files."""

from typing import Any

from tests.integration.volunteers.browsing import form_with
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import PASSWORD, card


def answers(service: VolunteersService) -> dict[str, str]:
    """Return values for the required fields."""
    return {
        "name": "王 小芳",
        "identity.number": card(birth="19650308"),
        "phone": "13712345678",
        "organisation_id": service.organisation_id("东一村"),
        "password": PASSWORD,
        "password_again": PASSWORD,
        "consent_version": "1",
    }


def fill(page: Any, values: dict[str, str]) -> Any:
    """Return the page's step with those of the values that it asks for."""
    form = form_with(page, "step")
    for name, value in values.items():
        if page.html.find(id=f"f-{name}"):
            form[name] = value
    return form


def filled_form(service: VolunteersService, browser: Any, **overrides: str) -> Any:
    """Fill in the steps, and return the form of the last one or of the first that is refused."""
    values = answers(service) | overrides
    form = fill(browser.get("/register?next=/me"), values)
    for _ in range(2):
        page = form.submit(status="*")
        if page.status_int != 200:
            break
        form = fill(page, values)
    return form
