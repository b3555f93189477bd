"""Remove superseded volunteer data from the event history (GB/T 35273 retention limits).

Each volunteer's latest state is always kept, so that new services can build their replicas.
"""

from datetime import timedelta

from services.volunteers.context import Context
from services.volunteers.store.past_states import PastStates

BATCH_SIZE = 20
_MAX_BATCHES = 50  # then the job releases its lease and the next run continues


def forget_past_states(*, context: Context) -> int:
    """Compact events older than the retention period; return the number of messages removed."""
    states = PastStates(context.store.database)
    cutoff, total = context.clock() - timedelta(days=context.settings.past_states_days), 0
    for _ in range(_MAX_BATCHES):
        compacted = states.compact(cutoff, BATCH_SIZE)
        total += compacted
        if compacted < BATCH_SIZE:
            break
    return total
