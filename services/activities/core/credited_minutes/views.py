"""The reasons for which the hours service holds the hours of people on a roster."""

from collections.abc import Iterable

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from shared.replicas.identity_rule import HoldReason, hold_reason, is_required


def hold_reasons(
    volunteer_ids: Iterable[str], activity: Activity, context: Context
) -> dict[str, HoldReason]:
    """Return why each person's hours at this activity are or will be held. Others are left out."""
    people = context.store.credits.list_unidentified(volunteer_ids)
    if not people:
        return {}
    is_id_required = is_required(context.store.identity_rule.state(), activity["organisation_path"])
    reasons = {row["_id"]: hold_reason(row, is_id_required=is_id_required) for row in people}
    return {key: reason for key, reason in reasons.items() if reason}
