"""A revoked API key stops at once, even while no worker can pass the revocation on."""

from datetime import timedelta

import requests

from deploy.county.waiting import wait_for
from deploy.demo.temporary_stack import DemoStack
from deploy.health import web_services
from tests.journeys.api_walkthrough import Walkthrough


def test_a_revoked_key_reads_nothing_while_the_workers_are_down(live_system: DemoStack) -> None:
    person = Walkthrough(live_system, number=8071)
    person.register()
    client, account, url = person.client, live_system.first("administrator"), live_system.stack.url
    credentials = {"phone": account.phone, "password": account.password}
    token = client.send_ok("POST", "/api/v1/sessions", credentials)["access_token"]

    def create_key(name):
        body = {
            "name": name,
            "organisation_id": person.organisation_id,
            "permissions": ["activities:read", "hours:read", "organisations:read"],
            "expires_on": (person.clock.now() + timedelta(days=2)).date().isoformat(),
        }
        return client.send_ok("POST", "/api/v1/grants/keys", body, token=token)

    def read(key, scheme="Bearer", **headers):
        headers["Authorization"] = f"{scheme} {key['key']}"
        hours = f"hours/volunteers/{person.volunteer_id}"
        return {
            requests.get(f"{url}/api/v1/{route}", headers=headers, timeout=30).status_code
            for route in ("activities", hours, "teams")
        }

    revoked, kept = create_key("Old website"), create_key("New website")
    wait_for(lambda: read(revoked) == read(kept) == {200}, "the keys in each service", seconds=60)

    with live_system.stack.without_workers("volunteers", "activities", "hours"):
        client.send_ok("DELETE", f"/api/v1/grants/keys/{revoked['key_id']}", token=token)
        assert read(revoked) == {401}
        assert read(revoked, "bearer  ", **{"X-Api-Key-Id": kept["key_id"]}) == {401}
        assert read(kept) == {200}
        assert web_services.list_silent(url) == []
    assert requests.get(f"{url}/volunteers/key-status", timeout=30).status_code == 404
    client.send_ok("DELETE", f"/api/v1/grants/keys/{kept['key_id']}", token=token)
