"""Email through a real SMTP server: recipients, content and exactly-once sending.

``mail_service`` is the notifications service with a local SMTP server, which is down until
``smtp.open()``. ``add_recipient("v1")`` makes the volunteer v1 known, with the address
v1@example.org. ``credit_hours`` queues an email about credited hours for each volunteer named,
``send()`` runs the sending job once, and ``states()`` maps each volunteer to her email's state. The
state "unwanted" means that the message was dropped because of its recipient's settings or status.
"""

from datetime import timedelta

from services.notifications.channels.operations.send import LEASE
from shared.contracts import activities_sign_ups, volunteers
from tests.integration.notifications.conftest import MailService
from tests.unit.notifications.events import event


def test_email_uses_the_recipients_language_and_has_its_headers(mail_service: MailService) -> None:
    mail_service.smtp.open()
    mail_service.add_recipient("v1", language="en")
    mail_service.credit_hours("v1")
    mail_service.send()
    (email,) = mail_service.smtp.received
    assert email["Subject"] == "2 h 5 min credited: 重阳敬老"
    assert email["To"] == "v1@example.org"
    assert "hours@example.org" in email["From"]
    (delivery,) = mail_service.store.database["deliveries"].find()
    assert email["Message-ID"] == f"<{delivery['_id']}@example.org>"
    assert email["Auto-Submitted"] == "auto-generated"
    assert "Present all the time." in str(email.get_content())
    assert "https://hours.example.org" in str(email.get_content())
    assert mail_service.states() == {"v1": "sent"}
    mail_service.send()
    assert len(mail_service.smtp.received) == 1


def test_email_waits_until_the_recipient_is_replicated(mail_service: MailService) -> None:
    mail_service.smtp.open()
    mail_service.credit_hours("v1", "v2")
    mail_service.send()
    assert mail_service.states() == {"v1": "waiting", "v2": "waiting"}
    mail_service.add_recipient("v1")
    mail_service.add_recipient("v2", wants_email=False)
    mail_service.clock.advance(minutes=1)
    mail_service.send()
    assert mail_service.states() == {"v1": "sent", "v2": "unwanted"}


def test_preferences_and_status_are_checked_at_sending_time(mail_service: MailService) -> None:
    mail_service.smtp.open()
    for volunteer_id in ("v1", "v2"):
        mail_service.add_recipient(volunteer_id)
    mail_service.credit_hours("v1", "v2")
    mail_service.add_recipient("v1", status="left", revision=2)
    mail_service.add_recipient("v2", wants_email=False, revision=2)
    mail_service.send()
    assert mail_service.states() == {"v1": "unwanted", "v2": "unwanted"}
    assert mail_service.smtp.received == []


def test_email_claimed_by_a_crashed_worker_is_sent_after_the_lease(
    mail_service: MailService,
) -> None:
    mail_service.smtp.open()
    mail_service.add_recipient("v1")
    mail_service.credit_hours("v1")
    assert (
        len(
            mail_service.store.deliveries.lease(
                mail_service.clock.now, mail_service.clock.now + LEASE, 10
            )
        )
        == 1
    )
    mail_service.send()
    assert mail_service.smtp.received == []
    mail_service.clock.advance(seconds=LEASE.total_seconds())
    mail_service.send()
    assert len(mail_service.smtp.received) == 1


def test_two_workers_never_claim_the_same_email(mail_service: MailService) -> None:
    mail_service.credit_hours(*(f"v{n}" for n in range(30)))
    until = mail_service.clock.now + LEASE
    first, second = (
        mail_service.store.deliveries.lease(mail_service.clock.now, until, 20) for _ in range(2)
    )
    assert len({delivery.id for delivery in first + second}) == len(first) + len(second) == 30


def test_invalid_address_is_refused_and_injects_no_header(mail_service: MailService) -> None:
    mail_service.smtp.open()
    for number, address in enumerate(("", "a b@x", "a@x.org\r\nBcc: b@x.org", "a@x.org, b@x.org")):
        mail_service.add_recipient(f"bad{number}", email=address)
    mail_service.add_recipient("good")
    mail_service.credit_hours("bad0", "bad1", "bad2", "bad3", "good")
    mail_service.send()
    assert mail_service.states() == {
        "bad0": "unwanted",
        "bad1": "refused",
        "bad2": "refused",
        "bad3": "refused",
        "good": "sent",
    }
    assert len(mail_service.smtp.received) == 1


def test_line_breaks_in_a_title_inject_no_header(mail_service: MailService) -> None:
    mail_service.smtp.open()
    mail_service.add_recipient("v1")
    title = "植树\r\nBcc: b@x.org"
    mail_service.deliver(
        event(activities_sign_ups.SignUpAccepted, at=mail_service.clock.now, activity_title=title)
    )
    mail_service.send()
    (email,) = mail_service.smtp.received
    assert email["Bcc"] is None
    assert email["Subject"] == "报名成功：植树 Bcc: b@x.org"


def test_reset_code_ignores_preferences_and_has_no_unsubscribe_link(
    mail_service: MailService,
) -> None:
    mail_service.smtp.open()
    mail_service.add_recipient("v1", wants_email=False)
    until = (mail_service.clock.now + timedelta(minutes=10)).isoformat()
    kind = volunteers.PasswordCodeRequested
    requested = event(kind, at=mail_service.clock.now, by="email", code="012345", until=until)
    mail_service.deliver(requested, name="notifications.send_code")
    mail_service.send()
    (email,) = mail_service.smtp.received
    assert email["Subject"] == "验证码：012345"
    assert "preferences" not in str(email.get_content())


def test_address_change_is_reported_to_the_old_address(mail_service: MailService) -> None:
    """An attacker has changed the address and turned email off."""
    mail_service.smtp.open()
    mail_service.add_recipient("v1", email="thief@example.org", wants_email=False)
    old = event(
        volunteers.SignInChanged,
        at=mail_service.clock.now,
        volunteer_id="v1",
        email_before="v1@example.org",
    )
    mail_service.deliver(old)
    mail_service.send()
    (email,) = mail_service.smtp.received
    assert (email["To"], email["Subject"]) == ("v1@example.org", "您的邮箱已更改")
