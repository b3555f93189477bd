"""Load the entry or shift that a new correction request refers to, to prefill its form."""

from services.hours.domain.amendments.refusals import EitherLineOrShift, NoSuchShift
from services.hours.domain.refusals import NoSuchJournal
from services.hours.store import Store
from shared.auth import Identity
from shared.storage.mongo import Document


def get_correction_subject(
    journal_id: str, shift_id: str, *, by: Identity, store: Store
) -> Document:
    """Return the title and times of the caller's entry, or of a shift with a missing entry.

    Exactly one of the ids must be "". Raises EitherLineOrShift, NoSuchJournal, NoSuchShift.
    """
    if bool(journal_id) == bool(shift_id):
        raise EitherLineOrShift
    if journal_id:
        journal = store.journals.find(journal_id)
        if journal is None or journal.get("volunteer_id") != by.volunteer_id:
            raise NoSuchJournal
        return {**journal, "journal_id": journal_id, "shift_id": None}
    activity = store.copies.activity_for_shift(shift_id)
    if activity is None:
        raise NoSuchShift
    times = next(shift for shift in activity["shifts"] if shift["shift_id"] == shift_id)
    return {
        "journal_id": None,
        "shift_id": shift_id,
        "activity_title": activity["title"],
        "shift_start": times["start"],
        "shift_end": times["end"],
        "check_in_at": times["start"],
        "check_out_at": times["end"],
    }
