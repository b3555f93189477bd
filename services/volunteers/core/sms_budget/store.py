"""The day's counters of SMS codes, in ``throttles``. The limits are stored in ``site``.

_id       "sms codes on <day>", then the counter's name
was_full  True once it has reached its limit, which may have been raised since
"""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, timedelta
from typing import NamedTuple

from services.volunteers.core.organisations.store.queries import starts_with
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.sms_budget.domain import DEFAULT_LIMIT, TOTAL, SmsBudget, is_stranger
from shared.observability.logs import logger
from shared.replicas import site
from shared.replicas.branches import branch_id_of, list_branches
from shared.storage.rate_limits import WindowLimiter

_LIFETIME = timedelta(days=2)
_UNSENT = "unsent codes"  # a dummy counter, incremented only to keep the number of queries equal


class Spending(NamedTuple):
    """A day's codes by counter, and whether any counter has reached its limit."""

    counts: dict[str, int]
    was_full: bool

    def allows(self, limits: Mapping[str, int]) -> bool:
        return all(self.counts.get(name, 0) < limit for name, limit in limits.items())


class SmsCounts(WindowLimiter):
    """The counters; domain.py explains their shares and limits.

    ``spend`` makes the same number of queries for an unknown phone, or one with no codes left, as
    for any other. The response time then does not reveal who is registered.
    """

    collection_name = "throttles"

    def load_budget(self) -> SmsBudget:
        database = self.collection.database
        rows = database[site.COLLECTION].find({"sms_code_limit": {"$gt": 0}}, ["sms_code_limit"])
        limits = {row["_id"]: row["sms_code_limit"] for row in rows}
        branches = list_branches(database)
        return SmsBudget(
            total=limits.get(site.ID, DEFAULT_LIMIT),
            fixed={branch.id: limits[branch.id] for branch in branches if branch.id in limits},
            county_ids=[branch.id for branch in branches if branch.level == "county"],
        )

    def load_spending(self, day: date) -> Spending:
        prefix = _key(TOTAL, day)
        rows = list(self.collection.find({"_id": starts_with(prefix)}))
        counts = {row["_id"].removeprefix(prefix).strip(): row["count"] for row in rows}
        return Spending(counts, any(row.get("was_full") for row in rows))

    def has_room(self, people: Sequence[Volunteer], day: date) -> bool:
        """Return whether the phone that these people share can be sent another code."""
        spending = self.load_spending(day)
        return any(map(spending.allows, _list_limits(self.load_budget(), people)))

    def spend(self, people: Sequence[Volunteer], day: date, at: datetime) -> bool:
        """Count a code against the first of these people's shares with room. False if none has.

        ``people`` are the accounts that have the phone, so none if it is unknown. The counters are
        incremented in turn. If one exceeds its limit, the increments so far are taken back.
        """
        budget = self.load_budget()
        spending = self.load_spending(day)
        options = _list_limits(budget, people) or [budget.limits("", is_stranger=True)]
        is_allowed = bool(people)
        counted = []
        for name, limit in next(filter(spending.allows, options), options[0]).items():
            key = _key(name, day) if is_allowed else _UNSENT
            hits = self.hit(key, at, _LIFETIME).hits
            if is_allowed:
                counted.append((key, hits >= limit))
                is_allowed = hits <= limit
            if is_allowed and hits == limit:
                logger().warning("the daily limit of SMS codes is reached", limit=limit, share=name)
        full = [key for key, is_full in counted if is_full]
        refunded = [] if is_allowed else [key for key, _ in counted]
        change = {
            "was_full": {"$or": ["$was_full", {"$in": ["$_id", full]}]},
            "count": {"$subtract": ["$count", {"$toInt": {"$in": ["$_id", refunded]}}]},
        }
        self.collection.update_many({"_id": {"$in": [*full, *refunded]}}, [{"$set": change}])
        return is_allowed


def _list_limits(budget: SmsBudget, people: Sequence[Volunteer]) -> list[dict[str, int]]:
    return [
        budget.limits(branch_id_of(person["organisation_path"]), is_stranger=is_stranger(person))
        for person in people
    ]


def _key(counter: str, day: date) -> str:
    return f"sms codes on {day} {counter}".strip()
