"""Apply other services' events to the fact rows.

Each batch is one transaction. Batches run one at a time, because attendance and hours events arrive
together and touch the same rows and rollups. If two workers conflict, the later one retries.

In a profile merge, ``origin`` is the duplicate, ``holder`` the profile that now has its records,
and ``holders`` all that may have them.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import partial
from itertools import product
from threading import Lock

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.figures.domain.activity_rows import activity_rows, linked_ids
from services.registers.core.figures.domain.classes import (
    class_row_ids,
    class_rows,
    mark_training,
    unnamed_learner_rows,
)
from services.registers.core.figures.domain.member_rows import apply_volunteer, star_row
from services.registers.core.figures.domain.office_rows import apply_unit_change, date_by_members
from services.registers.core.figures.domain.rows import EventData, Line
from services.registers.core.figures.domain.service_rows import (
    ROW_TYPE_BY_CREDIT,
    apply_attendance,
    apply_credit,
    apply_honour,
    apply_imported_entry,
    count_honours_once,
    reassign_rows,
    with_copied_teams,
)
from services.registers.store import Store
from shared.contracts.envelope import Event
from shared.contracts.volunteers import VolunteerRegistered
from shared.ids import id_from
from shared.messaging.outcomes import Hold
from shared.parsing.activity_titles import infer_unstated_nature
from shared.people.team_periods import find_first_day
from shared.replicas.removals import list_removed

Rewrite = Callable[[Line | None, Event], Line]
_LOCK = Lock()

_BATCH_SIZE = 1_000
_MOVE_BATCH_SIZE = 200


def apply_events(
    events: Iterable[tuple[str, Event]],
    rewrite: Rewrite,
    *,
    context: Context,
    attendances: bool = False,
) -> None:
    """Apply ``rewrite`` to each (row id, event) pair and save the rows.

    ``attendances`` marks presence and learner rows, whose totals are derived on saving.
    """
    lines = context.store.lines
    save = lines.put_attendances if attendances else lines.put
    keyed_events = list(events)

    def work(session: ClientSession) -> None:
        before = lines.get_many({key for key, _ in keyed_events}, session)
        after: dict[str, Line] = {}
        for key, event in keyed_events:
            after[key] = {**rewrite(after.get(key, before.get(key)), event), "_id": key}
        save(before, after, session)

    if keyed_events:
        with _LOCK:
            context.store.transaction(work)


def _version(activity: EventData) -> tuple[int, bool]:
    """Order an activity's states. An upgrade publishes a revision again, adding its series."""
    return int(activity["revision"]), "series_id" in activity


def _with_nature(event: Event) -> Event:
    """Complete an event that was published before activities had a nature."""
    data = event["data"]
    nature = data.get("nature") or infer_unstated_nature(data["title"], data["kind"])
    return {**event, "data": {**data, "nature": nature}}


def count_activity(events: Sequence[Event], *, context: Context) -> None:
    """Rebuild each activity's rows from its latest revision, deleting those of removed shifts."""
    newest = {
        event["data"]["activity_id"]: _with_nature(event)
        for event in sorted(events, key=lambda event: _version(event["data"]))
    }

    def work(session: ClientSession) -> None:
        stored = context.store.activities.get_many(newest, session)
        fresh = {
            key: event
            for key, event in newest.items()
            if key not in stored or _version(stored[key]) <= _version(event["data"])
        }
        after: dict[str, Line | None] = {}
        for key, event in fresh.items():
            shifts = stored[key]["shifts"] if key in stored else []
            # None deletes a row. Those that still count are put back below.
            after |= dict.fromkeys([key, *(shift["shift_id"] for shift in shifts)])
            # A class without lessons has two more rows, as a course.
            after |= dict.fromkeys(class_row_ids(key))
            held = activity_rows(event["data"], event["time"], context.zone)
            classes = class_rows(event["data"]["nature"], held)
            learners = unnamed_learner_rows(event["data"], held)
            after |= {row["_id"]: row for row in mark_training([*held, *classes, *learners])}
        states = [event["data"] for event in fresh.values()]
        context.store.activities.put([(state, linked_ids(state)) for state in states], session)
        before = context.store.lines.get_many(after, session)
        context.store.lines.put(before, after, session)
        rows = (*before.values(), *after.values())
        # Learners count on their course's date. Only a real course's row has the activity's id.
        courses = {row["_id"] for row in rows if row and row["what"] == "course"} & fresh.keys()
        context.store.lines.redate_learners([*courses], session)

    context.store.transaction(work)


def count_attendance(events: Sequence[Event], *, context: Context) -> None:
    """Count one row per volunteer and shift, or per learner and course.

    Roles that earn neither service nor training hours are skipped.
    """
    keyed_events = [
        (_row_id(event), event)
        for event in map(_for_origin, events)
        if _credit_type(event) in ROW_TYPE_BY_CREDIT
    ]
    apply_events(
        keyed_events,
        lambda line, event: apply_attendance(line, event, context.zone),
        context=context,
        attendances=True,
    )


def _for_origin(event: Event) -> Event:
    """Address a merged volunteer's corrected attendance to the row that first counted it."""
    origin = event["data"].get("merged_from")
    return {**event, "data": {**event["data"], "volunteer_id": origin}} if origin else event


def _credit_type(event: Event) -> str:
    return str(event["data"].get("gives", "service"))


def _row_id(event: Event) -> str:
    data = event["data"]
    parent_id = data["activity_id"] if _credit_type(event) == "training" else data["shift_id"]
    return id_from(parent_id, data["volunteer_id"])


def count_hours(events: Sequence[Event], *, context: Context) -> None:
    """Apply hours events. A back-entry has no attendance event, so this creates its row."""
    keyed_events = [
        (id_from(event["data"]["shift_id"], event["data"]["volunteer_id"]), event)
        for event in events
        if "entries" not in event["data"]
    ]
    apply_events(
        keyed_events,
        lambda line, event: apply_credit(line, event, context.zone),
        context=context,
        attendances=True,
    )
    # An import's event has many ``entries``. Each gets the row named by its journal id without the
    # sequence number, so that later journals of the entry update the same row.
    imported: list[tuple[str, Event]] = [
        (entry["journal_id"].rpartition("-")[0], {**event, "data": event["data"] | entry})
        for event in events
        for entry in event["data"].get("entries", ())
    ]
    for start in range(0, len(imported), _BATCH_SIZE):
        apply_events(imported[start : start + _BATCH_SIZE], apply_imported_entry, context=context)


def count_honour(events: Sequence[Event], *, context: Context) -> None:
    """Store and count honours.

    Raises Hold if an older event has no organisation path and its volunteer is not replicated yet.
    """
    context.store.honours.save_many(event["data"] for event in events)
    people = context.store.replicas.people({event["data"]["volunteer_id"] for event in events})

    def rewrite(line: Line | None, event: Event) -> Line:
        data = event["data"]
        path = data.get("organisation_path")
        if path is None and data["volunteer_id"] not in people:
            raise Hold(f"volunteer {data['volunteer_id']} is not known yet")
        return apply_honour(line, event, path or people[data["volunteer_id"]]["organisation_path"])

    apply_events(
        [(event["data"]["honour_id"], event) for event in events], rewrite, context=context
    )


def count_volunteer(events: Sequence[Event], *, context: Context) -> None:
    """Count each volunteer on the day of her registration."""
    apply_events(
        [(id_from("volunteer", event["data"]["volunteer_id"]), event) for event in events],
        lambda line, event: apply_volunteer(
            line, event, context.zone, is_registration=event["type"] == VolunteerRegistered.type
        ),
        context=context,
    )


def count_star(events: Sequence[Event], *, context: Context) -> None:
    """Count each star once. Raises Hold if its volunteer is not replicated yet."""
    people = context.store.replicas.people({event["data"]["volunteer_id"] for event in events})

    def rewrite(line: Line | None, event: Event) -> Line:
        volunteer_id = event["data"]["volunteer_id"]
        if volunteer_id not in people:
            raise Hold(f"volunteer {volunteer_id} is not known yet")
        return line or star_row(event, people[volunteer_id]["organisation_path"], context.zone)

    # The event's id derives from the volunteer and the star.
    apply_events([(event["id"], event) for event in events], rewrite, context=context)


def count_unit(events: Sequence[Event], what: str, *, context: Context) -> None:
    """Apply replicated change events; ``what`` is "organisation" or "team"."""
    store = context.store
    keyed_events = [(event["data"][f"{what}_id"], event) for event in events]
    # A removed unit loses its row. One that has only closed keeps it, with an end date.
    removed = list_removed(store.database, f"{what}s", (key for key, _ in keyed_events))

    def delete_rows(session: ClientSession) -> None:
        store.lines.put(store.lines.get_many(removed, session), dict.fromkeys(removed), session)

    if removed:
        with _LOCK:
            store.transaction(delete_rows)
    apply_events(
        [(key, event) for key, event in keyed_events if key not in removed],
        lambda line, event: apply_unit_change(line, event, what, context.zone),
        context=context,
    )


def date_teams(team_ids: Iterable[str], *, context: Context) -> None:
    """Date those of these teams that have no founding date by their replicated members."""
    store = context.store
    keys = {*team_ids}

    def work(session: ClientSession) -> None:
        rows = store.lines.get_many(keys, session)
        before = {key: row for key, row in rows.items() if row.get("stated") == ""}
        after = {
            key: date_by_members(row, find_first_day(store.replicas.list_ever_in_team(key), key))
            for key, row in before.items()
        }
        if after != before:
            store.lines.put(before, after, session)

    if keys:
        with _LOCK:
            store.transaction(work)


def move_series(*, context: Context) -> int:
    """Update the series after organisations have moved; return the number of histories changed.

    A history holds one volunteer's days of service (see store/histories.py).
    """
    store = context.store
    changed = 0
    if not (locations := store.histories.outdated_places()):
        return 0
    while True:
        with _LOCK:
            moved = store.transaction(
                partial(store.histories.move_batch, locations, _MOVE_BATCH_SIZE)
            )
        if not moved:
            return changed
        changed += moved


def follow_merges(volunteer_ids: Iterable[str], *, context: Context) -> None:
    """Follow the merges that involve these profiles, reading all their rows. Safe to rerun."""
    store = context.store
    for merge in store.merges.involving(volunteer_ids):
        store.transaction(partial(_reassign, merge.origin, None, store))
        store.merges.move_rows(merge)


def follow_merged_attendances(events: Iterable[Event], *, context: Context) -> None:
    """Follow the volunteers' merges at these events' shifts and courses only. Safe to rerun."""
    store = context.store
    attendances = [event for event in events if "shift_id" in event["data"]]
    merges = store.merges.involving(list_profile_ids(attendances))
    if not merges:
        return
    by_profile: defaultdict[str, list[Event]] = defaultdict(list)
    for event in attendances:
        for key in list_profile_ids([event]):
            by_profile[key].append(event)
    presence_ids: set[str] = set()
    for merge in merges:
        own = [event for key in merge.holders for event in by_profile[key]]
        shift_ids = {event["data"]["shift_id"] for event in own}
        presence_ids.update(id_from(*pair) for pair in product(shift_ids, merge.holders))
        lessons = [event["data"] for event in own if _credit_type(event) == "training"]
        if course_ids := {lesson["activity_id"] for lesson in lessons}:
            store.transaction(partial(_reassign, merge.origin, course_ids, store))
    store.transaction(partial(_copy_teams, presence_ids, store))


def list_profile_ids(events: Iterable[Event]) -> set[str]:
    """Return the volunteers that the events name, and the duplicates that their data came from."""
    names = ("volunteer_id", "merged_from")
    return {key for event in events for name in names if (key := event["data"].get(name))}


def _copy_teams(presence_ids: Iterable[str], store: Store, session: ClientSession) -> None:
    before = store.lines.get_many(presence_ids, session)
    _save_changed(before, with_copied_teams(before), store, session)


def _reassign(
    origin: str, course_ids: Collection[str] | None, store: Store, session: ClientSession
) -> None:
    """Move the duplicate profile ``origin``'s rows to the one it is merged into, or back.

    Given ``course_ids``, move only her rows as a learner in these courses.
    """
    merge = store.merges.lock(origin, session)
    if course_ids is None:
        before = store.lines.list_for_people(merge.holders, session)
    else:
        before = store.lines.list_learners(merge.holders, course_ids, session)
    rows = reassign_rows(before, origin, merge.holder)
    keys = [key for key, row in rows.items() if row.get("for", row.get("what")) == "honour"]
    titles = {key: honour["title"] for key, honour in store.honours.get_many(keys).items()}
    count_honours_once(rows, titles)
    _save_changed(before, rows, store, session)


def _save_changed(
    before: Mapping[str, Line], rows: Mapping[str, Line], store: Store, session: ClientSession
) -> None:
    changed = {key: row for key, row in rows.items() if row != before[key]}
    # Rows with ``parts`` are attendances, whose totals must be derived again.
    attendances = {key: changed.pop(key) for key in list(changed) if "parts" in changed[key]}
    store.lines.put(before, changed, session)
    store.lines.put_attendances({key: before[key] for key in attendances}, attendances, session)
