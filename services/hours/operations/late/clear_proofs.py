"""Delete orphaned proof files, left by an interrupted upload or replaced by another file."""

from datetime import timedelta

from services.hours.context import Context

_PENDS = timedelta(hours=1)
_A_ROUND = 200


def clear_proofs(*, context: Context) -> int:
    """Process one batch and return the number of files examined."""
    pending = context.store.proofs.pending_since(context.clock() - _PENDS, _A_ROUND)
    for file_id in pending:
        context.store.proofs.discard(file_id)
    return len(pending)
