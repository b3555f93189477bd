"""The button that leads to a filled template.

If the file needs ID numbers, its form is first posted to the volunteers service, which releases
them in a signed ticket (shared/security/identity_tickets.py).
"""

from collections.abc import Iterable
from typing import NamedTuple

from services.hours.reporting.handovers import web
from services.hours.reporting.handovers.store import Template
from shared.security.identity_tickets import RELEASE_URL
from shared.web import current


class Button(NamedTuple):
    """The form that leads to the file: directly, or through the release of the ID numbers."""

    action: str
    fields: dict[str, str]


def through_release(button: Button, volunteer_ids: Iterable[str], back: str) -> Button | None:
    """Send the form to the volunteers service first. Only an administrator gets ID numbers."""
    if not current().has("administrator"):
        return None
    fields = {"purpose": "handover", "volunteer_ids": " ".join(volunteer_ids), "back": back}
    return Button(RELEASE_URL, {**button.fields, **fields, "next": button.action})


def has_formulas(template: Template) -> bool:
    """Return whether a column that Kindhours leaves empty has a formula in the template."""
    columns = web.list_columns(template)
    return any(column["has_formula"] and column["holds"] == "empty" for column in columns)
