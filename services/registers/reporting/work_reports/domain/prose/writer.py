"""The grammar that all paragraphs share: clauses with figures, lists and sentences."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from hashlib import sha256
from typing import NamedTuple

from services.registers.reporting.work_reports.domain.material import Citation, Material, PlanItem
from services.registers.reporting.work_reports.domain.pieces import Number, Text
from services.registers.reporting.work_reports.domain.sentences import Clause, fill_template
from shared.parsing.text import HAN

_CLOSED = re.compile(r"[。！？.!?…][”’\"）)]*$")


class DraftParagraph(NamedTuple):
    name: str
    section: str
    pieces: Text
    records: Sequence[Citation] = ()


@dataclass(frozen=True)
class Writer:
    """Writes in one language from a report's material and figures.

    A part with nothing to say is [], and every method drops it with its punctuation. So

        writer.did(
            writer.clause("held.activities", "开展活动{}场", "held {} [activity|activities]"),
            writer.clause("held.reached", "服务群众{}人次", "reached {} [person|people]"),
        )

    reads "We held 1 activity and reached 40 people. ", or "We held 1 activity. " without guests.
    """

    material: Material
    clauses: Mapping[str, Clause]
    numbers: Mapping[str, Number]
    """The values by the figure names that ``material.py`` lists."""
    language: str
    entered: Collection[str] = ()
    """The figures that were entered from a document, rather than counted from the records."""
    stated: set[str] = field(default_factory=set)
    """The figures that have been stated so far, which later paragraphs leave out."""

    @property
    def is_english(self) -> bool:
        return self.language == "en"

    def t(self, zh: str, en: str) -> str:
        return en if self.is_english else zh

    def value(self, name: str) -> float:
        """Return a figure's value, or 0 if it is suppressed or the report has no such figure."""
        return (self.numbers[name].value or 0) if name in self.numbers else 0

    def figure(self, name: str, zh: str, en: str) -> Text:
        """Fill in a figure, even if it is zero."""
        return fill_template(name, self.t(zh, en), self.numbers, self.language)

    def clause(self, name: str, zh: str, en: str) -> Text:
        """Fill in a figure, or leave the clause out if the figure is zero."""
        return self.figure(name, zh, en) if self.value(name) else []

    def sentence(self, *clauses: Text) -> Text:
        """Join clauses with commas, and end with a full stop."""
        text = [piece for piece in join(clauses, self.t("，", ", ")) if piece]
        if self.is_english and text and isinstance(text[0], str):
            text[0] = text[0][0].upper() + text[0][1:]
        return text and [*text, self.t("。", ". ")]

    def continued(self, text: Text, clause: Text) -> Text:
        """Add a Chinese clause to a text's last sentence, unless somebody typed that sentence."""
        if text[-1:] == ["。"]:
            return self.sentence(text[:-1], clause)
        return text + self.sentence(clause)

    def did(self, *actions: Text) -> Text:
        """Write a sentence whose subject is the office."""
        return self.sentence(prefix(self.t("", "we "), self.series(actions, "，")))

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

    def own_words(self, words: str) -> str:
        """Return what somebody typed, and close its last sentence if they did not."""
        words = words.strip()
        if words and not _CLOSED.search(words):
            words = bare(words) + ("。" if re.search(f"[{HAN}]", words) else self.t("。", "."))
        return words + (" " if self.is_english and words and words[-1].isascii() else "")

    @property
    def period(self) -> str:
        """Return the Chinese words that date what was done, like 全年. English needs none."""
        half = self.material.half
        if self.material.as_of:
            return "下半年以来" if half == 2 else "今年以来"
        return ("全年", "上半年", "下半年")[half or 0]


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


def cite(item: PlanItem) -> Citation:
    return Citation(kind="task", id=item.id, title=item.title)


def name_from(title: str) -> str:
    """Derive the stored name of a section or paragraph from its title."""
    return sha256(title.encode()).hexdigest()[:12]
