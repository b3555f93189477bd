"""Show the text of a submitted report, without the numbers that the caller may not see.

A snapshot holds the numbers as its author saw them, under the rules of the release that stored it.
Today's rules therefore apply again whenever it is read.
"""

from collections.abc import Collection, Sequence

from services.registers.reporting.work_reports.domain.help_requests import reword_withheld
from services.registers.reporting.work_reports.domain.pieces import (
    Number,
    suppress_figures,
)
from services.registers.reporting.work_reports.views.report_figures import ReportFigures
from services.registers.reporting.work_reports.views.withheld_figures import (
    submitted_figures,
    submitted_values,
    withheld_names,
)
from shared.json_types import JsonDict


def read_snapshot(
    sentences: Sequence[JsonDict], withheld: Collection[str], live: ReportFigures, language: str
) -> list[JsonDict]:
    """Return submitted sentences or paragraphs, with each figure's current value in ``now``."""
    redacted = [_redact(sentence, withheld, live, language) for sentence in sentences]
    return [
        {
            **sentence,
            "figures": [_with_current_value(figure, live) for figure in sentence["figures"]],
        }
        for sentence in redacted
    ]


def withheld_in_snapshot(sent: JsonDict, live: ReportFigures) -> set[str]:
    """Name the submitted figures that no report may state, or that this caller may not read."""
    values = submitted_values(sent)
    for name in values.keys() & live.clauses.keys():
        is_small = live.scope.is_suppressed(live.clauses[name].figure, values[name] or 0)
        if is_small or live.readable[name].value is None:
            values[name] = None
    unreadable = {name for name, value in values.items() if value is None}
    known = {
        name: live.readable[name].value
        for figure in submitted_figures(sent)
        if figure.get("from_cases") and (name := figure["name"]) in live.readable
    }
    return unreadable | withheld_names(values, live.clauses, live.scope, known)


def _redact(
    sentence: JsonDict, withheld: Collection[str], live: ReportFigures, language: str
) -> JsonDict:
    hidden = {
        name: Number(None, live.clauses[name].unit if name in live.clauses else "")
        for figure in sentence["figures"]
        if (name := figure["name"]) in withheld and figure["value"] is not None
    }
    if not hidden:
        return sentence
    pieces = suppress_figures(sentence["pieces"], hidden, language)
    figures = [
        {**figure, "value": None} if figure["name"] in hidden else figure
        for figure in sentence["figures"]
    ]
    text = "".join(piece["text"] for piece in pieces)
    redacted = {**sentence, "text": text, "pieces": pieces, "figures": figures}
    redacted = reword_withheld(redacted, language)
    if "template" in redacted:  # its words would tell what the text no longer does
        redacted["template"] = redacted["text"]
    return redacted


def _with_current_value(figure: JsonDict, live: ReportFigures) -> JsonDict:
    if figure["value"] is None:
        return {**figure, "now": None}
    if figure.get("from_cases") and not live.scope.handles_cases:
        return {**figure, "now": figure["value"]}  # only the rights desk sees it change
    now = live.values.get(figure["name"])
    return {**figure, "now": now.value if now else None}
