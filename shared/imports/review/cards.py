"""Divide a review's open questions into cards, of which the page shows one at a time.

A card is one decision. Questions of a ``group`` share a card, and the ticks of a proposal may need
several.

For example, a proposal about a status column has a tick that is on for "approved" and one that is
off for "withdrawn". Its one card asks about "withdrawn", and either answer accepts "approved".
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

from shared.imports.review.model import tick_subject
from shared.imports.review.open_questions import OpenQuestion


class Card(NamedTuple):
    kind: Literal["options", "tick", "checklist", "group"]
    number: int
    """The question's index, or the group's. It names the card's form fields."""
    questions: Sequence[OpenQuestion]
    ticks: Sequence[int] = ()
    """The indexes of the ticks that the card asks about."""
    implied: Sequence[int] = ()
    """The indexes of a column's ordinary values, which any answer to the card accepts."""
    column: str = ""
    """The heading of the column whose values decide which rows count."""

    @property
    def question(self) -> OpenQuestion:
        return self.questions[0]

    @property
    def key(self) -> str:
        return "_".join(map(str, (self.number, *self.ticks[:1])))

    @property
    def subjects(self) -> list[str]:
        """The names by which rows refer to the card."""
        if self.ticks:
            return [tick_subject(self.question["key"], number) for number in self.ticks]
        return [question["key"] for question in self.questions]

    @property
    def meanings(self) -> dict[str, str]:
        """The headings that the card is about, each with the field that it proposes, if any."""
        if not self.ticks:
            options = self.question["options"][:1]
            headings = (name for item in options for name in item["choices"].get("headings", ()))
            return dict.fromkeys(headings, "")
        meanings: dict[str, str] = {}
        for tick in (self.question["ticks"][number] for number in self.ticks):
            meanings |= dict.fromkeys(tick["off"].get("headings", ()), "")
            meanings |= tick["on"].get("headings", {})
        return meanings


def list_cards(questions: Sequence[OpenQuestion], *, each: bool = False) -> list[Card]:
    """List the cards in the order of asking. With ``each``, a group has a card for each member."""
    groups = {} if each else _group_questions(questions)
    grouped = {index for members in groups.values() for index in members}
    cards = [
        card
        for index, question in enumerate(questions)
        if index not in grouped
        for card in _divide(index, question)
    ]
    for number, members in enumerate(groups.values()):
        cards.append(Card("group", number, [questions[index] for index in members]))
    return sorted(cards, key=_rank)


def _rank(card: Card) -> tuple[int, int, bool]:
    """Rank what changes the whole file first, and a person's question before a general one.

    Whether 王芬 is a misspelt 王芳 must be asked before whether to add everyone who is unknown.

    ``count`` is the number of rows that a question holds up, or 0 if it is about the file. The
    order is: file questions, proposed readings, proposed row filters, row questions with the fewest
    rows first, and questions that have a group.
    """
    question = card.question
    if question.get("is_proposal"):
        return 2 if card.column else 1, 0, False
    if not question["count"]:
        return 0, 0, False
    if question.get("group"):
        return 4, 0, False
    return 3, question["count"], len(question["options"]) == 1


def _group_questions(questions: Sequence[OpenQuestion]) -> dict[str, list[int]]:
    """Return the indexes of the questions in each group of two or more."""
    groups: dict[str, list[int]] = defaultdict(list)
    for index, question in enumerate(questions):
        label = question.get("group")
        if label and question["options"] and not question.get("is_proposal"):
            groups[label[0]].append(index)
    return {label: members for label, members in groups.items() if len(members) > 1}


def _divide(index: int, question: OpenQuestion) -> Iterator[Card]:
    """Yield the cards of one question. A proposal has separate cards for each filtering column."""
    if not (ticks := question.get("ticks")):
        yield Card("options", index, [question])
        return
    if not question.get("is_proposal"):  # it is asked only until some of it is answered
        yield _ask_together(index, question, range(len(ticks)))
        return
    by_column: dict[str, list[int]] = defaultdict(list)
    for number, tick in enumerate(ticks):
        # "counted" is keyed by the heading whose values filter rows. Other ticks go under "".
        by_column[next(iter(tick["off"].get("counted", ())), "")].append(number)
    for column, numbers in by_column.items():
        undecided = [number for number in numbers if ticks[number]["is_open"]]
        proposed = [number for number in numbers if not ticks[number]["is_open"]]
        ordinary = [number for number in proposed if column and ticks[number]["is_on"]]
        doubtful = [number for number in proposed if number not in ordinary]
        # One doubtful tick is a yes-or-no card, and several are a checklist. An undecided tick
        # always gets its own card, because a checkbox would preselect an answer.
        if len(doubtful) == 1 or (undecided and not doubtful):
            for number in (*doubtful, *undecided):
                yield Card("tick", index, [question], [number], ordinary, column)
        else:
            yield _ask_together(index, question, [*doubtful, *ordinary], column)
            for number in undecided:
                yield Card("tick", index, [question], [number], (), column)


def _ask_together(
    index: int, question: OpenQuestion, numbers: Sequence[int], column: str = ""
) -> Card:
    return Card("checklist" if numbers[1:] else "tick", index, [question], numbers, (), column)
