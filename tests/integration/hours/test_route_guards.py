"""Every route refuses callers without a role, after dismissal or with a provisional sign-in.

A provisional sign-in is one by an unconfirmed code; ``open_commands`` returns the commands that
accept it. ``wrongly_admitted`` returns a line for each route that fails to refuse, then a last
line such as "120 routes" with the number tried. A single line therefore means that all refused.
"""

from flask import Flask

from tests.integration.shared.provisional import make_provisional_header, open_commands
from tests.integration.shared.route_guards import wrongly_admitted
from tests.support.settable_clock import SettableClock

OPEN: set[str] = set()
"""No command of this service is open to a provisional sign-in."""


def test_routes_refuse_callers_without_the_role_or_after_dismissal(
    app: Flask, token_keys: tuple[str, str], clock: SettableClock
) -> None:
    [counted] = wrongly_admitted(app, token_keys[0], clock)
    assert int(counted.split()[0]) > 10


def test_provisional_sign_in_allows_no_command(
    app: Flask, token_keys: tuple[str, str], clock: SettableClock
) -> None:
    assert open_commands(app, make_provisional_header(token_keys[0], clock)) == OPEN
