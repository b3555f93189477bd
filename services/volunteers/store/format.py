"""The database schema of the volunteers service: indexes and migrations.

See CONTRIBUTING.md for how to add a migration.
"""

from services.volunteers.store import (
    accesses,
    organisations,
    own_codes,
    people,
    sessions,
    sign_ins,
    site,
    teams,
    throttles,
)
from shared.imports import jobs
from shared.storage import kernel
from shared.storage.format import Format, Step
from shared.storage.indexes import together
from shared.watch import notes

STEPS: tuple[Step, ...] = ()


def keeping(accesses_days: int) -> Format:
    """Build the schema with the given access log retention period."""
    collections = (people, organisations, teams, site, sessions, sign_ins, throttles, own_codes)
    indexes = {module.COLLECTION: module.INDEXES for module in collections}
    indexes[accesses.COLLECTION] = accesses.indexes(accesses_days)
    return Format(together(kernel.INDEXES, notes.INDEXES, jobs.INDEXES, indexes), STEPS)


FORMAT = keeping(1095)
