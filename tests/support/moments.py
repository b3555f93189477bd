"""The moment at which tests start a whole system, so that none depends on the day it runs."""

from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

from deploy.demo.rehearsal_clock import RehearsalClock

# A Monday morning, far from New Year, in a year whose holidays are published.
START = datetime(2026, 3, 9, 9, tzinfo=ZoneInfo("Asia/Shanghai"))
AT_START = f"--at={START:%Y-%m-%dT%H:%M}"  # for `kindhours run` and `kindhours demo`


def clock_settings(folder: Path) -> dict[str, str]:
    """Start a clock at START and return the setting that makes services use it."""
    return {"KINDHOURS_CLOCK_FILE": str(RehearsalClock(folder / "clock.json", START).path)}
