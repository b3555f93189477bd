"""Administrators get one message per fault, a daily reminder and an all-clear, but no flood.

A fault is announced once it has lasted 2 minutes, and the all-clear once it has been gone for 15.
All times are in minutes.
"""

from collections.abc import Callable
from datetime import timedelta

from deploy.health.alert_policy import AlertHistory
from tests.support.moments import START

DAY = 24 * 60


def messages(faults_at: Callable[[int], list[str]], minutes: int) -> list[tuple[int, str]]:
    """Run the policy once a minute, and return (minute, kind) for each message sent.

    ``faults_at(minute)`` names the health checks that fail in that minute.
    """
    history = AlertHistory()
    rounds = (
        (n, history.advance(faults_at(n), START + timedelta(minutes=n))) for n in range(minutes)
    )
    return [(minute, occasion) for minute, occasion in rounds if occasion]


def test_a_lasting_fault_is_announced_once_then_daily_then_cleared():
    sent = messages(lambda minute: ["disk"] if minute <= DAY + 60 else [], 3 * DAY)
    assert sent == [(2, "fault"), (DAY + 2, "reminder"), (DAY + 75, "all_clear")]


def test_a_brief_fault_is_not_announced():
    assert messages(lambda minute: ["broker"] if minute % 3 else [], DAY) == []


def test_a_second_fault_is_announced_while_the_first_lasts():
    sent = messages(lambda minute: ["disk", "broker"] if minute >= 100 else ["disk"], 600)
    assert sent == [(2, "fault"), (102, "fault")]


def test_a_quickly_flapping_check_is_announced_once():
    assert messages(lambda minute: ["disk"] if minute % 10 < 5 else [], DAY) == [(2, "fault")]


def test_a_slowly_flapping_check_is_announced_at_most_six_times_a_day():
    sent = messages(lambda minute: ["disk"] if minute % 25 < 5 else [], DAY)
    assert [occasion for _, occasion in sent] == ["fault", "all_clear"] * 6


def test_a_clock_that_was_fast_does_not_silence_later_faults():
    history = AlertHistory()
    for minute in range(3):
        history.advance(["clock"], START + timedelta(days=400, minutes=minute))
    sent = [history.advance(["disk"], START + timedelta(minutes=minute)) for minute in range(40)]
    assert sent.count("fault") == 1
