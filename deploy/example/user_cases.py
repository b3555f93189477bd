"""Find the confidential cases that the example's removal would delete although they may be real."""

from datetime import datetime, timedelta

import services.registers.office.cases.catalogue  # noqa: F401 (registers the confidential types)
from deploy.example.manifest_file import ExampleManifest
from deploy.example.programme import LONGEST_DUTY_HOURS
from services.registers.figures.views.confidential_types import REGISTERED
from shared.cases.indexes import HISTORY
from shared.storage.mongo import Db


def count_user_cases(registers: Db, manifest: ExampleManifest) -> dict[str, int]:
    """Count the cases that somebody added or changed after the example's creation, by type.

    Nothing shows whether such an entry was a trial, not even the account that made it.
    """
    # The example writes its cases on the evening before, and only then starts its current shift.
    since = datetime.fromisoformat(manifest.on_until) - timedelta(hours=LONGEST_DUTY_HOURS)
    by_user = {"$or": [{"at": {"$gte": since}, "by": {"$ne": "system"}}, {"by": "public"}]}
    changed = {entry["_id"].split("/")[1] for entry in registers[HISTORY].find(by_user, ["_id"])}
    # A case's creation is not in its history.
    holds_user_text = {"$or": [by_user, {"_id": {"$in": [*changed]}}], "destroyed_at": None}
    counts = {
        case_type.title[1].lower(): registers[case_type.collection].count_documents(
            {"$and": [case_type.discriminator, holds_user_text]}
        )
        for case_type, *_ in REGISTERED.values()
    }
    return {title: count for title, count in counts.items() if count}
