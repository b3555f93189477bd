"""Collect the questions that rows raise, each once with all of its rows.

If rows 5, 6 and 9 of an import hold the same unknown text, the user is asked once what it means,
with ``count`` 3 and ``rows`` "5–6, 9". The key of such a question starts with "value of ", and it
gains the option of skipping its rows. The ``Open…`` types are the JSON forms of the classes in
shared/imports/questions.py, which explains their fields.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import NotRequired, TypedDict, cast

from shared.imports.choices import SKIP, Choices
from shared.imports.masking import mask_ids
from shared.imports.questions import Option, Question
from shared.imports.rows import Row, RowLocation, format_ranges
from shared.storage.mongo import Document

MAX_QUESTIONS = 10_000
"""Further questions appear once these are answered."""
_MAX_LISTED_ROWS = 50


class OpenOption(TypedDict):
    zh: str
    en: str
    choices: Document


class OpenTick(TypedDict):
    zh: str
    en: str
    on: Document
    off: Document
    is_on: bool
    is_open: bool


class OpenQuestion(TypedDict):
    """A question as the API gives it. ``count`` is 0 if it holds up the whole file."""

    key: str
    zh: str
    en: str
    options: list[OpenOption]
    typed: list[str]
    group: NotRequired[list[str] | None]
    ticks: NotRequired[list[OpenTick]]
    is_proposal: NotRequired[bool]
    count: int
    rows: str


@dataclass
class _Asked:
    question: Question
    count: int = 0
    last: RowLocation | None = None
    numbers: dict[str, list[int]] = field(default_factory=dict)
    skips: dict[str, str] = field(default_factory=dict)

    def to_json(self) -> OpenQuestion:
        ranges = (f"{sheet} {format_ranges(rows)}".strip() for sheet, rows in self.numbers.items())
        rows = "; ".join(ranges) + " …" * (self.count > _MAX_LISTED_ROWS)
        skip = Option("跳过这些行", "Skip these rows", Choices(rows=self.skips))
        asked = self.question._replace(options=[*self.question.options, *[skip] * bool(self.skips)])
        question = asked.to_json() | {"count": self.count, "rows": rows}
        for texts in (question, *question["options"], *question["ticks"]):
            texts |= {language: mask_ids(texts[language]) for language in ("zh", "en")}
        return cast(OpenQuestion, question)


def settled_to_json(question: Question) -> OpenQuestion:
    return _Asked(question).to_json()


class OpenQuestions:
    def __init__(self) -> None:
        self._asked: dict[str, _Asked] = {}

    def add(self, questions: Iterable[Question], row: Row | None = None) -> bool:
        """Note the questions of a row, or without one, of the file. Return whether any is asked."""
        is_asked = False
        for question in questions:
            if question.key not in self._asked and len(self._asked) >= MAX_QUESTIONS:
                continue
            if question.key.startswith("value of ") and mask_ids(question.key) != question.key:
                continue  # an ID number in the wrong column, which the options would quote
            asked = self._asked.setdefault(question.key, _Asked(question))
            is_asked = True
            if row and asked.last != row.location:
                asked.count = asked.count + 1
                asked.last = row.location
                if question.key.startswith("value of "):
                    asked.skips[row.reference] = SKIP
                if asked.count <= _MAX_LISTED_ROWS:
                    asked.numbers.setdefault(row.sheet, []).append(row.number)
        return is_asked

    def to_json(self) -> list[OpenQuestion]:
        return [asked.to_json() for asked in self._asked.values()]
