"""Assemble an organisation's work report, with a comparison to the previous year.

The work report is an organisation's annual or half-year summary, written from its statistics and
submitted to its parent organisations. A sentence is a list of pieces: literal text, or a reference
to a figure (a computed statistic) whose current value is filled in.
"""

from dataclasses import dataclass, replace
from functools import cached_property

from services.registers.context import Context
from services.registers.domain.figures import SCHEDULED_TYPES, Figure, period_of
from services.registers.domain.refusals import NoSuchSentence
from services.registers.domain.report import wording, yearly
from services.registers.domain.report.rendering import (
    figures_by_name,
    render_sentences,
    source_of,
    unit_of,
)
from services.registers.domain.report.sentences import Sentence
from services.registers.domain.report.wording import Number, Piece
from services.registers.views.figures import FigureScope, figure_api_url
from shared.auth import Identity
from shared.json_types import JsonDict
from shared.storage.mongo import Document

_MIN_LINKED_VALUE = 10
"""Smaller numbers in an added sentence are not linked, as they could match by chance."""


@dataclass(frozen=True)
class Report:
    """An organisation's annual or half-year work report, as seen by one caller."""

    organisation: Document
    year: int
    half: int | None
    by: Identity
    context: Context

    @cached_property
    def scope(self) -> FigureScope:
        period = period_of(self.year, self.half)
        return FigureScope(self.organisation, period, self.by, self.context)

    @cached_property
    def record(self) -> Document:
        """Return the stored edits. Parent organisations see them only after submission."""
        reports, key = self.context.store.reports, (self.organisation, self.year, self.half)
        record = reports.get(*key)
        return record if self.is_own or record["sent"] else reports.blank(*key)

    @property
    def key(self) -> str:
        return f"{self.organisation['_id']}/{self.year}/{self.half}"

    @property
    def is_own(self) -> bool:
        """Check whether the caller is a coordinator of this very organisation."""
        return self.organisation["path"] in self.by.paths("coordinator")

    @cached_property
    def sentences(self) -> list[Sentence]:
        """Return the sentence templates, including one per plan item and project."""
        items, home = self.context.store.items, self.organisation["_id"]
        plan = self.context.store.cases.plan(home, self.year)
        goods = self.scope.goods([item["_id"] for item in plan])
        planned = [
            yearly.plan_item_sentence(item["_id"], item["title"], goods[item["_id"]])
            for item in plan
        ]
        projects = [
            yearly.project_sentence(item["_id"], item["title"])
            for item in items.projects(home, self.scope.period)
        ]
        return [*yearly.BEFORE_THE_PLAN, *planned, *projects, *yearly.AFTER_THE_PLAN]

    @cached_property
    def figures(self) -> dict[str, tuple[Figure, str]]:
        """Return each statistic's definition and unit, by name."""
        return figures_by_name(self.sentences)

    @cached_property
    def numbers(self) -> dict[str, Number]:
        """Return each statistic's computed value, by name."""
        return self._numbers(self.scope)

    def live_sentences(self, language: str) -> list[JsonDict]:
        """Render all sentences from live data, with their figures; ``left`` marks excluded ones."""
        threshold, record = self.context.settings.privacy_threshold, self.record
        rendered = render_sentences(self.sentences, self.numbers, record, language, threshold)
        return [
            {
                **sentence,
                "left": sentence["name"] in record["left"],
                "figures": self._figures(sentence, language),
            }
            for sentence in rendered
        ]

    def included_sentences(self, language: str) -> list[JsonDict]:
        """Return the sentences included in the report.

        For a submitted report these are the snapshot, with each figure's current value in ``now``.
        """
        if not self.record["sent"]:
            return [sentence for sentence in self.live_sentences(language) if not sentence["left"]]
        snapshot = self.record["sent"]["sentences"][language]
        return [
            {
                **sentence,
                "figures": [self._with_current_value(figure) for figure in sentence["figures"]],
            }
            for sentence in (self._redact(sentence, language) for sentence in snapshot)
        ]

    def _redact(self, sentence: JsonDict, language: str) -> JsonDict:
        """Suppress the numbers in a submitted sentence that this caller may not see."""
        values = {figure["name"]: figure["value"] or 0 for figure in sentence["figures"]}
        hidden = {
            name: Number(None, "")
            for name, value in values.items()
            if name in self.figures and self.scope.is_suppressed(self.figures[name][0], value)
        }
        if not hidden:
            return sentence
        # A rate would give the hidden numbers away: 66.67 % is two of three.
        rates = (
            name for name in values if name in self.figures and self.figures[name][0].denominator
        )
        hidden |= {name: Number(None, "%") for name in rates}
        threshold = self.context.settings.privacy_threshold
        pieces = [
            {**piece, "text": wording.piece_text(piece, hidden, language, threshold)}
            if piece["figure"] in hidden
            else piece
            for piece in sentence["pieces"]
        ]
        figures = [
            {**figure, "value": None} if figure["name"] in hidden else figure
            for figure in sentence["figures"]
        ]
        text = "".join(piece["text"] for piece in pieces)
        return {**sentence, "text": text, "pieces": pieces, "figures": figures}

    def pieces(self, name: str | None, text: str, *, rounded: bool = False) -> list[Piece]:
        """Link the figures in entered text; an added sentence may use any of the report's figures.

        Returns [] if the text equals the generated sentence. Raises NoSuchSentence.
        """
        if name is None or name in self.record["own"]:
            return wording.link_figures(text, self.numbers, _MIN_LINKED_VALUE)
        numbers = {
            key: number for key, number in self.numbers.items() if key.startswith(f"{name}.")
        }
        if not numbers:
            raise NoSuchSentence
        if rounded:
            return wording.mark_approximate(wording.link_figures(text, numbers))
        return [] if text in self._default_texts(name) else wording.link_figures(text, numbers)

    def _default_texts(self, name: str) -> set[str]:
        """Return a sentence's generated text in both languages."""
        threshold, unedited = self.context.settings.privacy_threshold, {**self.record, "texts": {}}
        rendered = [
            sentence
            for language in ("zh", "en")
            for sentence in render_sentences(
                self.sentences, self.numbers, unedited, language, threshold
            )
        ]
        return {sentence["text"] for sentence in rendered if sentence["name"] == name}

    @cached_property
    def previous_year(self) -> dict[str, Number]:
        """Return the figures for the same period of the previous year."""
        return self._numbers(replace(self.scope, period=self.scope.period.year_before))

    @property
    def has_ended(self) -> bool:
        """Check whether the period has ended, so that the comparison is like for like."""
        return self.scope.period.last <= self.context.today.isoformat()

    @property
    def has_comparison(self) -> bool:
        """Check whether the previous year has any data to compare with."""
        return any(number.value for number in self.previous_year.values())

    def _until_today(self, scope: FigureScope) -> FigureScope:
        """Cut the scope off at today, to exclude scheduled activities."""
        return replace(scope, period=scope.period.until(self.context.today.isoformat()))

    def _numbers(self, scope: FigureScope) -> dict[str, Number]:
        figures = {name: figure for name, (figure, _) in self.figures.items()}
        scheduled = {
            name: figure
            for name, figure in figures.items()
            if figure.filters["what"] in SCHEDULED_TYPES
        }
        rest = {name: figure for name, figure in figures.items() if name not in scheduled}
        values = {**scope.compute_many(rest), **self._until_today(scope).compute_many(scheduled)}
        return {name: Number(values[name], unit) for name, (_, unit) in self.figures.items()}

    def _figures(self, sentence: JsonDict, language: str) -> list[JsonDict]:
        names = [piece["figure"] for piece in sentence["pieces"] if piece["figure"] in self.figures]
        return [
            {
                "name": name,
                "value": self.numbers[name].value,
                "unit": unit_of(self.numbers[name].unit, language),
                "source": source_of(self.figures[name][0]),
                "lines": self._figure_url(self.figures[name][0]),
            }
            for name in names
        ]

    def _figure_url(self, figure: Figure) -> str:
        scheduled = figure.filters["what"] in SCHEDULED_TYPES
        return figure_api_url(figure, self._until_today(self.scope) if scheduled else self.scope)

    def _with_current_value(self, figure: JsonDict) -> JsonDict:
        now = self.numbers.get(figure["name"])
        return {**figure, "now": now.value if now else None}
