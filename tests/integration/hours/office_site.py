"""Browse the office pages of the town that ``office_api.py`` sets up."""

from collections.abc import Callable, Sequence
from typing import Any

from flask.testing import FlaskClient

from services.hours.oversight.public_notices.operations import open_new_notices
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
    """Adds staff browsers to the API client."""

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
        """Open a browser, by default as a coordinator of the county."""
        roles = list(grants or COORDINATORS)
        return self.visitor(self.api.application, who, roles, language=language)

    def credit_attendance(self, start: str = "09:02", end: str = "11:47", **more: Any) -> str:
        """Credit an attendance, put it on notice and return the journal id."""
        where = {"organisation_id": TOWN, "organisation_path": PATH, "volunteer_id": VOLUNTEER}
        attendance_data = attendance(start, end, **{**where, **more})
        self.service.credit(attendance_data)
        open_new_notices(context=self.service.context)
        return str(self.service.journals(attendance_id=attendance_data["attendance_id"])[-1]["_id"])


def find_form(page: Any, *names: str) -> Any:
    """Return the page's form that has these fields."""
    return next(form for form in page.forms.values() if set(names) <= set(form.fields))


def submit(form: Any, **values: str) -> Any:
    """Fill in and submit the form; return the next page, or the same one with errors."""
    for name, value in values.items():
        form[name] = value
    response = form.submit(status="*")
    return response.follow(status="*") if response.status_int == 303 else response


def flash_message(page: Any) -> str:
    """Return the page's confirmation message."""
    element = page.html.select_one(".notice > span")
    return str(element.text) if element else ""


COUNTY_PATH = f"/{COUNTY}/"
