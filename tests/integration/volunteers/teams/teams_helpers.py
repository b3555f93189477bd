"""Helpers that test_teams.py shares with other test files."""

from typing import Any

from tests.integration.volunteers.conftest import VolunteersService


def create_team(service: VolunteersService, by: str = "coordinator", **overrides: Any) -> Any:
    body = {"name": "巾帼队", "organisation_id": service.organisation_id("东一镇"), **overrides}
    return service.call("POST", "/teams", by, json=body)


def added_events(service: VolunteersService) -> list[Any]:
    events = [*service.events(), *service.events("teams")]
    return [row["data"] for row in events if row["type"] == "volunteers.team_member_added"]
