"""Helpers for page tests: a signed-in browser, its forms and their errors."""

import re
from typing import Any

from tests.integration.volunteers.conftest import VolunteersService
from tests.support.pages import open_browser


def browser_as(service: VolunteersService, role: str | None, language: str | None = None) -> Any:
    """Open a browser signed in as this account, or anonymously for ``None``."""
    token = None
    if role:
        token = service.signed_in(role)["Authorization"].removeprefix("Bearer ")
    return open_browser(service.app, token, language)


def form_with(page: Any, field: str) -> Any:
    """Return the form that has a field of this name."""
    return next(form for form in page.forms.values() if field in form.fields)


def form_posting_to(page: Any, url: str) -> Any:
    """Return the form that posts to this URL."""
    return next(form for form in page.forms.values() if form.action == url)


def field_errors(page: Any) -> dict[str, str]:
    """Return the page's error messages by field name."""
    matches = re.findall(r'<div class="wrong" id="e-([^"]+)">(.*?)</div>', page.text, re.DOTALL)
    return {name: message.strip() for name, message in matches}
