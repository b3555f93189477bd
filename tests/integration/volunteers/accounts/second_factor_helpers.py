"""Helpers that test_second_factor.py shares with other test files."""

from base64 import b32decode

from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor.totp import TOTP

from tests.integration.volunteers.conftest import VolunteersService


def current_code(service: VolunteersService, secret: str) -> str:
    """Return the code that an authenticator app shows now."""
    codes = TOTP(b32decode(secret), 6, SHA1(), 30)  # noqa: S303
    return codes.generate(int(service.clock.now.timestamp())).decode()


def enable_second_factor(service: VolunteersService, role: str = "coordinator") -> str:
    path = "/volunteers/me/second-factor"
    enrolment = service.call("POST", path, role, json={}).get_json()
    assert enrolment["secret"] in enrolment["address"]
    body = {"one_time_code": current_code(service, enrolment["secret"])}
    assert service.call("PUT", path, role, json=body).status_code == 204
    return str(enrolment["secret"])
