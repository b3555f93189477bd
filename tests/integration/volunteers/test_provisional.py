"""What is open to who signed in by a code that nobody has vouched for."""

import pytest

from shared.web import revocation_cache
from tests.integration.shared.provisional import open_commands, provisional
from tests.integration.volunteers.conftest import House

OPEN = {
    "PUT /api/v1/volunteers/me/password",
    "DELETE /api/v1/sessions",
    "DELETE /api/v1/sessions/<string:session_id>",
    "POST /me/password",
    "POST /me/sessions/end",
    "POST /me/sign-out",
}


def test_no_other_command_is_open(
    house: House, token_keys: tuple[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(revocation_cache, "RELOAD_SECONDS", 3600)  # some of them end her access
    assert open_commands(house.app, provisional(token_keys[0], house.clock)) == OPEN
