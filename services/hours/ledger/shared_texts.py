"""Hide protected names and personal numbers in the activities' texts that volunteers read.

The ledger keeps an activity's title and role as they were typed. They are cleaned when they are
read, so a name that is left off later disappears from earlier entries too.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, TypeVar, cast

from services.hours.context import Context
from shared.people.replica_censor import build_replica_censor
from shared.people.shared_names import name_for_volunteers
from shared.people.shared_text import Censor
from shared.people.text_filter import TextFilter

Record = TypeVar("Record", bound=Mapping[str, Any])

_TYPED_FIELDS = ("activity_title", "role")


def build_censor(texts: Iterable[str], context: Context) -> Censor:
    """Return a filter for the names that are left off, and those of the known minors."""
    store = context.store
    return build_replica_censor(
        texts,
        store.copies,
        store.left_off_names.ids(),
        has_served=lambda volunteer_id: bool(store.accounts.find_for_volunteer(volunteer_id)),
        today=context.today,
    )


def clean_records(records: Sequence[Record], context: Context) -> list[Record]:
    """Return the records with their activity's title and role as a volunteer may read them."""
    texts = {record[name] for record in records for name in _TYPED_FIELDS if record.get(name)}
    if not texts:
        return list(records)
    text_filter = TextFilter(build_censor(texts, context), frozenset())
    cleaned = {text: text_filter.for_public(text) for text in texts}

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
