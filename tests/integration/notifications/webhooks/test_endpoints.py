"""An administrator manages endpoints, by the API and on the pages.

``office.call`` calls /api/v1/webhooks as the county's administrator. ``office.add(url)`` returns an
endpoint's path there and its secret. ``receiver`` is a mock on the loopback address.
"""

from dataclasses import replace
from datetime import datetime, timedelta

import pytest
from standardwebhooks import Webhook

from services.notifications.store import Store
from tests.integration.notifications.webhooks.conftest import COUNTY, EAST, PATHS, WEST
from tests.integration.shared.retries import KEY, retry_after_crash, state

ACTIONS = ("pause", "resume", "rotate", "test", "resend-failed", "deliveries/{delivery}/resend")
COMMANDS = (*(("POST", f"/{action}") for action in ACTIONS), ("DELETE", ""))


def fields(url, organisation_id=EAST):
    return {"name": "县平台", "url": url, "organisation_id": organisation_id, "topics": ["hours"]}


def press(page, action):
    form = next(form for form in page.forms.values() if form.action.endswith(action))
    return form.submit().maybe_follow()


@pytest.fixture
def failed(office, receiver):
    """The path of an endpoint of East, and the id of its failed delivery."""
    endpoint, _ = office.add(receiver.url, EAST)
    receiver.respond_with(500)
    return endpoint, office.call("POST", f"{endpoint}/test").json["delivery_id"]


def test_retried_commands_run_once_and_are_logged_once(office, receiver, failed):
    endpoint, delivery = failed
    requests = [
        (method, endpoint + path.format(delivery=delivery), {}) for method, path in COMMANDS
    ]
    for method, path, body in (*requests, ("POST", "", fields(receiver.url))):
        first, retried = retry_after_crash(
            lambda key: office.call(method, path, key, **body),  # noqa: B023
            office.store.database,
            office.clock,
        )
        assert retried == first, path
    assert len(receiver.requests) == 2
    assert [entry["action"] for entry in reversed(office.call("GET", "/log").json["items"])] == [
        *("create", "test", "pause", "resume", "rotate", "test", "resend_failed", "resend"),
        *("delete", "create"),
    ]
    assert office.store.database["webhook_deliveries"].count_documents({}) == 0
    assert office.call("GET", endpoint).status_code == 404


def test_administrator_of_another_town_sees_and_changes_nothing(office, receiver, failed, bearer):
    (endpoint, delivery), before = failed, state(office.store.database)
    office.headers = bearer("b" * 24, [("administrator", PATHS[WEST]), ("coordinator", "/")])
    for method, path in (*COMMANDS, ("GET", ""), ("GET", "/deliveries")):
        assert office.call(method, endpoint + path.format(delivery=delivery)).status_code == 403
    assert office.call("POST", **fields(receiver.url, COUNTY)).status_code == 403
    assert office.call("GET").json["items"] == office.call("GET", "/log").json["items"] == []
    assert (state(office.store.database), len(receiver.requests)) == (before, 1)


def test_secret_is_stored_only_encrypted_and_follows_a_key_rotation(office, receiver):
    added = office.call("POST", "", KEY, **fields(receiver.url)).json
    secret, database = added["secret"], office.store.database
    stored = [list(database[name].find()) for name in database.list_collection_names()]
    assert secret.removeprefix("whsec_") not in f"{stored}{office.call('GET').text}"
    office.clock.advance(minutes=11)
    assert office.call("POST", "", KEY, **fields(receiver.url)).json == added | {"secret": None}

    settings, newer = office.context.settings, {2: b"n" * 32}
    assert Store(database, replace(settings, keys=settings.keys | newer)).renew_secrets() == 1
    office.context = replace(office.context, store=Store(database, replace(settings, keys=newer)))
    office.consume(office.event())
    office.send()
    assert Webhook(secret).verify(*receiver.requests[0])["type"] == "hours.credited"


def test_administrator_adds_tests_pauses_and_resends_on_the_pages(office, receiver, app, visitor):
    browser = visitor(app, "a" * 24, [("administrator", PATHS[COUNTY])], language="en")
    page = browser.get("/office/settings/webhooks").click("Add an endpoint")
    form = next(form for form in page.forms.values() if "url" in form.fields)
    form["name"], form["organisation_id"] = "Platform", EAST
    form["url"] = receiver.url.replace("127.0.0.1", "0x7f.1")
    assert "Enter a full URL" in form.submit(status=422).text
    assert office.call("GET").json["items"] == []
    form["url"] = receiver.url
    page = form.submit()
    secret = page.html.find(id="secret").text
    receiver.respond_with(503)
    page = press(page.click("Done"), "/test")
    assert "The test failed: HTTP 503." in page.text
    assert secret not in page.text

    receiver.respond_with(204)
    page = press(press(page, "/pause"), "/resend")
    office.send()
    assert len(receiver.requests) == 1
    page = press(page, "/resume")
    office.send()
    assert Webhook(secret).verify(*receiver.requests[1])["type"] == "webhook.test"
    assert "Resent a delivery" in press(page, "/delete").click("Audit log").text


def test_second_administrator_cannot_replace_the_secret_from_a_stale_page(
    office, receiver, app, visitor
):
    endpoint, original = office.add(receiver.url)
    first, stale = (
        visitor(app, key * 24, [("administrator", PATHS[COUNTY])], language="en").get(
            f"/office/settings/webhooks{endpoint}"
        )
        for key in "ab"
    )
    assert "at once" not in first.text
    replaced = press(first, "/rotate").html.find(id="secret").text
    page = press(stale, "/rotate")
    assert "The secret has been replaced since you opened the page" in page.text
    office.call("POST", f"{endpoint}/test")
    for secret in (original, replaced):
        assert Webhook(secret).verify(*receiver.requests[0])["type"] == "webhook.test"

    assert "Replacing the secret again ends that one at once" in page.text
    assert press(page, "/rotate").html.find(id="secret").text != replaced


def test_api_ends_a_working_secret_only_with_the_current_etag(office, receiver):
    endpoint, _ = office.add(receiver.url)
    rotate = f"{endpoint}/rotate"
    stale = {"If-Match": office.call("GET", endpoint).headers["ETag"]}
    first = office.call("POST", rotate, stale)
    until = datetime.fromisoformat(first.json["previous_secret_until"])
    assert until == office.clock.now + timedelta(days=1)
    before = state(office.store.database)
    assert office.call("POST", rotate, stale).status_code == 412
    assert office.call("POST", rotate).status_code == 409
    assert state(office.store.database) == before

    assert office.call("POST", rotate, {"If-Match": first.headers["ETag"]}).status_code == 200
    office.clock.advance(days=1)
    assert office.call("POST", rotate).status_code == 200


def test_organisation_cannot_add_the_same_url_twice(office, receiver):
    endpoint, _ = office.add(receiver.url, EAST)
    office.call("POST", f"{endpoint}/pause")
    for url in (receiver.url, receiver.url.replace("http", "HTTP"), f"{receiver.url}?"):
        refused = office.call("POST", **fields(url, EAST))
        assert (refused.status_code, "县平台" in refused.json["detail"]) == (409, True)
    assert office.call("POST", **fields(receiver.url, WEST)).status_code == 201
    assert office.call("POST", **fields(f"{receiver.url}?v=2", EAST)).status_code == 201


def test_pausing_or_resuming_twice_is_logged_once_and_offers_no_undo(
    office, receiver, app, visitor
):
    endpoint, _ = office.add(receiver.url)
    browser = visitor(app, "a" * 24, [("administrator", PATHS[COUNTY])], language="en")
    first, stale = (browser.get(f"/office/settings/webhooks{endpoint}") for _ in range(2))
    assert "Undo" in press(first, "/pause").text
    page = press(stale, "/pause")
    assert "already paused" in page.text
    assert "Undo" not in page.text
    for _ in range(2):
        assert office.call("POST", f"{endpoint}/resume").json["state"] == "active"
    log = office.call("GET", "/log").json["items"]
    assert [entry["action"] for entry in log] == ["resume", "pause", "create"]
