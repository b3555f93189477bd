"""Helpers that test_grants.py shares with other test files."""

from typing import Any

from tests.integration.volunteers.conftest import VolunteersService


def grant_role_as(service: VolunteersService, by: str, to: str, role: str, where: str) -> Any:
    body = {
        "volunteer_id": service.person(to)["_id"],
        "role": role,
        "organisation_id": service.organisation_id(where),
    }
    return service.call("POST", "/grants", by, json=body)


def revoke_role_as(service: VolunteersService, by: str, from_: str, role: str, where: str) -> int:
    path = f"/grants/{service.person(from_)['_id']}/{role}/{service.organisation_id(where)}"
    status: int = service.call("DELETE", path, by).status_code
    return status
