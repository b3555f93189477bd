"""Find the limits of SMS codes that an administrator should be told of."""

from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.core.sms_budget.domain import COMMON, TOTAL
from shared.replicas.branches import Branch, list_branches
from shared.security.auth import Identity


class ReachedLimit(NamedTuple):
    """A limit that stops codes today. Without a branch, it is the site's or the common share."""

    branch: Branch | None
    is_for_strangers: bool = False


def list_reached_limits(by: Identity, *, is_top: bool, context: Context) -> list[ReachedLimit]:
    if not by.has("administrator"):
        return []
    store = context.store
    spending = store.sms_counts.load_spending(context.today)
    if is_top and not spending.allows({TOTAL: store.sms_counts.load_budget().total}):
        return [ReachedLimit(None)]
    if not spending.was_full:
        return []
    budget = store.sms_counts.load_budget()
    owners: dict[str, Branch | None] = {COMMON: None} if is_top else {}
    for branch in list_branches(store.database):
        if branch.id in budget.shares and by.reaches("administrator", branch.path):
            owners[branch.id] = branch
    return [
        ReachedLimit(owner, spending.allows(budget.limits(key, is_stranger=False)))
        for key, owner in owners.items()
        if not spending.allows(budget.limits(key, is_stranger=True))
    ]
