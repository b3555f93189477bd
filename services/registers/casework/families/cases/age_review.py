"""Apply the rule on unknown ages to the family records that were stored without it.

The rule is that a person counts as a child unless something shows her to be an adult. A family that
thereby gains a child comes under the rules for visiting children and keeping their records.

A migration cannot do this, because the ages are encrypted and it has no keys.
"""

from functools import partial

from pymongo.client_session import ClientSession

from services.registers.casework.families.cases.duplicates import (
    FIRST_VALUES,
    first_values_hash,
)
from services.registers.casework.families.cases.families import (
    AGES_REVIEWED,
    FAMILIES,
    PAIRINGS,
    count_children,
    update_pairings,
)
from services.registers.casework.families.cases.gifts import GIFTS
from services.registers.casework.families.cases.visits import VISITS
from services.registers.context import Context
from shared.cases import SYSTEM, CaseChange, CaseRepository

_BATCH_SIZE = 200


class AgeReview:
    """The worker's job. It is safe to interrupt, and stops querying once nothing is left."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._is_done = False

    def run(self) -> int:
        """Review a batch of families, and return its size."""
        if self._is_done or not self._context.store.data_keys.available:
            return 0
        where = {AGES_REVIEWED: None, "locked_at": None}
        batch = CaseRepository(FAMILIES, self._context).find(where, by=SYSTEM, limit=_BATCH_SIZE)
        for family in batch:
            self._context.store.transaction(partial(self._update, family["_id"]))
        self._is_done = not batch
        return len(batch)

    def _update(self, family_id: str, session: ClientSession) -> None:
        CaseRepository(FAMILIES, self._context, session).update(family_id, _review, by=SYSTEM)


def _review(change: CaseChange) -> None:
    record = change.record
    families = CaseRepository.joining(change, FAMILIES)
    # Without a history, these are the values as first entered. Their hash lets a repeated import
    # recognise the record.
    if not families.history(record["_id"], by=SYSTEM, limit=1)["items"]:
        record[FIRST_VALUES] = first_values_hash(families, record, record["by"])
    count_children(change)
    update_pairings(change)
    if record["has_children"] and not change.before["has_children"]:
        for case_type in (PAIRINGS, VISITS, GIFTS):
            cases = CaseRepository.joining(change, case_type)
            for case in cases.iterate({"family_id": record["_id"]}, by=SYSTEM):
                cases.update(case["_id"], _keep_for_a_child, by=SYSTEM)


def _keep_for_a_child(change: CaseChange) -> None:
    """Extend the retention without changing the figures that the record counts in."""
    change.record["_may_involve_child"] = True
