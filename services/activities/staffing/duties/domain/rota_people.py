"""Decide whom a rota's name means. A similar name is never matched, only offered.

A turn's ``hint`` tells namesakes apart: 1234 chooses the 王芳 whose phone or volunteer number ends
in 1234, and a village the one who lives there. A mark such as （大） only raises doubt.
"""

from collections import defaultdict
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
from shared.json_types import JsonDict
from shared.people.matching import Doubt, Match, decide, is_namesake_mark, may_live_in
from shared.rotas.records import AGAIN, Turn


def with_marks_as_hints(turns: Sequence[Turn]) -> list[Turn]:
    """Make the 大 of 刘英（大） a hint, as it tells her from a namesake."""
    return [
        replace(turn, hint=turn.remark, remark="")
        if not turn.hint and is_namesake_mark(turn.remark)
        else turn
        for turn in turns
    ]


class RotaPeople:
    """The duty's people, and the ``others`` of the office who have one of the rota's names.

    ``chosen`` gives the person for each id that is an answer, who may since have been merged.
    ``remembered`` gives the one whom the office usually means by a name that nobody has.
    ``villages`` gives the organisations' paths for each hint that names any.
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
        villages: Mapping[str, Sequence[str]] | None = None,
    ) -> None:
        self._rota = rota
        self._chosen = chosen
        self._remembered = remembered
        self._villages = villages or {}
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
            if turn.hint and not (turn.hint.isdecimal() or turn.hint.startswith(AGAIN)):
                self._hints[turn.name].add(turn.hint)

    def identify(self, turn: Turn) -> str:
        """Return the volunteer's id. Raises NotPlaced."""
        namesakes = self._by_name.get(_unpad(turn.name), {})
        about = self._about(turn)
        key = self.key_of(turn)
        # An answer from staff, even "skip", overrules the automatic match.
        volunteer_id = None if key in self._rota["answers"] else self._find(turn, namesakes)
        if volunteer_id is None:
            answer = ask(self._rota, "person", turn.name, list(namesakes), about=about)
            if answer not in self._chosen:  # it is REOPENED, or the chosen woman has left
                raise NotPlaced(Issue("person", turn.name, (*namesakes, SKIP), key))
            return self._chosen[answer]
        return volunteer_id

    def key_of(self, turn: Turn) -> str:
        """Return the key of the question about a turn's person."""
        return question_key("person", turn.name, self._about(turn))

    def _about(self, turn: Turn) -> str:
        # Staff are asked once for each hint of a known name, and once for an unknown name, unless
        # the rota has it with several hints.
        is_distinguished = len(self._hints[turn.name]) > 1 or turn.hint.startswith(AGAIN)
        return turn.hint if _unpad(turn.name) in self._by_name or is_distinguished else ""

    def knows(self, name: str) -> bool:
        return _unpad(name) in self._by_name or name in self._remembered

    def _find(self, turn: Turn, namesakes: Mapping[str, VolunteerReplica]) -> str | None:
        """Return the id of the volunteer whom a turn names, or None if that is unclear.

        A phone, number or village decides between namesakes. Otherwise the duty's own person is
        meant. Staff are asked if the rota has 王芳 with a mark, with a phone or village that is not
        hers, or with villages that do not tell the women of that name apart.
        """
        people: list[JsonDict] = [dict(person) for person in namesakes.values()]
        if people and (paths := self._villages.get(turn.hint)):
            local = [person for person in people if may_live_in(person, paths)]
            # A woman who is filed under her town is judged as if the village were unknown.
            if all(person["organisation_path"].startswith(tuple(paths)) for person in local):
                return _decide_id(Match.among(local, people))
        hints = self._hints[turn.name]
        doubt: Doubt | None = None
        if len(hints) > 1 or turn.hint.startswith(AGAIN):
            doubt = "repeated"
        elif is_namesake_mark(turn.hint) or (hints and len(namesakes) > 1):
            doubt = "marked"
        if not namesakes:
            return None if doubt else self._remembered.get(turn.name)
        fitting = [person for person in people if _has_ending(person, turn.hint)]
        if not fitting:
            is_phone = turn.hint.isdecimal() and len(turn.hint) > 2
            possible = [person for person in people if not (is_phone and person.get("phone"))]
            fitting = [person for person in possible if person["_id"] in self._own_ids] or possible
        return _decide_id(Match.among(fitting, people), doubt)


def _decide_id(match: Match, doubt: Doubt | None = None) -> str | None:
    person = decide(match, doubt).person
    return person["_id"] if person else None


def _unpad(name: str) -> str:
    return "".join(name.casefold().split())


def _has_ending(person: JsonDict, hint: str) -> bool:
    numbers = (person.get("phone") or "", person["number"])
    return hint.isdecimal() and any(number.endswith(hint) for number in numbers)
