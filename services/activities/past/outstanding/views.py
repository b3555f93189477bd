"""List the unconfirmed shifts for the warning about incomplete figures."""

from datetime import datetime

from services.activities.context import Context
from services.activities.past.outstanding.store import (
    MembersShift,
    list_unconfirmed,
    list_unconfirmed_of_members,
)
from shared.office.back_entry_links import RECORDED_URL
from shared.office.outstanding.backlogs import BacklogReader, Pending
from shared.security.auth import Identity


def build_reader(context: Context) -> BacklogReader:
    def list_pending(by: Identity, path: str, start: datetime, end: datetime) -> list[Pending]:
        shifts = list_unconfirmed(context.store.database, [path], start, end, context.clock())
        return [
            Pending(
                shift["_id"],
                shift["organisation_path"],
                shift["minutes"],
                RECORDED_URL.format(shift_id=shift["_id"]),
                can_settle=by.reaches("organiser", shift["organisation_path"]),
            )
            for shift in shifts
        ]

    def list_of_members(by: Identity, path: str, start: datetime, end: datetime) -> list[Pending]:
        database = context.store.database
        shifts = list_unconfirmed_of_members(database, path, start, end, context.clock())
        return [_as_pending(shift, by) for shift in shifts]

    return BacklogReader(list_pending, context.store.replicas, context.zone, list_of_members)


def _as_pending(shift: MembersShift, by: Identity) -> Pending:
    can_settle = by.reaches("organiser", shift["host_path"])
    href = RECORDED_URL.format(shift_id=shift["shift_id"]) if can_settle else ""
    return Pending(shift["shift_id"], shift["members_path"], shift["minutes"], href, can_settle)
