"""Update the paths of fact rows, cases and reports after an organisation moves in the tree.

A path lists the organisation IDs from the root of the tree downwards, as "/id/id/". A fact row
(``Line``) is one countable record behind the statistics, such as a session held or an attendance.
Cases are office records such as plan items, projects and venues.
"""

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.store import care, cases, lines, reports

_BATCH = 500


def follow_moves(*, context: Context) -> int:
    """Update outdated paths and return the number of changed records. Safe to interrupt."""
    store, changed = context.store, 0
    for path in store.moves.outdated_paths(lines.COLLECTION):
        while moved := _move_batch(path, context):
            changed += moved
    for name in (*cases.OUTBOXES, *care.INDEXES, reports.COLLECTION):
        for path, new_path in store.moves.outdated_paths(name).items():
            changed += store.moves.update_path(name, path, new_path)
    return changed


def _move_batch(path: str, context: Context) -> int:
    lines = context.store.lines

    def work(session: ClientSession) -> int:
        rows = lines.batch_at_path(path, _BATCH, session)
        return lines.put(rows, rows, session)

    return context.store.transaction(work)
