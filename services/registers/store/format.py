"""Indexes and migrations of the registers database.

See CONTRIBUTING.md for how to add a migration.
"""

from services.registers.store import activities, cases, copies, forms, layouts, lines, reports
from shared.storage import kernel
from shared.storage.format import Format, Step
from shared.storage.indexes import together
from shared.watch import notes

STEPS: tuple[Step, ...] = ()
FORMAT = Format(
    together(
        kernel.INDEXES,
        notes.INDEXES,
        copies.INDEXES,
        activities.INDEXES,
        lines.INDEXES,
        reports.INDEXES,
        cases.INDEXES,
        layouts.INDEXES,
        forms.INDEXES,
    ),
    STEPS,
)
