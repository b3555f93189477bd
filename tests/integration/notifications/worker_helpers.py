"""Helpers that test_worker.py shares with other test files."""

import time
from collections.abc import Callable
from typing import Any

RECIPIENT_HANDLER = "notifications.keep_volunteer"
NOTIFY_HANDLER = "notifications.tell_volunteer"


def until(condition: Callable[[], Any], seconds: float = 30) -> Any:
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        if result := condition():
            return result
        time.sleep(0.02)
    raise AssertionError("the condition did not come true")
