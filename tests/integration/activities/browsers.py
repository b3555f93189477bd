"""Test browsers without JavaScript, and helpers to read pages and fill in forms."""

from collections.abc import Sequence
from typing import Any

from tests.integration.activities.harness import Office
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS, TOWN
from tests.pages import open_browser

USUAL = {
    "title": "重阳节敬老",
    "kind": "敬老",
    "organisation_id": TOWN,
    "description": "陪老人聊天。",
    "risks": "无特殊风险。",
    "bring": "雨衣",
    "address": "文化广场1号",
}


def reader(
    office: Office,
    volunteer_id: str | None = None,
    grants: Sequence[tuple[str, str]] = (),
    language: str = "zh",
) -> Any:
    """A browser of the public, or of somebody who is signed in."""
    token = None
    if volunteer_id:
        token = office.bearer(volunteer_id, grants)["Authorization"].removeprefix("Bearer ")
    return open_browser(office.client.application, token, language)


def words(page: Any) -> str:
    """The text people read in the main part, blanks as one."""
    return " ".join(page.html.find("main").get_text(" ").split())


def form_to(page: Any, end: str) -> Any:
    """The form whose address ends so, with its query or without."""
    forms = [form for at, form in page.forms.items() if isinstance(at, int)]
    [found] = [
        one
        for one in forms
        if end in (one.action[-len(end) :], one.action.split("?")[0][-len(end) :])
    ]
    return found


def organiser(office: Office, language: str = "zh") -> Any:
    """The organiser of the county, at the pages."""
    return browser(office, ORGANISER, [("organiser", PATHS[COUNTY])], language)


def browser(
    office: Office,
    volunteer_id: str,
    grants: list[tuple[str, str]] | None = None,
    language: str = "zh",
) -> Any:
    """Somebody who is signed in."""
    header = office.bearer(volunteer_id, grants or [])["Authorization"]
    return open_browser(office.client.application, header.removeprefix("Bearer "), language)


def fill(page: Any, **fields: str) -> Any:
    """The sheet of a page, filled in; double underscores stand for dots."""
    form = page.forms["sheet"]
    for name, value in fields.items():
        form[name.replace("__", ".")] = value
    return form
