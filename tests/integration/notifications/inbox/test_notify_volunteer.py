"""The handlers that turn events into messages and deliveries, and replicate recipients.

``notify(*events)`` delivers events to the service, which writes an inbox message for each. An event
is about the volunteer "v1" unless it names another. A delivery is the message's queued email.
``add_recipient`` delivers a volunteer's registration, with her contact details and language. A
handler returns ``Done`` for a processed event and ``Poison`` for an invalid one. A notice is any
message except a danger alert.
"""

import random
from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from pymongo import MongoClient, monitoring

from services.notifications.channels.domain.channels import EMAIL
from services.notifications.channels.operations.queue import is_alert
from services.notifications.consumers import handlers
from services.notifications.store import Store
from shared.contracts import activities_sign_ups, hours, volunteers
from shared.contracts.envelope import Event
from shared.ids import id_from
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done, Outcome, Poison
from shared.security.auth import Identity
from tests.integration.notifications.conftest import URL
from tests.support.contexts import make_context
from tests.unit.notifications.events import AT, KINDS, event

Notify = Callable[..., list[Outcome]]
AddRecipient = Callable[..., None]


def make_events(count: int) -> list[Event]:
    """Return ``count`` events of all kinds, about seven volunteers."""
    return [
        event(
            KINDS[n % len(KINDS)],
            event_id=f"{n:024x}",
            at=AT + timedelta(seconds=n),
            volunteer_id=f"v{n % 7}",
        )
        for n in range(count)
    ]


def state(store: Store) -> dict[str, Any]:
    return {
        name: list(store.database[name].find().sort("_id"))
        for name in ("messages", "deliveries", "people")
    }


def test_one_message_and_one_delivery_for_each_event_and_person(
    store: Store, notify: Notify
) -> None:
    assert notify(event(activities_sign_ups.SignUpAccepted)) == [Done()]
    (message,) = store.database["messages"].find()
    assert message["_id"] == id_from("0123456789abcdef01234567", "v1", "inbox")
    assert message["texts"]["zh"]["title"] == "报名成功：重阳敬老"
    assert message["texts"]["en"]["title"] == "Sign-up accepted: 重阳敬老"
    assert message["about"] == {"activity_id": "a1", "shift_id": "s1", "sign_up_id": "s1"}
    (delivery,) = store.database["deliveries"].find()
    assert delivery["_id"] == id_from("0123456789abcdef01234567", "v1", "email")


def test_duplicate_shuffled_and_invalid_events_give_the_same_state(
    store: Store, notify: Notify, make_database: Callable[[str], Any]
) -> None:
    events = make_events(60)
    notify(*events)
    other = Store(make_database("notifications"))
    other.prepare()
    poison = [{"id": "bad"}, {**events[0], "id": "worse", "data": {"volunteer_id": 5}}]
    twice = [*events, *events, *poison]
    random.Random(4).shuffle(twice)
    name = "notifications.tell_volunteer"
    handler = handlers(make_context(store=other, url=URL), by=lambda: (EMAIL,))[name]
    outcomes = process_events(name, handler, twice[:70])
    outcomes += process_events(name, handler, twice[70:])
    assert sum(isinstance(outcome, Poison) for outcome in outcomes) == 2
    assert state(other) == state(store)
    assert len(state(store)["messages"]) == 60


def test_redelivery_leaves_a_read_message_read(store: Store, notify: Notify) -> None:
    notify(event(activities_sign_ups.SignUpAccepted))
    store.inbox.set_all_read(Identity("v1", "1"), AT)
    notify(event(activities_sign_ups.SignUpAccepted))
    assert store.inbox.count_unread(Identity("v1", "1")) == 0


def test_email_is_queued_unless_the_recipient_is_known_to_decline_it(
    store: Store, notify: Notify, add_recipient: AddRecipient
) -> None:
    add_recipient("wants")
    add_recipient("wants-not", wants_email=False)
    for number, volunteer_id in enumerate(("wants", "wants-not", "unknown")):
        notify(event(hours.HoursCredited, event_id=f"{number:024x}", volunteer_id=volunteer_id))
    recipients = {row["volunteer_id"] for row in store.database["deliveries"].find()}
    assert recipients == {"wants", "unknown"}
    assert store.database["messages"].count_documents({}) == 3


def test_no_email_is_queued_without_a_mail_server(store: Store, notify: Notify) -> None:
    notify(event(hours.HoursCredited), by=())
    assert store.database["deliveries"].count_documents({}) == 0
    assert store.database["messages"].count_documents({}) == 1


def test_newest_revision_of_a_recipient_wins(store: Store, add_recipient: AddRecipient) -> None:
    add_recipient("v1", revision=3, language="en")
    add_recipient("v1", revision=2, language="zh")
    add_recipient("v1", revision=3, language="zh")
    person = store.database["people"].find_one({"_id": "v1"})
    assert person == {
        "_id": "v1",
        "language": "en",
        "email": "v1@example.org",
        "wants_email": True,
        "status": "active",
        "revision": 3,
    }


def test_newest_revision_wins_within_one_batch(store: Store) -> None:
    name = "notifications.keep_volunteer"
    handler = handlers(make_context(store=store, url=URL), by=lambda: (EMAIL,))[name]
    events = [
        event(volunteers.VolunteerRegistered, event_id=f"{n:024x}", revision=n, email=f"{n}@x.org")
        for n in (2, 5, 1, 4, 3)
    ]
    assert process_events(name, handler, events) == [Done()] * 5
    assert store.people.look_up(["v1"])["v1"][0].email == "5@x.org"  # type: ignore[union-attr]


class CommandCounter(monitoring.CommandListener):
    """Counts commands that go to the server."""

    def __init__(self) -> None:
        self.seen: list[str] = []

    def started(self, event: monitoring.CommandStartedEvent) -> None:
        self.seen.append(event.command_name)

    def succeeded(self, event: monitoring.CommandSucceededEvent) -> None: ...

    def failed(self, event: monitoring.CommandFailedEvent) -> None: ...


@pytest.mark.parametrize("count", [2, 400])
def test_a_batch_of_notices_costs_four_round_trips_however_large(
    store: Store, mongo_uri: str, count: int
) -> None:
    counter = CommandCounter()
    with MongoClient[dict[str, Any]](
        mongo_uri, tz_aware=True, event_listeners=[counter]
    ) as watched:
        watched_store = Store(watched[store.database.name])
        name = "notifications.tell_volunteer"
        handler = handlers(make_context(store=watched_store, url=URL), by=lambda: (EMAIL,))[name]
        notices = [item for item in make_events(2 * count) if not is_alert(item)][:count]
        assert process_events(name, handler, notices) == [Done()] * count
        assert counter.seen == ["aggregate", "aggregate", "insert", "insert"]
