"""Retry cases for findings."""

from tests.integration.hours.access_matrix.anomalies import prepare
from tests.integration.hours.access_matrix.callers import COUNTY
from tests.integration.hours.retry_cases.calls import Call, Commands
from tests.integration.hours.service import HoursService

SCOPE = f"/{COUNTY}/"


def dismiss(service: HoursService) -> Call:
    key = prepare(service)["finding"]
    return Call(f"/findings/{key}/dismiss", {"reason": "夜间巡逻，情况属实"}, SCOPE)


def freeze(service: HoursService) -> Call:
    return Call(f"/findings/{prepare(service)['finding']}/freeze", {"reason": "正在核实"}, SCOPE)


def decline(service: HoursService) -> Call:
    key = prepare(service)["own_approval"]
    return Call(f"/findings/{key}/decline", {"reason": "查无此事"}, SCOPE)


def request_scan(service: HoursService) -> Call:
    return Call("/findings/look", None, "/", "administrator")


COMMANDS: Commands = {
    "POST /findings/look": ("mark", [request_scan]),
    "POST /findings/<finding_id>/dismiss": ("mark", [dismiss]),
    "POST /findings/<finding_id>/freeze": ("mark", [freeze]),
    "POST /findings/<finding_id>/decline": ("mark", [decline]),
}
