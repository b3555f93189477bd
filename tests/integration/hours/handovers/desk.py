"""Set up a template in the town, and read the files that it gives."""

from io import BytesIO
from typing import Any

from services.hours.core.ledger.operations.reversal import reverse_journal
from services.hours.reporting.handovers.operations import handing_over, templates
from services.hours.reporting.handovers.operations.comparison import compare
from services.hours.reporting.handovers.operations.settings import save_settings
from services.hours.reporting.handovers.store import TemplateSettings
from shared.contracts.volunteers import VolunteerRegistered
from shared.security.auth import Grant, Identity
from shared.spreadsheets import read_sheets
from shared.spreadsheets.templates.blanking import Hints
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, TOWN, VOLUNTEER
from tests.integration.hours.office_api import ACTIVITY, OfficeApi
from tests.integration.hours.service import HoursService, person
from tests.unit.hours.attendances import at, attendance

CADRE = Identity("9" * 24, "V9", (Grant("coordinator", f"/{COUNTY}/"),))
SIMPLE = "姓名,服务日期,服务时长\n".encode()
SETTINGS = {
    "name": "省平台",
    "since": "2026-01-01",
    "row_unit": "service",
    "columns": [{"holds": holds, "text": ""} for holds in ("name", "date", "hours")],
}


def serve(service: HoursService, name: str, *times: str, **more: Any) -> str:
    """Credit an attendance in the town, by default 148 minutes, and return its journal's id."""
    where = {"organisation_id": TOWN, "organisation_path": PATH, "activity_id": ACTIVITY}
    data = attendance(*times, name=name, **{**where, "volunteer_id": VOLUNTEER, **more})
    service.credit(data)
    return str(service.journals(attendance_id=data["attendance_id"])[-1]["_id"])


def reverse(service: HoursService, journal_id: str) -> None:
    reverse_journal(journal_id, "不在现场", by=CADRE, context=service.context)


def prepare(service: HoursService) -> dict[str, str]:
    """Make a template with one new service, a hand-over, and an open and a settled correction."""
    for name in ("handover_templates", "handovers", "handover_lines"):
        service.database[name].delete_many({})
    service.clock.now = at("18:00")
    service.replicate(VolunteerRegistered, person(VOLUNTEER, PATH))
    context = service.context
    upload = templates.Upload("a.csv", SIMPLE, Hints())
    template_id = templates.add_template(TOWN, "省平台", upload, by=CADRE, context=context)["_id"]
    settings = TemplateSettings(**SETTINGS)
    template = save_settings(template_id, settings, by=CADRE, context=context)
    for days in (1, 2):
        serve(service, f"earlier {days}", day=-days)
    request = handing_over.HandoverRequest(at("12:00", -1).date())
    handover = handing_over.hand_over(template_id, request, by=CADRE, context=context)
    serve(service, "new", "14:00", "15:00", ("14:00", "15:00"))
    lines = service.database["handover_lines"]
    lines.update_many({}, {"$set": {"minutes": 60}})
    first, second = compare(template, context).corrections
    lines.update_one({"_id": second.lines[0]["_id"]}, {"$set": {"settled": [second.after]}})
    return {
        "template_id": template_id,
        "handover_id": handover["_id"],
        "open": first.key,
        "settled": second.key,
    }


def read_file(data: bytes) -> list[list[str]]:
    return [line.cells for line in read_sheets("", data)[0].lines[1:]]


class Desk:
    """Calls the API as the county's coordinator, for one template with these headings."""

    def __init__(
        self, office: OfficeApi, headings: str = "姓名,服务日期,服务时长", **settings: Any
    ) -> None:
        self.office = office
        self.by = office.approver
        file = (BytesIO(headings.encode()), "a.csv")
        form = {"organisation_id": TOWN, "name": "省平台", "file": file}
        template = office.api.post("/api/v1/records/templates", data=form, headers=self.by).json
        self.path = f"records/templates/{template['template_id']}"
        columns = [{"holds": column["holds"]} for column in template["columns"]]
        self.settings = {**SETTINGS, "columns": columns}
        assert self.change(**settings).status_code == 200

    def change(self, **settings: Any) -> Any:
        return self.office.request("PUT", self.path, self.settings | settings, by=self.by)

    def get(self, suffix: str) -> Any:
        return self.office.request("GET", f"{self.path}/{suffix}", by=self.by).json

    def post(self, suffix: str, **body: Any) -> Any:
        return self.office.request("POST", f"{self.path}/{suffix}", body, by=self.by)

    def act(self, handover: dict[str, Any], action: str, **body: Any) -> Any:
        path = f"records/handovers/{handover['handover_id']}/{action}"
        return self.office.request("POST", path, body, by=self.by)

    def next_rows(self, **body: Any) -> list[list[str]]:
        """Hand over what is new, and return the file's rows."""
        response = self.post("handovers", **body)
        assert response.status_code == 201, response.text
        ticket = {key: value for key, value in body.items() if key == "identity_ticket"}
        return read_file(self.act(response.json, "file", **ticket).data)

    def corrections(self, state: str = "open") -> list[tuple[str, int, int]]:
        items = self.get(f"corrections?state={state}")["items"]
        return [(row["kind"], row["before"]["minutes"], row["after"]["minutes"]) for row in items]

    def waiting(self) -> dict[str, str]:
        return {row["name"]: row["reason"] for row in self.get("pending")["waiting"]}
