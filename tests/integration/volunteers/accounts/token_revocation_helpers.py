"""Helpers that test_token_revocation.py shares with other test files."""

from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import PASSWORD


def start_session(service: VolunteersService, role: str) -> tuple[dict[str, str], str]:
    """Sign in and return the headers and the refresh token."""
    body = {"phone": service.person(role)["phone"], "password": PASSWORD}
    tokens = service.client.post("/api/v1/sessions", json=body).get_json()
    return {"Authorization": f"Bearer {tokens['access_token']}"}, tokens["refresh_token"]


def read_status(service: VolunteersService, headers: dict[str, str]) -> int:
    """Return the HTTP status of reading one's own profile with these headers."""
    status: int = service.client.get("/api/v1/volunteers/me", headers=headers).status_code
    return status
