"""Judge how a reader takes one change to a file that it reads correctly."""

from collections.abc import Callable, Collection, Mapping
from typing import Any, NamedTuple

from tests.support.workbooks import Book

_MAX_ROUNDS = 8

Result = tuple[str, ...]
"""The values of one row, or a person with her day and shift."""


class Reading(NamedTuple):
    """The results that go in without a further answer, and the open questions.

    ``questions`` gives each question's first answer. A refusal is a question with the answer None.
    """

    results: frozenset[Result]
    questions: Mapping[str, Any]


Read = Callable[[Book, Mapping[str, Any]], Reading]
"""A reader of a workbook, given the answers so far."""


class Change(NamedTuple):
    """A changed workbook. ``text`` is what was added, which the reader may store as it stands.

    ``right`` is the results that are still true, or None if the reader cannot know them.
    """

    kind: str
    text: str
    book: Book
    right: frozenset[Result] | None = None
    is_about_row: bool = False
    """Whether it stands beside a row, so that it may mean only some of that row's results."""


class Sample:
    """A workbook with the results and answers of a user who takes every first answer."""

    def __init__(self, book: Book, read: Read) -> None:
        self.book = book
        self._read = read
        self.answers: dict[str, Any] = {}
        for _ in range(_MAX_ROUNDS):
            self.results, questions = read(book, self.answers)
            if questions.keys() <= self.answers.keys():
                return
            self.answers |= questions
        raise AssertionError(f"The questions do not end: {book}")

    def read(self, book: Book) -> Reading:
        """Read a changed workbook with the answers about the unchanged one."""
        return self._read(book, self.answers)

    def is_right_or_asked(self, change: Change) -> bool:
        """Check for the right results, or for a new question while nothing wrong goes in."""
        results, questions = self.read(change.book)
        is_asked = any(question not in self.answers.items() for question in questions.items())
        if change.right is None:
            return is_asked or _is_stored(change.text, results)
        if is_asked and change.is_about_row:
            return not self.results - change.right <= results
        if is_asked:
            return results <= change.right
        return results == change.right

    def is_unmoved(self, change: Change) -> bool:
        """Check for the same results and the same number of questions."""
        changed = Sample(change.book, self._read)
        results = {tuple(v for v in result if change.text not in v) for result in changed.results}
        return results == self.results and len(changed.answers) == len(self.answers)


def _is_stored(text: str, results: Collection[Result]) -> bool:
    return any(text in value for result in results for value in result)
