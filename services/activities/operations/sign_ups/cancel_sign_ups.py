"""Cancel the sign-ups of a cancelled activity."""

from services.activities.context import Context
from services.activities.operations.sign_ups.reschedule_sign_ups import reschedule_sign_ups


def cancel_sign_ups(activity_id: str, *, context: Context) -> None:
    """Match the sign-ups to the activity's current state, so an undone cancellation is harmless."""
    reschedule_sign_ups(activity_id, context=context)
