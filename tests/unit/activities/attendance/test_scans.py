"""Properties of the scan rule, over seeded days of one volunteer. Times are in minutes."""

from copy import deepcopy
from datetime import UTC, datetime, timedelta
from random import Random
from zoneinfo import ZoneInfo

import pytest

from services.activities.core.attendance.domain import scans
from services.activities.core.attendance.domain.check_in_rules import CheckInRules, check_in_refusal
from services.activities.core.attendance.domain.scan_answers import list_choices, pick_reading
from services.activities.core.attendance.domain.scan_readings import Scan, ScanReading
from services.activities.core.sign_ups.domain.intervals import (
    close_interval,
    close_lapsed,
    new_check_in,
)

RULES = CheckInRules(ZoneInfo("Asia/Shanghai"), 3, 5, timedelta(minutes=10))
EVENING, MINUTE = datetime(2026, 11, 23, 13, tzinfo=UTC), timedelta(minutes=1)
SEEDS = range(400)


def at(minute: float) -> datetime:
    return EVENING + minute * MINUTE


class Day:
    """Three shifts across midnight, and the attendance that readings leave on them."""

    def __init__(self, random: Random, lengths: list[int], gaps: list[int]) -> None:
        self.rows, self.spans, start = {}, [], 0
        for key in "abc":
            end = start + random.choice(lengths)
            self.spans.append((start, end))
            self.rows[key] = {
                **dict.fromkeys(("_id", "shift_id", "activity_id"), key),
                "status": "accepted",
                "address": "Hall",
                "open": None,
                "intervals": [],
                "start": at(start),
                "opens_at": at(start - 60),
                "end": at(end),
                "closes_at": at(end + 60),
            }
            start = end + random.choice(gaps)

    def read(self, minute: float, shift_id: str | None = None) -> list[ScanReading]:
        rows = [dict(row) for row in self.rows.values()]
        return scans.read_scan(Scan(at(minute), RULES, rows, shift_id=shift_id))

    def record(self, reading: ScanReading, minute: float, *, is_presumed: bool = False) -> None:
        ends = [move.row["end"] for move in reading.moves if move.kind in ("bridge", "hold")]
        for kind, named, time in reading.moves:
            row = self.rows[named["_id"]]
            assert time <= at(minute), "nothing is recorded ahead of time"
            assert bool(row["open"]) == (kind in ("out", "lapse", "retract", "hold"))
            if kind == "out":
                assert row["open"]["at"] <= time <= row["closes_at"]
                self._close(row, close_interval(row["open"], time, "qr", None))
            elif kind == "lapse":
                self._close(row, close_lapsed(row, self.rows.values()))
            elif kind == "hold":
                row["open"] = row["open"] | {"is_bridge": True, "held_at": time}
            elif kind == "retract":
                row["open"] = None
            else:
                assert check_in_refusal(row, time, RULES) is None
                assert all(past["check_out_at"] <= time for past in row["intervals"])
                row["open"] = new_check_in("id", time, "qr", None) | {
                    "scanned_at": at(minute),
                    "is_presumed": is_presumed,
                    "is_bridge": kind == "bridge",
                }
                if ends and kind not in ("bridge", "stayed"):
                    row["open"]["counts_from"] = ends[0]
        assert bool(self.rows[reading.row["_id"]]["open"]) == (reading.action == "in")

    def _close(self, row: dict, interval: dict) -> None:
        row.update(open=None, intervals=[*row["intervals"], interval])

    def run_job(self, minute: float) -> None:
        for row in self.rows.values():
            if row["open"] and at(minute) > row["end" if row["open"]["is_bridge"] else "closes_at"]:
                self._close(row, close_lapsed(row, self.rows.values()))

    def scan(self, minute: int, meant: list[str], *, at_kiosk: bool) -> None:
        """Scan, and give the first of the ``meant`` answers that is offered."""
        self.run_job(minute)
        shown = [key for key, row in self.rows.items() if row["start"] <= at(max(minute, 0))][-1]
        if at(minute) > self.rows[shown]["closes_at"]:
            shown = chr(ord(shown) + 1)
        readings = self.read(minute, None if at_kiosk else shown)
        choices = [reading.choice for reading in list_choices(readings)]
        if at_kiosk or not choices:
            self.record(readings[0], minute, is_presumed=bool(choices))
        if choices:
            answer = next(choice for choice in meant if choice in choices)
            readings = self.read(minute + 0.2) if at_kiosk else readings
            self.record(pick_reading(readings, answer), minute + 0.2)

    def credited(self) -> set[int]:
        self.run_job(9999)
        return {
            minute
            for row in self.rows.values()
            for interval in row["intervals"]
            for minute in range(
                (max(interval["check_in_at"], row["start"]) - EVENING) // MINUTE,
                (min(interval["check_out_at"], row["end"]) - EVENING) // MINUTE,
            )
        }


@pytest.mark.parametrize("at_kiosk", [True, False])
def test_truthful_volunteer_is_credited_exactly_the_minutes_she_served(at_kiosk: bool) -> None:
    arriving, leaving, staying = ["in"], ["stayed_out", "out"], ["continue", "stayed", "in"]
    for seed in SEEDS:
        random = Random(seed)
        day = Day(random, [120, 180], [0, 0, 0, 10, 45, 120])
        (_, end), (start, last), _ = day.spans
        came, left = random.randint(-50, 20), random.randint(start + 50, last)
        steps, away = [(came, arriving), (left, leaving)], set()
        if random.random() < 0.5:
            out, back = random.randint(30, 60), random.randint(65, end - 18)
            steps += [(out, leaving), (back, arriving)]
            away |= {*range(out, back)}
        habit = random.choice(["forgets", "both"] + ["once", "never"] * (start - end <= 10))
        if habit == "once":
            steps.append((end + random.randint(-15, 45), staying))
        elif habit != "never":
            back = max(end + 16, start + random.randint(-14, 40))
            steps += [(back, arriving)] + [(end, leaving)] * (habit == "both")
            away |= {*range(end, back)}
        for minute, meant in sorted(steps):
            day.scan(minute, meant, at_kiosk=at_kiosk)
        served = {*range(max(came, 0), end), *range(start, left)} - away
        assert day.credited() == served, (seed, day.spans, sorted(steps))


@pytest.mark.parametrize("length", [30, 60])
def test_punctual_arrival_for_a_short_shift_is_asked_nothing(length: int) -> None:
    day = Day(Random(0), [length], [0])
    for minute in (-5, 0, 14):
        assert [(each.choice, each.row["_id"]) for each in day.read(minute)] == [("in", "a")]


def test_any_scan_is_valid_repeats_harmlessly_and_can_be_answered_afterwards() -> None:
    for seed in SEEDS:
        random, minute = Random(seed), -70.5
        day = Day(random, [20, 60, 180], [-10, 0, 0, 10, 45, 120])
        while (minute := minute + random.choice([3, 10, 25, 60, 150])) < day.spans[-1][1] + 70:
            if random.random() < 0.8:
                day.run_job(minute)
            if not (readings := day.read(minute)) or readings[0].choice == "continue":
                continue
            offered, story = list_choices(readings), (seed, day.spans, minute)
            assert all(move.at == at(minute) for move in readings[0].moves), "she claimed no past"
            asked_first = deepcopy(day) if offered else day
            day.record(readings[0], minute, is_presumed=bool(offered))
            again = day.read(minute + 0.1)
            assert (again[0].action, again[0].moves) == (readings[0].action, ()), story
            if offered and random.random() < 0.7:
                answer = random.choice(offered)
                asked_first.record(answer, minute)
                assert answer.choice in [reading.choice for reading in again], story
                day.record(pick_reading(again, answer.choice), minute + 0.1)
                assert deepcopy(day).credited() == asked_first.credited(), story


@pytest.mark.parametrize("pause", [0.1, 1, 3, 5])
@pytest.mark.parametrize("first", [-14, -8])
def test_a_shift_left_before_its_start_is_not_resumed_by_the_next_ones_code(first, pause) -> None:
    day = Day(Random(0), [2], [0])
    for number, key in enumerate("abc"):
        came = first + number * (1 + pause)
        if came + 1 >= day.spans[number][0]:
            break
        [arrival] = day.read(came, key)
        assert [(move.kind, move.row["_id"]) for move in arrival.moves] == [("in", key)]
        day.record(arrival, came)
        day.record(day.read(came + 1, key)[0], came + 1)
        assert not any(row["open"] for row in day.rows.values())
