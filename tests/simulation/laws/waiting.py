"""Waiting changes only who decides.

A visit is played twice. In a copy of the county the woman has a place before her first scan, and
checks in and out like anybody else. In the county itself she waits at the door and gets her place
later. Both must end with the same rosters and hours. If she is turned away instead, the copy is one
in which she never scanned.

The decision may be refused only while a correction of the shift waits. The organiser then tries
again after its approval, and that must work.
"""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial

from tests.simulation.cast import Organisation, Person
from tests.simulation.county import County, Refused, Reply
from tests.simulation.features import door_visits
from tests.simulation.features.door_visits import Happening, Visit
from tests.simulation.features.intentions import give_up_cancelled, track
from tests.simulation.features.past_corrections import approve_correction, note_batch
from tests.simulation.features.programme import build_shift, publish, require_done
from tests.simulation.laws import snapshots
from tests.simulation.laws.snapshots import Snapshot
from tests.simulation.violations import Violation

LAW = "Waiting changes only who decides"
_MINUTE = timedelta(minutes=1)
_WORD = "电话"


@dataclass(frozen=True)
class Cast:
    """``absentee`` has a place and never scans. ``companion`` checks in if there is company."""

    organiser: Person
    organisation: Organisation
    woman: Person
    absentee: Person
    companion: Person


@dataclass(frozen=True)
class _Scene:
    """The published activities: that of the visit, and the one that she may go on to."""

    start: datetime
    activity_id: str
    shift_id: str
    other_shift_id: str | None


def check(county: County, cast: Cast, visit: Visit) -> None:
    """Play the visit with and without waiting, and compare the results."""
    scene = _prepare(county, cast, visit)
    county.bus.settle()
    is_turned_away = visit.way in door_visits.WAYS_TO_BE_TURNED_AWAY
    with county.copy() as copy:
        twin = _NeverScanned if is_turned_away else _Admitted
        expected = twin(copy, cast, visit, scene).play()
    for _, violation in copy.violations.values():
        county.report(violation)
    actual = _Waiting(county, cast, visit, scene).play()
    for path, detail in snapshots.find_differences(expected, actual):
        county.report(Violation(LAW, f'"{visit.way}" changes {path}', detail))


def _prepare(county: County, cast: Cast, visit: Visit) -> _Scene:
    start = county.from_now(minutes=50).replace(second=0, microsecond=0)
    holders = [cast.absentee, cast.companion] if visit.has_company else [cast.absentee]
    is_full = visit.cause in ("the shift is full", "on the waitlist")
    shift = build_shift(start, door_visits.SHIFT_MINUTES / 60, len(holders) if is_full else 5)
    mode = "organiser_chooses" if visit.cause == "the organiser chooses" else "first_come"
    activity = publish(county, cast.organiser, cast.organisation, shifts=[shift], mode=mode)
    shift_id = activity["shifts"][0]["shift_id"]
    for holder in holders:
        _add(county, cast.organiser, shift_id, holder)
    if visit.cause == "on the waitlist":
        with track(county, "signs up", [cast.woman]):
            county.call(cast.woman, f"POST shifts/{shift_id}/sign-ups")
    other_shift_id = None
    if any(row.deed == "joins another activity" for row in visit.happenings):
        shifts = [build_shift(start + door_visits.OTHER_SHIFT_STARTS * _MINUTE, hours=1)]
        other = publish(county, cast.organiser, cast.organisation, shifts=shifts, address="村委会")
        other_shift_id = other["shifts"][0]["shift_id"]
    return _Scene(start, activity["activity_id"], shift_id, other_shift_id)


def _add(county: County, organiser: Person, shift_id: str, person: Person, here=False) -> None:
    body = {"people": [{"volunteer_id": person.id}], "word": _WORD, "over_places": True}
    with track(county, "admits", [person]):
        require_done(county.call(organiser, f"POST shifts/{shift_id}/entries", here=here, **body))


class _Play:
    """Plays what is the same in both counties. A subclass adds her scans and the decision."""

    def __init__(self, county: County, cast: Cast, visit: Visit, scene: _Scene) -> None:
        self.county = county
        self.cast = cast
        self.visit = visit
        self.scene = scene
        self._batch: dict = {}

    def scan(self, happening: Happening) -> None:
        """Let her arrive, leave or return."""

    def follow(self, happening: Happening) -> None:
        """Do what the office does about her after this happening."""

    def finish(self) -> None:
        """Do what is left after the last happening."""

    def play(self) -> Snapshot:
        for happening in self.visit.happenings:
            self.wait_until(happening.minute)
            if happening.deed in door_visits.SCANS:
                self.scan(happening)
            else:
                self._let_happen(happening)
            if happening.deed == "arrives" and self.visit.has_company:
                self.county.token(self.cast.companion)
                self.county.system.clock.now = self.county.now.replace(second=40)
                self.send_code(self.cast.companion, "POST check-ins")
            self.follow(happening)
        self.finish()
        self.wait_until(door_visits.LAST_MINUTE + 10)
        self.county.bus.settle(all_jobs=True)
        return self._read()

    def wait_until(self, minute: int) -> None:
        """Wait, and sign in first, so that a request has the same second in both counties."""
        county = self.county
        county.bus.settle()
        county.wait_until(self.scene.start + minute * _MINUTE)
        for person in (self.cast.organiser, self.cast.woman):
            county.token(person)
        county.system.clock.now = county.now.replace(second=20)

    def organise(self, route: str, **body) -> dict:
        return self.county.call(self.cast.organiser, route, **body)

    def send_code(self, person: Person, route: str, shift_id: str = "", **body) -> dict:
        code = self.organise(f"GET shifts/{shift_id or self.scene.shift_id}/code")
        return self.county.call(person, route, token=code["url"], **body)

    def check_in_or_out(self, happening: Happening) -> None:
        route = "POST check-outs" if happening.deed == "leaves" else "POST check-ins"
        self.send_code(self.cast.woman, route)

    def find_row(self, person: Person) -> dict:
        rows = self._read_roster(self.scene.shift_id)
        return next(row for row in rows if row["volunteer_id"] == person.id)

    def remove_absentee(self) -> None:
        sign_up_id = self.find_row(self.cast.absentee)["sign_up_id"]
        with track(self.county, "declines"):
            self.organise(f"POST sign-ups/{sign_up_id}/decline", reason="来电请假")

    def _let_happen(self, happening: Happening) -> None:
        activity = f"POST activities/{self.scene.activity_id}"
        if happening.deed == "joins another activity":
            with track(self.county, "signs up", [self.cast.woman]):
                self.send_code(self.cast.woman, "POST check-ins/join", self.scene.other_shift_id)
        elif happening.deed == "the shift is ended":
            with track(self.county, "declines"):
                self.organise(f"{activity}/end")
        elif happening.deed == "the ending is undone":
            with track(self.county, "accepts"):
                self.organise(f"{activity}/end/undo")
        elif happening.deed == "the activity is closed":
            with track(self.county, "declines"):
                self.organise(f"{activity}/close")
        elif happening.deed == "a correction is sent":
            self._send_correction()
        elif happening.deed == "the correction is approved":
            approve_correction(self.county, self._batch)

    def _send_correction(self) -> None:
        [shift] = self.organise(f"GET activities/{self.scene.activity_id}")["shifts"]
        moves = zip(("start", "end"), door_visits.CORRECTIONS[self.visit.correction], strict=True)
        times = {
            name: (datetime.fromisoformat(shift[name]) + minutes * _MINUTE).isoformat()
            for name, minutes in moves
        }
        body = {"shifts": [{"shift_id": self.scene.shift_id, **times}], "reason": "已对照签到表"}
        self._batch = note_batch(self.county, self.organise("POST attendances/corrections", **body))

    def _read_roster(self, shift_id: str) -> list[dict]:
        return self.organise(f"GET rosters?shift_id={shift_id}")["items"]

    def _read(self) -> Snapshot:
        """Return each woman's hours and what the rosters say of her, by her part in the visit."""
        cast = self.cast
        parts = {"her": cast.woman, "companion": cast.companion, "absentee": cast.absentee}
        shifts = {"shift": self.scene.shift_id, "other shift": self.scene.other_shift_id}
        rosters = {name: self._read_roster(key) for name, key in shifts.items() if key}
        snapshot = {}
        for part, person in parts.items():
            snapshot[part] = {
                name: _describe(row)
                for name, rows in rosters.items()
                for row in rows
                if row["volunteer_id"] == person.id
            }
            hours = snapshots.read(self.county, f"hours/volunteers/{person.id}")
            snapshot[part]["hours"] = hours.get("minutes")
        return snapshot


def _describe(row: dict) -> dict | None:
    """Return a roster row without who decided, or None for somebody without a place or a stay."""
    stays = sorted(
        (stay["check_in_at"], stay["check_out_at"] or "")
        for stay in row["attendances"]
        if not stay["void"]
    )
    if row["status"] not in ("accepted", "no_show") and not stays:
        return None
    return {
        "attendance": stays,
        "credit": row["minutes_credited"],
        "status": row["status"],
        "unrecorded": "unrecorded" in row["marks"],
    }


class _NeverScanned(_Play):
    """The twin of a woman who is turned away."""


class _Admitted(_Play):
    """The twin of a woman who gets a place: she has it from her first scan."""

    def scan(self, happening: Happening) -> None:
        if happening.deed != "arrives":
            with suppress(Refused):  # the shift may have been ended
                self.check_in_or_out(happening)
            return
        arrives_at = self.county.now
        _add(self.county, self.cast.organiser, self.scene.shift_id, self.cast.woman)
        self.county.system.clock.now = arrives_at
        self.check_in_or_out(happening)

    def follow(self, happening: Happening) -> None:
        if happening == self.visit.decided_after and self.visit.way in ("promoted", "stands in"):
            self.remove_absentee()


class _Waiting(_Play):
    """The woman who waits."""

    _sign_up_id = ""
    _is_postponed = False

    def scan(self, happening: Happening) -> None:
        if happening.deed == "arrives":
            self._sign_up_id = self._join()["sign_up_id"]
            return
        with suppress(Refused):  # a refusal that loses her time shows in the comparison
            if self._has_place():
                self.check_in_or_out(happening)
            else:
                self._join(leaving=happening.deed == "leaves")

    def follow(self, happening: Happening) -> None:
        visit = self.visit
        if happening.deed == "arrives" and visit.way.startswith("accepted, then"):
            self._accept()
        if happening == visit.last_scan and visit.way.endswith("restored after Not here"):
            self.wait_until(happening.minute + 1)
            self._turn_away()
        if happening == visit.decided_after:
            self.wait_until(happening.minute + 3)
            self._decide(may_be_postponed=happening.deed == "a correction is sent")

    def finish(self) -> None:
        if self._is_postponed:
            self.wait_until(door_visits.LAST_MINUTE)
            self._decide(may_be_postponed=False)

    def _decide(self, *, may_be_postponed: bool) -> None:
        try:
            self._choose_decision()()
        except Refused as refusal:
            if may_be_postponed:
                self._is_postponed = True
                return
            # Removing an attendance that a colleague has approved takes another correction.
            if refusal.reply.problem != "entered-afterwards":
                kind = f'"{self.visit.way}" is refused with {refusal.reply.problem}'
                self.county.report(Violation(LAW, kind))
            raise

    def _choose_decision(self) -> Callable[[], object]:
        cast = self.cast
        add = partial(_add, self.county, cast.organiser, self.scene.shift_id, cast.woman)
        return {
            "accepted": self._accept,
            "accepted in bulk": self._accept_in_bulk,
            "restored after Not here": self._accept,
            "accepted, then restored after Not here": self._accept,
            "accepted, then Not here and back at once": self._turn_away_and_accept,
            "Not here": self._turn_away,
            "accepted, then Not here": self._turn_away,
            "nobody decides": lambda: None,
            "pasted": partial(self._paste, here=False),
            "pasted as here": partial(self._paste, here=True),
            "added": add,
            "added as here": partial(add, here=True),
            "ticked in the roll call": self._call_roll,
            "promoted": self.remove_absentee,
            "stands in": self._stand_in,
            "scans the QR code": partial(self.send_code, cast.woman, "POST check-ins/join"),
        }[self.visit.way]

    def _has_place(self) -> bool:
        return self.find_row(self.cast.woman)["status"] == "accepted"

    def _join(self, **body) -> dict:
        code = self.organise(f"GET shifts/{self.scene.shift_id}/code")
        if self.visit.cause == "typed digits":
            body["digits"] = code["digits"]
        else:
            body["token"] = code["url"]
        with track(self.county, "signs up", [self.cast.woman]):
            return self.county.call(self.cast.woman, "POST check-ins/join", **body)

    def _admit(self, route: str, **body) -> dict:
        with track(self.county, "admits", [self.cast.woman]):
            return self.organise(route, **body)

    def _accept(self) -> None:
        self._admit(f"POST sign-ups/{self._sign_up_id}/accept")

    def _accept_in_bulk(self) -> None:
        """Use the page, as the API has no bulk decision. It answers a refusal with a redirect."""
        path = f"/organise/{self.scene.activity_id}/decide"
        fields = {"people": self._sign_up_id, "verdict": "accept"}
        with track(self.county, "admits", [self.cast.woman]):
            self.county.post_page(self.cast.organiser, path, fields)
        if not self._has_place():
            raise Refused(path, Reply(409, {"type": "not-accepted"}))

    def _turn_away(self) -> None:
        with track(self.county, "declines"):
            self.organise(f"POST sign-ups/{self._sign_up_id}/not-here")

    def _turn_away_and_accept(self) -> None:
        self._turn_away()
        self._accept()

    def _paste(self, *, here: bool) -> None:
        route = f"POST shifts/{self.scene.shift_id}/pasted-list"
        text = f"1. {self.cast.woman.number}"
        require_done(self._admit(route, text=text, word=_WORD, here=here, over_places=True))

    def _call_roll(self) -> None:
        row = {"action": "in", "volunteer_id": self.cast.woman.id}
        row |= {"walk_in": True, "over_places": True}
        require_done(self._admit(f"POST shifts/{self.scene.shift_id}/roll-call", rows=[row]))

    def _stand_in(self) -> None:
        county = self.county
        giver_id = self.find_row(self.cast.absentee)["sign_up_id"]
        offer = county.call(self.cast.absentee, f"POST sign-ups/{giver_id}/stand-in-offer")
        route = f"POST shifts/{self.scene.shift_id}/stand-in-offers/{offer['offer_id']}/take"
        with track(county, "signs up", [self.cast.woman]):
            county.call(self.cast.woman, route)
        give_up_cancelled(county, [county.db.activities["sign_ups"].find_one({"_id": giver_id})])
