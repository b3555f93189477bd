"""Bulk work rests between its batches, on a clock that only the test moves."""

import pytest

from shared.storage.pacing import MAX_REST_SECONDS, UNPACED_RECORDS, Pace


class Worker:
    def __init__(self) -> None:
        self.now, self.rests = 1_000.0, list[float]()
        self._pace = Pace(0.25)

    def monotonic(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.rests.append(seconds)
        self.now += seconds

    def work(self, records: int, *durations: float) -> list[float]:
        for seconds in durations:
            with self._pace.batch(records):
                self.now += seconds
        return self.rests


@pytest.fixture
def worker(monkeypatch: pytest.MonkeyPatch) -> Worker:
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
