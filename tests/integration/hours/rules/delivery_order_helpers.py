"""Helpers that test_delivery_order.py shares with other test files."""

from collections import Counter
from datetime import date
from typing import NamedTuple

from services.hours.core.ledger.domain.allocation import count_all
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journals import unreversed_stints
from services.hours.core.ledger.domain.stints import Count
from services.hours.core.ledger.store.approvals import day_key
from services.hours.core.rules.domain.book import RuleBook
from services.hours.settings import HoursSettings
from tests.integration.hours.service import HoursService
from tests.unit.hours.attendances import VOLUNTEER, build_dated_stint
from tests.unit.hours.strategies import Data


def reset_with_rules(
    service: HoursService, rules: RuleBook, approved: dict[date, int]
) -> HoursService:
    """Return a service with an empty ledger and these rules and approvals."""
    for name in ("journals", "accounts", "rules", "approvals"):
        service.database[name].delete_many({})
    for row in rules.rows:
        service.store.rules.add(
            {
                "_id": row.row_id,
                "organisation_id": row.organisation_id,
                "path": "/",
                "from": row.first,
                "values": dict(row.values),
                "by": "b",
                "at": row.at,
            }
        )
    for day, limit in approved.items():
        service.database["approvals"].insert_one(
            {
                "_id": day_key(VOLUNTEER, day),
                "volunteer_id": VOLUNTEER,
                "date": day.isoformat(),
                "limit": limit,
                "decisions": [],
            }
        )
    own = HoursSettings(rules.defaults)
    return HoursService(service.database, own, service.clock)


class Counts(NamedTuple):
    """The count of each attendance, and the minutes awaiting approval by day."""

    counts: dict[str, Count]
    held: dict[str, int]


def stored_counts(service: HoursService) -> Counts:
    """Read the counts, asserting that each account equals the sum of its journals."""
    service.verify_ledger()
    noted = {row["date"]: row.get("held", 0) for row in service.database["approvals"].find()}
    return Counts(counts_of(service), {day: minutes for day, minutes in noted.items() if minutes})


def expected_counts(history: list[Data], days: DailyLimits) -> Counts:
    """Count the latest revisions all at once."""
    latest = {data["attendance_id"]: data for data in history}
    stints = [build_dated_stint(data, days.source) for data in latest.values()]
    counts = count_all(stints, days)
    held: Counter[str] = Counter()
    for stint in stints:
        held[days.day_of(stint).isoformat()] += counts[stint.attendance_id].held
    return Counts(counts, {day: minutes for day, minutes in held.items() if minutes})


def counts_of(service: HoursService) -> dict[str, Count]:
    return {stint.attendance_id: stint.count for stint in unreversed_stints(service.journals())}
