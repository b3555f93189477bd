"""The migration that gives each activity the nature as which it was counted until then."""

from typing import cast

from services.activities.core.programme.domain.courses import lessons
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.writer import COLLECTION
from shared.contracts.activity_fields import CLASS, SERVICE_WORK
from shared.parsing.activity_titles import infer_unstated_nature
from shared.storage.format import Progress, rewrite
from shared.storage.mongo import Db, Document


def store_natures(database: Db, progress: Progress) -> None:
    """Store the natures. The registers service infers the same, so nothing is published."""
    unstated = {"nature": {"$exists": False}}
    rewrite(database[COLLECTION], unstated, lambda row: {"$set": {"nature": _infer(row)}}, progress)


def _infer(activity: Document) -> str:
    if lessons(cast(Activity, activity)):
        return CLASS
    if "duty_id" in activity:
        return SERVICE_WORK
    return infer_unstated_nature(activity["title"], activity["kind"])
