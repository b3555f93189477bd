"""Hide protected names and phones in the directory's messages, and in their copies for WeChat."""

from collections.abc import Collection, Sequence

from services.volunteers.context import Context
from services.volunteers.core.people.domain.known import KNOWING_FIELDS, KNOWN_PEOPLE
from services.volunteers.core.records.domain.types import Volunteer
from shared.office.group_messages import CopiedMessage
from shared.parsing.personal_numbers import to_digits
from shared.people.profiles import merged_profile_ids
from shared.people.shared_names import is_left_off, may_be_named
from shared.people.text_filter import TextFilter
from shared.security.auth import Identity

_NAMING_FIELDS = ("birth_date", "stated_age", "adult", "merged_ids", *KNOWING_FIELDS)


def list_copied_messages(sender: Identity, context: Context) -> list[CopiedMessage]:
    """Return the sender's latest messages with their copies for WeChat."""
    messages = context.store.office_messages.list_sent_by(sender.volunteer_id)
    if not messages:
        return []
    typed = [f"{message['title']}\n{message['text']}" for message in messages]
    censor = _build_filter(typed, (), sender, context).censor
    return list(map(CopiedMessage, messages, typed, map(censor.clean, typed)))


def clean_message(
    texts: Sequence[str], recipient_ids: Collection[str], sender: Identity, context: Context
) -> list[str]:
    """Return a new message's title and text as its recipients read them."""
    return list(map(_build_filter(texts, recipient_ids, sender, context).for_participants, texts))


def _build_filter(
    texts: Sequence[str], new_recipient_ids: Collection[str], sender: Identity, context: Context
) -> TextFilter:
    """Hide the recipients who may not be named, everyone who is left off, and known minors."""
    store = context.store
    today = context.today
    named = _list_named_people(texts, sender, context)
    left_off = store.left_off_names.load()
    unnameable = [person for person in named if not may_be_named(person, left_off.ids, today)]
    profile_ids = {key for person in unnameable for key in merged_profile_ids(person)}
    recipient_ids = store.accesses.find_messaged(sender.volunteer_id, profile_ids)
    recipient_ids |= {*new_recipient_ids}
    hidden = {person["name"] for person in unnameable if recipient_ids & merged_profile_ids(person)}
    hidden |= KNOWN_PEOPLE.find_minors_names(named, today)
    chosen = [person for person in named if is_left_off(person, left_off.ids)]
    in_office = {person["name"] for person in chosen}
    office_ids = {path.strip("/").rpartition("/")[2] for path in sender.paths("coordinator")}
    in_office |= {
        name for name, ids in left_off.find_scoped_names(texts).items() if ids & office_ids
    }
    if left_off.ids:
        chosen += store.people.find_many(left_off.ids, "name", "phone", *KNOWING_FIELDS)
    hidden |= KNOWN_PEOPLE.find_left_off_names(chosen, left_off.own_ids)
    protected = chosen + [person for person in named if person["name"] in hidden]
    hidden |= left_off.find_in_activity_texts(texts)
    phones = to_digits(person.get("phone") for person in protected) | left_off.find_phones(texts)
    return TextFilter(KNOWN_PEOPLE.build_censor(hidden, named, in_office - hidden), phones)


def _list_named_people(texts: Sequence[str], sender: Identity, context: Context) -> list[Volunteer]:
    """Return the people in the texts. A merged duplicate is the kept profile under its own name."""
    store = context.store
    named = store.people.list_named_in(texts, sender.paths("coordinator"))
    kept_ids = {key for person in named if (key := person.get("merged_into"))}
    kept = {person["_id"]: person for person in store.people.find_many(kept_ids, *_NAMING_FIELDS)}
    return [
        {**kept[key], "name": person["name"]} if (key := person.get("merged_into")) else person
        for person in named
    ]
