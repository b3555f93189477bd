"""A restored copy sends nothing until a root administrator confirms it as live."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from services.notifications.channels.operations.confirm_live import confirm_live
from shared.contracts.registers import DangerReported
from shared.storage import restore_hold
from tests.unit.notifications.events import event

API, PAGE = "/api/v1/messages/live-confirmation", "/office/settings/sending"
BANNER = "/notifications/parts/restore-banner?lang=en"
ROOT, TOWN = [("administrator", "/a/")], [("administrator", "/a/b/")]


@pytest.fixture
def held(mail_service, clock):
    """A restored copy that has tried to send a notice and a danger alert."""
    mail_service.smtp.open()
    mail_service.add_recipient("v1")
    mail_service.credit_hours("v1")
    restore_hold.start(mail_service.store.database, "r1", clock.now)
    mail_service.deliver(event(DangerReported, event_id="d" * 24, at=clock.now))
    mail_service.send()
    return mail_service


def test_everything_waits_for_the_confirmation_and_the_desk_knows(held, client, bearer):
    [alert] = held.store.alerts.get("v1").values()
    assert (held.smtp.received, alert["outcomes"]["email"]) == ([], "failed")
    root = bearer("v9", ROOT)
    assert client.post(API, json={}, headers=bearer("v8", TOWN)).status_code == 403
    assert client.post(API, json={"discard_waiting": "some"}, headers=root).status_code == 422
    status = client.get(API, headers=root).json
    assert (status["is_live"], status["waiting"]) == (False, 1)
    confirmed = client.post(API, json={}, headers=root).json
    assert (confirmed["is_live"], confirmed["confirmed_by"]) == (True, "v9")
    assert client.post(API, json={"discard_waiting": True}, headers=root).json == confirmed
    held.send()
    assert len(held.smtp.received) == 2


@pytest.mark.parametrize(("discards", "count"), [(True, 1), (False, 2)])
def test_the_page_may_discard_notices_but_never_alerts(held, app, visitor, discards, count):
    staff, root = visitor(app, "b" * 24, TOWN), visitor(app, "a" * 24, ROOT)
    staff.get(BANNER).mustcontain("not even danger alerts", no=[PAGE])
    staff.get("/notifications/parts/alerts?lang=en").mustcontain("not even danger alerts")
    root.get(BANNER).mustcontain(PAGE)
    form = next(row for row in root.get(PAGE).forms.values() if "discard_waiting" in row.fields)
    form["discard_waiting"] = discards
    form.submit().follow().mustcontain(no=["discard_waiting"])
    held.send()
    assert (len(held.smtp.received), held.smtp.received[0]["Subject"]) == (
        count,
        "紧急事项，请立即查看",
    )
    assert not staff.get(BANNER).text.strip()


def test_simultaneous_confirmations_publish_one_event(store, clock):
    restore_hold.start(store.database, "r1", clock.now)
    with ThreadPoolExecutor() as threads:
        list(threads.map(lambda by: confirm_live(store, by, clock.now), ["v1", "v2"]))
    assert len(store.database["sending"].find_one("live")["outbox"]) == 1
