"""Retry cases for rules, simulations and extra hours."""

from services.hours.core.rules.store import keep_requiring_identity
from tests.integration.hours.access_matrix.callers import COUNTY, TOWN, VOLUNTEER
from tests.integration.hours.access_matrix.rules import prepare
from tests.integration.hours.retry_cases.calls import Call, Commands
from tests.integration.hours.service import HoursService

SCOPE = f"/{COUNTY}/"


def set_rules(service: HoursService) -> Call:
    day = prepare(service)["tomorrow"]
    return Call("/rules", {"organisation_id": TOWN, "from": day, "values": {"step": 30}}, SCOPE)


def confirm_rules(service: HoursService) -> Call:
    return Call(f"/rules/{prepare(service)['row']}/confirm", None, SCOPE)


def withdraw_rules(service: HoursService) -> Call:
    return Call(f"/rules/{prepare(service)['row']}", None, SCOPE)


def keep_identity_rule(service: HoursService) -> Call:
    prepare(service)
    keep_requiring_identity(service.database, lambda done, total: None)
    return Call("/rules/keep-identity-rule", {"organisation_id": TOWN}, SCOPE)


def approve(service: HoursService) -> Call:
    prepare(service)
    body = {"decision": "approve", "reason": "防汛值守"}
    return Call(f"/approvals/{VOLUNTEER}/2026-05-03", body, SCOPE)


def decline(service: HoursService) -> Call:
    return approve(service)._replace(body={"decision": "decline", "reason": "未经安排"})


def simulate_rules(service: HoursService) -> Call:
    prepare(service)
    body = {"organisation_id": TOWN, "from": "2026-05-01", "to": "2026-05-03"}
    return Call("/rules/trials", {**body, "values": {"step": 30}}, SCOPE)


def apply_rules(service: HoursService) -> Call:
    return Call(f"/rules/trials/{prepare(service)['trial']}/apply", {"reason": "按新办法"}, SCOPE)


COMMANDS: Commands = {
    "POST /rules/trials": ("id", [simulate_rules]),
    "POST /rules/trials/<trial_id>/apply": (
        "itself: applying again returns the current state",
        [apply_rules],
    ),
    "POST /approvals/<volunteer_id>/<day>": ("mark", [approve, decline]),
    "POST /rules": ("id", [set_rules]),
    "POST /rules/<row_id>/confirm": ("itself: confirming again changes nothing", [confirm_rules]),
    "POST /rules/keep-identity-rule": ("itself: the first decision stays", [keep_identity_rule]),
    "DELETE /rules/<row_id>": ("itself: withdrawing again changes nothing", [withdraw_rules]),
}
