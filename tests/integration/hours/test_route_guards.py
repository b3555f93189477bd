"""Every route refuses callers without a role, after dismissal or with a provisional sign-in."""

from flask import Flask

from tests.conftest import SettableClock
from tests.integration.shared.provisional import open_commands, provisional
from tests.integration.shared.walk import strays

OPEN: set[str] = set()
"""What is done about hours is done by whom they belong to."""


def test_nobody_is_let_in_without_the_role_or_after_her_dismissal(
    app: Flask, token_keys: tuple[str, str], clock: SettableClock
) -> None:
    [counted] = strays(app, token_keys[0], clock)
    assert int(counted.split()[0]) > 10


def test_no_other_command_is_open(
    app: Flask, token_keys: tuple[str, str], clock: SettableClock
) -> None:
    assert open_commands(app, provisional(token_keys[0], clock)) == OPEN
