"""The state of a return as its sender and its recipient see it.

The state is derived from the stored status, the read receipts and whether the organisation is still
active.

A return with a ``task_id`` is about an assigned plan item, and its answers report progress while
their ``item_status`` is "open". One with a ``report`` is answered by a work report.
``current_answer`` is None once an answer is sent back, retracted or withdrawn. A return's
``revision`` also rises when an answer that it collects from below changes.
"""

from collections.abc import Mapping
from typing import Any, Literal

from services.registers.reporting.notices_and_returns.domain.records import Answer, Return
from services.registers.reporting.notices_and_returns.domain.sums import current_answer

State = Literal[
    "unread", "read", "waiting", "sent_back", "in_progress", "answered", "ended", "withdrawn"
]
"""A notice that needs no answer ends at "read". A closed organisation's return has "ended"."""
# The states in which the sender is still waiting, and can remind the recipient.
MISSING: tuple[State, ...] = ("unread", "waiting", "sent_back", "in_progress")
# ``parts`` has the collected figures by organisation, and ``covers`` those that it answers for.
_CONTENT = ("figures", "parts", "covers", "rows", "files", "note")


def state_of(record: Return, organisation: Mapping[str, Any], *, is_covered: bool) -> State:
    """Return the state. ``is_covered`` means that another answer includes this organisation.

    A closed organisation owes no answer. A merged one stays missing until it is covered.
    """
    if record["status"] == "withdrawn":
        return "withdrawn"
    if answer := current_answer(record):
        return "in_progress" if answer["item_status"] == "open" else "answered"
    if record["readers"] and not record["needs_answer"]:
        return "read"
    has_successor = bool(organisation.get("successor_id"))
    if is_covered if has_successor else organisation["status"] != "active":
        return "ended"
    if record["status"] == "sent_back":
        return "sent_back"
    return "waiting" if record["readers"] else "unread"


def is_late(record: Return) -> bool:
    """Check whether the first answer, or a plan item's completion, came after the due day."""
    answer = current_answer(record)
    if answer is None:
        return False
    day = answer["day"] if record["task_id"] else record["first_answered_on"]
    return (day or "") > record["due"]


def is_corrected(record: Return) -> bool:
    """Check whether an answer replaced a different one. Progress on a plan item does not."""
    answer = current_answer(record)
    return answer is not None and changed_in(answer) > 1 and not record["task_id"]


def changed_in(answer: Answer) -> int:
    """Return the version that first had the answer's content."""
    return answer.get("changed_in") or answer["version"]


def is_repeat(record: Return, answer: Mapping[str, Any]) -> bool:
    """Check whether a new answer to a form says the same as the current one."""
    current: Mapping[str, Any] | None = current_answer(record)
    if current is None or record["task_id"] or record["report"]:
        return False
    return all(current[key] == answer[key] for key in _CONTENT)


def is_outdated(record: Return) -> bool:
    """Check whether a collected answer has changed since this one was sent."""
    answer = current_answer(record)
    return answer is not None and answer["revision"] != record["revision"]
