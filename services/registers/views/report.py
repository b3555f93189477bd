"""The work report of an organisation, with last year beside it."""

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
"""In a text of one's own a smaller number may mean anything."""


@dataclass(frozen=True)
class Report:
    """One report as somebody reads it: of an organisation (its copy), a year, or half of one."""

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
        """What its coordinators made of it; the organisations above see that once it is sent."""
        reports, which = self.context.store.reports, (self.organisation, self.year, self.half)
        found = reports.get(*which)
        return found if self.own or found["sent"] else reports.blank(*which)

    @property
    def key(self) -> str:
        return f"{self.organisation['_id']}/{self.year}/{self.half}"

    @property
    def own(self) -> bool:
        """Whether its reader writes it."""
        return self.organisation["path"] in self.by.paths("coordinator")

    @cached_property
    def sentences(self) -> list[Sentence]:
        items, home = self.context.store.items, self.organisation["_id"]
        plan = list(items.planned(home, self.year))
        goods = self.asked.goods([one["_id"] for one in plan])
        planned = [yearly.of_item(one["_id"], one["title"], goods[one["_id"]]) for one in plan]
        projects = [
            yearly.of_project(one["_id"], one["title"])
            for one in items.projects(home, self.asked.period)
        ]
        return [*yearly.FIRST, *planned, *projects, *yearly.AFTER_THE_PLAN]

    @cached_property
    def figures(self) -> dict[str, tuple[Figure, str]]:
        return named(self.sentences)

    @cached_property
    def numbers(self) -> dict[str, Number]:
        return self._numbers(self.asked)

    def told(self, language: str) -> list[Plain]:
        """Its sentences as they read now: {name, text, pieces, reworded, left, figures}."""
        fewest, made = self.context.settings.fewest, self.made
        found = told(self.sentences, self.numbers, made, language, fewest)
        return [
            {**one, "left": one["name"] in made["left"], "figures": self._figures(one, language)}
            for one in found
        ]

    def said(self, language: str) -> list[Plain]:
        """What stands in the report: where it was sent, what it said then, each figure with what it
        comes to ``now``."""
        if not self.made["sent"]:
            return [one for one in self.told(language) if not one["left"]]
        kept = self.made["sent"]["sentences"][language]
        return [
            {**one, "figures": [self._now(figure) for figure in one["figures"]]}
            for one in (self._from_here(one, language) for one in kept)
        ]

    def _from_here(self, sentence: Plain, language: str) -> Plain:
        """A sentence that was sent, without numbers that hide from this reader: who sent it saw
        them."""
        values = {one["name"]: one["value"] or 0 for one in sentence["figures"]}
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
        fewest = self.context.settings.fewest
        pieces = [
            {**piece, "text": wording.said_of(piece, hidden, language, fewest)}
            if piece["figure"] in hidden
            else piece
            for piece in sentence["pieces"]
        ]
        figures = [
            {**one, "value": None} if one["name"] in hidden else one for one in sentence["figures"]
        ]
        text = "".join(one["text"] for one in pieces)
        return {**sentence, "text": text, "pieces": pieces, "figures": figures}

    def pieces(self, name: str | None, text: str, *, rounded: bool = False) -> list[Piece]:
        """A typed text with the figures in it: of a new sentence, those of the whole report; none
        where it says what the sentence says by itself. Raises NoSuchSentence.
        """
        if name is None or name in self.made["own"]:
            return wording.pieces_of(text, self.numbers, _MEANT_FROM)
        own = {key: one for key, one in self.numbers.items() if key.startswith(f"{name}.")}
        if not own:
            raise NoSuchSentence
        if rounded:
            return wording.rounded(wording.pieces_of(text, own))
        return [] if text in self._usual(name) else wording.pieces_of(text, own)

    def _usual(self, name: str) -> set[str]:
        """What a sentence says by itself, in both languages."""
        fewest, plain = self.context.settings.fewest, {**self.made, "texts": {}}
        found = [
            one
            for language in ("zh", "en")
            for one in told(self.sentences, self.numbers, plain, language, fewest)
        ]
        return {one["text"] for one in found if one["name"] == name}

    @cached_property
    def before(self) -> dict[str, Number]:
        """The figures of the same time a year before."""
        return self._numbers(replace(self.asked, period=self.asked.period.year_before))

    @property
    def over(self) -> bool:
        """Whether its time has passed: until then it stands beside more than has been possible."""
        return self.asked.period.last <= self.context.today.isoformat()

    @property
    def compared(self) -> bool:
        """Whether there was anything a year before."""
        return any(number.value for number in self.before.values())

    def _until_today(self, asked: Asked) -> Asked:
        """For what lies ahead and has its lines already."""
        return replace(asked, period=asked.period.until(self.context.today.isoformat()))

    def _numbers(self, asked: Asked) -> dict[str, Number]:
        figures = {name: figure for name, (figure, _) in self.figures.items()}
        ahead = {name: one for name, one in figures.items() if one.of["what"] in AHEAD}
        rest = {name: one for name, one in figures.items() if name not in ahead}
        found = {**asked.naturals(rest), **self._until_today(asked).naturals(ahead)}
        return {name: Number(found[name], unit) for name, (_, unit) in self.figures.items()}

    def _figures(self, sentence: Plain, language: str) -> list[Plain]:
        names = [one["figure"] for one in sentence["pieces"] if one["figure"] in self.figures]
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
        held = figure.of["what"] in AHEAD
        return address_of(figure, self._until_today(self.asked) if held else self.asked)

    def _now(self, figure: Plain) -> Plain:
        now = self.numbers.get(figure["name"])
        return {**figure, "now": now.value if now else None}
