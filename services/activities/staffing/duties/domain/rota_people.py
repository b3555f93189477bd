"""Decide whom a rota's name means. A similar name is never matched, only offered.

A turn's ``hint`` tells namesakes apart: 1234 chooses the 王芳 whose phone or volunteer number ends
in 1234, and a village the one who lives there.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence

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
from shared.rotas.records import Turn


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
        # The villages that the rota writes beside each name.
        self._villages: dict[str, set[str]] = defaultdict(set)
        for turn in turns:
            if turn.hint and not turn.hint.isdecimal():
                self._villages[turn.name].add(turn.hint)

    def identify(self, turn: Turn) -> str:
        """Return the volunteer's id. Raises NotPlaced."""
        namesakes = self._by_name.get(_unpad(turn.name), {})
        # Staff are asked once for each hint of a known name, and only once for an unknown name.
        about = turn.hint if namesakes else ""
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

        A village never chooses anybody: it only raises doubt. Staff are asked if the rota has 王芳
        with two different villages, or with one village while several volunteers have that name.
        """
        if not namesakes:
            return self._remembered.get(turn.name)
        if len(self._villages[turn.name]) > 1:
            return None
        ids = [key for key, person in namesakes.items() if _has_ending(person, turn.hint)]
        ids = ids or [key for key in namesakes if key in self._own_ids] or list(namesakes)
        is_doubted = len(namesakes) > 1 and bool(self._villages[turn.name])
        return ids[0] if len(ids) == 1 and not is_doubted else None


def _unpad(name: str) -> str:
    return "".join(name.casefold().split())


def _has_ending(person: VolunteerReplica, hint: str) -> bool:
    numbers = (person.get("phone") or "", person["number"])
    return hint.isdecimal() and any(number.endswith(hint) for number in numbers)
