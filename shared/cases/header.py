"""The header of a case's page: its status badge, one primary action and the More menu."""

from collections.abc import Iterable
from typing import NamedTuple

from shared.cases.case_type import CaseType, PageAction
from shared.cases.transitions import Transition
from shared.pages import t

_REFUSED = ("rejected", "refused", "declined", "revoked")
_CANCELLED = ("void", "spam", "withdrawn")
_GRANTED = ("active", "awarded", "confirmed", "given", "granted", "judged", "signed")
_WAITING = ("triage", "applied", "asked", "planned", "frozen")
_SETTLED_LABELS = ("有效", "已完成", "已记录")  # other types use their keys for other meanings


class Header(NamedTuple):
    primary: PageAction | None
    more: list[PageAction]


def state_tone(case_type: CaseType, state: str) -> str:
    """Return the tone of a state's badge. The label carries the meaning; colour only adds to it."""
    if state in _REFUSED:
        return "danger"
    label = case_type.states[state][0]
    if state in _GRANTED or label in _SETTLED_LABELS:
        return "success"
    if case_type.is_final(state):
        return "secondary"
    is_pending = state in _WAITING or "待" in label or case_type.review_queue
    return "warning" if is_pending else "info"


def transition_action(transition: Transition, href: str, verdict: str = "") -> PageAction:
    """Return a link to the transition's form or, if it needs no input, a button that applies it."""
    form_data = {"verdict": verdict} if verdict else {}
    is_destructive = transition.target in (*_REFUSED, *_CANCELLED)
    return PageAction(
        t(transition.zh, transition.en),
        href,
        is_primary=not (is_destructive or transition.reopens or transition.target == "retired"),
        is_destructive=is_destructive,
        post=None if transition.inputs and not transition.defaults else form_data,
    )


def arrange(actions: Iterable[PageAction], edit: PageAction | None) -> Header:
    """Choose the first action that may be primary, or else ``edit``; list destructive ones last."""
    ordered = sorted(filter(None, [edit, *actions]), key=lambda action: action.is_destructive)
    primary = next((action for action in ordered if action.is_primary), edit)
    return Header(primary, [action for action in ordered if action is not primary])
