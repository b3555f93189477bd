"""Load an activity's eligibility requirements."""

from collections.abc import Sequence
from datetime import date

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.shared_texts.store.filters import clean_texts
from services.activities.core.sign_ups.domain.eligibility import Requirements
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from shared.storage.mongo import Db
from shared.storage.read_cache import cacheable


def load_requirements(activity: Activity, context: Context | TransactionContext) -> Requirements:
    """Return the requirements. Only an activity for team members needs a query."""
    teams = context.store.replicas.teams(activity["team_ids"]) if activity["team_ids"] else {}
    dissolved = frozenset(key for key, team in teams.items() if team["status"] != "active")
    settings = context.settings

    def clean(texts: list[str]) -> list[str]:
        path = activity["organisation_path"]
        now = context.now if isinstance(context, TransactionContext) else context.clock()
        today = now.astimezone(settings.zone).date()
        return _clean_texts(context.store.database, texts, activity["_id"], path, today.isoformat())

    return Requirements(activity, settings.zone, settings.youngest_age, dissolved, clean)


@cacheable  # many people of a list may lack the same qualification
def _clean_texts(
    database: Db, texts: Sequence[str], activity_id: str, path: str, day: str
) -> list[str]:
    return clean_texts(texts, [activity_id], path, database=database, today=date.fromisoformat(day))
