"""Remove an erased person's names from the messages that other people have received.

Afterwards nothing knows a short name, or that of somebody who was not left off, so the inbox could
not hide it.
"""

import re

from services.notifications.channels.store.names import Audience, Reach
from services.notifications.context import Context
from services.notifications.messages.domain.catalogue import list_fixed_words
from shared.people.shared_names import is_left_off
from shared.people.shared_text import name_pattern
from shared.people.text_cleaner import list_texts, rewrite_texts
from shared.privacy.erasure import LocalNames
from shared.privacy.redaction import Redactor
from shared.refusal import NotYet
from shared.storage.mongo import Document
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE

_FROM_ORGANISER = ("message_sent", "invitation_sent")
_FROM_DIRECTORY = "office_message_sent"


def erase_names(request: Redactor, *, context: Context) -> LocalNames:
    """Rewrite the messages in which the inbox hid her, and those that probably mean her."""
    if not request.names:  # a replayed request has none
        return LocalNames()
    store = context.store
    known_people = store.names.known_people
    person = store.names.get(request.record_ids[0])
    if person is None:
        raise NotYet
    left_off = store.names.left_off.load()
    was_left_off = is_left_off(person, left_off.ids)
    # Anybody can register under any name and delete the account. That must not edit messages.
    if request.own_records_only and not was_left_off and not known_people.includes(person):
        return LocalNames()

    name = re.compile("|".join(map(name_pattern, request.names)), re.IGNORECASE)
    messages = store.inbox.list_matching(name)
    recipient_ids = {row["volunteer_id"] for row in messages}
    reach = store.names.load_reach(person, request.record_ids, recipient_ids)
    others = store.names.list_named_in(list_texts(messages, ["texts"]))
    if not was_left_off:
        selected = [row for row in messages if Audience.of(row).activity_id in reach.activity_ids]
        if not request.own_records_only or known_people.has_attended(person):
            namesakes = [
                store.names.load_reach(row, [row["_id"]], recipient_ids)
                for row in others
                if row["_id"] not in request.record_ids
                and name.fullmatch(row["name"])
                and known_people.includes(row)
            ]
            selected += _select_like_senders(messages, reach, namesakes, request, context)
        messages = selected
    elif known_people.is_unconfirmed(person, request.names, left_off.own_ids):
        messages = [row for row in messages if reach.includes(Audience.of(row))]
    censor = known_people.build_censor((), others, request.names, list_fixed_words())
    for message in messages:
        store.inbox.set_texts(message["_id"], rewrite_texts(message["texts"], censor.hide_names))
    return LocalNames()


def _select_like_senders(
    messages: list[Document],
    her: Reach,
    namesakes: list[Reach],
    request: Redactor,
    context: Context,
) -> list[Document]:
    """Select by the rules with which the other services rewrite the senders' copies."""
    inbox = context.store.inbox
    is_minor = age_of(her.person, context.today).is_under(ADULT_AGE)
    her_senders = set(map(_read_sender, inbox.list_received(request.record_ids, _FROM_DIRECTORY)))
    with_host = inbox.list_activities_with_host({row["volunteer_id"] for row in messages})

    def is_from_office(reach: Reach, audience: Audience) -> bool:
        if audience.activity_id in with_host:
            return audience.activity_id in reach.hosted_ids
        return reach.includes(audience)

    def means_her(message: Document) -> bool:
        if message["kind"] == _FROM_DIRECTORY:
            return is_minor or _read_sender(message) in her_senders
        audience = Audience.of(message)
        if any(audience.activity_id in row.activity_ids for row in namesakes):
            return False
        return is_minor or (
            message["kind"] in _FROM_ORGANISER
            and is_from_office(her, audience)
            and not any(is_from_office(row, audience) for row in namesakes)
        )

    return list(filter(means_her, messages))


def _read_sender(message: Document) -> str:
    """Return the first line of a directory's message, its only record of the sending office."""
    body: str = message["texts"]["zh"]["body"]
    return body.partition("\n")[0]
