"""Hide protected names and personal numbers in the activities' texts that volunteers read.

The ledger keeps an activity's title and role as they were typed. They are cleaned when they are
read, so a name that is left off later disappears from earlier entries too.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, TypeVar, cast

from services.hours.context import Context
from shared.parsing.text import clean_text
from shared.people.known_people import KnownPeople
from shared.people.shared_names import is_left_off, name_for_volunteers
from shared.people.shared_text import Censor, batch_possible_names
from shared.storage.mongo import Document

Record = TypeVar("Record", bound=Mapping[str, Any])

_TYPED_FIELDS = ("activity_title", "role")


def build_censor(texts: Iterable[str], context: Context) -> Censor:
    """Return a filter for the names that are left off, and those of the known minors."""
    store = context.store
    left_off_ids = store.left_off_names.ids()
    people = list(store.copies.people(left_off_ids).values()) if left_off_ids else []
    for names in batch_possible_names(texts):
        people += store.copies.people_called(names)
    known_people = KnownPeople[Document](
        was_entered=lambda person: bool(person.get("listed")),
        has_role=lambda person: bool(person.get("roles")),
        has_attended=lambda person: bool(store.accounts.find_for_volunteer(person["_id"])),
    )
    hidden = {person["name"] for person in people if is_left_off(person, left_off_ids)}
    hidden |= known_people.find_minors_names(people, context.today)
    return known_people.build_censor(hidden, people)


def clean_records(records: Sequence[Record], context: Context) -> list[Record]:
    """Return the records with their activity's title and role as a volunteer may read them."""
    texts = {record[name] for record in records for name in _TYPED_FIELDS if record.get(name)}
    if not texts:
        return list(records)
    censor = build_censor(texts, context)
    # ``clean`` also normalises punctuation, so a text with nothing to hide stays as it was typed.
    unchanged = {text for text in texts if censor.clean(text) == clean_text(text)}
    cleaned = {text: censor.clean(text) for text in texts - unchanged}

    def clean(record: Record) -> Record:
        names = [name for name in _TYPED_FIELDS if record.get(name) in cleaned]
        return cast("Record", {**record, **{name: cleaned[record[name]] for name in names}})

    return list(map(clean, records))


def name_people(volunteer_ids: Iterable[str], context: Context) -> dict[str, str]:
    """Return the names of staff, by id, as a volunteer may read them. Unknown ids are left out."""
    left_off_ids = context.store.left_off_names.ids()
    return {
        key: name_for_volunteers(person, left_off_ids)
        for key, person in context.store.copies.people(volunteer_ids).items()
    }
