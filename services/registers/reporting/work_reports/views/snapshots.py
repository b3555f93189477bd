"""Show the text of a submitted report, without the numbers that the caller may not see.

A snapshot holds the numbers as its author saw them. A higher office that opens it must not learn a
village's small count of help requests, which the live statistics would suppress for it.
"""

from collections.abc import Sequence

from services.registers.core.figures.domain.indicators import RATIO
from services.registers.reporting.work_reports.domain.pieces import (
    Number,
    suppress_figures,
)
from services.registers.reporting.work_reports.views.report_figures import ReportFigures
from shared.json_types import JsonDict


def read_snapshot(
    sentences: Sequence[JsonDict], live: ReportFigures, language: str
) -> list[JsonDict]:
    """Return submitted sentences or paragraphs, with each figure's current value in ``now``."""
    redacted = [_redact(sentence, live, language) for sentence in sentences]
    return [
        {
            **sentence,
            "figures": [_with_current_value(figure, live) for figure in sentence["figures"]],
        }
        for sentence in redacted
    ]


def _redact(sentence: JsonDict, live: ReportFigures, language: str) -> JsonDict:
    """Suppress the numbers in a submitted sentence that this caller may not see."""
    values = {figure["name"]: figure["value"] or 0 for figure in sentence["figures"]}
    definitions = {name: live.clauses[name].figure for name in values if name in live.clauses}
    hidden = {
        name: Number(None, "")
        for name, definition in definitions.items()
        if live.scope.is_suppressed(definition, values[name])
    }
    # Now that a part of the help requests is hidden, their total would let a reader work it out.
    if "help.requests" in values and live.values["help.requests"].value is None:
        hidden.setdefault("help.requests", Number(None, "%"))
    if not hidden:
        return sentence
    # A rate would give the hidden numbers away: 66.67 % is two of three.
    for name, definition in definitions.items():
        if definition.denominator or definition.aggregate == RATIO:
            hidden[name] = Number(None, "%")
    threshold = live.scope.context.settings.privacy_threshold
    pieces = suppress_figures(sentence["pieces"], hidden, language, threshold)
    figures = [
        {**figure, "value": None} if figure["name"] in hidden else figure
        for figure in sentence["figures"]
    ]
    text = "".join(piece["text"] for piece in pieces)
    return {**sentence, "text": text, "pieces": pieces, "figures": figures}


def _with_current_value(figure: JsonDict, live: ReportFigures) -> JsonDict:
    if figure.get("from_cases") and not live.scope.handles_cases:
        return {**figure, "now": figure["value"]}  # only the rights desk sees it change
    now = live.values.get(figure["name"])
    return {**figure, "now": now.value if now else None}
