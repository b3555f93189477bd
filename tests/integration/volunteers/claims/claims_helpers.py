"""Helpers that test_claims.py shares with other test files."""

from typing import Any

from tests.integration.volunteers.conftest import VolunteersService

PHONE, NEW_PHONE = "13712345678", "13712340000"


def register(service: VolunteersService, **details: Any) -> tuple[str, dict[str, str]]:
    """Register 李桂英 in 东一村 with PHONE. Return her id and the headers of her session."""
    account = service.register("东一村", **{"name": "李桂英", "phone": PHONE, **details}).get_json()
    return account["volunteer_id"], service.sign_in(account["number"])


def open_claims(service: VolunteersService) -> list[dict[str, Any]]:
    return service.call("GET", "/volunteers/claims", "coordinator").get_json()["items"]
