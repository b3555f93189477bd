"""A figure, and the lines it is made of."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, TypeVar
from urllib.parse import urlencode

from services.registers.context import Context
from services.registers.domain.belonging import Sums, goods_of, is_of_belongings, number
from services.registers.domain.figures import AHEAD, WHOLES, Figure, Period, filter_of, summed
from services.registers.domain.lines import home_of
from services.registers.domain.refusals import OnlyTheDesk
from services.registers.domain.seeing import is_closed, points_at_somebody
from services.registers.store.lines import only_readable
from shared import paging
from shared.auth import Identity
from shared.storage.mongo import Document

Plain = dict[str, Any]
Name = TypeVar("Name")
Belongings = Mapping[str, list[str]]
"""To an id all ids whose lines count for it."""
_SETS = re.compile("sum:goods[.]|different:")
"""Figures that ask for more than sums."""
_SHOWN = ("what", "kind", "day", "until", "people", "minutes", "fen", "goods", "level")


@dataclass(frozen=True)
class Asked:
    """Who asks, about which organisation (its copy) and when."""

    organisation: Document
    period: Period
    by: Identity
    context: Context

    def natural(self, figure: Figure) -> float | None:
        """What it comes to, as people say it; None: so few that it would point at somebody whom the
        reader may not see."""
        return self._natural(figure, self._count(figure))

    def naturals(self, figures: Mapping[Name, Figure]) -> dict[Name, float | None]:
        """The same of many, by what they are called. Those with an id, of what activities belong
        to, take a few questions together, however many they are."""
        together = {name: one for name, one in figures.items() if is_of_belongings(one)}
        sums = self.gathered([*together.values()])
        return {
            name: self._natural(
                one, number(one, sums[one.of["ids"]]) if name in together else self._count(one)
            )
            for name, one in figures.items()
        }

    def goods(self, keys: Sequence[str]) -> dict[str, tuple[str, ...]]:
        """To each id the words for what was handed out at what belongs to it, most of it first."""
        found = self._sums(AHEAD, keys, ["goods"]) if keys else {}
        return {
            key: tuple(sorted(words, key=lambda word: (-words[word], word)))
            for key, words in ((key, goods_of(sums)) for key, sums in found.items())
        }

    def _natural(self, figure: Figure, found: float) -> float | None:
        if self.hides(figure, found):
            return None
        if figure.share:
            whole = self._count(WHOLES[figure.share])
            if found and self.hides(WHOLES[figure.share], whole):
                return None
            found = 100 * found / whole if whole else 0
        return figure.natural(found)

    def hides(self, figure: Figure, found: float) -> bool:
        """Whether so few would point at somebody whom the reader may not see."""
        level, fewest = self.organisation["level"], self.context.settings.fewest
        few = is_closed(figure) and points_at_somebody(found, level, fewest)
        return few and not self._at_home()

    def gathered(self, figures: Sequence[Figure]) -> dict[str, list[Sums]]:
        """To each id of these figures the sums that count for it, as domain.belonging has them."""
        found: dict[str, list[Sums]] = defaultdict(list)
        for held in (True, False):
            some = [one for one in figures if (one.of["what"] in AHEAD) is held]
            if some:
                whats = AHEAD if held else tuple({one.of["what"] for one in some})
                also = {"goods" if held else "who" for one in some if _SETS.match(one.take)}
                for key, sums in self._sums(whats, {one.of["ids"] for one in some}, also).items():
                    found[key] += sums
        return found

    def _sums(
        self, whats: tuple[str, ...], keys: Iterable[str], also: Iterable[str]
    ) -> Mapping[str, Sequence[Sums]]:
        belongings = belongings_of(Figure(of={"what": whats, "ids": tuple(keys)}), self.context)
        wanted = {
            key: filter_of(
                Figure(of={"what": whats, "ids": key}),
                self.period,
                self.organisation["path"],
                {key: ids},
            )
            for key, ids in belongings.items()
        }
        today = self.context.today.isoformat()
        return self.context.store.lines.belonging(wanted, today, also=also)

    def page(self, figure: Figure, cursor: str | None, limit: int) -> Plain:
        """Return the value and a page of the rows that the caller may read, newest first.

        Raises OnlyTheDesk, CursorInvalid.
        """
        if is_closed(figure) and not self._at_home():
            raise OnlyTheDesk
        after = _last_of(cursor) if cursor else None
        found = self.context.store.lines.page(self._readable(figure), after, limit + 1)
        items, more = found[:limit], len(found) > limit
        further = paging.encode([items[-1]["day"], items[-1]["_id"]]) if more else None
        return {
            "value": self.natural(figure),
            "items": self._said(items),
            "next_cursor": further,
            "withheld": self._withheld(figure),
        }

    def _withheld(self, figure: Figure) -> str:
        """Name the restriction that applies. It never depends on whether hidden rows exist."""
        if not is_closed(figure):
            return "nothing"
        return "rows" if self.period.is_whole_half_years else "rows_and_value"

    def _at_home(self) -> bool:
        return self.organisation["path"] in self.by.paths("coordinator")

    def _count(self, figure: Figure) -> int:
        # Unreadable rows count in whole half-years only, or narrowing the period finds their day.
        match = self._match(figure) if self.period.is_whole_half_years else self._readable(figure)
        return self.context.store.lines.figure(figure, match, summed(figure, self.period))

    def _readable(self, figure: Figure) -> Document:
        match = self._match(figure)
        return only_readable(match, self.by.paths("coordinator")) if is_closed(figure) else match

    def _match(self, figure: Figure) -> Document:
        belongings = belongings_of(figure, self.context)
        return filter_of(figure, self.period, self.organisation["path"], belongings)

    def _said(self, lines: list[Document]) -> list[Plain]:
        """With the name of each organisation and, where there is one, of the activity."""
        units = self.context.store.copies.organisations({home_of(line["path"]) for line in lines})
        activities = self.context.store.activities.those(
            {line["ids"][0] for line in lines if line["ids"]}
        )
        return [
            {
                "id": line["_id"],
                **{name: line[name] for name in _SHOWN if line.get(name) not in (None, "", {})},
                "organisation": units.get(home_of(line["path"]), {}).get("name", ""),
                "organisation_id": home_of(line["path"]),
                "volunteer_id": line.get("who"),
                **_activity(line, activities),
            }
            for line in lines
        ]


def belongings_of(figure: Figure, context: Context) -> Belongings:
    """Items handed down from an id count for it too, and the activities of all. What is held names
    itself what it belongs to."""
    keys, whats = (_all(figure.of.get(name, ())) for name in ("ids", "what"))
    if not keys:
        return {}
    handed = context.store.cases.handed_down(keys)
    found = {key: [key, *handed.get(key, ())] for key in keys}
    if {*whats} <= {*AHEAD}:
        return found
    activities = context.store.activities.belonging(
        [one for some in found.values() for one in some]
    )
    return {
        key: [*own, *(one for some in own for one in activities.get(some, ()))]
        for key, own in found.items()
    }


def _all(value: Any) -> tuple[str, ...]:
    return value if isinstance(value, tuple) else (value,)


def address_of(figure: Figure, asked: Asked) -> str:
    """Where a figure's own list is."""
    words = {"take": figure.take, **figure.of, "when": figure.when}
    words |= {"share": figure.share} if figure.share else {}
    period = {"first": asked.period.first, "last": max(asked.period)}
    return "/api/v1/figures?" + urlencode(
        {**words, **period, "organisation_id": asked.organisation["_id"]}
    )


def page_of(address: str) -> str:
    """Where people see the list that programs read there."""
    return address.replace("/api/v1/", "/desk/", 1)


def _activity(line: Mapping[str, Any], activities: Mapping[str, Document]) -> Plain:
    found = activities.get(line["ids"][0]) if line["ids"] else None
    return {"activity_id": found["_id"], "title": found["title"]} if found else {}


def _last_of(cursor: str) -> tuple[str, str]:
    day, key = paging.decode(cursor, 2)
    if not isinstance(day, str) or not isinstance(key, str):
        raise paging.CursorInvalid(field="cursor")
    return day, key
