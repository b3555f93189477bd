"""Events become signed requests to a mock receiver on the loopback address.

``office.event()`` builds a credit in the town East, ``consume`` queues events, and ``send`` runs a
newly started sender. ``office.add(url)`` returns an endpoint's API path and its secret.
"""

import ssl
import threading
import time
from dataclasses import replace
from datetime import datetime, timedelta

import bson
import pytest
from standardwebhooks import Webhook, WebhookVerificationError

from deploy.backup.contents import DocumentBatch
from deploy.backup.rehearsal import remove_channels
from deploy.backup.restored_senders import pause_endpoints
from services.notifications.webhooks import senders
from services.notifications.webhooks.operations.queue import delete_old_deliveries
from services.notifications.webhooks.operations.send import LEASE, WebhookSender
from shared.contracts import activities, hours
from shared.contracts.activities_sign_ups import SignUpChanged
from shared.storage import restore_hold
from tests.integration.deploy.certificates import Authority
from tests.integration.notifications.webhooks.conftest import EAST, PATHS, WEST, Receiver


def last_failure(office, endpoint):
    return office.deliveries(endpoint)[0]["attempts"][-1]["failure"]


def test_receiver_verifies_each_subscribed_event_of_its_town_once(office, receiver):
    earlier = office.event()
    office.clock.advance(seconds=1)
    _, secret = office.add(receiver.url, EAST)
    credit = office.event(journal_id="t1-000", minutes=120)
    correction = office.event(contract=hours.HoursCorrected, journal_id="t1-002", minutes=90)
    others = earlier, office.event(WEST), office.event(contract=activities.AttendanceRecorded)
    for _ in range(2):
        office.consume(correction, *others, credit, credit)
        office.send()
    payloads = [Webhook(secret).verify(*request) for request in receiver.requests]
    assert sorted((p["data"]["revision"], p["type"], p["data"]["minutes"]) for p in payloads) == [
        (1, "hours.credited", 120),
        (3, "hours.corrected", 90),
    ]


def test_replay_sends_nothing_after_the_deliveries_have_expired(office, receiver):
    endpoint, _ = office.add(receiver.url)
    office.consume(credit := office.event())
    office.clock.advance(days=29)
    assert delete_old_deliveries(context=office.context) == 0
    office.clock.advance(days=2)
    assert delete_old_deliveries(context=office.context) == 1
    office.consume(credit)
    assert office.deliveries(endpoint) == []


def test_successor_receives_a_merged_towns_events_but_not_the_reverse(office, receiver):
    (east, _), (west, _) = office.add(receiver.url, EAST), office.add(receiver.url, WEST)
    office.place(WEST, f"{PATHS[EAST]}{WEST}/", successor_id=EAST, revision=2)
    office.consume(office.event(EAST), office.event(WEST))  # both carry their old paths
    assert (len(office.deliveries(east)), len(office.deliveries(west))) == (2, 1)


def test_a_record_that_leaves_an_organisation_is_sent_there_once_more(office, receiver):
    west, _ = office.add(receiver.url, WEST, ["sign_up"])
    leaving = office.event(EAST, SignUpChanged, previous_organisation_path=PATHS[WEST])
    office.consume(leaving, office.event(EAST, SignUpChanged))
    assert len(office.deliveries(west)) == 1


def test_failing_receiver_is_retried_on_schedule_then_paused_and_reported(office, receiver):
    endpoint, _ = office.add(receiver.url)
    receiver.respond_with(500)
    office.consume(office.event())
    for seconds in (5, 300, 1800, *(count * 3600 for count in (2, 5, 10, 14, 20, 24))):
        office.send()
        office.send()  # nothing is due yet
        due_at = datetime.fromisoformat(office.deliveries(endpoint)[0]["due_at"])
        assert seconds <= (due_at - office.clock.now).total_seconds() <= seconds * 1.2
        assert office.tasks() == []
        office.clock.now = due_at
    office.send()
    assert len(receiver.requests) == 10
    assert office.call("GET", endpoint).json["pause_reason"] == "failing"
    assert [task["subject_id"] for task in office.tasks()] == [endpoint[1:]]

    receiver.respond_with(200)
    office.call("POST", f"{endpoint}/resend-failed")
    office.call("POST", f"{endpoint}/resume")
    office.send()
    assert (office.deliveries(endpoint)[0]["state"], office.tasks()) == ("delivered", [])
    assert len({(body, headers["webhook-id"]) for body, headers in receiver.requests}) == 1


def test_retry_after_holds_back_all_deliveries_and_410_pauses_them(office, receiver):
    endpoint, _ = office.add(receiver.url)
    receiver.respond_with(429, "Retry-After: 600")
    office.consume(office.event(), office.event())
    office.send()
    office.clock.advance(seconds=599)
    office.send()
    assert len(receiver.requests) == 1
    receiver.respond_with(410)
    for _ in range(2):
        office.clock.advance(hours=1)
        office.send()
    assert len(receiver.requests) == 2
    assert office.call("GET", endpoint).json["pause_reason"] == "gone"


def test_delivery_claimed_by_a_killed_worker_is_sent_after_its_lease(office, receiver):
    endpoint, _ = office.add(receiver.url)
    office.consume(office.event())
    office.store.webhook_deliveries.lease(endpoint[1:], office.clock.now, office.clock.now + LEASE)
    office.send()
    assert receiver.requests == []
    office.clock.now += LEASE
    office.send()
    assert len(receiver.requests) == 1


def test_rehearsed_restore_sends_nothing(office, receiver, settings):
    office.add(receiver.url)
    office.consume(office.event())
    remove_channels(settings.mongo_uri, settings.mongo_database)
    office.send()
    assert receiver.requests == []


def test_restored_endpoint_sends_nothing_until_an_administrator_resumes_it(office, receiver):
    endpoint, secret = office.add(receiver.url)
    office.consume(office.event())
    rows = office.store.database["webhook_endpoints"]
    data = bson.encode(rows.find_one_and_delete({}))
    backed_up = DocumentBatch("kindhours_notifications.webhook_endpoints", data)
    [restored] = pause_endpoints(iter([backed_up]))
    rows.insert_many(restored.documents())
    office.send()
    assert receiver.requests == []
    [task] = office.tasks()
    assert "从备份恢复" in str(task)

    office.call("POST", f"{endpoint}/resume")
    office.send()
    assert Webhook(secret).verify(*receiver.requests[0])["type"] == "hours.credited"
    assert office.tasks() == []


def test_full_backlog_drops_new_events_and_reports_it(office, receiver, monkeypatch):
    monkeypatch.setattr("services.notifications.webhooks.store.MAX_PENDING", 2)
    endpoint, _ = office.add(receiver.url)
    events = office.event(), office.event()
    office.consume(*events)
    office.consume(*events)
    assert office.tasks() == []  # duplicates are no loss
    office.consume(office.event())
    assert (office.call("GET", endpoint).json["pending"], len(office.tasks())) == (2, 1)


def test_hanging_receiver_delays_no_other_endpoint(office, start_receiver):
    hanging, healthy, release = start_receiver(), start_receiver(), threading.Event()
    hanging.response = lambda _: release.wait()
    (stuck, _), (other, _) = office.add(hanging.url), office.add(healthy.url)
    sender = WebhookSender(office.context)
    for count in (1, 2):
        office.consume(office.event())
        sender.start_due()
        sender.threads[other[1:]].join()
        assert len(healthy.requests) == count
    assert sender.threads[stuck[1:]].is_alive()
    release.set()
    sender.threads[stuck[1:]].join()


def trickle(stream):
    stream.write(b"HTTP/1.1 200 OK\r\nServer: ")
    while True:
        stream.write(b"a")
        time.sleep(0.01)


def flood(stream):
    while True:
        stream.write(b"HTTP/1.1 100 Continue\r\n\r\n" * 100)


@pytest.mark.parametrize(
    ("response", "seconds", "failure"), [(trickle, 0.2, "timeout"), (flood, 15, "response")]
)
def test_endless_response_is_cut_off(office, receiver, monkeypatch, response, seconds, failure):
    monkeypatch.setattr(senders, "TIMEOUT_SECONDS", seconds)
    endpoint, _ = office.add(receiver.url)
    receiver.response = response
    office.consume(office.event())
    office.send()
    assert last_failure(office, endpoint) == failure


def test_sender_uses_neither_a_redirect_nor_a_proxy(office, start_receiver, monkeypatch):
    receiver, elsewhere = start_receiver(), start_receiver()
    monkeypatch.setenv("http_proxy", elsewhere.url)
    monkeypatch.setenv("no_proxy", "")
    receiver.respond_with(307, f"Location: {elsewhere.url}")
    endpoint, _ = office.add(receiver.url)
    office.consume(office.event())
    office.send()
    assert (len(receiver.requests), elsewhere.requests) == (1, [])
    assert office.deliveries(endpoint)[0]["state"] == "pending"


def test_address_is_checked_again_at_each_delivery(office, receiver):
    endpoint, _ = office.add(receiver.url)
    office.consume(office.event())
    settings = replace(office.context.settings, webhook_networks=())
    office.context = replace(office.context, settings=settings)
    office.send()
    assert (receiver.requests, last_failure(office, endpoint)) == ([], "not_allowed")


@pytest.mark.parametrize(("certified", "failure"), [("hooks.test", None), ("other.test", "tls")])
def test_sender_connects_to_the_checked_address_and_verifies_the_name(
    office, tmp_path, monkeypatch, certified, failure
):
    authority, tls = Authority(tmp_path, "authority"), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(authority.certify(certified))
    trusting = ssl.create_default_context(cafile=authority.file)
    monkeypatch.setattr(senders, "_tls_context", lambda: trusting)
    only_here = {"hooks.test": ["127.0.0.1"]}.__getitem__  # no real resolver knows this name
    monkeypatch.setattr("services.notifications.webhooks.operations.manage.resolve_host", only_here)
    with Receiver() as receiver:
        receiver.socket = tls.wrap_socket(receiver.socket, server_side=True)
        threading.Thread(target=receiver.handle_request, daemon=True).start()
        endpoint, _ = office.add(f"https://hooks.test:{receiver.server_port}/")
        office.consume(office.event())
        office.send(resolve=only_here)
    assert last_failure(office, endpoint) == failure
    assert len(receiver.requests) == (failure is None)


def test_both_secrets_verify_for_a_day_after_a_rotation(office, receiver):
    endpoint, old = office.add(receiver.url)
    new = office.call("POST", f"{endpoint}/rotate").json["secret"]
    for wait in (timedelta(hours=23), timedelta(hours=1)):
        office.clock.now += wait
        office.call("POST", f"{endpoint}/test")
    within, after = receiver.requests
    for secret, request in ((old, within), (new, within), (new, after)):
        assert Webhook(secret).verify(*request)["type"] == "webhook.test"
    with pytest.raises(WebhookVerificationError):
        Webhook(old).verify(*after)


def test_a_restored_copy_posts_nothing_even_to_an_active_endpoint(office, receiver, store):
    restore_hold.start(store.database, "r1", office.clock.now)
    endpoint, _ = office.add(receiver.url)
    office.consume(office.event())
    office.send()
    assert office.call("POST", f"{endpoint}/test").status_code == 409
    assert not receiver.requests
    restore_hold.release(store.database, "r1", "operator", office.clock.now)
    office.send()
    assert len(receiver.requests) == 1
