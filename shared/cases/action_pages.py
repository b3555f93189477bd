"""The parts of an action's page beside its form: the record that it acts on, and its effect.

The page of an action, such as rejecting a case, shows a shortened form of the case's
own page, and a sentence such as "The status becomes “Rejected”. This cannot be undone."
"""

from collections.abc import Sequence
from typing import NamedTuple

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext
from shared.cases.detail_rows import CaseDisplay, FieldRow
from shared.cases.display import format_state, format_title, stage_tone
from shared.cases.layout import Cell
from shared.cases.transitions import Transition
from shared.cases.views import CaseView
from shared.pages import t

_LEAD_ROWS = 2
_DETAIL_ROWS = 3
_EXCERPT_LENGTH = 120


class CaseSummary(NamedTuple):
    """An excerpt of a case's own page."""

    heading: str
    badges: Sequence[Cell]
    subtitle: str
    lead: Sequence[FieldRow]  # the fields with which the case's page opens
    details: Sequence[FieldRow]
    cautions: Sequence[FieldRow]  # the fields to know before acting


class Effect(NamedTuple):
    text: str
    is_permanent: bool = False


def summarise(
    case_type: CaseType, case: CaseView, display: CaseDisplay, context: CaseContext
) -> CaseSummary:
    """Shorten what ``display`` gives the case's page. Masked values are left out."""
    state = Cell(format_state(case_type, case, context), stage_tone(case_type, case, context))
    cautions = display.cautions()
    lead = [row for row in display.lead() if row not in cautions]
    heading = display.heading() or format_title(case_type, case)
    details = [row for row in display.details() if row not in cautions and row.text != heading]
    return CaseSummary(
        heading=heading,
        badges=[state, *display.badges()],
        subtitle=display.subtitle(),
        lead=_excerpts(lead)[:_LEAD_ROWS],
        details=[*_excerpts(details)[:_DETAIL_ROWS], *display.filing()],
        cautions=_excerpts(cautions),
    )


def describe_effect(case_type: CaseType, transition: Transition) -> Effect | None:
    """Return a transition's warning, or say that it closes the case.

    Closing is permanent unless some transition reopens that state.
    """
    if transition.warning:
        return Effect(t(*transition.warning), is_permanent=True)
    target = transition.target
    if target and case_type.is_final(target):
        state = t(*case_type.states[target])
        if any(step.reopens and target in step.sources for step in case_type.transitions):
            return Effect(
                t(
                    f"提交后，状态变为“{state}”。记录会保留，必要时可以恢复。",
                    f"The status becomes “{state}”. The record is kept, and can be reopened.",
                )
            )
        return Effect(
            t(
                f"提交后，状态变为“{state}”，不能撤销。",
                f"The status becomes “{state}”. This cannot be undone.",
            ),
            is_permanent=True,
        )
    return None


def _excerpts(rows: Sequence[FieldRow]) -> list[FieldRow]:
    return [FieldRow(row.label, _shorten(row.text)) for row in rows if not row.reveals]


def _shorten(text: str) -> str:
    return text if len(text) <= _EXCERPT_LENGTH else f"{text[:_EXCERPT_LENGTH]}…"
