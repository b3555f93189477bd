"""Retry cases for templates, hand-overs and their corrections."""

from tests.integration.hours.access_matrix.callers import COUNTY
from tests.integration.hours.handovers.desk import SETTINGS, prepare
from tests.integration.hours.retry_cases.calls import Call, Commands
from tests.integration.hours.service import HoursService

SCOPE = f"/{COUNTY}/"
TEMPLATE = "/records/templates/<template_id>"
TESTED_APART = {
    "POST /records/templates",
    f"POST {TEMPLATE}/file",
    f"POST {TEMPLATE}/month/file",
    "POST /records/handovers/<handover_id>/file",
}
"""Uploads and downloads, which the tests in handovers/ repeat."""


def confirm_template(service: HoursService) -> Call:
    return Call(f"/records/templates/{prepare(service)['template_id']}", SETTINGS, SCOPE)


def hand_over(service: HoursService) -> Call:
    return Call(f"/records/templates/{prepare(service)['template_id']}/handovers", {}, SCOPE)


def undo_handover(service: HoursService) -> Call:
    return Call(f"/records/handovers/{prepare(service)['handover_id']}/undo", None, SCOPE)


def settle_correction(service: HoursService) -> Call:
    return _mark(service, "settle", "open")


def reopen_correction(service: HoursService) -> Call:
    return _mark(service, "reopen", "settled")


def _mark(service: HoursService, action: str, state: str) -> Call:
    facts = prepare(service)
    path = f"/records/templates/{facts['template_id']}/corrections/{action}"
    return Call(path, {"correction_ids": [facts[state]]}, SCOPE)


COMMANDS: Commands = {
    f"PUT {TEMPLATE}": ("mark", [confirm_template]),
    f"DELETE {TEMPLATE}": ("itself: a second attempt finds nothing to delete", []),
    f"POST {TEMPLATE}/handovers": ("id", [hand_over]),
    f"POST {TEMPLATE}/corrections/settle": ("mark", [settle_correction]),
    f"POST {TEMPLATE}/corrections/reopen": ("mark", [reopen_correction]),
    "POST /records/handovers/<handover_id>/undo": (
        "itself: only the first counts",
        [undo_handover],
    ),
}
