"""Find the stored targets whose measure does not agree with the plan's words.

For example, 表彰志愿者3名 may be tied to the volunteers who served. Such a tie is only listed,
because the office may also have chosen it on purpose. A target whose number the words do not state
is not judged.
"""

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import NamedTuple

from services.registers.planning.plans.domain import Progress
from services.registers.planning.plans.domain.measures import Measure, has_unit, match_measure
from services.registers.planning.plans.domain.outline import TargetProposal
from services.registers.planning.plans.domain.recorded import RECORDED_MEASURES
from services.registers.planning.plans.domain.stated_targets import stated_targets
from services.registers.planning.plans.domain.target_words import sentence_before


class DoubtfulTie(NamedTuple):
    """A target with the words that state it, and the measure that agrees with them, if any."""

    progress: Progress
    words: str
    better: Measure | None


def find_doubtful_ties(
    title: str, text: str, targets: Sequence[Progress], measures: Sequence[Measure]
) -> Iterator[DoubtfulTie]:
    """Yield those of an item's targets that disagree with each statement of their number."""
    stated = [*_read_targets(title, text or title)]
    for progress in targets:
        tied = Measure(progress.name, progress.target.zh, progress.target.unit, adds_up=False)
        amount = Decimal(str(progress.wanted)) * (10_000 if tied.unit == "万元" else 1)
        matches = [
            (target, match_measure(target, earlier, measures))
            for target, earlier in stated
            if target.amount == amount and target.unit
        ]
        if matches and not any(
            has_unit(tied, target.unit) and _agrees(progress, match) for target, match in matches
        ):
            target, match = matches[0]
            yield DoubtfulTie(progress, target.source.words.strip(), match)


def _read_targets(title: str, text: str) -> Iterator[tuple[TargetProposal, str]]:
    """Yield each target with the start of its sentence. The title names a table's bare number."""
    for cell in text.split("\t"):
        for target in stated_targets(cell):
            earlier = sentence_before(cell, target.source.start)
            yield target._replace(subject=target.subject or title), earlier


def _agrees(progress: Progress, match: Measure | None) -> bool:
    """Check whether a measure counts the thing for which the rules propose ``match``."""
    if match and match.key == progress.name:
        return True
    if progress.indicator and progress.indicator.organisation_id:
        # An office's own indicator is in doubt only if it stays empty beside recorded figures.
        return progress.has_value or not (match and match.key in RECORDED_MEASURES)
    if match:
        # A class counts as a session too. An indicator may have been defined after the tie.
        return (progress.name, match.key) == ("sessions", "courses") or match.is_own
    # The rules know only the usual words. Only the office can have chosen a recorded measure for
    # other words, and anything that is held can be a session.
    return progress.name in ("sessions", *RECORDED_MEASURES)
