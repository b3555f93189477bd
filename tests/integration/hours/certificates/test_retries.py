"""Certificate commands retried after a crash return their first response.

``retry_after_crash`` sends a command, discards its stored response as a crash would, and sends it
again with the same idempotency key. It returns each attempt's response and database contents.

COMMANDS maps a route to (how it is idempotent, a function that prepares the call). "id" means
that the record's id derives from the key, "mark" that the record stores the command's id, and
"reads" that only the rate limit and the access log change. A Call is (path, body, headers).
"""

from typing import Any

import pytest

from tests.integration.hours.certificates.client import (
    CertificateClient,
)
from tests.integration.hours.certificates.retries_helpers import (
    COMMANDS,
)
from tests.integration.shared.retries import retry_after_crash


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
