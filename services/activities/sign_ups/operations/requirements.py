"""Load an activity's eligibility requirements."""

from services.activities.context import Context
from services.activities.programme.domain.records import Activity
from services.activities.sign_ups.domain.eligibility import Requirements
from services.activities.sign_ups.operations.transaction import TransactionContext


def load_requirements(activity: Activity, context: Context | TransactionContext) -> Requirements:
    """Return the requirements. Only an activity for team members needs a query."""
    teams = context.store.copies.teams(activity["team_ids"]) if activity["team_ids"] else {}
    dissolved = frozenset(key for key, team in teams.items() if team["status"] != "active")
    return Requirements(activity, context.settings.zone, context.settings.youngest_age, dissolved)
