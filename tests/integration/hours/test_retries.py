"""Every command retried after a crash returns its first response.

``retry_after_crash`` sends a command, discards its stored response as a crash would, and sends it
again with the same idempotency key. It returns each attempt's response and database contents.

COMMANDS maps a route to (how it is idempotent, functions that prepare a call). "mark" means that
the record stores the command's id, and "itself" that repeating it is harmless. A Call is (path,
body, the caller's scope, the caller's role).
"""

from collections.abc import Callable
from types import ModuleType
from typing import Any

import pytest
from flask.testing import FlaskClient

from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.health import stored_secrets
from shared.ids import id_from
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, TOWN
from tests.integration.hours.certificates.retries_helpers import COMMANDS as CERTIFICATES
from tests.integration.hours.retry_cases import anomalies as findings
from tests.integration.hours.retry_cases import corrections as late
from tests.integration.hours.retry_cases import handovers, rewards, rules
from tests.integration.hours.retry_cases import notices as notice
from tests.integration.hours.retry_cases import time_credits as ledger
from tests.integration.hours.retry_cases.calls import COORDINATOR, Call, Commands, Make
from tests.integration.hours.service import HoursService, organisation, person
from tests.integration.shared.retries import commands_of, retry_after_crash
from tests.support.samples import sample
from tests.unit.hours.attendances import ORGANISATION, attendance

FEATURES: tuple[ModuleType, ...] = (findings, late, ledger, rewards, rules, notice, handovers)


def reverse(service: HoursService) -> Call:
    service.credit(attendance())
    path = f"/journals/{attendance()['attendance_id']}-000/reverse"
    return Call(path, {"reason": "不在现场"}, f"/{ORGANISATION}/")


def reverse_what_others_share(service: HoursService) -> Call:
    """This reversal also recounts an overlapping attendance, in the same command."""
    service.credit(attendance("09:00", "11:30", name="early"))
    service.credit(attendance("10:00", "12:30", name="late"))
    path = f"/journals/{attendance(name='early')['attendance_id']}-000/reverse"
    return Call(path, {"reason": "不在现场"}, f"/{ORGANISATION}/")


def confirm_secrets(service: HoursService) -> Call:
    stored_secrets.remind(service.database, "digest", service.clock())
    return Call("/health/secrets-confirmation", None, "/", "administrator")


def remind_town(service: HoursService) -> Call:
    roles = [{"role": "coordinator", "organisation_id": TOWN}]
    service.replicate(VolunteerRegistered, person(id_from("cadre"), PATH, roles=roles))
    body = {"organisation_id": TOWN, "from": "2026-04-01", "to": "2026-04-30"}
    return Call("/hours/reminders", body, f"/{COUNTY}/")


COMMANDS: Commands = {
    "POST /hours/reminders": ("itself: one reminder a day is stored", [remind_town]),
    "POST /health/secrets-confirmation": (
        "itself: only the first confirmation is stored",
        [confirm_secrets],
    ),
    "POST /journals/<journal_id>/reverse": ("mark", [reverse, reverse_what_others_share]),
}
for feature in FEATURES:
    COMMANDS |= feature.COMMANDS
CASES = [(line, make) for line, (_, makes) in COMMANDS.items() for make in makes]


@pytest.mark.parametrize(
    ("line", "make"), sample(CASES, "retries"), ids=[make.__name__ for _, make in CASES]
)
def test_retry_returns_the_first_response(
    line: str,
    make: Make,
    service: HoursService,
    api: FlaskClient,
    bearer: Callable[..., dict[str, str]],
) -> None:
    service.replicate(
        OrganisationChanged, organisation("县", f"/{COUNTY}/"), organisation("镇", PATH)
    )
    call = make(service)
    who, url = bearer(COORDINATOR, [(call.role, call.scope)]), f"/api/v1{call.path}"

    def send(key: dict[str, str]) -> Any:
        return api.open(url, method=line.split(" ")[0], json=call.body, headers=who | key)

    first, again = retry_after_crash(send, service.database, service.clock)
    assert again == first
    assert service.verify_ledger().exact


def test_every_command_has_a_retry_case(api: FlaskClient) -> None:
    assert commands_of(api.application) == {*COMMANDS, *CERTIFICATES, *handovers.TESTED_APART}
