"""Email is still sent while the server's clock is far ahead, and after it is corrected.

``mail_service`` is the notifications service with a local SMTP server, which is down until
``smtp.open()``. ``add_recipient("v1")`` makes the volunteer v1 known, with the address
v1@example.org. ``credit_hours`` queues an email about credited hours for each volunteer named,
``send()`` runs the sending job once, and ``states()`` maps each volunteer to her email's state.

``jump`` moves the clock suddenly and lets the service's clock guard notice the jump.
"""

from tests.support.clock_holds import jump


def test_waiting_message_is_sent_rather_than_expired(mail_service):
    mail_service.add_recipient("v1")
    mail_service.credit_hours("v1")
    jump(mail_service.clock, mail_service.store.database, days=400)
    mail_service.smtp.open()
    mail_service.send()
    assert mail_service.states() == {"v1": "sent"}


def test_retry_scheduled_while_the_clock_was_ahead_is_due_once_it_is_corrected(mail_service):
    mail_service.add_recipient("v1")
    mail_service.credit_hours("v1")
    jump(mail_service.clock, mail_service.store.database, days=400)
    mail_service.smtp.errors["v1@example.org"] = "450 later"
    mail_service.smtp.open()
    mail_service.send()
    assert mail_service.states() == {"v1": "waiting"}
    mail_service.send_context.backoff.record_failure(mail_service.clock.now)
    jump(mail_service.clock, mail_service.store.database, days=-400)
    mail_service.smtp.errors.clear()
    mail_service.send()
    assert mail_service.states() == {"v1": "sent"}
