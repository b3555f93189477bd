"""Invite volunteers to a role of a shift."""

from collections.abc import Sequence
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain.invitations import Invitation
from services.activities.domain.payloads import format_timestamp
from services.activities.operations.invitations.vacancy import (
    Skipped,
    Vacancy,
    check_open,
    screen_people,
)
from shared.contracts.activities_invitations import InvitationSent
from shared.ids import command_id, id_from
from shared.storage.outbox import OutboxEntry, outbox_entry


class InvitationResult(TypedDict):
    invited: list[str]  # volunteer ids
    skipped: list[Skipped]


def invite_people(
    vacancy: Vacancy, volunteer_ids: Sequence[str], note: str, *, context: Context
) -> InvitationResult:
    """Invite those who pass the screening, in one transaction. A retry sends nothing again.

    Raises the errors of check_open.
    """
    store, command, shift_id = context.store, command_id(), vacancy.shift["shift_id"]

    def work(session: ClientSession) -> InvitationResult:
        existing = store.invitations.list_for_shift(shift_id, session)
        invited = {row["volunteer_id"] for row in existing if row["command_id"] == command}
        remaining = [key for key in volunteer_ids if key not in invited]
        people, skipped = screen_people(vacancy, remaining, context, session)
        if invited:
            return {"invited": sorted(invited), "skipped": skipped}
        check_open(vacancy, context)
        rows = [
            Invitation(
                _id=id_from(shift_id, person["_id"]),
                volunteer_id=person["_id"],
                activity_id=vacancy.activity["_id"],
                shift_id=shift_id,
                role_id=vacancy.role["role_id"],
                note=note,
                invited_by=vacancy.caller.volunteer_id,
                invited_at=context.clock(),
                command_id=command,
                declined=False,
            )
            for person in people
        ]
        store.invitations.insert([(row, _build_event(row, vacancy)) for row in rows], session)
        return {"invited": sorted(row["volunteer_id"] for row in rows), "skipped": skipped}

    return store.transaction(work)


def _build_event(invitation: Invitation, vacancy: Vacancy) -> OutboxEntry:
    data = {
        "invitation_id": invitation["_id"],
        "volunteer_id": invitation["volunteer_id"],
        "activity_id": invitation["activity_id"],
        "activity_title": vacancy.activity["title"],
        "shift_id": invitation["shift_id"],
        "address": vacancy.activity["address"],
        "start": format_timestamp(vacancy.shift["start"]),
        "end": format_timestamp(vacancy.shift["end"]),
        "message": invitation["note"],
    }
    return outbox_entry(InvitationSent, invitation["_id"], data, at=invitation["invited_at"])
