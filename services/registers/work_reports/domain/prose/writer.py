"""The grammar that all paragraphs share: clauses with figures, lists and sentences."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from hashlib import sha256
from typing import NamedTuple

from services.registers.work_reports.domain.material import Citation, Material, PlanItem
from services.registers.work_reports.domain.pieces import Number, Text
from services.registers.work_reports.domain.sentences import Sentence, fill_template

_MAX_NAMES = 4


class DraftParagraph(NamedTuple):
    name: str
    section: str
    pieces: Text
    records: Sequence[Citation] = ()


@dataclass(frozen=True)
class Writer:
    """Writes in one language from a report's material and figures.

    A part with nothing to say is [], and every method drops it with its punctuation. So

        writer.sentence(
            writer.clause("held.sessions", "开展活动{}场", "It held {} session[s]"),
            writer.clause("held.guests", "服务群众{}人次", "reaching {} [person|people]"),
        )

    reads "It held 1 session, reaching 40 people. ", or "It held 1 session. " without guests.
    """

    material: Material
    sentences: Mapping[str, Sentence]
    numbers: Mapping[str, Number]
    """The values by the figure names that ``material.py`` lists."""
    language: str
    stated: set[str] = field(default_factory=set)
    """The figures that the plan items have stated so far, which later paragraphs leave out."""

    @property
    def is_english(self) -> bool:
        return self.language == "en"

    def t(self, zh: str, en: str) -> str:
        return en if self.is_english else zh

    def value(self, name: str) -> float:
        return self.numbers[name].value or 0

    def figure(self, name: str, zh: str, en: str) -> Text:
        """Fill in a figure, even if it is zero."""
        return fill_template(name, self.t(zh, en), self.numbers, self.language)

    def clause(self, name: str, zh: str, en: str) -> Text:
        """Fill in a figure, or leave the clause out if the figure is zero."""
        return self.figure(name, zh, en) if self.value(name) else []

    def sentence(self, *clauses: Text) -> Text:
        """Join clauses with commas, and end with a full stop."""
        text = join(clauses, self.t("，", ", "))
        return text and [*text, self.t("。", ". ")]

    def series(self, parts: Iterable[Text], joint: str = "、") -> Text:
        """List parts: A、B、C or "A, B and C". A part with its own "and" gives "A and B, and C"."""
        *others, last = [part for part in parts if part] or [[]]
        if not (self.is_english and others):
            return join([*others, last], joint)
        # A part is a list of pieces, so this finds a nested series, but no "and" inside a name.
        is_nested = any(" and " in part for part in (*others, last))
        return [*join(others, ", "), ", and " if is_nested else " and ", *last]

    def names(self, names: Iterable[str]) -> Text:
        return self.series([name] for name in names)

    def titles(self, titles: Iterable[str]) -> Text:
        """Quote the first few distinct titles. Chinese puts nothing between quotations."""
        distinct = [*dict.fromkeys(map(quote, titles))]
        return self.series(([title] for title in distinct[:_MAX_NAMES]), "")

    @property
    def during_period(self) -> str:
        """Return the words that date what was done, like 全年."""
        half = self.material.half
        if self.material.as_of and half == 2:
            return self.t("下半年以来，", "Since July, ")
        if self.material.as_of:
            return self.t("今年以来，", "So far this year, ")
        if half == 1:
            return self.t("上半年", "In the first half of the year, ")
        if half == 2:
            return self.t("下半年", "In the second half of the year, ")
        return self.t("全年", "During the year, ")

    @property
    def at_period_end(self) -> str:
        """Return the words that date what exists, like 截至年底."""
        if today := self.material.as_of:
            return self.t("截至目前，", f"As of {today.day} {today:%B}, ")
        if self.material.half == 1:
            return self.t("截至6月底，", "At the end of June, ")
        return self.t("截至年底，", "At the end of the year, ")


def join(parts: Iterable[Text], separator: str) -> Text:
    """Put a separator between the parts that are not empty."""
    return [piece for part in parts if part for piece in (separator, *part)][1:]


def prefix(words: str, text: Text) -> Text:
    """Put words before a text, unless it is empty."""
    return text and [words, *text]


def bare(title: str) -> str:
    """Drop a title's closing punctuation."""
    return title.rstrip("。.；;，,：: ")


def quote(title: str) -> str:
    return "“" + title.replace("“", "‘").replace("”", "’") + "”"


def rotate(phrasings: Sequence[str], turn: int) -> str:
    """Pick a phrasing by a running index, so that consecutive texts are worded differently."""
    return phrasings[turn % len(phrasings)]


def cite(item: PlanItem) -> Citation:
    return Citation(kind="task", id=item.id, title=item.title)


def name_from(title: str) -> str:
    """Derive the stored name of a section or paragraph from its title."""
    return sha256(title.encode()).hexdigest()[:12]
