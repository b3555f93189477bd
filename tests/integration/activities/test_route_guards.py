"""Every route checks the caller's role, and provisional sessions reach only the listed routes."""

from tests.conftest import SettableClock
from tests.integration.activities.harness import Office
from tests.integration.shared.provisional import open_commands, provisional
from tests.integration.shared.walk import strays

OPEN = {
    "POST /api/v1/shifts/<string:shift_id>/sign-ups",
    "POST /api/v1/sign-ups/<string:sign_up_id>/withdraw",
    "POST /api/v1/activities/<string:activity_id>/sign-ups/withdraw",
    "POST /my/courses/<string:activity_id>/leave",
    "POST /api/v1/shifts/<string:shift_id>/series/sign-ups",
    "POST /api/v1/shifts/<string:shift_id>/series/withdraw",
    "POST /activities/shifts/<string:shift_id>/form",
    "POST /my/shifts/<string:sign_up_id>/leave-series",
    "POST /api/v1/check-ins",
    "POST /api/v1/check-outs",
    "POST /activities/<string:activity_id>/shifts/<string:shift_id>/sign-up",
    "POST /my/shifts/<string:sign_up_id>/withdraw",
    "POST /c/<any('in','out'):way>",
    "POST /c/<string(minlength=7):token>/<any('in','out'):way>",
}


def test_provisional_session_reaches_only_the_listed_commands(
    office: Office, token_keys: tuple[str, str], clock: SettableClock
) -> None:
    assert open_commands(office.client.application, provisional(token_keys[0], clock)) == OPEN


def test_routes_refuse_callers_without_the_role_or_after_dismissal(
    office: Office, token_keys: tuple[str, str], clock: SettableClock
) -> None:
    [counted] = strays(office.client.application, token_keys[0], clock)
    assert int(counted.split()[0]) > 10
