"""Certificate commands retried after a crash return their first response.

``retry_after_crash`` sends a command, discards its stored response as a crash would, and sends it
again with the same idempotency key. It returns each attempt's response and database contents.

COMMANDS maps a route to (how it is idempotent, a function that prepares the call). "id" means
that the record's id derives from the key, "mark" that the record stores the command's id, and
"reads" that only the rate limit and the access log change. A Call is (path, body, headers).
"""

from collections.abc import Callable
from typing import Any

import pytest

from tests.integration.hours.certificates.client import (
    LEADER,
    MAY,
    PATHS,
    SIGNATORIES,
    TOWN,
    CertificateClient,
)
from tests.integration.shared.retries import retry_after_crash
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


@pytest.mark.parametrize("line", COMMANDS)
def test_retry_returns_the_first_response(client: CertificateClient, line: str) -> None:
    path, body, who = COMMANDS[line][1](client)

    def send(key: dict[str, str]) -> Any:
        url, method = f"/api/v1{path}", line.split(" ")[0]
        return client.api.open(url, method=method, json=body, headers=who | key)

    noted = ("knocks", "reads") if COMMANDS[line][0] == "reads" else ()
    service = client.service
    first, again = retry_after_crash(send, service.database, service.clock, noted=noted)
    assert again == first
