"""Nobody who has died or deleted their account receives a message."""

from dataclasses import replace

from services.notifications.inbox.operations import delete_expired
from services.notifications.settings import NotificationSettings
from shared.contracts.hours import HoursCredited
from tests.unit.notifications.events import event


def test_a_death_stops_all_messages_until_it_is_undone(desk, store):
    def notify(number):
        desk.deliver(
            event(HoursCredited, event_id=f"{number:024x}", at=desk.clock.now, volunteer_id="v1")
        )

    desk.office.open()
    desk.know("v1", revision=1)
    notify(1)
    store.database["deliveries"].update_many({}, {"$set": {"to": "earlier@example.org"}})
    desk.know("v1", revision=2, status="left", closed="deceased")
    notify(2)
    desk.send()
    assert desk.states() == {"v1": "unwanted"}
    assert store.database["messages"].count_documents({}) == 1

    desk.know("v1", revision=3, closed=None)
    notify(3)
    desk.send()
    assert len(desk.office.letters) == 1


def test_a_message_that_raced_with_an_erasure_is_purged(desk, store):
    desk.tell("v1", "v2")
    desk.know("v1", status="left", closed="erased")
    delete_expired(context=replace(desk.mailing.context, settings=NotificationSettings()))
    assert store.database["messages"].distinct("volunteer_id") == list(desk.states()) == ["v2"]
