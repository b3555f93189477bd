"""Bulk work rests between its batches during live work, on a clock that only the test moves."""

import os
from pathlib import Path

import pytest

from shared import live_work
from shared.observability.saturation import Saturation
from shared.storage.pacing import MAX_REST_SECONDS, UNPACED_RECORDS, Pace


class Worker:
    def __init__(self) -> None:
        self.now, self.rests = 1_000.0, list[float]()
        self.pace = Pace(0.25)

    def monotonic(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.rests.append(seconds)
        self.now += seconds

    def work(self, records: int, *durations: float) -> list[float]:
        for seconds in durations:
            with self.pace.batch(records):
                self.now += seconds
        return self.rests


@pytest.fixture
def signal(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """The file of live work, which has just been announced and lasts for the test."""
    monkeypatch.setenv(live_work.SETTING, str(tmp_path / "live"))
    monkeypatch.setattr(live_work, "LASTS_SECONDS", 3_600)
    (tmp_path / "live").touch()
    return tmp_path / "live"


@pytest.fixture
def worker(monkeypatch: pytest.MonkeyPatch, signal: Path) -> Worker:
    monkeypatch.setattr("shared.storage.pacing.time", clock := Worker())
    return clock


def test_small_work_never_rests_however_slow_the_machine(worker: Worker) -> None:
    assert worker.work(UNPACED_RECORDS // 4, 9, 9, 9, 9, 9) == []


def test_large_work_rests_in_proportion_up_to_a_limit_and_not_at_its_end(worker: Worker) -> None:
    assert worker.work(UNPACED_RECORDS + 1, 0.25, 0.5, 30, 1) == [0.75, 1.5, MAX_REST_SECONDS]


def test_waiting_for_the_next_batch_counts_as_rest(worker: Worker) -> None:
    worker.work(UNPACED_RECORDS + 1, 0.5)
    worker.now += 1
    assert worker.work(1, 0.5) == [0.5]


def test_later_work_is_small_again(worker: Worker) -> None:
    worker.work(10 * UNPACED_RECORDS, 1)
    worker.now += 60
    assert worker.work(1, 1, 1, 1) == []


@pytest.mark.parametrize("announced_at", [None, 0, 2**33], ids=["never", "long ago", "future"])
def test_large_work_rests_only_once_live_work_comes(
    worker: Worker, signal: Path, announced_at: int | None
) -> None:
    if announced_at is None:
        signal.unlink()
    else:
        os.utime(signal, (announced_at, announced_at))
    assert worker.work(UNPACED_RECORDS + 1, 0.5, 0.25) == []
    live_work.announce_live_work()
    assert worker.work(1, 0.5) == [0.75]


def test_live_work_in_the_same_process_counts_for_a_while(worker: Worker, signal: Path) -> None:
    signal.unlink()
    worker.pace.note_live_work()
    assert worker.work(UNPACED_RECORDS + 1, 0.5, 0.5, 0.5, 0.5) == [1.5, 1.5]


@pytest.mark.parametrize("is_saturated", [False, True])
def test_without_a_shared_file_the_load_decides(
    worker: Worker, monkeypatch: pytest.MonkeyPatch, is_saturated: bool
) -> None:
    monkeypatch.delenv(live_work.SETTING)
    monkeypatch.setattr(Saturation, "check", lambda _: is_saturated)
    assert worker.work(UNPACED_RECORDS + 1, 0.5, 0.5) == [1.5] * is_saturated


def test_a_rush_touches_the_file_once_a_second(
    monkeypatch: pytest.MonkeyPatch, signal: Path
) -> None:
    touched = []
    for now in (7.1, 7.9, 8.0):
        signal.unlink(missing_ok=True)
        with monkeypatch.context() as patch:
            patch.setattr(live_work.time, "monotonic", lambda now=now: now)
            live_work.announce_live_work()
        touched.append(signal.exists())
    assert touched == [True, False, True]


def test_an_unusable_file_stops_nothing(monkeypatch: pytest.MonkeyPatch, signal: Path) -> None:
    monkeypatch.setenv(live_work.SETTING, str(signal / "below a file"))
    live_work.announce_live_work()
    assert live_work.is_live_work_announced() is False
