"""Progress messages in a log."""

from deploy.local.progress import throttle


def test_a_log_gets_the_first_message_and_then_one_per_interval() -> None:
    shown: list[str] = []
    now = 0
    report = throttle(shown.append, 4, lambda: now)
    for now in range(10):
        report(f"second {now}")
    assert shown == ["second 0", "second 4", "second 8"]
