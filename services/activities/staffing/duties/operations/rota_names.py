"""Look up a rota's names among the people whom the caller may put on duty.

If nobody has a name as written, such as 沈姐, staff are asked who is meant. The answer is
remembered for the organisation's later imports.
"""

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from typing import cast

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.on_site.remembered_names.operations import OfficeMemory, WrittenName
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.rota_people import RotaPeople
from services.activities.staffing.duties.domain.rotas import Rota
from shared.people.details import PersonDetails
from shared.people.directory import Directory
from shared.people.matching import MAX_CANDIDATES, is_former
from shared.people.names import addressed_name
from shared.people.similar_names import SimilarNames
from shared.replicas.records import OrganisationReplica
from shared.rotas.records import Turn
from shared.security.auth import Identity
from shared.storage.mongo import Document

_MAX_RECALLED = 50
_ID_LENGTH = 24
_VILLAGE_NAME = re.compile("(..+?)(?:村|社区)")


class NameSearch:
    """The caller's people and the month's. Whoever is found is added to ``month.people``."""

    def __init__(self, month: Month, by: Identity, context: Context) -> None:
        self._month = month
        self._context = context
        rows = context.store.people.rows
        self.directory = Directory(
            rows, by.paths("organiser"), context.today, roster_ids=list(month.people)
        )
        self._memory = OfficeMemory(month.duty["organisation_id"], self.directory, context)

    def load_people(self, rota: Rota, turns: Sequence[Turn]) -> RotaPeople:
        names = list(dict.fromkeys(turn.name for turn in turns))
        others = self.directory.find_by_names(names)
        known = {person["name"] for person in others}
        unknown = [name for name in names if name not in known][:_MAX_RECALLED]
        recalled = {name: self._memory.recall(_written(name)) for name in unknown}
        remembered = {name: person["_id"] for name, person in recalled.items() if person}
        # An answer is a volunteer id or a word such as "skip". The length tells them apart.
        answers = (answer for answer in rota["answers"].values() if len(answer) == _ID_LENGTH)
        answered = {answer: self.directory.find_by_id(answer) for answer in set(answers)}
        chosen = {answer: person["_id"] for answer, person in answered.items() if person}
        ids = {*(person["_id"] for person in others), *remembered.values(), *chosen.values()}
        month = self._month
        month.people = {**self._context.store.people.get_many(ids), **month.people}
        people = [month.people[person["_id"]] for person in others]
        villages = self._find_villages({turn.hint for turn in turns})
        return RotaPeople(
            rota, turns, month, people, chosen=chosen, remembered=remembered, villages=villages
        )

    def list_short_village_names(self) -> set[str]:
        """Return the villages' names without their endings: 红星 for 红星村妇联."""
        matches = map(_VILLAGE_NAME.match, self._organisations)
        return {match[1] for match in matches if match}

    def _find_villages(self, hints: set[str]) -> dict[str, list[str]]:
        """Return the paths for each hint that names a village, as 红星村 and 红星 do 红星村妇联."""
        villages = {}
        for hint in hints:
            if hint and not hint.isdecimal():
                is_whole = hint.endswith(("村", "社区"))
                starts = (hint,) if is_whole else (f"{hint}村", f"{hint}社区")
                names = (name for name in self._organisations if name.startswith(starts))
                villages[hint] = [row["path"] for key in names for row in self._organisations[key]]
        return villages

    @cached_property
    def _organisations(self) -> dict[str, list[OrganisationReplica]]:
        return self._context.store.replicas.organisations_by_name(self.directory.paths)

    def find_former(self, name: str) -> Document | None:
        """Return a woman of this name who has left or died."""
        people = replace(self.directory, include_former=True).find_by_names([name])
        return next(filter(is_former, people), None)

    def suggest(self, name: str) -> list[VolunteerReplica]:
        """Return the people whose names resemble an unknown one, the duty's own people first."""
        own = (self._month.people[key] for key in self._month.members)
        people = [person for person in own if _resembles(name, person["name"])]
        people += cast(list[VolunteerReplica], self._similar.find(name))
        unique = {person["_id"]: person for person in people}
        ranked = sorted(unique.values(), key=lambda row: row["_id"] not in self._month.members)
        return ranked[:MAX_CANDIDATES]

    def require(self, text: str, field: str) -> str:
        """Return the id for a typed name or number. Raises PersonNotFound, PersonUnclear."""
        return str(self._similar.require(text, field)["_id"])

    def remember(self, name: str, volunteer_id: str) -> None:
        self._memory.remember([(_written(name), volunteer_id)])

    def forget(self, name: str) -> None:
        self._memory.forget([_written(name)])

    @cached_property
    def _similar(self) -> SimilarNames:
        return SimilarNames(self.directory)


def _written(name: str) -> WrittenName:
    return WrittenName(PersonDetails(words=(name,)))


def _resembles(written: str, name: str) -> bool:
    """Check for one wrong character of three, a part of the name, or 沈姐 for 沈桂芳."""
    differences = sum(first != second for first, second in zip(written, name, strict=False))
    if len(written) == len(name) > 2 and differences == 1:
        return True
    addressed = addressed_name(written)
    return written in name or name in written or bool(addressed and name.startswith(addressed))
