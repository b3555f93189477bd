"""Email is retried or given up when the SMTP server is down, busy, refuses or disconnects.

``mail_service`` is the notifications service with a local SMTP server, which is down until
``smtp.open()``. ``add_recipient("v1")`` makes the volunteer v1 known, with the address
v1@example.org. ``credit_hours`` queues an email about credited hours for each volunteer named,
``send()`` runs the sending job once, and ``states()`` maps each volunteer to her email's state.
``smtp.errors`` maps an address to the reply that rejects it.
"""

from datetime import timedelta

import pytest

from services.notifications.channels.domain.deliveries import Backoff
from services.notifications.channels.senders import ServerDown
from services.notifications.channels.senders.mail import SmtpSender
from services.notifications.settings import Mail
from shared.security.auth import Identity
from tests.integration.notifications.conftest import MailService, SmtpServer


def test_a_server_that_is_down_delays_mail_and_nothing_else(mail_service: MailService) -> None:
    mail_service.add_recipient("v1")
    mail_service.add_recipient("v2")
    mail_service.credit_hours("v1", "v2")
    mail_service.send()
    assert mail_service.states() == {"v1": "waiting", "v2": "waiting"}
    assert mail_service.store.inbox.count_unread(Identity("v1", "1")) == 1
    mail_service.smtp.open()
    mail_service.send()
    assert mail_service.smtp.received == []
    mail_service.clock.advance(seconds=5)
    mail_service.send()
    assert len(mail_service.smtp.received) == 2
    assert mail_service.states() == {"v1": "sent", "v2": "sent"}
    assert mail_service.send_context.backoff == Backoff()


def test_retry_interval_grows_while_the_server_is_down(mail_service: MailService) -> None:
    mail_service.credit_hours("v1")
    attempts = []
    start = mail_service.clock.now
    while mail_service.clock.now < start + timedelta(minutes=12):
        before = mail_service.send_context.backoff.failures
        mail_service.send()
        if mail_service.send_context.backoff.failures > before:
            attempts.append(int((mail_service.clock.now - start).total_seconds()))
        mail_service.clock.advance(seconds=5)
    assert attempts == [0, 5, 15, 35, 75, 155, 315, 615]


def test_permanent_refusal_is_recorded_and_not_retried(mail_service: MailService) -> None:
    mail_service.smtp.open()
    mail_service.smtp.errors["v1@example.org"] = "550 no such user"
    mail_service.add_recipient("v1")
    mail_service.add_recipient("v2")
    mail_service.credit_hours("v1", "v2")
    mail_service.send()
    assert mail_service.states() == {"v1": "refused", "v2": "sent"}
    row = mail_service.store.database["deliveries"].find_one({"volunteer_id": "v1"})
    assert row
    assert row["error"] == "550 no such user"
    mail_service.smtp.errors.clear()
    mail_service.clock.advance(days=1)
    mail_service.send()
    assert len(mail_service.smtp.received) == 1


def test_temporary_refusal_is_retried_after_a_minute(mail_service: MailService) -> None:
    mail_service.smtp.open()
    mail_service.smtp.errors["v1@example.org"] = "451 greylisted"
    mail_service.add_recipient("v1")
    mail_service.add_recipient("v2")
    mail_service.credit_hours("v1", "v2")
    mail_service.send()
    assert mail_service.states() == {"v1": "waiting", "v2": "sent"}
    mail_service.smtp.errors.clear()
    mail_service.clock.advance(seconds=59)
    mail_service.send()
    assert mail_service.states()["v1"] == "waiting"
    mail_service.clock.advance(seconds=1)
    mail_service.send()
    assert mail_service.states()["v1"] == "sent"


@pytest.mark.slow
def test_email_expires_after_five_days_of_temporary_refusals(mail_service: MailService) -> None:
    mail_service.smtp.open()
    mail_service.smtp.errors["v1@example.org"] = "450 not now"
    mail_service.add_recipient("v1")
    mail_service.credit_hours("v1")
    for _ in range(6 * 6):
        mail_service.send()
        mail_service.clock.advance(hours=4)
    assert mail_service.states() == {"v1": "expired"}


def test_lost_connection_requeues_the_unsent_emails(mail_service: MailService) -> None:
    mail_service.smtp.open()
    people = [f"v{n}" for n in range(5)]
    for volunteer_id in people:
        mail_service.add_recipient(volunteer_id)
    mail_service.smtp.errors["v2@example.org"] = "421 going down"
    mail_service.credit_hours(*people)
    mail_service.send()
    assert len(mail_service.smtp.received) < 5
    assert mail_service.states()["v2"] == "waiting"
    mail_service.smtp.errors.clear()
    mail_service.clock.advance(minutes=1)
    mail_service.send()
    assert set(mail_service.states().values()) == {"sent"}
    assert len(mail_service.smtp.received) == 5


def test_server_without_starttls_counts_as_down(
    smtp_server: SmtpServer,
) -> None:
    smtp_server.open()
    sender = SmtpSender(
        Mail("127.0.0.1", smtp_server.port, "h@example.org", "u", "p", "starttls", 2.0)
    )
    with pytest.raises(ServerDown), sender.connect():
        pass
