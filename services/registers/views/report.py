"""Assemble an organisation's work report, with a comparison to the previous year."""

from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from services.registers.context import Context
from services.registers.domain.figures import AHEAD, Figure, period_of
from services.registers.domain.refusals import NoSuchSentence
from services.registers.domain.report import wording, yearly
from services.registers.domain.report.sentences import Sentence
from services.registers.domain.report.telling import named, source_of, told, unit_of
from services.registers.domain.report.wording import Number, Piece
from services.registers.views.figures import Asked, address_of
from shared.auth import Identity
from shared.storage.mongo import Document

Plain = dict[str, Any]
_MEANT_FROM = 10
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
    def asked(self) -> Asked:
        period = period_of(self.year, self.half)
        return Asked(self.organisation, period, self.by, self.context)

    @cached_property
    def made(self) -> Document:
        """Return the stored edits. Parent organisations see them only after submission."""
        reports, key = self.context.store.reports, (self.organisation, self.year, self.half)
        record = reports.get(*key)
        return record if self.own or record["sent"] else reports.blank(*key)

    @property
    def key(self) -> str:
        return f"{self.organisation['_id']}/{self.year}/{self.half}"

    @property
    def own(self) -> bool:
        """Check whether the caller is a coordinator of this very organisation."""
        return self.organisation["path"] in self.by.paths("coordinator")

    @cached_property
    def sentences(self) -> list[Sentence]:
        items, home = self.context.store.items, self.organisation["_id"]
        plan = list(items.planned(home, self.year))
        goods = self.asked.goods([item["_id"] for item in plan])
        planned = [yearly.of_item(item["_id"], item["title"], goods[item["_id"]]) for item in plan]
        projects = [
            yearly.of_project(item["_id"], item["title"])
            for item in items.projects(home, self.asked.period)
        ]
        return [*yearly.FIRST, *planned, *projects, *yearly.AFTER_THE_PLAN]

    @cached_property
    def figures(self) -> dict[str, tuple[Figure, str]]:
        return named(self.sentences)

    @cached_property
    def numbers(self) -> dict[str, Number]:
        return self._numbers(self.asked)

    def told(self, language: str) -> list[Plain]:
        """Render all sentences from live data: {name, text, pieces, reworded, left, figures}."""
        threshold, record = self.context.settings.fewest, self.made
        rendered = told(self.sentences, self.numbers, record, language, threshold)
        return [
            {
                **sentence,
                "left": sentence["name"] in record["left"],
                "figures": self._figures(sentence, language),
            }
            for sentence in rendered
        ]

    def said(self, language: str) -> list[Plain]:
        """Return the sentences included in the report.

        For a submitted report these are the snapshot, with each figure's current value in ``now``.
        """
        if not self.made["sent"]:
            return [sentence for sentence in self.told(language) if not sentence["left"]]
        snapshot = self.made["sent"]["sentences"][language]
        return [
            {**sentence, "figures": [self._now(figure) for figure in sentence["figures"]]}
            for sentence in (self._from_here(sentence, language) for sentence in snapshot)
        ]

    def _from_here(self, sentence: Plain, language: str) -> Plain:
        """Suppress the numbers in a submitted sentence that this caller may not see."""
        values = {figure["name"]: figure["value"] or 0 for figure in sentence["figures"]}
        hidden = {
            name: Number(None, "")
            for name, value in values.items()
            if name in self.figures and self.asked.hides(self.figures[name][0], value)
        }
        if not hidden:
            return sentence
        # A rate would give the hidden numbers away: 66.67 % is two of three.
        rates = (name for name in values if name in self.figures and self.figures[name][0].share)
        hidden |= {name: Number(None, "%") for name in rates}
        threshold = self.context.settings.fewest
        pieces = [
            {**piece, "text": wording.said_of(piece, hidden, language, threshold)}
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
        if name is None or name in self.made["own"]:
            return wording.pieces_of(text, self.numbers, _MEANT_FROM)
        numbers = {
            key: number for key, number in self.numbers.items() if key.startswith(f"{name}.")
        }
        if not numbers:
            raise NoSuchSentence
        if rounded:
            return wording.rounded(wording.pieces_of(text, numbers))
        return [] if text in self._usual(name) else wording.pieces_of(text, numbers)

    def _usual(self, name: str) -> set[str]:
        """Return a sentence's generated text in both languages."""
        threshold, unedited = self.context.settings.fewest, {**self.made, "texts": {}}
        rendered = [
            sentence
            for language in ("zh", "en")
            for sentence in told(self.sentences, self.numbers, unedited, language, threshold)
        ]
        return {sentence["text"] for sentence in rendered if sentence["name"] == name}

    @cached_property
    def before(self) -> dict[str, Number]:
        """Return the figures for the same period of the previous year."""
        return self._numbers(replace(self.asked, period=self.asked.period.year_before))

    @property
    def over(self) -> bool:
        """Check whether the period has ended, so that the comparison is like for like."""
        return self.asked.period.last <= self.context.today.isoformat()

    @property
    def compared(self) -> bool:
        """Check whether the previous year has any data to compare with."""
        return any(number.value for number in self.before.values())

    def _until_today(self, scope: Asked) -> Asked:
        """Cut the scope off at today, to exclude scheduled activities."""
        return replace(scope, period=scope.period.until(self.context.today.isoformat()))

    def _numbers(self, scope: Asked) -> dict[str, Number]:
        figures = {name: figure for name, (figure, _) in self.figures.items()}
        scheduled = {name: figure for name, figure in figures.items() if figure.of["what"] in AHEAD}
        rest = {name: figure for name, figure in figures.items() if name not in scheduled}
        values = {**scope.naturals(rest), **self._until_today(scope).naturals(scheduled)}
        return {name: Number(values[name], unit) for name, (_, unit) in self.figures.items()}

    def _figures(self, sentence: Plain, language: str) -> list[Plain]:
        names = [piece["figure"] for piece in sentence["pieces"] if piece["figure"] in self.figures]
        return [
            {
                "name": name,
                "value": self.numbers[name].value,
                "unit": unit_of(self.numbers[name].unit, language),
                "source": source_of(self.figures[name][0]),
                "lines": self._address(self.figures[name][0]),
            }
            for name in names
        ]

    def _address(self, figure: Figure) -> str:
        scheduled = figure.of["what"] in AHEAD
        return address_of(figure, self._until_today(self.asked) if scheduled else self.asked)

    def _now(self, figure: Plain) -> Plain:
        now = self.numbers.get(figure["name"])
        return {**figure, "now": now.value if now else None}
