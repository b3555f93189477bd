"""Test browsers without JavaScript, and helpers to read pages and fill in forms."""

from collections.abc import Sequence
from typing import Any

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS, TOWN
from tests.support.pages import open_browser

ACTIVITY_FORM = {
    "title": "重阳节敬老",
    "kind": "敬老",
    "organisation_id": TOWN,
    "description": "陪老人聊天。",
    "risks": "无特殊风险。",
    "bring": "雨衣",
    "address": "文化广场1号",
}


def browser_for(
    service: ActivitiesService,
    volunteer_id: str | None = None,
    grants: Sequence[tuple[str, str]] = (),
    language: str = "zh",
) -> Any:
    """Return a browser, signed in if ``volunteer_id`` is given."""
    token = None
    if volunteer_id:
        token = service.bearer(volunteer_id, grants)["Authorization"].removeprefix("Bearer ")
    return open_browser(service.client.application, token, language)


def main_text(page: Any) -> str:
    """Return the text of the page's main element, with whitespace collapsed."""
    return " ".join(page.html.find("main").get_text(" ").split())


def form_posting_to(page: Any, end: str) -> Any:
    """Return the only form whose action ends with ``end``, with or without its query."""
    forms = [form for index, form in page.forms.items() if isinstance(index, int)]
    [match] = [
        form
        for form in forms
        if end in (form.action[-len(end) :], form.action.split("?")[0][-len(end) :])
    ]
    return match


def organiser_browser(service: ActivitiesService, language: str = "zh") -> Any:
    """Return a browser signed in as the county's organiser."""
    return browser_for(service, ORGANISER, [("organiser", PATHS[COUNTY])], language)


def fill_activity_form(page: Any, **fields: str) -> Any:
    """Fill in the activity form. Double underscores in a field name stand for dots."""
    form = page.forms["sheet"]
    for name, value in fields.items():
        form[name.replace("__", ".")] = value
    return form
