"""The demo's adjustable clock sets the services' time, and only moves forward.

It is a file with a time offset, through which the demo and the tests skip ahead. ``service`` is a
service's clock that reads the same file.
"""

from datetime import UTC, datetime, timedelta
from pathlib import Path

from deploy.demo.rehearsal_clock import RehearsalClock
from shared.settings import Settings
from shared.time.clock import create_clock


def test_a_service_reads_the_time_that_the_clock_was_moved_to(tmp_path: Path) -> None:
    clock = RehearsalClock(tmp_path / "clock.json")
    service = create_clock(
        Settings("hours", "", "", "", "", "", clock_file=str(tmp_path / "clock.json"))
    )
    later = datetime.now(UTC) + timedelta(days=200)
    clock.move_to(later)
    assert abs((service() - later).total_seconds()) < 5
    assert abs((clock.now() - service()).total_seconds()) < 5
    assert service().microsecond % 1000 == 0, "what MongoDB does not keep would be in no digest"


def test_moving_the_clock_to_an_earlier_time_does_not_set_it_back(tmp_path: Path) -> None:
    clock = RehearsalClock(tmp_path / "clock.json")
    clock.move_to(datetime.now(UTC) + timedelta(days=2))
    clock.move_to(datetime.now(UTC) + timedelta(days=1))
    assert clock.now() > datetime.now(UTC) + timedelta(days=1, hours=23)
