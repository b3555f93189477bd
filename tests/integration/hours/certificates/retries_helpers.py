"""Helpers that test_retries.py shares with other test files."""

from collections.abc import Callable
from typing import Any

from tests.integration.hours.certificates.client import (
    LEADER,
    MAY,
    PATHS,
    SIGNATORIES,
    TOWN,
    CertificateClient,
)
from tests.unit.hours.attendances import VOLUNTEER

Call = tuple[str, Any, dict[str, str]]


def make(client: CertificateClient) -> Call:
    client.credit_attendance()
    return "/certificates", MAY, client.bearer(VOLUNTEER)


def revoke(client: CertificateClient) -> Call:
    client.credit_attendance()
    path = f"/certificates/{client.issue()['number']}/revoke"
    return path, {"reason": "为他人开具"}, client.coordinator()


def print_for_volunteer(client: CertificateClient) -> Call:
    client.credit_attendance()
    coordinator = client.bearer(LEADER, [("coordinator", PATHS[TOWN])])
    return "/certificates/prints", {"volunteer_ids": [VOLUNTEER]}, coordinator


def preview(client: CertificateClient) -> Call:
    path, body, who = make(client)
    return f"{path}/preview", body, who


def preview_print(client: CertificateClient) -> Call:
    path, body, who = print_for_volunteer(client)
    return f"{path}/preview", body, who


def download(client: CertificateClient) -> Call:
    client.credit_attendance()
    path = f"/certificates/{client.issue()['number']}.pdf"
    return path, {"identity_ticket": client.sign_ticket()}, client.bearer(VOLUNTEER)


def download_print(client: CertificateClient) -> Call:
    path, body, who = print_for_volunteer(client)
    record = client.api.post(f"/api/v1{path}", json=body, headers=who).get_json()
    ticket = client.sign_ticket(by=LEADER)
    return f"{path}/{record['print_id']}.pdf", {"identity_ticket": ticket}, who


def name_issuer(client: CertificateClient) -> Call:
    return f"/certificates/issuers/{TOWN}", SIGNATORIES, client.coordinator()


# As in tests/integration/hours/retry_cases/calls.py.
COMMANDS: dict[str, tuple[str, Callable[[CertificateClient], Call]]] = {
    "POST /certificates": ("id", make),
    "POST /certificates/prints": ("id", print_for_volunteer),
    "POST /certificates/preview": ("reads", preview),
    "POST /certificates/prints/preview": ("reads", preview_print),
    "POST /certificates/<number>.pdf": ("reads", download),
    "POST /certificates/prints/<print_id>.pdf": ("reads", download_print),
    "POST /certificates/<number>/revoke": ("mark", revoke),
    "PUT /certificates/issuers/<organisation_id>": ("mark", name_issuer),
}
