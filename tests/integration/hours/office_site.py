"""Coordinators and organisers at their browsers, in the town of ``late/office.py``."""

from collections.abc import Callable, Sequence
from typing import Any

from flask.testing import FlaskClient

from services.hours.notices.operations import open_new_notices
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, TOWN, VOLUNTEER
from tests.integration.hours.office_api import APPROVER, COORDINATOR, ORGANISER, OfficeApi
from tests.integration.hours.service import HoursService
from tests.unit.hours.attendances import attendance

Grants = Sequence[tuple[str, str]]
COORDINATORS, ORGANISERS = COORDINATOR, ORGANISER
SECOND = "4" * 24
ADMINISTRATOR: Grants = [("administrator", "/")]
SCRIPT = "<script>alert(1)</script>"


class OfficeSite(OfficeApi):
    """The office, and browsers of whoever works in it."""

    def __init__(
        self,
        service: HoursService,
        api: FlaskClient,
        bearer: Callable[..., dict[str, str]],
        visitor: Callable[..., Any],
    ) -> None:
        super().__init__(service, api, bearer)
        self.visitor = visitor

    def open(self, who: str = APPROVER, grants: Grants = (), language: str = "en") -> Any:
        """A browser of a coordinator of the county, or of whoever is named."""
        roles = list(grants or COORDINATORS)
        return self.visitor(self.api.application, who, roles, language=language)

    def serve(self, start: str = "09:02", end: str = "11:47", **more: Any) -> str:
        """She served at a shift of the town; returns the id of the journal."""
        where = {"organisation_id": TOWN, "organisation_path": PATH, "volunteer_id": VOLUNTEER}
        flash_message = attendance(start, end, **{**where, **more})
        self.service.credit(flash_message)
        open_new_notices(context=self.service.context)
        return str(self.service.journals(attendance_id=flash_message["attendance_id"])[-1]["_id"])


def find_form(page: Any, *names: str) -> Any:
    """The form of a page that has these fields."""
    return next(form for form in page.forms.values() if set(names) <= set(form.fields))


def submit(form: Any, **values: str) -> Any:
    """The form filled in and sent; the page that follows, or the same with what is wrong."""
    for name, value in values.items():
        form[name] = value
    response = form.submit(status="*")
    return response.follow(status="*") if response.status_int == 303 else response


def flash_message(page: Any) -> str:
    """What the page says was done."""
    element = page.html.select_one(".notice")
    return str(element.text) if element else ""


COUNTY_PATH = f"/{COUNTY}/"
