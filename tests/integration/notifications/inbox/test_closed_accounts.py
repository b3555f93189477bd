"""Nobody who has died or deleted their account receives a message.

``mail_service`` is the notifications service with a local SMTP server, which is down until
``smtp.open()``. ``add_recipient("v1")`` makes the volunteer v1 known, with the address
v1@example.org. ``credit_hours`` queues an email about credited hours for each volunteer named,
``send()`` runs the sending job once, and ``states()`` maps each volunteer to her email's state. The
state "unwanted" means that the message was dropped because of its recipient's settings or status. A
higher ``revision`` replaces the recipient's details.
"""

from dataclasses import replace

from services.notifications.inbox.operations import delete_expired
from services.notifications.settings import NotificationSettings
from shared.contracts.activities_sign_ups import SignUpWithdrawn
from shared.contracts.hours import HoursCredited
from tests.unit.notifications.events import event


def test_a_death_stops_all_messages_until_it_is_undone(mail_service, store):
    def notify(number):
        mail_service.deliver(
            event(
                HoursCredited,
                event_id=f"{number:024x}",
                at=mail_service.clock.now,
                volunteer_id="v1",
            )
        )

    mail_service.smtp.open()
    mail_service.add_recipient("v1", revision=1)
    notify(1)
    store.database["deliveries"].update_many({}, {"$set": {"to": "earlier@example.org"}})
    mail_service.add_recipient("v1", revision=2, status="left", closed="deceased")
    notify(2)
    mail_service.send()
    assert mail_service.states() == {"v1": "unwanted"}
    assert store.database["messages"].count_documents({}) == 1

    mail_service.add_recipient("v1", revision=3, closed=None)
    notify(3)
    mail_service.send()
    assert len(mail_service.smtp.received) == 1


def test_news_of_an_ended_sign_up_may_overtake_the_undoing_of_a_death(mail_service, store):
    for volunteer_id, revision in (("restored", 2), ("closed-again", 4)):
        mail_service.add_recipient(volunteer_id, revision=revision, closed="deceased")
        mail_service.deliver(event(SignUpWithdrawn, volunteer_id=volunteer_id, reopened_revision=3))
    [message] = store.database["messages"].find()
    assert message["volunteer_id"] == "restored"
    assert "closed by mistake" in message["texts"]["en"]["body"]


def test_a_message_that_raced_with_an_erasure_is_purged(mail_service, store):
    mail_service.credit_hours("v1", "v2")
    mail_service.add_recipient("v1", status="left", closed="erased")
    delete_expired(
        context=replace(mail_service.send_context.context, settings=NotificationSettings())
    )
    assert (
        store.database["messages"].distinct("volunteer_id") == list(mail_service.states()) == ["v2"]
    )
