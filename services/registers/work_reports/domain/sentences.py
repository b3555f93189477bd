"""Sentence templates, which define a report's figures and state them in the fewest words.

A sentence has one clause for each figure, and leaves out those that are zero. With

    Sentence("help", [
        Clause("visits", "接待来信来访{}人次", "{} by letter or in person", "人次", ...),
        Clause("calls", "来电{}人次", "{} by phone", "人次", ..., joint="、"),
    ])

3 visits and 4 calls read 接待来信来访3人次、来电4人次。 and no calls read 接待来信来访3人次。
The figures are named ``help.visits`` and ``help.calls``.

The API's ``sentences`` and the Excel file list these. The page and the Word file have the
paragraphs that ``prose`` writes from the same figures.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from services.registers.figures.domain.figures import Figure
from services.registers.work_reports.domain.pieces import Number, Text, figure_piece
from shared.language.english import agree
from shared.parsing.numbers import PERCENT

Words = tuple[str, str]
"""A text in Chinese and English."""
_MAX_PERCENT = 100


@dataclass(frozen=True)
class Clause:
    """A figure and its wording, in which {} marks the number."""

    name: str
    zh: str
    en: str
    """May have plurals for ``agree``, like "{} course[s]"."""
    unit: str
    figure: Figure
    joint: str = "，"
    """The Chinese separator from the previous clause."""
    is_shown: bool | None = None
    """Overrides the rule that omits zero, for a figure that tells zero from no answer."""
    en_object: str = ""
    """The English wording after a verb, if ``en`` cannot stand there."""
    statement: Words | None = None
    """The wording with a subject and a verb of its own, for an indicator."""
    register: str = ""
    """The id of the custom register that it counts or sums."""
    subject: str = ""
    """The Chinese name of what it counts, which its register's next clauses do not repeat."""

    def is_reportable(self, number: Number) -> bool:
        """Reject zero, and rates above 100%, whose denominator has not been fully reported."""
        if self.is_shown is not None:
            return self.is_shown
        is_impossible = number.unit == PERCENT and (number.value or 0) > _MAX_PERCENT
        return number.value != 0 and not is_impossible


@dataclass(frozen=True)
class Sentence:
    """A sentence template; ``lead`` precedes the first clause."""

    name: str
    clauses: Sequence[Clause]
    lead: Words = ("", "")

    @property
    def by_figure_name(self) -> dict[str, Clause]:
        """Return the clauses by the names of their figures, like ``help.calls``."""
        return {f"{self.name}.{clause.name}": clause for clause in self.clauses}


def clauses_by_name(sentences: Sequence[Sentence]) -> dict[str, Clause]:
    """Return all sentences' clauses by the names of their figures."""
    return {
        name: clause for sentence in sentences for name, clause in sentence.by_figure_name.items()
    }


def compose_sentence(sentence: Sentence, numbers: Mapping[str, Number], language: str) -> Text:
    """Compose a sentence from its reportable clauses, or return [] if it has none.

    ``numbers`` has the values by figure name.
    """
    is_english = language == "en"
    pieces: Text = []
    for name, clause in sentence.by_figure_name.items():
        if not clause.is_reportable(numbers[name]):
            continue
        if not pieces:
            pieces.append(sentence.lead[is_english])
        else:
            pieces.append(", " if is_english else clause.joint)
        pieces += fill_template(name, clause.en if is_english else clause.zh, numbers, language)
    if pieces:
        pieces.append("." if is_english else "。")
    return [piece for piece in pieces if piece]


def fill_template(name: str, template: str, numbers: Mapping[str, Number], language: str) -> Text:
    """Put a figure in place of the template's {}, making English words agree with its value."""
    figure = figure_piece(name)
    if language != "en":
        before, _, after = template.partition("{}")
        return [before, figure, after]
    before, _, after = agree(template, numbers[name].value or 0).partition("{}")
    plural = agree(template, 2).partition("{}")[2]
    if after != plural:
        figure["plural"] = plural
    return [before, figure, after]
