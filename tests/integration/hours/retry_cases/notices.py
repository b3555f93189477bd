"""Retry cases for objections, freezes, transfers, the clock and the calendar."""

from datetime import date

from services.hours.oversight.organisation_transfers.cases.transfers import TRANSFERS
from shared.cases import CaseRepository
from shared.contracts.volunteers import VolunteerRegistered
from shared.security.auth import Identity
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, TOWN, VOLUNTEER
from tests.integration.hours.access_matrix.notices import ANOTHER, prepare
from tests.integration.hours.retry_cases.calls import COORDINATOR, Call, Commands
from tests.integration.hours.service import HoursService, person

SCOPE = f"/{COUNTY}/"


def raise_objection(service: HoursService) -> Call:
    line = prepare(service)["line"]
    return Call("/objections", {"journal_id": line, "reason": "当天没有看到她"}, SCOPE)


def dismiss_objection(service: HoursService) -> Call:
    return _decide(service, "dismissed")


def uphold_objection(service: HoursService) -> Call:
    return _decide(service, "upheld")


def _decide(service: HoursService, verdict: str) -> Call:
    key = prepare(service)["objection"]
    return Call(f"/objections/{key}/decide", {"verdict": verdict, "reason": "已核对"}, SCOPE)


def freeze_wallet(service: HoursService) -> Call:
    service.replicate(VolunteerRegistered, person(VOLUNTEER, PATH))
    return Call(f"/hours/volunteers/{VOLUNTEER}/freeze", {"reason": "正在核实"}, SCOPE)


def unfreeze_wallet(service: HoursService) -> Call:
    prepare(service)
    return Call(f"/hours/volunteers/{ANOTHER}/unfreeze", {"reason": "已核实"}, SCOPE)


def set_calendar_day(service: HoursService) -> Call:
    body = {"day": "2035-02-08", "working": False, "reason": "通知"}
    return Call("/calendar/days", body, "/", "administrator")


def delete_calendar_day(service: HoursService) -> Call:
    set_override = service.store.calendar.set_override
    set_override(date(2035, 2, 8), working=False, by="x", at=service.clock(), reason="通知")
    return Call("/calendar/days?day=2035-02-08", None, "/", "administrator")


def confirm_clock(service: HoursService) -> Call:
    return Call("/clock/confirmations", {"time": service.clock().isoformat()}, "/", "administrator")


FROM_TO = {"from_organisation_id": TOWN, "to_organisation_id": COUNTY}


def ask_for_transfer(service: HoursService) -> Call:
    return Call("/transfers", FROM_TO, SCOPE)


def withdraw_transfer(service: HoursService) -> Call:
    transfer = CaseRepository(TRANSFERS, service.context).create(
        {"from_id": TOWN, "to_id": COUNTY}, by=Identity(COORDINATOR, "V0")
    )
    return Call(f"/transfers/{transfer['_id']}/withdraw", None, SCOPE)


def decide_transfer(service: HoursService) -> Call:
    key = prepare(service)["transfer"]
    return Call(f"/transfers/{key}/decide", {"verdict": "declined", "reason": "请先注册"}, SCOPE)


def name_successor(service: HoursService) -> Call:
    return Call("/successions", {**FROM_TO, "reason": "合并"}, SCOPE, "administrator")


def revoke_succession(service: HoursService) -> Call:
    key = prepare(service)["succession"]
    return Call(f"/successions/{key}/revoke", {"reason": "选错了"}, SCOPE, "administrator")


COMMANDS: Commands = {
    "POST /transfers": ("mark", [ask_for_transfer]),
    "POST /transfers/<transfer_id>/withdraw": ("mark", [withdraw_transfer]),
    "POST /transfers/<transfer_id>/decide": ("mark", [decide_transfer]),
    "POST /successions/<key>/revoke": ("mark", [revoke_succession]),
    "POST /successions": ("id", [name_successor]),
    "POST /hours/volunteers/<volunteer_id>/freeze": ("mark", [freeze_wallet]),
    "POST /hours/volunteers/<volunteer_id>/unfreeze": ("mark", [unfreeze_wallet]),
    "POST /clock/confirmations": ("id", [confirm_clock]),
    "PUT /calendar/days": ("itself: the last value for a day applies", [set_calendar_day]),
    "DELETE /calendar/days": ("itself: withdrawing again changes nothing", [delete_calendar_day]),
    "POST /objections": ("id", [raise_objection]),
    "POST /objections/<objection_id>/decide": ("mark", [dismiss_objection, uphold_objection]),
}
