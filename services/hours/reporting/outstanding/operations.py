"""Remind an organisation's coordinators to finish recording a period, at most once a day."""

from collections.abc import Iterable
from datetime import date
from typing import NamedTuple

from services.hours.context import Context
from shared.contracts.hours_people import RecordsRequested
from shared.refusal import Conflict, Invalid
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity, OutOfScope
from shared.storage.outbox import FIELD, outbox_entry


class NobodyToRemind(Conflict):
    zh = "{name}没有其他妇联干部账号，收不到提醒。请电话联系，或请系统管理员邀请其干部。"
    en = (
        "{name} has no other coordinator with an account to get the reminder. Telephone them, or "
        "ask an administrator to invite one."
    )


class NothingToRecordYet(Invalid):
    zh = "这段时间还没有开始，无需提醒。"
    en = "This period has not begun, so there is nothing to record yet."


class Reminded(NamedTuple):
    """The result of a reminder. ``is_new`` is False if the organisation had one earlier today."""

    name: str
    is_new: bool


def remind_to_record(
    organisation_id: str, first: date, last: date, *, by: Identity, context: Context
) -> Reminded:
    """Send the reminder, unless anyone has already reminded the organisation today.

    Raises NoSuchOrganisation, OutOfScope, NothingToRecordYet, NobodyToRemind.
    """
    replicas = context.store.replicas
    organisation = replicas.known_organisation(organisation_id)
    office_path = find_office_above(organisation["path"], by)
    sender = replicas.highest([office_path]) if office_path else None
    if sender is None or sender["_id"] == organisation_id:
        raise OutOfScope
    if first > context.today:
        raise NothingToRecordYet(field="from")
    recipient_ids = find_recipients([organisation], by, context).get(organisation_id)
    if not recipient_ids:
        raise NobodyToRemind(name=organisation["name"])
    now = context.clock()
    data = {"organisation": sender["name"], "first_day": str(first), "last_day": str(last)}
    events = [
        outbox_entry(RecordsRequested, organisation_id, {"volunteer_id": key, **data}, at=now)
        for key in recipient_ids
    ]
    # The id is the lock: of two reminders at the same moment, only one is inserted.
    reminder = {"_id": reminder_id(organisation_id, context.today), "at": now, FIELD: events}
    return Reminded(organisation["name"], is_new=context.store.pending_tasks.remind(reminder))


def reminder_id(organisation_id: str, day: date) -> str:
    return f"record:{organisation_id}:{day}"


def find_office_above(path: str, by: Identity) -> str | None:
    """Return the path of the nearest organisation above ``path`` that the caller coordinates."""
    above = (own for own in by.paths("coordinator") if path.startswith(own) and own != path)
    return max(above, key=len, default=None)


def find_recipients(
    organisations: Iterable[OrganisationReplica], by: Identity, context: Context
) -> dict[str, list[str]]:
    """Return the ids of each open organisation's own coordinators, apart from the caller."""
    ids = [row["_id"] for row in organisations if row["status"] == "active"]
    return {
        key: [volunteer_id for volunteer_id in staff if volunteer_id != by.volunteer_id]
        for key, staff in context.store.replicas.coordinators_by_organisation(ids).items()
    }
