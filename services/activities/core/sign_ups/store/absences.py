"""Choose the message for a change that records a volunteer's absence or takes it back."""

from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store.changes import Notice
from shared.contracts.activities_sign_ups import NoShowMarked, NoShowWithdrawn


def absence_notice(row: SignUp, status: str, reason: str | None) -> Notice | None:
    """Return the notice for giving this status to a sign-up without attendance, if one is due.

    ``reason`` says why an absence is taken back.
    """
    # An ending's message about her absence is still waiting, and will follow the status.
    if status == row["status"] or "absence_notice_at" in row:
        return None
    if status == "no_show":
        return Notice(NoShowMarked)
    if row["status"] == "no_show":
        return Notice(NoShowWithdrawn, {"status": status, "reason": reason})
    return None
