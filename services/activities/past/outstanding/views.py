"""List the unconfirmed shifts for the warning about incomplete figures."""

from datetime import datetime

from services.activities.context import Context
from services.activities.past.outstanding.store import list_unconfirmed
from shared.office.back_entry_links import RECORDED_URL
from shared.office.outstanding.backlogs import BacklogReader, Pending
from shared.security.auth import Identity


def build_reader(context: Context) -> BacklogReader:
    def list_pending(by: Identity, path: str, start: datetime, end: datetime) -> list[Pending]:
        shifts = list_unconfirmed(context.store.database, [path], start, end, context.clock())
        return [
            Pending(
                shift["organisation_path"],
                shift["minutes"],
                RECORDED_URL.format(shift_id=shift["_id"]),
                can_settle=by.reaches("organiser", shift["organisation_path"]),
            )
            for shift in shifts
        ]

    return BacklogReader(list_pending, context.store.replicas, context.zone)
