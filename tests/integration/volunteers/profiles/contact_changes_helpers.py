"""Helpers that test_contact_changes.py shares with other test files."""

from typing import Any

from tests.integration.volunteers.conftest import VolunteersService


def sign_in_changes(service: VolunteersService) -> list[Any]:
    """Return the security notifications as (what changed, email address before the change)."""
    events = (event for event in service.events() if event["type"] == "volunteers.sign_in_changed")
    return [(event["data"]["what"], event["data"]["email_before"]) for event in events]
