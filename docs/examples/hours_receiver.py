"""Print a volunteer's total whenever Kindhours credits or corrects their hours.

Needs ``pip install requests standardwebhooks``, an API key with ``hours:read`` and a webhook
endpoint for hours that leads to this program (docs/api/webhooks.md):

    KINDHOURS_URL=https://hours.example.org KINDHOURS_KEY=kh_… WEBHOOK_SECRET=whsec_… PORT=8090 \\
        python hours_receiver.py

It listens on the loopback address only: put your HTTPS server in front of it.
"""
# ruff: noqa: T201

import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

import requests
from standardwebhooks import Webhook, WebhookVerificationError

MAX_BODY_BYTES = 20_000
webhook = Webhook(os.environ["WEBHOOK_SECRET"])
handled_ids: set[str] = set()  # a real program stores these for 30 days


def print_total(volunteer_id: str) -> None:
    """Read the current total, so that the order of events does not matter."""
    response = requests.get(
        f"{os.environ['KINDHOURS_URL']}/api/v1/hours/volunteers/{volunteer_id}",
        headers={"Authorization": f"Bearer {os.environ['KINDHOURS_KEY']}"},
        timeout=10,
    )
    if response.status_code in (403, 404):  # such as a guest from another town: do not retry
        print(f"{volunteer_id}: this key cannot read the total", flush=True)
        return
    if response.status_code == 401:
        raise requests.HTTPError(
            "KINDHOURS_KEY is wrong, expired or revoked, as after a restore. Create a new key."
        )
    response.raise_for_status()
    print(f"{volunteer_id}: {response.json()['minutes']} minutes", flush=True)


class Receiver(BaseHTTPRequestHandler):
    timeout = 10

    def do_POST(self) -> None:
        self.send_response(self.handle_webhook())
        self.end_headers()

    def handle_webhook(self) -> int:
        """Return the status. Anything but 2xx makes Kindhours try again later."""
        length = min(int(self.headers.get("Content-Length", 0)), MAX_BODY_BYTES)
        try:
            event = webhook.verify(self.rfile.read(max(length, 0)), dict(self.headers))
        except WebhookVerificationError as error:
            print(
                f"Refused a request: {error}. If Kindhours sent it, check WEBHOOK_SECRET.",
                file=sys.stderr,
            )
            return 401
        if event["type"].startswith("hours.") and self.headers["webhook-id"] not in handled_ids:
            try:
                print_total(event["data"]["volunteer_id"])
            except requests.RequestException as error:
                print(f"Could not read the total: {error}", file=sys.stderr)
                return 503
            handled_ids.add(self.headers["webhook-id"])
        return 204


if __name__ == "__main__":
    server = HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Receiver)
    print("Listening", flush=True)
    server.serve_forever()
