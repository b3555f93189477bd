"""Plan a woman's visit to a shift at whose door she waits: her scans, and what the office does.

Times are minutes from the start of the shift, which lasts three hours. laws/waiting.py plays a
visit. This module only chooses one.
"""

from dataclasses import dataclass
from typing import Literal

from tests.simulation.feature import Turn

Deed = Literal[
    "arrives",
    "leaves",
    "returns",
    "joins another activity",
    "the shift is ended",
    "the ending is undone",
    "check-out has closed",
    "the activity is closed",
    "a correction is sent",
    "the correction is approved",
]

SHIFT_MINUTES = 180
OTHER_SHIFT_STARTS = 70
LAST_MINUTE = 290
SCANS = ("arrives", "leaves", "returns")


@dataclass(frozen=True, order=True)
class Happening:
    minute: int
    deed: Deed

    def __str__(self) -> str:
        return f"{self.deed} at {self.minute}"


@dataclass(frozen=True)
class Visit:
    """What happens at one shift. She is decided on in the ``way`` named, after ``decided_after``.

    One other woman always has a place and never scans. With ``has_company``, a third one checks in.
    """

    way: str
    cause: str
    has_company: bool
    correction: str
    happenings: tuple[Happening, ...]
    decided_after: Happening

    def __str__(self) -> str:
        parts = []
        for happening in self.happenings:
            parts.append(str(happening))
            if happening.deed == "a correction is sent":
                parts[-1] += f" ({self.correction})"
            if happening == self.decided_after:
                parts.append(self.way.upper())
        company = "with company" if self.has_company else "alone"
        return f"({self.cause}, {company}): {', '.join(parts)}"

    @property
    def last_scan(self) -> Happening:
        """Her last scan before the decision."""
        return max(
            row for row in self.happenings if row.deed in SCANS and row <= self.decided_after
        )


CORRECTIONS = {
    "none": (0, 0),
    "an earlier end": (0, -70),
    "a later start": (20, 0),
    "a later end": (0, 30),
    "the day before": (-24 * 60, -24 * 60),
}
"""By how many minutes a correction moves the shift's start and end."""

WAYS_TO_BE_TURNED_AWAY = ("Not here", "accepted, then Not here", "nobody decides")
_WAYS_AT_ANY_TIME = (
    "accepted",
    "accepted in bulk",
    "restored after Not here",
    "accepted, then restored after Not here",
    "accepted, then Not here and back at once",
    *WAYS_TO_BE_TURNED_AWAY,
)
_WAYS_DURING_THE_SHIFT = ("pasted", "added")
_WAYS_WHILE_PRESENT = ("pasted as here", "added as here", "ticked in the roll call")
# These ways exist only for these causes of waiting, and only soon after an early arrival.
_CAUSES_OF_EARLY_WAYS = {
    "promoted": ("on the waitlist",),
    "stands in": ("on the waitlist", "the shift is full", "typed digits"),
    "scans the QR code": ("typed digits",),
}
_CAUSES = ("typed digits", "the organiser chooses", "the shift is full", "on the waitlist")
_MOVEMENTS = {
    "stays": (),
    "leaves at the end": (Happening(175, "leaves"),),
    "leaves early": (Happening(30, "leaves"),),
    "takes a break": (Happening(30, "leaves"), Happening(60, "returns")),
    "takes a break and leaves": (
        Happening(30, "leaves"),
        Happening(60, "returns"),
        Happening(150, "leaves"),
    ),
    "goes on": (Happening(30, "leaves"), Happening(OTHER_SHIFT_STARTS, "joins another activity")),
}
_ENDINGS = {
    "none": (),
    "on time": (Happening(185, "the shift is ended"),),
    "early": (Happening(120, "the shift is ended"),),
    "early and undone": (
        Happening(120, "the shift is ended"),
        Happening(130, "the ending is undone"),
    ),
    "early, undone and on time": (
        Happening(120, "the shift is ended"),
        Happening(130, "the ending is undone"),
        Happening(185, "the shift is ended"),
    ),
    "closed afterwards": (Happening(260, "the activity is closed"),),
}


def pick_visit(turn: Turn) -> Visit:
    ways = (*_WAYS_AT_ANY_TIME, *_WAYS_DURING_THE_SHIFT, *_WAYS_WHILE_PRESENT)
    way = turn.pick("way", (*ways, *_CAUSES_OF_EARLY_WAYS))
    cause = turn.pick("cause", _CAUSES_OF_EARLY_WAYS.get(way, _CAUSES))
    arrivals = (-40,) if way in _CAUSES_OF_EARLY_WAYS else (5, -40)
    endings = ("on time", "closed afterwards") if way == "nobody decides" else _ENDINGS
    happenings = [
        Happening(turn.pick("arrival", arrivals), "arrives"),
        *_MOVEMENTS[turn.pick("movements", _MOVEMENTS)],
        *_ENDINGS[turn.pick("ending", endings)],
        Happening(250, "check-out has closed"),
    ]
    correction = turn.pick("correction", ("none", "none", *CORRECTIONS))
    if correction != "none":
        happenings.append(Happening(270, "a correction is sent"))
        happenings.append(Happening(280, "the correction is approved"))
    happenings.sort()
    moments = {str(row): row for row in _list_moments(way, happenings)}
    decided_after = moments[turn.pick("decided after", moments)]
    return Visit(way, cause, turn.chance("company"), correction, tuple(happenings), decided_after)


def _list_moments(way: str, happenings: list[Happening]) -> list[Happening]:
    """Return the happenings after which she can be decided on in this way."""
    if way in _CAUSES_OF_EARLY_WAYS:
        return happenings[:1]
    if way == "nobody decides":
        return happenings[-1:]
    if way in _WAYS_AT_ANY_TIME:
        return happenings
    moments = []
    is_present = is_ended = False
    for happening in happenings:
        if happening.deed in SCANS:
            is_present = happening.deed != "leaves"
        elif happening.deed in ("the shift is ended", "the ending is undone"):
            is_ended = happening.deed == "the shift is ended"
        is_running = happening.minute < SHIFT_MINUTES and not is_ended
        if is_running and (is_present or way in _WAYS_DURING_THE_SHIFT):
            moments.append(happening)
    return moments
