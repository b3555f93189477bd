"""Templates that define the work report's figures, and state them in short sentences.

A ``Sentence`` has one ``Clause`` for each figure. The figure's name joins those of both, as in
``help.calls``.

>>> from services.registers.reporting.work_reports.domain.pieces import render_text
>>> sentence = Sentence("help", [
...     Clause("visits", "接待来访{}人次", "{} visit[s]", "人次", Figure()),
...     Clause("calls", "来电{}人次", "{} call[s]", "人次", Figure(), joint="、"),
... ])
>>> def write(visits, calls, language):
...     numbers = {"help.visits": Number(visits, "人次"), "help.calls": Number(calls, "人次")}
...     pieces = compose_sentence(sentence, numbers, language)
...     return render_text(pieces, numbers, language)
>>> write(3, 4, "zh")
'接待来访3人次、来电4人次。'
>>> write(3, 1, "en")
'3 visits, 1 call.'
>>> write(3, 0, "zh")  # a figure of zero is left out
'接待来访3人次。'

The API's ``sentences`` and the Excel file list these sentences. The page and the Word file show
longer paragraphs, which the ``prose`` module writes from the same figures.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from services.registers.core.figures.domain.figures import Figure
from services.registers.reporting.work_reports.domain.pieces import Number, Text, figure_piece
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
    """True or False shows or hides the clause whatever its value, so that a zero can be shown."""
    en_object: str = ""
    """The English wording after a verb, if ``en`` cannot stand there."""
    statement: Words | None = None
    """The wording with a subject and a verb of its own, for an indicator."""
    register: str = ""
    """The id of the custom register whose rows the figure counts or sums, if any."""
    subject: str = ""
    """The Chinese name of the thing counted. Later clauses about the same register omit it."""

    def is_reportable(self, number: Number) -> bool:
        """Return whether the report should state this value.

        It omits zero. It also omits a rate above 100%, whose denominator is not fully reported.
        """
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
    chinese_lead, english_lead = sentence.lead
    pieces: Text = []
    for name, clause in sentence.by_figure_name.items():
        if not clause.is_reportable(numbers[name]):
            continue
        if not pieces:
            pieces.append(english_lead if is_english else chinese_lead)
        elif is_english:
            pieces.append(", ")
        else:
            pieces.append(clause.joint)
        template = clause.en if is_english else clause.zh
        pieces += fill_template(name, template, numbers, language)
    if pieces:
        pieces.append("." if is_english else "。")
    return [piece for piece in pieces if piece]


def fill_template(name: str, template: str, numbers: Mapping[str, Number], language: str) -> Text:
    """Put a figure in place of the template's {}, making English words agree with its value.

    If the words after the figure are singular, the figure also stores their plural form:

    >>> fill_template("courses", "held {} course[s]", {"courses": Number(1, "期")}, "en")
    ['held ', {'figure': 'courses', 'about': False, 'plural': ' courses'}, ' course']
    """
    figure = figure_piece(name)
    if language != "en":
        before, _, after = template.partition("{}")
        return [before, figure, after]
    before, _, after = agree(template, numbers[name].value or 0).partition("{}")
    plural = agree(template, 2).partition("{}")[2]
    if after != plural:
        figure["plural"] = plural
    return [before, figure, after]
