"""Recall, remember and forget an office's answers to "Who is this?".

Pasted lists often use nicknames. Once staff have answered that 燕子 is the volunteer 黄小燕, their
organisation's later lists recognise her. Its *predecessors* are the organisations merged into it.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import cached_property

from services.activities.context import Context
from services.activities.on_site.remembered_names.store import RememberedName
from shared.people.details import PersonDetails
from shared.people.directory import Directory
from shared.people.matching import Match
from shared.people.names import is_form_of_address, is_full_name
from shared.storage.mongo import Document
from shared.storage.names import normalise_name


@dataclass(frozen=True, slots=True)
class WrittenName:
    """The parts of a line that say who is meant.

    ``joined_name`` is 黄小燕 for the 燕子 of 燕子-黄小燕, and ``mark`` is the 大 of 刘英（大）.
    """

    details: PersonDetails
    remark: str = ""
    joined_name: str = ""
    village_ids: Sequence[str] = ()
    mark: str = ""

    @property
    def text(self) -> str:
        """The name or the whole nickname. The parser splits a nickname, which this joins again.

        For example, it reads AAA建材 as the name AAA with the remark 建材.
        """
        name = self.details.name
        if self.mark:
            return f"{name}（{self.mark}）"
        is_complete = not name or is_full_name(name) or is_form_of_address(name)
        return " ".join(filter(None, (name, self.joined_name, "" if is_complete else self.remark)))

    @property
    def key(self) -> str:
        """The text with its details: an answer for 黄晓燕 says nothing about 黄晓燕 女 8岁."""
        details = self.details
        parts = (details.number, details.phone, details.sex, details.born, details.age)
        return "|".join((normalise_name(self.text), *map(str, parts), *sorted(self.village_ids)))

    def is_unlisted(self, match: Match) -> bool:
        """Return whether this is a name that nobody in the match has.

        Only such a name, or one with a mark, is remembered: which of two 王芳 is meant can differ
        from list to list.
        """
        name = normalise_name(self.details.name)
        has_namesake = any(normalise_name(row["name"]) == name for row in match.candidates)
        return bool(name) and not (match.person or has_namesake)


class OfficeMemory:
    """One office's answers about the people whom the caller finds in ``directory``."""

    def __init__(self, organisation_id: str, directory: Directory, context: Context) -> None:
        self._organisation_id = organisation_id
        self._directory = directory
        self._context = context
        self._read: dict[str, list[RememberedName]] = {}  # by key

    def read_ahead(self, names: Collection[WrittenName]) -> set[str]:
        """Read the answers that ``recall`` may need for a list, and return their people's ids."""
        self._read = self._find({written.key for written in names})
        return {row["volunteer_id"] for rows in self._read.values() for row in rows}

    def recall(self, written: WrittenName) -> Document | None:
        """Return the remembered person, or the profile that hers is merged into.

        The office's own answer counts first, then that of its predecessors, if they agree.
        """
        key = written.key
        rows = self._read[key] if key in self._read else self._find([key])[key]
        own = [row for row in rows if row["organisation_id"] == self._organisation_id]
        ids = {row["volunteer_id"] for row in own or rows}
        return self._directory.find_by_id(ids.pop()) if len(ids) == 1 else None

    def remember(self, answers: Sequence[tuple[WrittenName, str]]) -> None:
        """Store whom each name means in place of any other answer, unless somebody has that name.

        A number, as in 王芳2, is not remembered: the next list may number its namesakes otherwise.
        """
        kept = [
            (written, volunteer_id)
            for written, volunteer_id in answers
            if self._is_distinct(written) and self._directory.find_by_id(volunteer_id)
        ]
        rows = [(written.key, written.text, volunteer_id) for written, volunteer_id in kept]
        store = self._context.store
        store.remembered_names.save(self._organisation_id, rows, self._context.clock())
        store.left_off_names.publish({key for _, key in kept}, self._context.clock())

    def forget(self, names: Collection[WrittenName]) -> None:
        if keys := {written.key for written in names}:
            self._context.store.remembered_names.delete(self._office_ids, keys)

    def _is_distinct(self, written: WrittenName) -> bool:
        if written.mark:
            return not written.mark.isdecimal()
        return written.is_unlisted(self._directory.match_exact(written.details))

    def _find(self, keys: Collection[str]) -> dict[str, list[RememberedName]]:
        return self._context.store.remembered_names.find(self._office_ids, keys) if keys else {}

    @cached_property
    def _office_ids(self) -> list[str]:
        return self._context.store.replicas.with_predecessors([self._organisation_id])
