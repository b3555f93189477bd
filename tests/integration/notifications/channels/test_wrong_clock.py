"""Messages go out while the clock is wrong, and after it has returned."""

from tests.clock_holds import jump


def test_waiting_message_is_sent_rather_than_expired(desk):
    desk.know("v1")
    desk.tell("v1")
    jump(desk.clock, desk.store.database, days=400)
    desk.office.open()
    desk.send()
    assert desk.states() == {"v1": "sent"}


def test_retry_scheduled_by_a_fast_clock_is_due_when_it_returns(desk):
    desk.know("v1")
    desk.tell("v1")
    jump(desk.clock, desk.store.database, days=400)
    desk.office.answers["v1@example.org"] = "450 later"
    desk.office.open()
    desk.send()
    assert desk.states() == {"v1": "waiting"}
    desk.mailing.backoff.record_failure(desk.clock.now)
    jump(desk.clock, desk.store.database, days=-400)
    desk.office.answers.clear()
    desk.send()
    assert desk.states() == {"v1": "sent"}
