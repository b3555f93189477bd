"""What the hour bank hears, event → operation.

The story: volunteers says who somebody is and how the organisations stand; activities says who was
there, and the minutes are credited. Compensation needs no event of its own: a corrected or voided
attendance comes as a later revision, and what it leaves is reversed and credited anew.
"""

from collections.abc import Callable
from functools import partial

from services.hours.context import Context
from services.hours.operations.apply_voiding import apply_voiding
from services.hours.operations.certificates.supersede_certificates import (
    supersede_certificates,
)
from services.hours.operations.credit_attendance import credit_attendance
from services.hours.operations.credit_or_hold import (
    credit_identified,
    credit_or_hold,
    people_of,
)
from services.hours.operations.keep_activity import keep_activity
from services.hours.operations.keep_volunteer import keep_volunteer
from services.hours.operations.rewards.keep_training import keep_training
from shared import site
from shared.copies import keeps
from shared.messaging.batch import Batch, Handler
from shared.messaging.outcomes import Outcome
from shared.storage import endings


def handlers(context: Context) -> dict[str, Handler]:
    """The handlers by their names in the catalogue.

    All are idempotent by the keys of what they write: copies by revision,
    credits by attendance and revision, which hold as long as the journals do.
    """
    copies = context.store.copies.kept
    credit_now = partial(credit_attendance, context=context)

    def credit(batch: Batch) -> list[Outcome]:
        return credit_or_hold(batch.events, credit_now, store=context.store)

    def people(batch: Batch) -> None:
        keep_volunteer(batch.events, store=context.store)
        credit_identified(people_of(batch.events), credit_now, store=context.store)

    def activities(batch: Batch) -> None:
        keep_activity(batch.events, store=context.store)
        apply_voiding(batch.events, context=context)

    def keeping(operation: Callable[..., None]) -> Handler:
        return Handler(lambda batch: operation(batch.events, store=context.store))

    return {
        "hours.end_access": keeps(partial(endings.keep, context.store.database)),
        "hours.keep_volunteer": Handler(people),
        "hours.keep_organisation": keeps(copies["organisations"].keep),
        "hours.keep_site": keeps(site.copy(context.store.database).keep),
        "hours.keep_team": keeps(copies["teams"].keep),
        "hours.keep_activity": Handler(activities),
        "hours.credit_attendance": Handler(credit),
        "hours.keep_training": keeping(keep_training),
        "hours.supersede_certificates": keeping(supersede_certificates),
    }
