"""Delete orphaned proof files, left by an interrupted upload or replaced by another file.

A proof is the evidence uploaded with a request to add or correct hours.
"""

from datetime import timedelta

from services.hours.context import Context

_GRACE_PERIOD = timedelta(hours=1)
_BATCH_SIZE = 200


def clear_proofs(*, context: Context) -> int:
    """Process one batch and return the number of files examined."""
    pending = context.store.proofs.pending_since(context.clock() - _GRACE_PERIOD, _BATCH_SIZE)
    for file_id in pending:
        context.store.proofs.discard(file_id)
    return len(pending)
