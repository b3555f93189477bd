"""Remove an erased person's names from the messages that other people have received.

Afterwards nothing knows a short name, or that of somebody who was not left off, so the inbox could
not hide it.
"""

import re

from services.notifications.channels.store.names import Audience
from services.notifications.context import Context
from services.notifications.messages.domain.catalogue import list_fixed_words
from shared.people.shared_names import is_left_off
from shared.people.shared_text import name_pattern
from shared.people.text_cleaner import list_texts, rewrite_texts
from shared.privacy.erasure import LocalNames
from shared.privacy.redaction import Redactor
from shared.refusal import NotYet


def erase_names(request: Redactor, *, context: Context) -> LocalNames:
    """Rewrite the messages in which the inbox hid her, and those about her activities."""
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
    if was_left_off and not known_people.is_unconfirmed(person, request.names, left_off.own_ids):
        censor = known_people.build_censor(request.names, others)
    else:
        censor = known_people.build_censor((), others, request.names, list_fixed_words())
        if was_left_off:
            messages = [row for row in messages if reach.includes(Audience.of(row))]
        else:
            messages = [
                row for row in messages if Audience.of(row).activity_id in reach.activity_ids
            ]
    for message in messages:
        store.inbox.set_texts(message["_id"], rewrite_texts(message["texts"], censor.hide_names))
    return LocalNames()
