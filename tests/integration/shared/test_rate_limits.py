"""The rate limiters go on from counters in the form that released versions stored.

Each test inserts such a counter by hand. ``Throttles`` delays sign-ins, and doubles the delay with
each attempt: ``count`` records one, ``check`` only asks. ``hit`` returns (attempts, start of the
window), and ``hit_aligned`` returns (total weight, seconds left in the window).
"""

import hashlib
from datetime import UTC, datetime, timedelta

import pytest

from services.hours.core.access.store import Attempts
from services.registers.casework.rights_desk.store.throttles import Throttles as DeskThrottles
from services.volunteers.core.accounts.store.throttles import Throttles, TooManyTries

NOW = datetime(2026, 11, 21, 8, 1, tzinfo=UTC)


@pytest.fixture
def database(make_database):
    return make_database("hours")


def stored_key(text):
    return hashlib.sha256(text.encode()).hexdigest()


def test_throttled_account_stays_throttled_and_its_delay_keeps_growing(database):
    next_at = NOW + timedelta(seconds=8)
    database.throttles.insert_one(
        {
            "_id": stored_key("account\x1fa1"),
            "tries": 8,
            "next_at": next_at,
            "expires_at": NOW + timedelta(days=1),
        }
    )
    throttles = Throttles(database)
    with pytest.raises(TooManyTries):
        throttles.count("account", "a1", at=NOW)
    throttles.count("account", "a1", at=next_at)
    with pytest.raises(TooManyTries):
        throttles.check("account", "a1", at=next_at + timedelta(seconds=15))
    throttles.check("account", "a1", at=next_at + timedelta(seconds=16))


def test_stored_window_keeps_its_count_until_it_closes(database):
    window = timedelta(minutes=10)
    database.throttles.insert_one(
        {"_id": "desk", "count": 3, "since": NOW, "expires_at": NOW + window}
    )
    throttles = DeskThrottles(database)
    assert throttles.hit("desk", NOW + window / 2, window) == (4, NOW)
    assert throttles.hit("desk", NOW + window, window) == (1, NOW + window)


def test_stored_aligned_window_keeps_its_count_until_it_closes(database):
    key = stored_key(f"check\x1fcaller\x1f{int(NOW.timestamp()) // 600}")
    database.knocks.insert_one({"_id": key, "count": 400, "seen": NOW})
    attempts, later = Attempts(database), NOW + timedelta(minutes=9)
    assert attempts.hit_aligned("check", "caller", weight=19, seconds=600, at=NOW) == (419, 540)
    assert attempts.hit_aligned("check", "caller", weight=1, seconds=600, at=later) == (1, 600)
