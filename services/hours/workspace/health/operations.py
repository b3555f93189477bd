"""Confirm the server's time after a jump, and report jumps on the status page."""

from datetime import datetime

from services.hours.workspace.health.store import ClockConfirmations
from shared.health import clock, store
from shared.ids import command_id
from shared.refusal import Conflict
from shared.storage.clock_guard import Hold
from shared.storage.mongo import Db
from shared.time.clock import TOLERANCE, system_clock


class ClockDiffers(Conflict):
    zh = "服务器现在的时间是 {server_time}，与您确认的时间不符。请重新核对。"
    en = "The server's time is now {server_time}, not the time you confirmed. Check it again."


def confirm_clock(confirmed: datetime, by: str, *, now: datetime, database: Db) -> None:
    """End every service's current hold, if ``confirmed`` matches the clock. Raises ClockDiffers."""
    if abs(now - confirmed) > TOLERANCE:
        raise ClockDiffers(server_time=clock.format_time(now))
    ClockConfirmations(database).add(command_id(), by, now)


def report_hold(database: Db, hold: Hold | None) -> None:
    """Show this service's hold at once. ``kindhours watch`` checks all services."""
    if hold:
        store.record(database, clock.check_clock([hold]), system_clock(), None)
    else:
        store.forget(database, clock.NAME)
