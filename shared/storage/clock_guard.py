"""Detect a wrong clock, so that nothing is closed or deleted by it. See docs/operate/clock.md.

Each service's leading worker compares the clock with the last trusted reading, and stores the
result in one ``ClockRecord``: the document "clock" of the collection ``bus_seen``.

A *jump* is a change of the time that the machine's uptime does not explain, as when the clock gains
a year within a minute. It starts a *hold*, during which guarded jobs do not run. The hold ends when
the clock is set right, or a person confirms the new time. Uptime cannot be compared across a
reboot, so any time up to ``MAX_DOWNTIME`` after the last trusted one is then accepted.
"""

import socket
import threading
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cache
from pathlib import Path
from typing import TypedDict, cast

from pymongo.database import Database

from shared.json_types import JsonDict
from shared.observability.logs import logger
from shared.time.clock import TOLERANCE, Clock, system_clock

Db = Database[JsonDict]  # shared.storage asks this module, which therefore must not import it

MAX_DOWNTIME = timedelta(days=21)
"""The longest time that a machine may be off without a confirmation."""
_SETTLING_SECONDS = 3600  # after booting, a machine may still have to fetch the time
_SAVE_SECONDS = 50
_HELD_POLL_SECONDS = 2
_COLLECTION = "bus_seen"
_ID = "clock"
_REMEMBERED_CONFIRMATIONS = 100


class ClockSample(TypedDict):
    """The clock's time, with a measure of elapsed time that setting the clock does not affect."""

    time: datetime
    boot: str  # uptimes are comparable only if this is equal
    uptime: float


class Hold(TypedDict):
    """A jump that has been neither reversed nor confirmed."""

    seen: ClockSample  # the first reading after the latest jump
    expected: datetime  # the right time then or, after a restart, the last trusted time
    after_restart: bool
    too_late: datetime | None  # the earliest time during this hold that was too far ahead


class ClockState(TypedDict):
    trusted: ClockSample
    latest_plausible: datetime | None  # the limit while the clock settles after booting
    hold: Hold | None
    is_simulated: bool


class ClockRecord(TypedDict, total=False):
    state: ClockState
    confirmed: datetime  # a confirmed time that the worker has not yet compared with its hold
    confirmation_ids: list[str]


class ClockJumped(Exception):
    """Raised when a job reads the clock after a jump that began during its run."""


@cache
def _boot_id() -> str:
    try:
        return Path("/proc/sys/kernel/random/boot_id").read_text().strip()
    except OSError:
        return f"{socket.gethostname()}:{time.time()}"  # every start then counts as a boot


def take_reading(now: datetime) -> ClockSample:
    """Add the uptime, which includes the time that the machine was suspended."""
    uptime = time.clock_gettime(getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC))
    return {"time": now, "boot": _boot_id(), "uptime": uptime}


def _expected_time(earlier: ClockSample, now: ClockSample) -> datetime | None:
    """Return the time that follows from an earlier reading, or None after a restart."""
    elapsed = now["uptime"] - earlier["uptime"]
    if earlier["boot"] != now["boot"] or elapsed < -_SAVE_SECONDS:
        return None
    return earlier["time"] + timedelta(seconds=elapsed)


def _has_jumped(earlier: ClockSample, now: ClockSample) -> bool:
    expected = _expected_time(earlier, now)
    return expected is None or abs(now["time"] - expected) > TOLERANCE


def _trust(now: ClockSample, latest_plausible: datetime | None = None) -> ClockState:
    limit = latest_plausible if now["uptime"] < _SETTLING_SECONDS else None
    return {"trusted": now, "latest_plausible": limit, "hold": None, "is_simulated": False}


def assess(
    state: ClockState | None, now: ClockSample, confirmed: datetime | None = None
) -> ClockState:
    """Return the state after a new reading. ``confirmed`` is a time that a person vouched for.

    The accepted times start at the last trusted one, less TOLERANCE. They end at the time that the
    uptime predicts, plus TOLERANCE, or after a reboot at MAX_DOWNTIME. That wider ``limit`` is kept
    for the first hour of uptime, in which the machine may still correct its clock.
    """
    if state is None:
        return _trust(now)
    last = state["trusted"]["time"]
    hold = state["hold"]
    expected = _expected_time(state["trusted"], now)
    if expected is None:
        limit: datetime | None = last + MAX_DOWNTIME
        latest = last + MAX_DOWNTIME
        if hold and hold["too_late"]:  # restarting must not clear a fast clock
            latest = min(latest, hold["too_late"] - TOLERANCE)
    else:
        limit = state["latest_plausible"] if now["uptime"] < _SETTLING_SECONDS else None
        latest = max(expected + TOLERANCE, limit or expected)
    if last - TOLERANCE <= now["time"] <= latest:
        return _trust(now, limit)
    if hold is None or _has_jumped(hold["seen"], now):
        fast_times = (
            hold["too_late"] if hold else None,
            now["time"] if now["time"] > last else None,
        )
        hold = {
            "seen": now,
            "expected": expected or last,
            "after_restart": expected is None,
            "too_late": min(filter(None, fast_times), default=None),
        }
    # A confirmation counts only for a time that the clock has shown since its latest jump.
    if confirmed and hold["seen"]["time"] - TOLERANCE <= confirmed <= now["time"] + TOLERANCE:
        return _trust(now)
    return {**state, "hold": hold, "is_simulated": False}


def _load(database: Db) -> ClockRecord:
    return cast(ClockRecord, database[_COLLECTION].find_one({"_id": _ID}) or {})


def find_hold(database: Db, now: datetime) -> Hold | None:
    """Return the service's hold, even if its worker has not seen the jump yet. Writes nothing."""
    state = _load(database).get("state")
    if state is None or state["is_simulated"]:
        return None
    return state["hold"] or assess(state, take_reading(now))["hold"]


def is_trusted(database: Db, now: datetime) -> bool:
    """Return whether ``now``, a time just read, may be used to close or delete something."""
    return find_hold(database, now) is None


def save_confirmations(database: Db, confirmations: Iterable[JsonDict]) -> None:
    """Pass the data of ``ClockConfirmed`` events to the service's guard, ignoring duplicates."""
    for confirmation in confirmations:
        key = confirmation["confirmation_id"]
        confirmed = confirmation["time"]
        change = {
            "$set": {"confirmed": datetime.fromisoformat(confirmed)},
            "$push": {"confirmation_ids": {"$each": [key], "$slice": -_REMEMBERED_CONFIRMATIONS}},
        }
        database[_COLLECTION].update_one({"_id": _ID, "confirmation_ids": {"$ne": key}}, change)


@dataclass
class ClockGuard:
    """A worker's watch on the clock. While nothing changes it uses the database once a minute."""

    database: Db
    clock: Clock = system_clock
    is_simulated: Callable[[], bool] = lambda: False
    on_change: Callable[[Hold | None], None] = lambda _: None
    _saved: ClockSample | None = None
    _state: ClockState | None = None
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def check(self) -> Callable[[], None] | None:
        """Return None during a hold, or else a function that raises ClockJumped after a jump."""
        with self._lock:  # or a job's reading from before a jump could undo another's hold
            start, is_simulated = self._read()
            if self._is_outdated(start, is_simulated):
                self._save(start, is_simulated)
            if self._state is None or self._state["hold"]:
                return None

        def raise_if_jumped() -> None:
            now, is_simulated = self._read()
            if not is_simulated and _has_jumped(start, now):
                raise ClockJumped

        return raise_if_jumped

    def _read(self) -> tuple[ClockSample, bool]:
        was_simulated = self.is_simulated()
        now = self.clock()
        if was_simulated or self.is_simulated():  # a simulation may begin or end at any moment
            return take_reading(system_clock()), True
        return take_reading(now), False

    def _is_outdated(self, now: ClockSample, is_simulated: bool) -> bool:
        if not self._saved or not self._state or self._state["is_simulated"] != is_simulated:
            return True
        max_age = _HELD_POLL_SECONDS if self._state["hold"] else _SAVE_SECONDS
        return now["uptime"] - self._saved["uptime"] > max_age or _has_jumped(self._saved, now)

    def _save(self, now: ClockSample, is_simulated: bool) -> None:
        rows = self.database[_COLLECTION]
        record = _load(self.database)
        before = record.get("state")
        confirmed = record.get("confirmed")
        # A simulated clock jumps on purpose. The real time is then recorded, and always trusted.
        state = assess(None if is_simulated else before, now, confirmed)
        state["is_simulated"] = is_simulated
        if state != before:
            rows.update_one({"_id": _ID}, {"$set": {"state": state}}, upsert=True)
        if confirmed:
            rows.update_one({"_id": _ID, "confirmed": confirmed}, {"$unset": {"confirmed": ""}})
        self._saved = now
        self._state = state
        if (hold := state["hold"]) != (before["hold"] if before else None):
            if hold:
                logger().error("the clock jumped: jobs are held", expected=str(hold["expected"]))
            else:
                logger().info("the clock is trusted again: jobs resume")
            self.on_change(hold)
