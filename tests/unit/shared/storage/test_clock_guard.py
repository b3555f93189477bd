"""The clock guard trusts plausible clock readings, and detects jumps.

The guard compares the time that the clock shows with the machine's uptime. When the time is
implausible, its state has a ``hold``, which suspends jobs until the clock returns or a person
confirms the time (the third argument of ``assess``). All times here are offsets from START.
"""

from datetime import UTC, datetime, timedelta

import pytest

from shared.health.clock import check_clock
from shared.storage.clock_guard import assess

START = datetime(2027, 2, 1, 2, tzinfo=UTC)
MINUTE, HOUR, DAY = timedelta(minutes=1), timedelta(hours=1), timedelta(days=1)
YEAR_1970 = datetime(1970, 1, 1, tzinfo=UTC) - START


def reading(shown, elapsed=timedelta()):
    """Return a reading of START + ``shown``, taken when ``elapsed`` has really passed."""
    return {"time": START + shown, "boot": "first", "uptime": (DAY + elapsed).total_seconds()}


def rebooted(shown, uptime=MINUTE, boot="second"):
    """Return a reading of START + ``shown``, taken ``uptime`` after a reboot."""
    return {"time": START + shown, "boot": boot, "uptime": uptime.total_seconds()}


def after(*readings):
    """Return the guard's state after a trusted reading at START and then these readings."""
    state = assess(None, reading(timedelta()))
    for now in readings:
        state = assess(state, now)
    return state


@pytest.mark.parametrize(
    "readings",
    [
        pytest.param([reading(5 * MINUTE), reading(-2 * MINUTE)], id="small corrections"),
        pytest.param([reading(90 * DAY, 90 * DAY)], id="stopped on a running machine"),
        pytest.param([rebooted(14 * HOUR)], id="off for a night"),
        pytest.param([rebooted(18 * DAY)], id="off for the Spring Festival"),
        pytest.param([rebooted(MINUTE), rebooted(3 * DAY, 2 * MINUTE)], id="time fetched late"),
        pytest.param([reading(400 * DAY), reading(HOUR, HOUR)], id="fast clock returns"),
        pytest.param([reading(-400 * DAY), reading(40 * DAY, 40 * DAY)], id="slow clock returns"),
        pytest.param([rebooted(YEAR_1970), rebooted(2 * DAY, HOUR)], id="1970 is corrected"),
        pytest.param([rebooted(9000 * DAY), rebooted(2 * DAY, HOUR)], id="future is corrected"),
        pytest.param([reading(10 * DAY), rebooted(HOUR)], id="corrected during a restart"),
    ],
)
def test_plausible_time_is_trusted(readings):
    assert after(*readings)["hold"] is None


@pytest.mark.parametrize(
    "readings",
    [
        pytest.param([reading(400 * DAY)], id="far ahead"),
        pytest.param([reading(HOUR)], id="an hour ahead"),
        pytest.param([reading(-8 * HOUR)], id="back"),
        pytest.param([rebooted(YEAR_1970)], id="boots in 1970"),
        pytest.param([rebooted(22 * DAY)], id="boots weeks later"),
        pytest.param([rebooted(MINUTE), rebooted(3 * DAY, 2 * HOUR)], id="long after booting"),
        pytest.param([rebooted(15 * DAY), rebooted(30 * DAY, 2 * MINUTE)], id="two gaps add up"),
        pytest.param([reading(10 * DAY), reading(40 * DAY, 30 * DAY)], id="stays wrong"),
        pytest.param([reading(10 * DAY), rebooted(10 * DAY + HOUR)], id="restart changes nothing"),
        pytest.param([reading(400 * DAY), reading(5 * DAY, HOUR)], id="returns only partly"),
        pytest.param(
            [reading(10 * DAY), rebooted(19 * DAY), rebooted(11 * DAY, boot="third")],
            id="returns to an earlier wrong time",
        ),
    ],
)
def test_implausible_time_is_held(readings):
    assert after(*readings)["hold"]


def test_confirmation_ends_only_the_hold_that_it_is_about():
    held, confirmed = after(reading(400 * DAY)), START + 400 * DAY + HOUR
    assert assess(held, reading(400 * DAY + HOUR, HOUR), confirmed)["hold"] is None
    assert assess(held, reading(401 * DAY, HOUR), confirmed)["hold"]
    assert assess(held, reading(399 * DAY, HOUR), confirmed)["hold"]


def test_check_names_both_times_in_both_languages():
    check = check_clock([None, after(reading(400 * DAY))["hold"]])
    assert check.status == "failing"
    assert "服务器时间从 2027-02-01 10:00 跳到了 2028-03-07 10:00" in check.text.zh
    assert "jumped from 2027-02-01 10:00 to 2028-03-07 10:00" in check.text.en
    assert check_clock([None]).status == "ok"
