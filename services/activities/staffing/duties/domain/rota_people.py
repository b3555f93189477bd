"""Decide whom a rota's name means. A similar name is never matched, only offered.

A turn's ``hint`` tells namesakes apart: 1234 chooses the 王芳 whose phone or volunteer number ends
in 1234. A village, or a mark such as （大）, only raises doubt.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.rotas import (
    SKIP,
    Issue,
    NotPlaced,
    Rota,
    ask,
    question_key,
)
from shared.people.matching import Doubt, Match, decide, is_namesake_mark
from shared.rotas.records import Turn
from shared.storage.mongo import Document

_AGAIN = "#"
"""Begins the hint of a name that one cell has again for the same shift: "#2"."""


def with_marks_as_hints(turns: Sequence[Turn]) -> list[Turn]:
    """Give a hint to the names that may be two women: 刘英（大）, and the second of 王芳、王芳."""
    counts: Counter[str] = Counter()
    hinted = []
    for turn in turns:
        counts[repr(turn)] += 1
        if not turn.hint and is_namesake_mark(turn.remark):
            hinted.append(replace(turn, hint=turn.remark, remark=""))
        elif not turn.hint and counts[repr(turn)] > 1:
            hinted.append(replace(turn, hint=f"{_AGAIN}{counts[repr(turn)]}"))
        else:
            hinted.append(turn)
    return hinted


class RotaPeople:
    """The duty's people, and the ``others`` of the office who have one of the rota's names.

    ``chosen`` gives the person for each id that is an answer, who may since have been merged.
    ``remembered`` gives the one whom the office usually means by a name that nobody has.
    """

    def __init__(
        self,
        rota: Rota,
        turns: Sequence[Turn],
        month: Month,
        others: Iterable[VolunteerReplica],
        *,
        chosen: Mapping[str, str],
        remembered: Mapping[str, str],
    ) -> None:
        self._rota = rota
        self._chosen = chosen
        self._remembered = remembered
        seated = {seat.volunteer_id for cell in month.cells for seat in cell.seats}
        # The duty's own people are its members, and anybody who has a shift in this month.
        self._own_ids = (seated & month.people.keys()) | month.members.keys()
        # Volunteers by their name without spaces, and then by id.
        self._by_name: dict[str, dict[str, VolunteerReplica]] = defaultdict(dict)
        for person in (*(month.people[key] for key in sorted(self._own_ids)), *others):
            self._by_name[_unpad(person["name"])][person["_id"]] = person
        # The villages and marks that the rota writes beside each name.
        self._hints: dict[str, set[str]] = defaultdict(set)
        for turn in turns:
            if turn.hint and not (turn.hint.isdecimal() or turn.hint.startswith(_AGAIN)):
                self._hints[turn.name].add(turn.hint)

    def identify(self, turn: Turn) -> str:
        """Return the volunteer's id. Raises NotPlaced."""
        namesakes = self._by_name.get(_unpad(turn.name), {})
        # Staff are asked once for each hint of a known name, and once for an unknown name, unless
        # the rota has it with several hints.
        is_distinguished = len(self._hints[turn.name]) > 1 or turn.hint.startswith(_AGAIN)
        about = turn.hint if namesakes or is_distinguished else ""
        key = question_key("person", turn.name, about)
        # An answer from staff, even "skip", overrules the automatic match.
        volunteer_id = None if key in self._rota["answers"] else self._find(turn, namesakes)
        if volunteer_id is None:
            answer = ask(self._rota, "person", turn.name, list(namesakes), about=about)
            if answer not in self._chosen:  # the chosen volunteer has left since
                raise NotPlaced(Issue("person", turn.name, (*namesakes, SKIP), key))
            return self._chosen[answer]
        return volunteer_id

    def knows(self, name: str) -> bool:
        return _unpad(name) in self._by_name or name in self._remembered

    def _find(self, turn: Turn, namesakes: Mapping[str, VolunteerReplica]) -> str | None:
        """Return the id of the volunteer whom a turn names, or None if that is unclear.

        A phone or number decides between namesakes. Otherwise the duty's own person is meant.

        Staff are asked if the rota has 王芳 with two different villages, with one village while
        several volunteers have that name, with a mark, or with a phone that is not hers.
        """
        hints = self._hints[turn.name]
        doubt: Doubt | None = None
        if len(hints) > 1 or turn.hint.startswith(_AGAIN):
            doubt = "repeated"
        elif is_namesake_mark(turn.hint) or (hints and len(namesakes) > 1):
            doubt = "marked"
        if not namesakes:
            return None if doubt else self._remembered.get(turn.name)
        people = [dict(person) for person in namesakes.values()]
        fitting = [person for person in people if _has_ending(person, turn.hint)]
        if not fitting:
            is_phone = turn.hint.isdecimal() and len(turn.hint) > 2
            possible = [person for person in people if not (is_phone and person.get("phone"))]
            fitting = [person for person in possible if person["_id"] in self._own_ids] or possible
        person = decide(Match.among(fitting, people), doubt).person
        return person["_id"] if person else None


def _unpad(name: str) -> str:
    return "".join(name.casefold().split())


def _has_ending(person: Document, hint: str) -> bool:
    numbers = (person.get("phone") or "", person["number"])
    return hint.isdecimal() and any(number.endswith(hint) for number in numbers)
