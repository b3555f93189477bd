"""Send a coordinator's message to a directory result, through the notifications service."""

from collections import Counter
from dataclasses import dataclass, field

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain import directory
from services.volunteers.store.office_messages import OfficeMessage
from services.volunteers.store.search import Search
from shared.auth import Identity
from shared.context import request_id
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import new_event
from shared.contracts.volunteers import OfficeMessageSent
from shared.ids import command_id, new_id
from shared.storage.outbox import OutboxEntry, pack_events


@dataclass(frozen=True, slots=True)
class MessageDraft:
    title: str
    text: str
    expected_recipients: int | None = None


@dataclass(frozen=True, slots=True)
class Audience:
    """The recipients of a message, and how many people are left out for each reason."""

    recipient_ids: list[str] = field(default_factory=list)
    skipped: Counter[directory.SkipReason] = field(default_factory=Counter)


def find_audience(
    filters: Search, context: Context, session: ClientSession | None = None
) -> Audience:
    """Apply preferences and the daily limit to a result. Raises TooManyResults."""
    limit, today, audience = directory.MAX_RECIPIENTS, context.today, Audience()
    people = context.store.office_messages.list_candidates(filters, limit + 1, session)
    if len(people) > limit:
        raise directory.TooManyResults(most=limit)
    for person in people:
        if reason := directory.message_skip_reason(person, today):
            audience.skipped[reason] += 1
        else:
            audience.recipient_ids.append(person["_id"])
    return audience


def send_office_message(
    filters: Search, draft: MessageDraft, *, actor: Identity, context: Context
) -> OfficeMessage:
    """Send the message to everyone or no one. A retry returns the original.

    Raises TooManyResults, NoRecipients, RecipientsChanged, RoleNotYours.
    """
    store, message_id = context.store, command_id()
    sender = store.people.get_actor(actor.volunteer_id)
    organisation = store.organisations.get(sender["organisation_id"])["name"]

    def work(session: ClientSession) -> OfficeMessage:
        if existing := store.office_messages.find(message_id, session):
            return existing
        audience = find_audience(filters, context, session)
        ids = audience.recipient_ids
        if not ids:
            raise directory.NoRecipients()
        if draft.expected_recipients not in (None, len(ids)):
            raise directory.RecipientsChanged(count=len(ids))
        message = OfficeMessage(
            _id=message_id,
            title=draft.title,
            text=draft.text,
            sent_by=actor.volunteer_id,
            sent_at=context.clock(),
            recipients=len(ids),
            skipped=dict(audience.skipped),
        )
        store.office_messages.increment_received(ids, context.today, session)
        store.office_messages.insert(message, _build_events(message, organisation, ids), session)
        store.accesses.record(actor.volunteer_id, ids, "message", message["sent_at"], session)
        return message

    return store.transaction(work)


def _build_events(message: OfficeMessage, organisation: str, ids: list[str]) -> list[OutboxEntry]:
    data = {
        "message_id": message["_id"],
        "title": message["title"],
        "message": message["text"],
        "organisation": organisation,
    }
    return pack_events(
        new_event(
            CONTRACTS[OfficeMessageSent.type],
            message["_id"],
            {**data, "volunteer_id": volunteer_id},
            event_id=new_id(),
            at=message["sent_at"],
            request_id=request_id.get(),
        )
        for volunteer_id in ids
    )
