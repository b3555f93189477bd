"""Expected statuses of the notice, freeze, transfer, deadline, clock and calendar routes."""

from services.hours.core.time_credits.cases import FREEZES
from services.hours.oversight.organisation_transfers.cases.mergers import MERGERS
from services.hours.oversight.organisation_transfers.cases.transfers import TRANSFERS
from services.hours.oversight.public_notices.cases import OBJECTIONS
from services.hours.oversight.public_notices.operations import open_new_notices
from shared.cases import CaseRepository
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.security.auth import Grant, Identity
from tests.integration.hours.access_matrix.callers import (
    COUNTY,
    ELSEWHERE,
    PATH,
    TOWN,
    VOLUNTEER,
    Route,
)
from tests.integration.hours.service import HoursService, organisation, person
from tests.unit.hours.attendances import attendance

ANOTHER = "9" * 24
OBJECTOR = Identity("f" * 24, "V0", (Grant("coordinator", "/"),))

ROUTES = {
    "public notice": Route(
        "GET",
        f"/api/v1/notices?organisation_id={TOWN}",
        [401, 200, 403, 200, 403, 200, 403, 200, 200],
    ),
    "objecting": Route(
        "POST",
        "/api/v1/objections",
        [401, 403, 403, 201, 403, 201, 403, 201, 403],
        {"journal_id": "{line}", "reason": "当天没有看到她"},
    ),
    "my objections": Route(
        "GET",
        "/api/v1/objections/mine",
        [401, 200, 200, 200, 200, 200, 200, 200, 200],
    ),
    "objections to decide": Route(
        "GET", "/api/v1/objections", [401, 403, 403, 403, 403, 200, 200, 200, 200]
    ),
    "one objection": Route(
        "GET", "/api/v1/objections/{objection}", [401, 403, 403, 403, 403, 200, 403, 200, 200]
    ),
    "deciding an objection": Route(
        "POST",
        "/api/v1/objections/{objection}/decide",
        [401, 403, 403, 403, 403, 200, 403, 200, 403],
        {"verdict": "dismissed", "reason": "签到照片里有她"},
    ),
    "freezing": Route(
        "POST",
        f"/api/v1/hours/volunteers/{VOLUNTEER}/freeze",
        [401, 403, 403, 403, 403, 200, 403, 200, 403],
        {"reason": "正在核实"},
    ),
    "unfreezing": Route(
        "POST",
        f"/api/v1/hours/volunteers/{ANOTHER}/unfreeze",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
        {"reason": "已核实"},
    ),
    "asking for a transfer": Route(
        "POST",
        "/api/v1/transfers",
        [401, 201, 201, 201, 201, 201, 201, 201, 201],
        {"from_organisation_id": COUNTY, "to_organisation_id": TOWN},
    ),
    "my transfers": Route(
        "GET", "/api/v1/transfers/mine", [401, 200, 200, 200, 200, 200, 200, 200, 200]
    ),
    "transfers to decide": Route(
        "GET", "/api/v1/transfers", [401, 403, 403, 403, 403, 200, 200, 200, 200]
    ),
    "one transfer": Route(
        "GET", "/api/v1/transfers/{transfer}", [401, 403, 403, 403, 403, 200, 403, 200, 200]
    ),
    "deciding a transfer": Route(
        "POST",
        "/api/v1/transfers/{transfer}/decide",
        [401, 403, 403, 403, 403, 200, 403, 200, 403],
        {"verdict": "accepted", "reason": "欢迎"},
    ),
    "withdrawing a transfer": Route(
        "POST",
        "/api/v1/transfers/{transfer}/withdraw",
        [401, 200, 404, 404, 404, 404, 404, 404, 200],
    ),
    "naming a successor": Route(
        "POST",
        "/api/v1/successions",
        [401, 403, 403, 403, 403, 403, 403, 201, 403],
        {"from_organisation_id": TOWN, "to_organisation_id": COUNTY, "reason": "合并"},
    ),
    "revoking a succession": Route(
        "POST",
        "/api/v1/successions/{succession}/revoke",
        [401, 403, 403, 403, 403, 403, 403, 200, 403],
        {"reason": "选错了"},
    ),
    "deadlines": Route(
        "GET",
        f"/api/v1/duties?organisation_id={TOWN}",
        [401, 403, 403, 200, 403, 200, 403, 200, 200],
    ),
    "the clock": Route("GET", "/api/v1/clock", [401, 403, 403, 403, 403, 200, 200, 200, 200]),
    "confirming the clock": Route(
        "POST",
        "/api/v1/clock/confirmations",
        [401, 403, 403, 403, 403, 403, 403, 409, 403],
        {"time": "2020-01-01T00:00:00Z"},
    ),
    "the calendar": Route(
        "GET", "/api/v1/calendar/2026", [401, 200, 200, 200, 200, 200, 200, 200, 200]
    ),
    "adding a calendar exception": Route(
        "PUT",
        "/api/v1/calendar/days",
        [401, 403, 403, 403, 403, 403, 403, 200, 403],
        {"day": "2027-02-08", "working": False, "reason": "通知"},
    ),
    "removing a calendar exception": Route(
        "DELETE",
        "/api/v1/calendar/days?day=2027-02-08",
        [401, 403, 403, 403, 403, 403, 403, 204, 403],
    ),
}


def prepare(service: HoursService) -> dict[str, str]:
    """Create an objection, a wallet freeze, a transfer and a succession."""
    service.database["objections"].delete_many({})
    data = attendance(volunteer_id=VOLUNTEER, organisation_id=TOWN, organisation_path=PATH)
    service.credit(data)
    open_new_notices(context=service.context)
    line = f"{data['attendance_id']}-000"
    objection = CaseRepository(OBJECTIONS, service.context).create(
        {"journal_id": line, "reason": "没有来"}, by=OBJECTOR
    )
    service.database["freezes"].delete_many({})
    service.replicate(VolunteerRegistered, person(ANOTHER, PATH))
    frozen = {"volunteer_id": ANOTHER, "reason": "正在核实"}
    CaseRepository(FREEZES, service.context).create(frozen, by=OBJECTOR)
    service.database["custody"].delete_many({})
    volunteer = Identity(VOLUNTEER, "V1", ())
    transfer = CaseRepository(TRANSFERS, service.context).create(
        {"from_id": COUNTY, "to_id": TOWN}, by=volunteer
    )
    service.database["custody"].update_one({}, {"$set": {"from_id": ELSEWHERE}})
    former = "f0" * 12
    service.replicate(OrganisationChanged, organisation("旧镇", f"/{COUNTY}/{former}/"))
    merger = {"from_id": former, "to_id": TOWN, "decision": {"reason": "合并"}}
    administrator = Identity(ANOTHER, "V2", (Grant("administrator", f"/{COUNTY}/"),))
    succession = CaseRepository(MERGERS, service.context).create(merger, by=administrator)
    return {
        "succession": succession["_id"],
        "transfer": transfer["_id"],
        "line": line,
        "objection": objection["_id"],
    }
