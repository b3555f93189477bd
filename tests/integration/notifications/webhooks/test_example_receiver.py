"""The example in docs/examples says why it fails. ``receiver`` plays Kindhours' API here."""

import runpy
from datetime import UTC, datetime
from io import BytesIO
from pathlib import Path
from types import SimpleNamespace

import pytest
from standardwebhooks import Webhook

from services.notifications.webhooks.senders import new_secret

EXAMPLE = Path(__file__).parents[4] / "docs/examples/hours_receiver.py"
BODY = '{"type": "hours.credited", "data": {"volunteer_id": "v"}}'


@pytest.mark.parametrize(
    ("is_signed", "api_status", "status", "cause"),
    [
        (True, 401, 503, "KINDHOURS_KEY is wrong, expired or revoked"),
        (True, 500, 503, "500 Server Error"),
        (False, 200, 401, "check WEBHOOK_SECRET"),
    ],
)
def test_example_prints_why_it_refuses_an_event(
    receiver, monkeypatch, capsys, is_signed, api_status, status, cause
):
    receiver.respond_with(api_status)
    secret, now = new_secret(), datetime.now(UTC)  # the library reads the system clock
    settings = {"KINDHOURS_URL": receiver.url, "KINDHOURS_KEY": "kh_key", "WEBHOOK_SECRET": secret}
    for name, value in settings.items():
        monkeypatch.setenv(name, value)
    headers = {
        "Content-Length": str(len(BODY)),
        "webhook-id": "1",
        "webhook-timestamp": str(int(now.timestamp())),
        "webhook-signature": Webhook(secret if is_signed else new_secret()).sign("1", now, BODY),
    }
    request = SimpleNamespace(headers=headers, rfile=BytesIO(BODY.encode()))
    assert runpy.run_path(str(EXAMPLE))["Receiver"].handle_webhook(request) == status
    assert cause in capsys.readouterr().err
