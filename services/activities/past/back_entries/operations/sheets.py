"""Load the sheet of some shifts: their places, and the batches that were submitted for them.

The sheet is the form on which an organiser records attendance afterwards. A "place" is one row of
it: one person at one shift. With ``trusts_no_shows``, a no-show starts unticked. Otherwise that
person is only noted as not having scanned, and may have signed on paper.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from services.activities.context import Context
from services.activities.core.programme.domain.lifecycle import find_ending, find_shift
from services.activities.core.programme.domain.not_found import NoSuchShift
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.roster_access import (
    Criteria,
    authorise_roster,
    log_roster_access,
)
from services.activities.past.back_entries.domain.lines import (
    MAX_LINES,
    PastShift,
    find_shift_refusal,
)
from services.activities.past.back_entries.domain.places import Place, build_places
from services.activities.past.back_entries.domain.records import Statement, SubmittedBatch
from shared.refusal import Refusal
from shared.replicas.counting_rules import STATUTORY_RECORDING
from shared.security.auth import Identity


@dataclass(frozen=True, slots=True)
class ShiftSheet:
    """A shift's places, in the order of the printed sheet. ``refusal`` bars recording it."""

    activity: Activity
    shift: Shift
    refusal: Refusal | None
    places: list[Place]


@dataclass(frozen=True, slots=True)
class Sheet:
    """Shifts in time order. ``shared_names`` are those that a printed sheet may show, by id."""

    shifts: list[ShiftSheet]
    people: Mapping[str, VolunteerReplica]
    shared_names: Mapping[str, str]
    batches: list[SubmittedBatch]
    allows_back_entries: bool


def describe_past(shifts: Iterable[tuple[Activity, Shift]], context: Context) -> list[PastShift]:
    """Add to each shift whether the hour rules of its day allow back-entries."""
    book = context.store.counting_rules.book()
    described = []
    for activity, shift in shifts:
        day = shift["start"].astimezone(context.zone).date()
        rules = STATUTORY_RECORDING
        if book:
            rules = book.recording_rules_for(activity["organisation_path"], day)
        described.append(PastShift(activity, shift, rules["back_entry_allowed"]))
    return described


def build_sheet(
    shifts: Sequence[tuple[Activity, Shift]],
    rows: Iterable[SignUp],
    context: Context,
    *,
    trusts_no_shows: bool,
) -> Sheet:
    """Build the sheet from the shifts' sign-ups. The caller has checked access and logged it."""
    store = context.store
    shift_ids = [shift["shift_id"] for _, shift in shifts]
    batches = store.back_entries.list_batches(shift_ids)
    rows_by_shift: dict[str, list[SignUp]] = defaultdict(list)
    statements_by_shift: dict[str, list[Statement]] = defaultdict(list)
    volunteer_ids = set()
    for row in rows:
        rows_by_shift[row["shift_id"]].append(row)
        volunteer_ids.add(row["volunteer_id"])
    if batches:
        for statement in store.back_entries.list_statements(shift_ids):
            statements_by_shift[statement["shift_id"]].append(statement)
            volunteer_ids.add(statement["volunteer_id"])
    people = store.people.get_many(volunteer_ids)
    shared_names = store.people.shareable_names(volunteer_ids, context.today)

    def order(place: Place) -> tuple[bool, bool, list[str], str]:
        """Put planned people first. The position of an unnamed one must not hint at her name."""
        key = place.replaces_id or place.volunteer_id
        is_extra = not (place.is_planned or place.replaces_id)
        pinyin = people[key]["pinyin"] if key in shared_names else []
        return is_extra, key not in shared_names, pinyin, key

    described = describe_past(shifts, context)
    reversed_ids = {batch["_id"] for batch in batches if batch["status"] == "reversed"}
    sheets = []
    for past in described:
        activity, shift, _ = past
        shift_id = shift["shift_id"]
        refusal = find_shift_refusal(past, context.clock(), context.zone)
        places = build_places(
            shift_id,
            rows_by_shift[shift_id],
            statements_by_shift[shift_id],
            is_over=refusal is None,
            trusts_no_shows=trusts_no_shows or find_ending(activity, shift_id) is not None,
            reversed_batch_ids=reversed_ids,
        )
        sheets.append(ShiftSheet(activity, shift, refusal, sorted(places, key=order)))
    is_allowed = not described or any(past.allows_back_entries for past in described)
    return Sheet(sheets, people, shared_names, batches, is_allowed)


def open_shift(shift_id: str, by: Identity, *, context: Context) -> Sheet:
    """Return one shift's sheet and log the read. Raises NoSuchShift, OutOfScope."""
    activity = context.store.activities.get_by_shift(shift_id)
    if activity is None:
        raise NoSuchShift
    by.must_reach("organiser", activity["organisation_path"])
    criteria = Criteria(shift_id=shift_id)
    access = authorise_roster(criteria, by, context=context)
    rows = context.store.back_entries.list_sign_ups([shift_id], MAX_LINES + 1)
    if len(rows) > MAX_LINES:  # too many to list, but people can still be added by name
        rows = []
    log_roster_access(criteria, access, by, "page", len(rows), 0, context)
    shifts = [(activity, find_shift(activity, shift_id))]
    return build_sheet(shifts, rows, context, trusts_no_shows=True)
