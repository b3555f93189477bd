"""Hide protected names and personal numbers on a venue's public page and its entrance sign."""

from collections.abc import Iterable, MutableMapping
from typing import Any

from services.registers.context import Context
from shared.people.replica_censor import build_replica_censor
from shared.people.text_filter import TextFilter

_TYPED_FIELDS = ("title", "address", "hours")


def hide_names_in(records: Iterable[MutableMapping[str, Any]], context: Context) -> None:
    """Clean the typed texts of venues, or of the activities at one, in place."""
    store = context.store
    typed = [(record, name) for record in records for name in _TYPED_FIELDS if record.get(name)]
    censor = build_replica_censor(
        [record[name] for record, name in typed],
        store.copies,
        store.left_off_names.ids(),
        has_served=lambda volunteer_id: bool(store.histories.of_people([volunteer_id])),
        today=context.today,
    )
    text_filter = TextFilter(censor, frozenset())
    for record, name in typed:
        record[name] = text_filter.for_public(record[name])
