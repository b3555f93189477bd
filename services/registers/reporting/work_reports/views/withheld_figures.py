"""Apply the rule for small numbers to a report's figures, whether live or submitted.

A report leaves its office, so the rule applies to its author too.
"""

from collections.abc import Iterator, Mapping

from services.registers.core.figures.domain.figures import DENOMINATORS, Figure, period_of
from services.registers.core.figures.domain.small_numbers import (
    CHANNELS,
    HANDLED,
    RATE,
    REQUESTS,
    revealed_by_difference,
    withheld_parts,
)
from services.registers.core.figures.views.figures import FigureScope
from services.registers.reporting.work_reports.domain.sentences import Clause
from shared.json_types import JsonDict

Values = Mapping[str, float | None]
"""Values by figure name. None is withheld already."""


def withheld_names(
    values: Values, clauses: Mapping[str, Clause], scope: FigureScope, known: Values | None = None
) -> set[str]:
    """Name the figures that a report for this scope must not state.

    A submitted report passes the parts that are ``known`` to its reader, who could subtract them.
    In a draft, the author's own cases are judged instead.
    """
    keys = {
        name: _key_of(clause.figure)
        for name, clause in clauses.items()
        if scope.is_confidential(clause.figure)
    }
    ratios = {key: row.parts for key, row in scope.indicators.items() if row.kind == "ratio"}
    counts = {key: value for key, value in _by_key(values, keys).items() if key not in ratios}
    threshold = scope.context.settings.privacy_threshold
    withheld = withheld_parts(counts, threshold)
    if any(counts.values()):
        if known is None:
            withheld |= scope.withheld_of_desk
        else:
            withheld |= revealed_by_difference(counts, _by_key(known, keys), threshold)
        if withheld & CHANNELS:
            withheld |= CHANNELS
        for half in _submitted_halves(scope):
            withheld |= revealed_by_difference(counts, _by_key(half, keys), threshold)
    if counts.get(REQUESTS, 0) is None:  # the number handled is close to it, and a rate gives it
        withheld |= {HANDLED, RATE}
    withheld |= {key for key, parts in ratios.items() if withheld.intersection(parts)}
    return {
        name
        for name, key in keys.items()
        # The sentence of other indicators states a zero that somebody entered.
        if key in withheld and name in values and not _is_entered_zero(name, values)
    }


def submitted_values(sent: JsonDict) -> dict[str, float | None]:
    """Return the figures of a submitted report, from its sentences and its paragraphs."""
    return {figure["name"]: figure["value"] for figure in submitted_figures(sent)}


def submitted_figures(sent: JsonDict) -> list[JsonDict]:
    rows = [row for sentences in sent["sentences"].values() for row in sentences]
    for paper in sent.get("paper", {}).values():
        rows += [row for section in paper["sections"] for row in section["paragraphs"]]
    return [figure for row in rows for figure in row["figures"]]


def _is_entered_zero(name: str, values: Values) -> bool:
    return name.startswith("indicators.") and values[name] == 0


def _key_of(figure: Figure) -> str:
    if figure == DENOMINATORS["help"]:
        return REQUESTS
    return RATE if figure.denominator else figure.filter_values("kind")[0]


def _by_key(values: Values, keys: Mapping[str, str]) -> dict[str, float | None]:
    counts = {key: values[name] for name, key in keys.items() if name in values}
    channels = [counts[key] for key in CHANNELS & counts.keys()]
    if REQUESTS not in counts and channels:
        counts[REQUESTS] = None if None in channels else sum(filter(None, channels))
    return counts


def _submitted_halves(scope: FigureScope) -> Iterator[Values]:
    """Yield what the reports of a year's halves have stated, if the scope is that year."""
    year = int(scope.period.first[:4])
    if scope.period == period_of(year):
        for half in (1, 2):
            if sent := scope.context.store.reports.get(scope.organisation, year, half)["sent"]:
                yield submitted_values(sent)
