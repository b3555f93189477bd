"""Recall, remember and forget an office's answers to "Who is this?".

Pasted lists often use nicknames. Once staff have answered that 燕子 is the volunteer 黄小燕, their
organisation's later lists recognise her. Its *predecessors* are the organisations merged into it.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property, partial

from services.activities.context import Context
from shared.people.details import PersonDetails
from shared.people.directory import Directory
from shared.people.matching import Match
from shared.people.names import is_form_of_address, is_full_name
from shared.people.shared_names import is_left_off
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

    def recall(self, written: WrittenName) -> Document | None:
        """Return the remembered person, or the profile that hers is merged into.

        The office's own answer counts first, then that of its predecessors, if they agree.
        """
        rows = self._context.store.remembered_names.find(self._office_ids, written.key)
        own = [row for row in rows if row["organisation_id"] == self._organisation_id]
        ids = {row["volunteer_id"] for row in own or rows}
        return self._directory.find_by_id(ids.pop()) if len(ids) == 1 else None

    def remember(self, written: WrittenName, volunteer_id: str) -> None:
        """Store the answer in place of any other, unless somebody has that very name.

        A number, as in 王芳2, is not remembered: the next list may number its namesakes otherwise.
        """
        if written.mark:
            is_distinct = not written.mark.isdecimal()
        else:
            is_distinct = written.is_unlisted(self._directory.match_exact(written.details))
        if is_distinct and self._directory.find_by_id(volunteer_id):
            self._context.store.remembered_names.save(
                self._organisation_id,
                written.key,
                written.text,
                volunteer_id,
                self._context.clock(),
            )
            self._publish_if_left_off(written, volunteer_id)

    def _publish_if_left_off(self, written: WrittenName, volunteer_id: str) -> None:
        store = self._context.store
        left_off_ids = store.left_off_names.ids()
        if left_off_ids and is_left_off(store.people.require(volunteer_id), left_off_ids):
            add_nickname = store.left_off_names.add_nickname
            store.transaction(partial(add_nickname, written.text, self._context.clock()))

    def forget(self, written: WrittenName) -> None:
        self._context.store.remembered_names.delete(self._office_ids, written.key)

    @cached_property
    def _office_ids(self) -> list[str]:
        return self._context.store.replicas.with_predecessors([self._organisation_id])
