"""Word the sentences about help requests when some of their figures are withheld."""

from collections.abc import Mapping
from dataclasses import replace

from services.registers.reporting.work_reports.domain.pieces import Number, without_clauses
from services.registers.reporting.work_reports.domain.sentences import Sentence
from services.registers.reporting.work_reports.domain.yearly import HELP
from shared.json_types import JsonDict

_OUTCOMES = ("help.legal_aid", "help.mediated")


def lacks_channels(numbers: Mapping[str, Number]) -> bool:
    """Check whether the channels are withheld, or leave out requests that were entered late."""
    visits, calls, requests = (
        numbers[f"help.{key}"].value for key in ("visits", "calls", "requests")
    )
    return visits is None or calls is None or bool(requests and visits + calls != requests)


def stated_part(sentence: Sentence, numbers: Mapping[str, Number]) -> Sentence:
    """Leave out withheld outcomes, and begin with all requests unless the channels give them."""
    if sentence.name != HELP.name:
        return sentence
    clauses = [
        clause
        for name, clause in sentence.by_figure_name.items()
        if name not in _OUTCOMES or numbers[name].value is not None
    ]
    if lacks_channels(numbers) and numbers["help.requests"].value:
        requests = sentence.by_figure_name["help.requests"]
        clauses.remove(requests)
        clauses.insert(0, replace(requests, is_shown=True))
    return replace(sentence, clauses=clauses)


def reword_withheld(row: JsonDict, language: str) -> JsonDict:
    """Return a rendered sentence or paragraph without the generated words of withheld figures."""
    withheld = {figure["name"] for figure in row["figures"] if figure["value"] is None}
    withheld &= HELP.by_figure_name.keys()
    if not withheld or language != "zh" or row.get("reworded"):
        return row
    pieces = without_clauses(row["pieces"], withheld)
    return {**row, "pieces": pieces, "text": "".join(piece["text"] for piece in pieces)}
