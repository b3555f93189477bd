"""A first migration creates files no faster than the local MongoDB closes them."""

from deploy.local.mongo import FileCreationLimit


def list_waits(requests):
    """Return the seconds that each (time, number of files) request has to wait."""
    times = iter([0, *(time for time, _ in requests)])
    waits = []
    limit = FileCreationLimit(clock=lambda: next(times), sleep=waits.append)
    for _, file_count in requests:
        limit.wait(file_count)
    return waits


def test_simultaneous_requests_take_turns():
    assert list_waits([(0, 100), (0, 200), (0, 50)]) == [0, 0.5, 1.5]


def test_a_slow_machine_never_waits():
    assert list_waits([(0, 100), (1, 100), (2, 100)]) == [0, 0, 0]


def test_a_pause_does_not_permit_a_burst():
    assert list_waits([(60, 100), (60, 100)]) == [0, 0.5]
