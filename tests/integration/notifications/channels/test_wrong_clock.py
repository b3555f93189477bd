"""Messages go out while the clock is wrong, and after it has returned."""

from tests.clock_holds import jump


def test_waiting_message_is_sent_rather_than_expired(mail_service):
    mail_service.add_recipient("v1")
    mail_service.credit_hours("v1")
    jump(mail_service.clock, mail_service.store.database, days=400)
    mail_service.smtp.open()
    mail_service.send()
    assert mail_service.states() == {"v1": "sent"}


def test_retry_scheduled_by_a_fast_clock_is_due_when_it_returns(mail_service):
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
