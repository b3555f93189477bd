"""A relay publishes in fewer, larger rounds only while a rush leaves the processors no time."""

from collections.abc import Iterable
from itertools import accumulate

import pytest
from kombu import Connection
from pymongo import MongoClient

from shared.messaging.relay import Relay
from shared.observability.saturation import ProcessorTicks, Saturation, read_processors
from shared.storage.mongo import Document


def gauge(percent_busy: Iterable[int]) -> Saturation:
    """Return a gauge whose readings are a second apart, with these loads in between."""
    totals = enumerate(accumulate(percent_busy, initial=0))
    readings = (ProcessorTicks(step, busy, step * 100 - busy) for step, busy in totals)
    return Saturation(lambda: next(readings))


def test_saturation_takes_three_seconds_and_outlasts_a_small_relief() -> None:
    saturation = gauge([100, 100, 100, 85, 85, 85, 60])
    assert [saturation.check() for _ in range(8)] == [False] * 3 + [True] * 4 + [False]


def test_a_checkpoint_at_half_of_the_peak_is_no_saturation() -> None:
    saturation = gauge([75, 75, 80, 100, 95, 75, 75])
    assert not any(saturation.check() for _ in range(8))


def test_the_kernel_reports_the_processors_time() -> None:
    assert read_processors().busy > 0


@pytest.mark.parametrize(
    ("percent_busy", "events", "seconds"), [(70, 50, 0.05), (100, 3, 0.05), (100, 50, 1)]
)
def test_the_relay_slows_down_only_for_a_rush_on_a_saturated_machine(
    percent_busy: int, events: int, seconds: float
) -> None:
    database = MongoClient[Document](connect=False)["unused"]
    saturation = gauge([percent_busy] * 3)
    relay = Relay(database, [], Connection, idle_seconds=0.02, urgent=True, saturation=saturation)
    pauses = [relay.pause_after(events) for _ in range(4)]
    assert pauses[-1] == pytest.approx(seconds)
