"""What changes a report, repeated after its process died before it could answer."""

from collections.abc import Callable

import pytest
from flask.testing import FlaskClient

from services.registers.store import Store
from tests.conftest import SettableClock
from tests.integration.registers.test_reports import YEAR, tree
from tests.integration.shared.repeating import two_tries
from tests.unit.registers.heard import ABOVE

__all__ = ["tree"]
COMMANDS = {
    "sentences": {"text": "宣讲进村，120名群众到场。"},
    "sections": {"title": "思想引领"},
    "send": {},
}


@pytest.mark.parametrize("command", COMMANDS)
def test_a_repeat_gets_the_first_answer(
    command: str,
    store: Store,
    client: FlaskClient,
    clock: SettableClock,
    bearer: Callable[..., dict[str, str]],
) -> None:
    who = bearer("0" * 24, [("coordinator", ABOVE)])
    first, again = two_tries(
        lambda key: client.post(f"{YEAR}/{command}", json=COMMANDS[command], headers=who | key),
        store.database,
        clock,
    )
    assert again == first
