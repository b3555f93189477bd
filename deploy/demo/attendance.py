"""Simulate check-ins and check-outs at a shift by QR code, numeric code, location or roll call."""

import threading
import time
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from random import Random

from deploy.demo.client import RequestFailed, Response
from deploy.demo.programme import LAUNCH, POINT
from deploy.demo.sign_ups import roster
from deploy.demo.state import Actor, DemoActivity, DemoState
from shared.json_types import JsonDict

_CHECK_INS, _CHECK_OUTS = "/api/v1/check-ins", "/api/v1/check-outs"
_BATCH_SIZE = 200  # rows per roll-call request
_MAX_SCANS = 4


class CodeBoard:
    """The organiser's screen, which caches the check-in code until it rotates."""

    def __init__(self, stage: DemoState, staged: DemoActivity, shift_id: str) -> None:
        self._stage, self._token = stage, staged.organiser.token
        self._path = f"/api/v1/shifts/{shift_id}/code"
        self._lock = threading.Lock()
        self._code: JsonDict = {}
        self._until = 0.0

    def show(self) -> JsonDict:
        """Return the current code: {url, digits, …}."""
        with self._lock:
            if time.monotonic() >= self._until:
                self._code = self._stage.client.get(self._path, self._token)
                at, next_at = (
                    datetime.fromisoformat(self._code[name]) for name in ("at", "next_at")
                )
                self._until = time.monotonic() + (next_at - at).total_seconds()
            return self._code

    def invalidate(self) -> None:
        """Discard the cached code."""
        with self._lock:
            self._until = 0.0


@dataclass(frozen=True, slots=True)
class Attendee:
    """One volunteer's simulated behaviour at one shift."""

    actor: Actor
    sign_up_id: str
    by: str  # check-in method
    late: bool
    absent: bool
    forgets: bool  # never checks out
    early: bool  # leaves early
    twice: bool  # sends duplicate requests


@dataclass(slots=True)
class ShiftSimulation:
    """A simulated shift in progress; ``board`` displays its check-in code."""

    stage: DemoState
    staged: DemoActivity
    shift: JsonDict
    attendees: list[Attendee]
    board: CodeBoard

    @property
    def start(self) -> datetime:
        return datetime.fromisoformat(self.shift["start"])

    @property
    def end(self) -> datetime:
        return datetime.fromisoformat(self.shift["end"])

    def wait_until(self, moment: datetime) -> None:
        """Advance the clock and refresh the code."""
        self.stage.clock.move_to(moment)
        self.board.invalidate()

    def check_in(self, name: str, attendees: Sequence[Attendee]) -> None:
        """Check the volunteers in concurrently; some submit twice."""
        taps = [attendee for attendee in attendees for _ in range(1 + attendee.twice)]
        self.stage.random.shuffle(taps)
        ids = self.stage.phases.all(name, taps, self._send_check_in)
        first: dict[str, str] = {}
        for attendee, attendance_id in zip(taps, ids, strict=True):
            first_id = first.setdefault(attendee.sign_up_id, attendance_id)
            if attendee.twice:
                self.stage.log.compare(f"check-in {attendee.sign_up_id}", first_id, attendance_id)

    def check_out(self, name: str, attendees: Sequence[Attendee]) -> None:
        """Check the volunteers out; a duplicate must get the same response."""
        self.stage.phases.all(name, attendees, self._send_check_out)

    def roll_call(self, name: str, action: str, attendees: Sequence[Attendee]) -> None:
        """Check the volunteers in or out by roll call, sending each request twice."""
        rolls = [attendees[at : at + _BATCH_SIZE] for at in range(0, len(attendees), _BATCH_SIZE)]
        path = f"/api/v1/shifts/{self.shift['shift_id']}/roll-call"

        def send(roll: Sequence[Attendee]) -> None:
            rows = [{"sign_up_id": attendee.sign_up_id, "action": action} for attendee in roll]
            key = f"{action} {roll[0].sign_up_id} {self.stage.clock.now():%H}"
            token = self.staged.organiser.token
            first = self.stage.client.send_ok("POST", path, {"rows": rows}, token=token, key=key)
            again = self.stage.client.send_ok("POST", path, {"rows": rows}, token=token)
            self._note_roll(action, first, again)

        self.stage.phases.all(name, rolls, send)

    def _note_roll(self, action: str, first: JsonDict, again: JsonDict) -> None:
        log = self.stage.log
        for row, retried_row in zip(first["rows"], again["rows"], strict=True):
            if row["outcome"] == "refused":
                raise RequestFailed(f"roll call: {row['reason']}")
            attendance_id = row["attendance"]["attendance_id"]
            log.compare("roll call", attendance_id, retried_row["attendance"]["attendance_id"])
            (log.record_check_in if action == "in" else log.record_check_out)(attendance_id)

    def _send_check_in(self, attendee: Attendee) -> str:
        attendance = self._submit(_CHECK_INS, attendee)
        self.stage.log.record_check_in(attendance["attendance_id"])
        return str(attendance["attendance_id"])

    def _send_check_out(self, attendee: Attendee) -> None:
        attendance = self._submit(_CHECK_OUTS, attendee)
        self.stage.log.record_check_out(attendance["attendance_id"])
        if attendee.twice:
            again = self._submit(_CHECK_OUTS, attendee)
            self.stage.log.compare(f"check-out {attendee.sign_up_id}", attendance, again)

    def _submit(self, path: str, attendee: Attendee) -> JsonDict:
        """Submit a check-in or check-out, rescanning if the code has rotated meanwhile."""
        response: Response | None = None
        for _ in range(_MAX_SCANS):
            body = self._proof(attendee)
            response = self.stage.client.send("POST", path, body, token=attendee.actor.token)
            if response.problem not in ("code-expired", "wrong-digits"):
                break
            self.board.invalidate()
        if response is None or not response.ok:
            raise RequestFailed(f"{path} at {self.staged.planned.title}: {response}")
        attendance: JsonDict = response.data
        return attendance

    def _proof(self, attendee: Attendee) -> JsonDict:
        if attendee.by == "location":
            place = Random(attendee.sign_up_id)
            near = [degrees + place.uniform(-0.001, 0.001) for degrees in POINT]
            where = {"latitude": near[0], "longitude": near[1], "accuracy": place.randint(8, 60)}
            return {"shift_id": self.shift["shift_id"], **where}
        code = self.board.show()
        if attendee.by == "digits":
            return {"shift_id": self.shift["shift_id"], "digits": code["digits"]}
        return {"token": code["url"]}


def prepare_shift(stage: DemoState, staged: DemoActivity, shift: JsonDict) -> ShiftSimulation:
    """Load the shift's roster and assign each volunteer a behaviour."""
    rows = roster(stage, staged, shift["shift_id"], "accepted")
    attendees = [_make_attendee(stage, staged, row) for row in rows]
    board = CodeBoard(stage, staged, shift["shift_id"])
    return ShiftSimulation(stage, staged, shift, attendees, board)


def _make_attendee(stage: DemoState, staged: DemoActivity, row: JsonDict) -> Attendee:
    """Choose a behaviour that is deterministic for the volunteer and activity."""
    special = staged.planned.special
    rng = Random(f"{staged.planned.title} {stage.by_id[row['volunteer_id']].person.index}")
    by = "digits" if rng.random() < 0.12 else "qr"
    if special == "location" and rng.random() < 0.6:
        by = "location"
    steady = special == "camp"
    return Attendee(
        stage.by_id[row["volunteer_id"]],
        row["sign_up_id"],
        by,
        late=special != LAUNCH and rng.random() < 0.15,
        absent=not steady and rng.random() < 0.04,
        forgets=not steady and rng.random() < 0.03,
        early=special != LAUNCH and rng.random() < 0.10,
        twice=rng.random() < 0.05,
    )


def minutes(count: float) -> timedelta:
    return timedelta(minutes=count)
