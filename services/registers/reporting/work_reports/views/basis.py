"""Notice when the records behind an edited paragraph have changed.

For example, a coordinator adds "We were short of staff" to a shortfall, and then records the
session that meets the target. The live figures follow the records, but her words cannot.

A paragraph's *basis* is a digest of its figures, cited records and generated words, stored
whenever it is saved.
"""

from collections.abc import Collection, Mapping

from services.registers.reporting.work_reports.domain.outline import OPENING
from services.registers.reporting.work_reports.domain.pieces import figure_names
from services.registers.reporting.work_reports.domain.prose.writer import DraftParagraph
from services.registers.reporting.work_reports.views.report_figures import ReportFigures
from shared.web.revisions import digest


def basis_of(
    generated: DraftParagraph, quoted: Collection[str], figures: ReportFigures
) -> dict[str, str]:
    """Digest what the draft says in a paragraph, and the figures ``quoted`` in its edited text.

    The rights desk sees other confidential figures than the rest of the office. Each view has its
    own key, so that a comparison across views tells nobody that there are cases.
    """
    # A plan item's figures include its goals, which its paragraph may mention without a number.
    own = {name for name in figures.values if name.startswith(f"{generated.name}.")}
    public = {}
    confidential = {}
    for name in {*figure_names(generated.pieces), *quoted, *own}:
        clause = figures.clauses.get(name)
        number = figures.values.get(name)
        value = float(number.value) if number and number.value is not None else None
        if clause and figures.scope.is_confidential(clause.figure):
            confidential[name] = value
        else:
            public[name] = value
    cited = sorted((record["id"], record["title"]) for record in generated.records)
    view = "desk" if figures.scope.handles_cases else "office"
    digests = {"public": digest([public, cited]), view: digest(confidential)}
    # The words hold months, hosts and summaries. The opening's have today's date instead.
    if generated.section != OPENING:
        words = [piece for piece in generated.pieces if isinstance(piece, str)]
        digests[f"{view}_words"] = digest(words)
    return digests


def is_outdated(
    stored: Mapping[str, str],
    generated: DraftParagraph,
    quoted: Collection[str],
    figures: ReportFigures,
) -> bool:
    """Check whether an edited paragraph needs its author's attention.

    One that quotes a missing figure always does. An edit without a stored basis is otherwise
    outdated only if it states a shortfall that is now zero.
    """
    if any(name not in figures.values for name in quoted):
        return True
    if not stored:
        return any(
            name.endswith(".remaining") and not figures.values[name].value for name in quoted
        )
    current = basis_of(generated, quoted, figures)
    return any(stored[key] != current[key] for key in stored.keys() & current.keys())
