"""End a sign-up early, recording who did it, why, and the state needed to restore it.

The record is the sign-up's ``ended``, in which ``was`` and ``queue`` are the earlier status and
waitlist number. ``cause`` adds a detail on which something later depends: "leave" from a duty,
"exchange" (a one-off swap), "death" or "excuse" (from a lesson).
"""

from dataclasses import dataclass
from typing import Any

from services.activities.core.programme.domain.payloads import format_timestamp
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.records import (
    EndingCause,
    Interval,
    SignUp,
    SignUpChanges,
    TerminationDetails,
)
from shared.language import stored_texts

ACTIVITY = "activity"
SUSPENSION = "suspension"
LEAVING = "leaving"
"""Values of ``by``: the shift was cancelled, or the volunteer was suspended or has left.

Sign-ups are restored when a cancellation or suspension is undone.
"""
FAMILY = "family"
"""The cause when one member of a family drops out. These sign-ups are never restored."""

VOLUNTEER = "volunteer"

# A move to another shift withdraws the old sign-up. Only this stored reason identifies it.
MOVED_REASON = stored_texts.MOVED


@dataclass(frozen=True, slots=True)
class Termination:
    """The details of a sign-up's withdrawal, removal or cancellation.

    ``by`` is the kind of actor or cause, such as "organiser", and ``name`` is the organiser's name.
    ``reason`` is shown to the volunteer. ``again`` is whether the volunteer may sign up again.
    The notification covers ``dates`` dates of a series; 0 sends none.
    """

    status: str
    by: str
    reason: str | None = None
    name: str | None = None
    again: bool = True
    dates: int = 1
    handed_over: bool = False  # to a stand-in
    is_summarised: bool = False  # a duty sends one message for all her shifts instead
    cause: EndingCause | None = None


def termination_fields(row: SignUp, termination: Termination) -> SignUpChanges:
    """Return the field updates that end an active sign-up."""
    details: TerminationDetails = {
        "by": termination.by,
        "name": termination.name,
        "again": termination.again,
        "was": row["status"],
        "queue": row["queue"],
    }
    if termination.handed_over:
        details["handed_over"] = True
    if termination.cause:
        details["cause"] = termination.cause
    return {
        "status": termination.status,
        "queue": None,
        "reason": termination.reason,
        "ended": details,
    }


def ended_by(row: SignUp) -> str | None:
    """Return who or what ended the sign-up early, if that is recorded."""
    ended = row.get("ended")
    return ended["by"] if ended else None


def ending_cause(row: SignUp) -> EndingCause | None:
    ended = row.get("ended")
    return ended.get("cause") if ended else None


def is_ended_by_person(row: SignUp) -> bool:
    """Return whether the sign-up was withdrawn for a reason that concerns only its volunteer.

    That includes a withdrawal by an organiser, but not a cancelled shift, her family or a move.
    """
    return (
        row["status"] in ("withdrawn", "cancelled")
        and ended_by(row) not in (None, ACTIVITY, FAMILY)
        and row["reason"] != MOVED_REASON
    )


def is_restorable(row: SignUp) -> bool:
    """Return whether undoing a cancellation, suspension, death or decision would bring it back."""
    if row["status"] == "declined":
        return ended_by(row) not in (VOLUNTEER, LEAVING, FAMILY)
    return ended_by(row) in (ACTIVITY, SUSPENSION) or ending_cause(row) == "death"


def final_fields(row: SignUp, by: str) -> SignUpChanges:
    """Return the update after which nothing restores an ended sign-up.

    ``by`` must be VOLUNTEER, LEAVING or FAMILY, which ``is_restorable`` treats as final.
    """
    # A sign-up without the record is treated as a declined application.
    ended = row.get("ended") or {
        "by": by,
        "name": None,
        "again": False,
        "was": "applied",
        "queue": None,
    }
    final: TerminationDetails = {**ended, "by": by}
    # The cause "death" would keep it restorable.
    final.pop("cause", None)
    return {"ended": final}


def restored_fields(row: SignUp) -> SignUpChanges:
    """Return the update that gives an ended sign-up its previous status."""
    ended = required(row["ended"])
    return {"status": ended["was"], "queue": ended["queue"], "reason": None, "ended": None}


def status_unless_cancelled(row: SignUp) -> str:
    """Return the status, or the one that comes back if the cancelled shift is reinstated."""
    is_cancelled = row["status"] == "cancelled" and ended_by(row) == ACTIVITY
    return required(row["ended"])["was"] if is_cancelled else row["status"]


def was_removed(row: SignUp) -> bool:
    """Return whether an organiser removed an accepted or waitlisted volunteer."""
    if row["reason"] == stored_texts.NEVER_ACCEPTED:  # she still waited at the door at the closing
        return False
    ended = row.get("ended")
    previous_status = ended["was"] if ended else None
    return row["status"] == "declined" and previous_status in ("accepted", "waitlisted")


def termination_event_data(
    row: SignUp, termination: Termination, interval: Interval | None
) -> dict[str, Any]:
    """Return the extra event data: previous status, who ended the sign-up, and check-out time."""
    data: dict[str, Any] = {"was": row["status"], "again": termination.again}
    # FAMILY is not among the values that the event allows for ``done_by``.
    data |= {"family": True} if termination.by == FAMILY else {"done_by": termination.by}
    if termination.dates > 1:
        data["dates"] = termination.dates
    if termination.handed_over:
        data["handed_over"] = True
    if termination.is_summarised:
        data["summarised"] = True
    if termination.name:
        data["done_by_name"] = termination.name
    if interval:
        data["left_at"] = format_timestamp(interval["check_out_at"])
    return data
