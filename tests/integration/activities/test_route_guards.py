"""Every route checks the caller's role, and provisional sessions reach only the listed routes.

A provisional session is a restricted one, for an account whose owner has yet to be confirmed.
``open_commands`` returns the writing routes that it can use. ``wrongly_admitted`` returns a line
for each route that admits the wrong caller, then a line with the number of routes tried; only that
last line is expected.
"""

from tests.integration.activities.harness import ActivitiesService
from tests.integration.shared.provisional import make_provisional_header, open_commands
from tests.integration.shared.route_guards import wrongly_admitted
from tests.support.settable_clock import SettableClock

OPEN_TO_PROVISIONAL = {
    "POST /api/v1/shifts/<string:shift_id>/sign-ups",
    "POST /api/v1/sign-ups/<string:sign_up_id>/withdraw",
    "POST /api/v1/activities/<string:activity_id>/sign-ups/withdraw",
    "POST /my/courses/<string:activity_id>/leave",
    "POST /api/v1/shifts/<string:shift_id>/series/sign-ups",
    "POST /api/v1/shifts/<string:shift_id>/series/withdraw",
    "POST /activities/shifts/<string:shift_id>/form",
    "POST /my/shifts/<string:sign_up_id>/leave-series",
    "POST /api/v1/sign-ups/<string:sign_up_id>/stand-in-offer",
    "DELETE /api/v1/sign-ups/<string:sign_up_id>/stand-in-offer",
    "POST /api/v1/shifts/<string:shift_id>/stand-in-offers/<string:offer_id>/take",
    "POST /my/shifts/<string:sign_up_id>/offer",
    "POST /my/shifts/<string:sign_up_id>/keep",
    "POST /activities/<string:activity_id>/stand-in/<string:offer_id>",
    "DELETE /api/v1/kiosks/own-code",
    "POST /my/code/kiosk/end",
    "POST /api/v1/check-ins",
    "POST /api/v1/check-ins/join",
    "POST /c/join/<string:ticket>",
    "POST /api/v1/check-outs",
    "POST /activities/<string:activity_id>/shifts/<string:shift_id>/sign-up",
    "POST /my/shifts/<string:sign_up_id>/withdraw",
    "POST /c/<any('in','out'):way>",
    "POST /c/<string(minlength=7):token>/<any('in','out'):way>",
}


def test_provisional_session_reaches_only_the_listed_commands(
    service: ActivitiesService, token_keys: tuple[str, str], clock: SettableClock
) -> None:
    assert (
        open_commands(service.client.application, make_provisional_header(token_keys[0], clock))
        == OPEN_TO_PROVISIONAL
    )


def test_routes_refuse_callers_without_the_role_or_after_dismissal(
    service: ActivitiesService, token_keys: tuple[str, str], clock: SettableClock
) -> None:
    [counted] = wrongly_admitted(service.client.application, token_keys[0], clock)
    assert int(counted.split()[0]) > 10
