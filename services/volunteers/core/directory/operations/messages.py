"""Send the office's message to the volunteers whom a search finds."""

from collections import Counter
from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.directory.operations.message_texts import clean_message
from services.volunteers.core.directory.store import OfficeMessage
from services.volunteers.core.people.domain import search
from services.volunteers.core.people.domain.search import Search
from services.volunteers.core.people.domain.volunteers import (
    is_unclaimed,
)
from shared.context import request_id
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import new_event
from shared.contracts.volunteers import OfficeMessageSent
from shared.ids import command_id, new_id
from shared.security.auth import Identity
from shared.storage.outbox import OutboxEntry, pack_events


@dataclass(frozen=True, slots=True)
class MessageDraft:
    """A message to send.

    ``expected_recipients`` is the number that the sender was shown. If it has changed since,
    nothing is sent. None skips that check.
    """

    title: str
    text: str
    expected_recipients: int | None = None


@dataclass(frozen=True, slots=True)
class Audience:
    """The recipients of a message, and how many people are left out for each reason."""

    recipient_ids: list[str]
    skipped: Counter[search.SkipReason]
    unreachable: int
    """The recipients who have neither an account nor email."""


def find_audience(
    filters: Search, context: Context, session: ClientSession | None = None
) -> Audience:
    """Apply preferences and the daily limit to a result. Raises TooManyResults."""
    limit = search.MAX_RECIPIENTS
    people = context.store.office_messages.list_candidates(filters, limit + 1, session)
    if len(people) > limit:
        raise search.TooManyResults(most=limit)
    today = context.today
    recipients = []
    skipped: Counter[search.SkipReason] = Counter()
    for person in people:
        if reason := search.message_skip_reason(person, today):
            skipped[reason] += 1
        else:
            recipients.append(person)
    unreachable = sum(is_unclaimed(person) and not person["wants_email"] for person in recipients)
    return Audience([person["_id"] for person in recipients], skipped, unreachable)


def send_office_message(
    filters: Search, draft: MessageDraft, *, actor: Identity, context: Context
) -> OfficeMessage:
    """Send the message to everyone or no one. A retry returns the original.

    The record has the texts as they were typed. The events hide protected names and numbers.

    Raises TooManyResults, NoRecipients, RecipientsChanged, RoleNotYours.
    """
    store = context.store
    message_id = command_id()
    sender = store.people.get_actor(actor.volunteer_id)
    organisation = store.organisations.get(sender["organisation_id"])["name"]

    def work(session: ClientSession) -> OfficeMessage:
        if existing := store.office_messages.find(message_id, session):
            return existing
        audience = find_audience(filters, context, session)
        ids = audience.recipient_ids
        if not ids:
            raise search.NoRecipients()
        if draft.expected_recipients not in (None, len(ids)):
            raise search.RecipientsChanged(count=len(ids))
        message = OfficeMessage(
            _id=message_id,
            title=draft.title,
            text=draft.text,
            sent_by=actor.volunteer_id,
            sent_at=context.clock(),
            recipients=len(ids),
            unreachable=audience.unreachable,
            skipped=dict(audience.skipped),
        )
        store.office_messages.increment_received(ids, context.today, session)
        title, text = clean_message([draft.title, draft.text], ids, actor, context)
        events = _build_events({**message, "title": title, "text": text}, organisation, ids)
        store.office_messages.insert(message, events, session)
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
