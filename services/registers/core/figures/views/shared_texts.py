"""Hide protected names and numbers in the texts of papers and public pages."""

from collections.abc import Collection, Sequence
from functools import partial

from services.registers.context import Context
from shared.cases import Record
from shared.people.replica_censor import build_replica_filter
from shared.people.shared_names import load_left_off_people
from shared.people.text_cleaner import TextCleaner
from shared.people.text_filter import TextFilter


def build_public_cleaner(office_ids: set[str], context: Context) -> TextCleaner:
    """Return a cleaner that also hides every mobile number, as a bulletin does."""
    return TextCleaner(lambda texts: _load_filter(texts, office_ids, context).for_public)


def build_letter_cleaner(office_ids: set[str], context: Context) -> TextCleaner:
    """Return a cleaner for plans, notices and projects, which say whom to telephone."""
    return TextCleaner(
        lambda texts: partial(_clean_letter, _load_filter(texts, office_ids, context))
    )


def hide_workplaces(records: Sequence[Record], context: Context) -> list[Record]:
    """Return nominations or committee members for paper. A workplace says where to find her."""
    left_off_ids = find_left_off_ids(records, context)
    return [
        {**row, "workplace": ""} if row["volunteer_id"] in left_off_ids else row for row in records
    ]


def find_left_off_ids(records: Sequence[Record], context: Context) -> set[str]:
    """Return those of the records' volunteers whose names are left off shared lists."""
    if not (volunteer_ids := {row["volunteer_id"] for row in records if row["volunteer_id"]}):
        return set()
    store = context.store
    ids = store.left_off_names.ids()
    return volunteer_ids & {*ids, *load_left_off_people(ids, store.replicas.people)}


def _clean_letter(text_filter: TextFilter, text: str) -> str:
    """Hide all mobile numbers beside a hidden name, as this service does not know a child's."""
    has_hidden_name = text_filter.censor.hide_names(text) != text
    return text_filter.for_public(text) if has_hidden_name else text_filter.for_participants(text)


def _load_filter(texts: Collection[str], office_ids: set[str], context: Context) -> TextFilter:
    store = context.store
    return build_replica_filter(
        texts,
        store.replicas,
        store.left_off_names.load(),
        database=store.database,
        office_ids=office_ids,
        has_served=lambda volunteer_id: bool(store.histories.of_people([volunteer_id])),
        today=context.today,
    )
