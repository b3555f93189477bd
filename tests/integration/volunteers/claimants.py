"""Helpers for claims: a record as an import stores it, and the codes that were sent."""

from datetime import timedelta
from typing import Any

from services.volunteers.core.people.domain.documents import placeholder_document
from services.volunteers.core.registration.operations.register import (
    Registration,
    register_volunteer,
)
from services.volunteers.core.registration.operations.walk_ins import register_entered
from services.volunteers.membership.claims.operations.pairs import open_checks
from shared.ids import new_id
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import registration_body


def add_listed(
    service: VolunteersService, name: str = "李桂英", phone: str | None = None, born: str = ""
) -> str:
    """Add a person of 东一村 without an ID document, as an import does. Return her id."""
    registration = Registration(
        name=name,
        sex="",
        birth_date=born,
        identity={},
        document=placeholder_document(new_id()),
        residence_code=None,
        phone=phone,
        has_phone=bool(phone),
        organisation_id=service.organisation_id("东一村"),
        consent_version="1",
        by_name_only=True,
    )
    by = service.person("coordinator")["_id"]
    return register_volunteer(registration, context=service.context, by=by)["_id"]


def enter_on_site(service: VolunteersService, by: str = "organiser") -> str:
    """Add 周小红 of 东一镇 as entered on site by this account. Return her id."""
    data = {"volunteer_id": new_id(), "name": "周小红", "sex": "female", "phone": None}
    data |= {"birth_date": "1975-01-01", "organisation_id": service.organisation_id("东一镇")}
    register_entered([data | {"entered_by": service.person(by)["_id"]}], context=service.context)
    return str(data["volunteer_id"])


def enter_with_document(service: VolunteersService, **details: Any) -> tuple[str, dict[str, Any]]:
    """Let staff enter a person of 东一镇. Return her id, and the body with which she registers."""
    body = registration_body(service.organisation_id("东一镇"), **details)
    entry = {name: value for name, value in body.items() if name != "password"}
    response = service.call("POST", "/volunteers/enter", "root", json=entry)
    assert response.status_code == 201, response.text
    return response.get_json()["volunteer_id"], body


def file_claim(service: VolunteersService, body: dict[str, Any], **changes: Any) -> str:
    """Claim the record with the body's ID document, and return the claim's URL."""
    response = service.call("POST", "/volunteers/claims", json=body | changes)
    assert response.status_code == 202, response.text
    return f"/volunteers/claims/{response.get_json()['claim_id']}"


def codes_sent_to(service: VolunteersService, record_id: str) -> list[str]:
    """Return the codes for the phone of this record, oldest first."""
    events = service.events(_id=record_id)
    return [event["data"]["code"] for event in events if event["type"].endswith("code_requested")]


def open_check(service: VolunteersService, volunteer_id: str, role: str = "organiser") -> None:
    """Deliver the event with which the activities service lets a shift's staff check a person."""
    until = (service.clock.now + timedelta(minutes=15)).isoformat()
    data = {"volunteer_id": volunteer_id, "checker_id": service.person(role)["_id"], "until": until}
    open_checks([data], context=service.context)
